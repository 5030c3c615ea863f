apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: postgres
  namespace: cassandra
spec:
  enforcement: Enforce
  selector:
    matchLabels:
      cnpg.io/cluster: pay
      cnpg.io/podRole: instance
  roles:
  - name: postgres
    replication:
      factor: 3
    quorum:
      read: 2
      write: 2
    survive:
    - lose:
        zone: 1
    - lose:
        node: 2
      after: Failover
    volume:
      within: zone
    dataLocality:
      mode: Required
