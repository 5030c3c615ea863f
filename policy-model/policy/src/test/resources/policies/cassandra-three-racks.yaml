# Cassandra, RF 3, three racks = three zones
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: cassandra-three-racks
  namespace: db
spec:
  selector:
    matchLabels:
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
    dataLocality:
      mode: Required
