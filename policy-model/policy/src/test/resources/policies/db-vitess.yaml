# Vitess: one role per keyspace, because the shard label alone is not unique; semi_sync: 2 acks
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-vitess
  namespace: db
spec:
  selector:
    matchLabels:
      planetscale.com/cluster: vt
      planetscale.com/component: vttablet
      planetscale.com/tablet-type: replica
  roles:
  - name: shards
    replication:
      by: Labels
      labels:
      - planetscale.com/keyspace
      - planetscale.com/shard
      factor: 3
    quorum:
      read: 2
      write: 2
    survive:
    - lose:
        zone: 1
