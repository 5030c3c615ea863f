# Redis Cluster (OT), as many followers as leaders; the majority of masters needs its own overlapping role, and who is master changes
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-redis-cluster
  namespace: db
spec:
  selector:
    matchExpressions:
    - key: app
      operator: In
      values:
      - rc-leader
      - rc-follower
  roles:
  - name: shards
    replication:
      by: Pattern
      pattern: rc-(?:leader|follower)-(\d+)$
      factor: 2
    quorum:
      read: One
      write: One
    survive:
    - lose:
        zone: 1
      keep:
      - Read
      - Write
      - Data
