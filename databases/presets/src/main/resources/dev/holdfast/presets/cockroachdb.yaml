name: cockroachdb
database: CockroachDB
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: cockroachdb}
values:
- {name: single, from: [{argument: '\b(start-single-node)\b'}]}
joins: single is unknown
# Lost copies are made again, and data moves to a new node by itself (cockroach, docs: Replication Layer).
unfilled: 'false'
roles:
- when: {holds: single is unknown or members below 2} # else each pod is a cluster of its own
  assumed: 3 copies of each range, which may share a zone. If the nodes are started with --locality, add rack.
  role:
    name: ranges
    replication: {by: Any, factor: <members up to 3>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
