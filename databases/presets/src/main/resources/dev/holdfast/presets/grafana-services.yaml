name: grafana-services
database: A part of Loki, Tempo or Mimir that works on the object store
each: []
selector:
  matchExpressions:
  - key: app.kubernetes.io/name
    operator: In
    values: [loki, loki-distributed, enterprise-logs, tempo, tempo-distributed, mimir, enterprise-metrics]
  - key: app.kubernetes.io/component
    operator: In
    values: [compactor, index-gateway, bloom-gateway, bloom-builder, bloom-planner, read, querier, query-frontend,
      query-scheduler, distributor, gateway, canary]
keepsData: false
