# MinIO, erasure 4+2, six servers over three zones
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: minio-4-2
  namespace: db
spec:
  selector:
    matchLabels:
      v1.min.io/tenant: obj
      v1.min.io/pool: pool-0
  roles:
  - name: stripe
    replication:
      factor: 6
      erasure:
        data: 4
        parity: 2
    survive:
    - lose:
        zone: 1
    - lose:
        node: 2
