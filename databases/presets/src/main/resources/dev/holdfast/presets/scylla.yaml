name: scylla
database: ScyllaDB (Scylla Operator)
each: [scylla/cluster, scylla/datacenter]
selector:
  matchLabels: {scylla-operator.scylladb.com/pod-type: scylladb-node} # cleanup jobs carry the cluster's labels too
# An empty node cannot join until it is replaced, which streams its data (scylla-operator, issue 473; docs: Replacing a ScyllaDB node).
unfilled: 'false'
roles:
- assumed: 3 copies of all data, read and written at QUORUM. If a keyspace has another number, set factor. All keyspaces use NetworkTopologyStrategy.
  role:
    name: scylla
    replication:
      by: Any
      factor: <members up to 3>
      rack: {label: scylla/rack, domain: zone}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
report: {reporter: cassandra}
