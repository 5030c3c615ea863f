name: etcd-kubernetes
database: etcd of Kubernetes
each: []
selector:
  matchLabels: {component: etcd, tier: control-plane}
# A known member that has lost its log refuses to start or crashes (etcd, server/etcdserver/bootstrap.go; etcd-io/raft, log.go).
unfilled: 'false'
roles:
- assumed: A majority elects the leader, and all members vote.
  role:
    name: etcd
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
