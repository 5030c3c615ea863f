name: etcd-assumed
database: etcd of Kubernetes (not seen)
each: []
# Holdfast makes up such a pod for each control-plane node, where nothing else tells of etcd.
selector:
  matchLabels: {component: etcd, tier: assumed}
# A known member that has lost its log refuses to start or crashes (etcd, server/etcdserver/bootstrap.go; etcd-io/raft, log.go).
unfilled: 'false'
roles:
- assumed: >-
    Each control-plane node runs a member, which is up while the node is Ready.
    If the datastore is elsewhere, label these nodes holdfast.dev/datastore=external.
  role:
    name: etcd
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
