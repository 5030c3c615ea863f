# MinIO: 8 servers x 4 drives, EC 12+4 over sets of 16 drives: 2 drives of a set per server
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-minio
  namespace: db
spec:
  selector:
    matchLabels:
      v1.min.io/tenant: obj
      v1.min.io/pool: pool-0
  roles:
  - name: stripe
    replication:
      factor: 16
      unitsPerMember: 2
      erasure:
        data: 12
        parity: 4
    quorum:
      read: 12
      write: 12
    survive:
    - lose:
        zone: 1
    - lose:
        node: 2
    converge:
      mode: Required
