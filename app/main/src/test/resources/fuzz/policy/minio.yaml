apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: minio-obj-pool-0
  namespace: cassandra
spec:
  selector:
    matchLabels:
      v1.min.io/tenant: obj
      v1.min.io/pool: pool-0
  roles:
  - name: servers
    replication:
      factor: 16
      unitsPerMember: 4
      erasure:
        data: 12
        parity: 4
    survive:
    - lose:
        node: 1
