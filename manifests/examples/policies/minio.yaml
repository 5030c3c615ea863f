# MinIO (MinIO Operator)
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: minio-obj-pool-0, namespace: db}
spec:
  selector: {matchLabels: {v1.min.io/tenant: obj, v1.min.io/pool: pool-0}}
  roles:
  # Assumed: Erasure sets of 16 drives with parity 4, as MinIO chooses by
  # itself; the tenant's Secret sets no other parity.
  # No placement holds a goal with mayFail, so its answer is no. Fix the
  # database, or remove the goal.
  # Cause: the role needs 12 of 16 copies, so no placement over 3 zones survives
  # the loss of a zone; add members or domains, lower the quorum if fewer serve,
  # or ask for less.
  - name: servers
    replication: {factor: 16, unitsPerMember: 4, erasure: {data: 12, parity: 4}}
    survive: [{lose: {zone: 1}, mayFail: true}, {lose: {node: 1}}]
