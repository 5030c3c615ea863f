name: cockroachdb-operator
database: CockroachDB (CockroachDB Operator)
each: [crdb.cockroachlabs.com/cluster]
selector:
  matchLabels: {app.kubernetes.io/name: cockroachdb}
resource: {group: crdb.cockroachlabs.com, kind: CrdbCluster, plural: crdbclusters, name: <crdb.cockroachlabs.com/cluster>}
# Lost copies are made again, and data moves to a new node by itself (cockroach, docs: Replication Layer).
unfilled: 'false'
roles:
- assumed: 3 copies of each range.
  role:
    name: ranges
    replication: {by: Any, factor: <members up to 3>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - assumed: Copies may share a zone. If localityMappings has the zone, add rack.
    from:
    - path: spec.template.spec.localityMappings[nodeLabel=topology.kubernetes.io/zone].localityLabel
      is: .+
      says: copies spread over the zones
      assumed: No flag in startFlags replaces --locality.
      role: {replication: {rack: {domain: zone, max: 1}}}
- assumed: 5 copies of the system ranges.
  when: {holds: members above 4}
  role:
    name: system
    replication: {by: Any, factor: 5}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - assumed: Copies may share a zone. If localityMappings has the zone, add rack.
    from:
    - path: spec.template.spec.localityMappings[nodeLabel=topology.kubernetes.io/zone].localityLabel
      is: .+
      says: copies spread over the zones
      assumed: No flag in startFlags replaces --locality.
      role: {replication: {rack: {domain: zone, max: 2}}}
