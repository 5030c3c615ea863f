name: mimir
basedOn: loki
database: Mimir
selector:
  matchExpressions:
  - {key: app.kubernetes.io/name, operator: In, values: [mimir, enterprise-metrics]}
  - {key: app.kubernetes.io/component, operator: NotIn, values: [kafka]}
  - {key: app.kubernetes.io/component, operator: Exists}
