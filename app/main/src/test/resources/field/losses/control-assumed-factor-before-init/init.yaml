# Cassandra (Bitnami)
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: cassandra-bitnami-ring, namespace: db}
spec:
  enforcement: Enforce
  selector:
    matchLabels:
      app.kubernetes.io/instance: ring
      app.kubernetes.io/name: cassandra
  roles:
  # Assumed: 3 copies of all data, read and written at QUORUM. If a keyspace has
  # another number, set factor.
  - name: cassandra
    replication: {by: Any, factor: 3}
    survive: [{lose: {zone: 1}, after: Now}, {lose: {node: 1}, after: Now}]
