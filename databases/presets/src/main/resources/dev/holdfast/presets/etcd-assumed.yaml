name: etcd-assumed
database: etcd of Kubernetes (not seen)
each: []
# Holdfast makes up such a pod for each control-plane node, where nothing else tells of etcd.
selector:
  matchLabels: {component: etcd, tier: assumed}
roles:
- assumed: >-
    Each control-plane node runs a member, which is up while the node is Ready.
    If the datastore is elsewhere, label these nodes holdfast.dev/datastore=external.
  role:
    name: etcd
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
