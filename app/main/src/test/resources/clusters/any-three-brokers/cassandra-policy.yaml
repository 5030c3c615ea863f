apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: p
  namespace: cass
spec:
  enforcement: Enforce
  roles:
  - dataLocality:
      mode: Required
    name: cassandra
    replication:
      by: Any
      factor: 3
      rack:
        domain: zone
        label: cassandra.datastax.com/rack
    survive:
    - lose:
        zone: 1
    - lose:
        node: 1
  selector:
    matchLabels:
      cassandra.datastax.com/datacenter: dc1
