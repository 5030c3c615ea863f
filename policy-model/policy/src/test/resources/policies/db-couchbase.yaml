# Couchbase: vBuckets; auto-failover needs a majority of nodes besides (a second, overlapping role)
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-couchbase
  namespace: db
spec:
  selector:
    matchLabels:
      couchbase_cluster: cb
      couchbase_service_data: enabled
  roles:
  - name: data
    replication:
      by: Any
      factor: 2
      rack:
        domain: zone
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
