name: etcd-operator
basedOn: etcd
database: etcd (etcd-operator)
each: [app]
selector:
  matchLabels: {controller: <app>}
roles:
- assumed: A majority elects the leader, and all members vote.
  role:
    name: etcd
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
