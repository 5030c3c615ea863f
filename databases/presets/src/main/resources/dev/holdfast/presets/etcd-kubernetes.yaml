name: etcd-kubernetes
database: etcd of Kubernetes
each: []
selector:
  matchLabels: {component: etcd, tier: control-plane}
roles:
- assumed: A majority elects the leader, and all members vote.
  role:
    name: etcd
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
