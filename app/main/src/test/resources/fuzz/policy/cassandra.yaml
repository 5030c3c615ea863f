apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: cassandra-shop-dc1
  namespace: cassandra
spec:
  selector:
    matchLabels:
      cassandra.datastax.com/cluster: Shop
      cassandra.datastax.com/datacenter: dc1
  roles:
  - name: cassandra
    replication:
      by: Any
      factor: 3
      rack:
        label: cassandra.datastax.com/rack
        domain: zone
    survive:
    - lose:
        zone: 1
    - lose:
        node: 1
