name: tidb-v1
database: TiDB (TiDB Operator v1)
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/managed-by: tidb-operator}
resource: {group: pingcap.com, kind: TidbCluster, plural: tidbclusters, name: <app.kubernetes.io/instance>}
values:
- {name: component, from: [{label: app.kubernetes.io/component}]}
unneeded: component is one of 'tidb,tiproxy,ticdc,tiflash' # they keep logs, or copies of what TiKV has
# An empty PD (pd, server/join/join.go) or TiKV (tidb-operator, issues 385 and 402) is refused until the old member is removed.
unfilled: 'false'
roles:
- assumed: A majority elects the leader.
  role:
    name: pd
    selector: {matchLabels: {app.kubernetes.io/component: pd}}
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
- assumed: PD has the settings of its configuration file.
  role:
    name: tikv
    selector: {matchLabels: {app.kubernetes.io/component: tikv}}
    replication: {by: Any, factor: <members up to 3>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - assumed: 3 copies of each region.
    from:
    - path: spec.pd.config
      find: (?m)^[ \t]*max-replicas[ \t]*=[ \t]*([^\s#]+)
      says: max-replicas <value>
      role: {replication: {factor: <members up to <value>>}}
  - assumed: Copies may share a zone. If location-labels are set, add rack.
    from:
    - path: spec.pd.config
      find: (?m)^[ \t]*location-labels[ \t]*=[ \t]*\[([^\[\]]*)\]
      is: .*"(?:topology.kubernetes.io/)?zone".*
      says: copies spread over the zones
      role: {replication: {rack: {domain: zone, max: 1}}}
