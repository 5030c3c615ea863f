name: consul
database: Consul
each: [release]
selector:
  matchLabels: {app: consul, component: server}
joins: 'true'
roles:
- assumed: All servers vote, and none is outside this release. A majority elects the leader.
  role:
    name: servers
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}, after: &after <if factor above 2 then 'Now' else 'Failover'>}, {lose: {node: 1}, after: *after}]
