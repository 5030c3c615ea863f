name: consul
database: Consul
each: [release]
selector:
  matchLabels: {app: consul, component: server}
joins: 'true'
# A server joins by itself and gets the log or a snapshot (consul-k8s, server-config-configmap.yaml; hashicorp/raft, replication.go).
unfilled: 'false'
roles:
- assumed: All servers vote, and none is outside this release. A majority elects the leader.
  role:
    name: servers
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}, after: &after <if factor above 2 then 'Now' else 'Failover'>}, {lose: {node: 1}, after: *after}]
