name: etcd-embedded
database: etcd of Kubernetes (without pods)
each: []
# Holdfast makes up such a pod for each node with the role etcd, where etcd has none.
selector:
  matchLabels: {component: etcd, tier: embedded}
# A known member that has lost its log refuses to start or crashes (etcd, server/etcdserver/bootstrap.go; etcd-io/raft, log.go).
unfilled: 'false'
roles:
- assumed: Each node with the role etcd runs a member, which is up while the node is Ready.
  role:
    name: etcd
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
