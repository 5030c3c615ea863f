name: etcd-operator
basedOn: etcd
database: etcd (etcd-operator)
each: [app]
selector:
  matchLabels: {controller: <app>}
# A known member that has lost its log crashes, and so never serves empty (etcd-io/raft, log.go; etcd-operator, utils.go).
unfilled: 'false'
roles:
- assumed: A majority elects the leader, and all members vote.
  role:
    name: etcd
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
