# Cassandra (cass-operator)
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: cassandra-shop-dc1, namespace: db}
spec:
  selector:
    matchLabels:
      cassandra.datastax.com/cluster: Shop
      cassandra.datastax.com/datacenter: dc1
  roles:
  # Assumed: 3 copies of all data, read and written at QUORUM. If a keyspace has
  # another number, set factor. All keyspaces use NetworkTopologyStrategy.
  - name: cassandra
    replication:
      by: Any
      factor: 3
      rack: {label: cassandra.datastax.com/rack, domain: zone}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
