# ClickHouse (Altinity); the Keeper (clickhouse-keeper.altinity.com/chk) needs its own policy: other keys, and a selector has no OR over keys
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-clickhouse
  namespace: db
spec:
  selector:
    matchLabels:
      clickhouse.altinity.com/chi: ev
      clickhouse.altinity.com/cluster: main
  roles:
  - name: shards
    replication:
      by: Labels
      labels:
      - clickhouse.altinity.com/shard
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
    dataLocality:
      mode: Required
