name: tidb
database: TiDB (TiDB Operator)
each: [pingcap.com/cluster]
resource: {group: core.pingcap.com, kind: PDGroup, plural: pdgroups, key: spec.cluster.name, name: <pingcap.com/cluster>}
values:
- {name: component, from: [{label: pingcap.com/component}]}
unneeded: component is one of 'tidb,tiproxy,ticdc,tiflash' # they keep logs, or copies of what TiKV has
pools:
- resource: {group: core.pingcap.com, kind: PDGroup, plural: pdgroups}
  values: &group {cluster: spec.cluster.name, group: metadata.name, count: spec.replicas}
  replicas: count
  selector: {pingcap.com/cluster: <cluster>, pingcap.com/component: pd, pingcap.com/group: <group>}
  labels: &managed {pingcap.com/managed-by: tidb-operator}
- resource: {group: core.pingcap.com, kind: TiKVGroup, plural: tikvgroups}
  values: *group
  replicas: count
  selector: {pingcap.com/cluster: <cluster>, pingcap.com/component: tikv, pingcap.com/group: <group>}
  labels: *managed
# An empty PD (pd, server/join/join.go) or TiKV (tidb-operator, issues 385 and 402) is refused until the old member is removed.
unfilled: 'false'
roles:
- assumed: A majority elects the leader.
  role:
    name: pd
    selector: {matchLabels: {pingcap.com/component: pd}}
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
- assumed: PD has the settings of its configuration file.
  role:
    name: tikv
    selector: {matchLabels: {pingcap.com/component: tikv}}
    replication: {by: Any, factor: <members up to 3>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - assumed: 3 copies of each region.
    from:
    - path: spec.template.spec.config
      find: (?m)^[ \t]*max-replicas[ \t]*=[ \t]*([^\s#]+)
      says: max-replicas <value>
      role: {replication: {factor: <members up to <value>>}}
  - assumed: Copies may share a zone. If location-labels are set, add rack.
    from:
    - path: spec.template.spec.config
      find: (?m)^[ \t]*location-labels[ \t]*=[ \t]*\[([^\[\]]*)\]
      is: .*"(?:topology.kubernetes.io/)?zone".*
      says: copies spread over the zones
      role: {replication: {rack: {domain: zone, max: 1}}}
