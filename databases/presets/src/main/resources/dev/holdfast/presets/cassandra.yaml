name: cassandra
database: Cassandra (cass-operator)
each: [cassandra.datastax.com/cluster, cassandra.datastax.com/datacenter]
budgets:
  off: annotate the CassandraDatacenter with cassandra.datastax.com/disable-pdb-creation=true, and delete the PDB
# Only Ready pods become seeds, so an empty one must stream first (cass-operator, reconcile_racks.go; cassandra, topo_changes.adoc).
unfilled: 'false'
dataDirectories: [/var/lib/cassandra]
roles:
- assumed: 3 copies of all data, read and written at QUORUM. If a keyspace has another number, set factor. All keyspaces use NetworkTopologyStrategy.
  role:
    name: cassandra
    replication:
      by: Any
      factor: <members up to 3>
      rack: {label: cassandra.datastax.com/rack, domain: zone}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
# The Secret is read only if the nodes ask for a login.
report:
  reporter: cassandra
  user: [{secret: <cassandra.datastax.com/cluster>-superuser, key: username}]
  password: [{secret: <cassandra.datastax.com/cluster>-superuser, key: password}]
