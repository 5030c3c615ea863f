name: redpanda
database: Redpanda
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: redpanda}
# An empty broker gets a new id, and the old id must be decommissioned (Redpanda docs 26.2: k-decommission-brokers.adoc).
unfilled: 'true'
roles:
- assumed: 3 copies of each partition, which may share a zone. If rack awareness is on, add rack.
  role:
    name: brokers
    replication: {by: Any, factor: <members up to 3>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
