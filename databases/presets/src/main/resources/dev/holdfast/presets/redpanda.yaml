name: redpanda
database: Redpanda
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: redpanda}
roles:
- assumed: 3 copies of each partition, which may share a zone. If rack awareness is on, add rack.
  role:
    name: brokers
    replication: {by: Any, factor: <members up to 3>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
