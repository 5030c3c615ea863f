apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: postgres-pay
  namespace: cassandra
spec:
  selector:
    matchLabels:
      cnpg.io/cluster: pay
      cnpg.io/podRole: instance
  roles:
  - name: postgres
    initializers:
      matchLabels:
        cnpg.io/cluster: pay
    replication:
      factor: 3
    quorum:
      read: One
      write: One
    survive:
    - lose:
        zone: 1
    - lose:
        node: 1
