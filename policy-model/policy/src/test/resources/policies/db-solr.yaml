# Solr (zone-blind by default: only {node: 1} can hold); ZooKeeper has its own policy
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-solr
  namespace: db
spec:
  selector:
    matchLabels:
      solr-cloud: search
      technology: solr-cloud
  roles:
  - name: solr
    replication:
      by: Any
      factor: 2
    quorum:
      read: One
      write: One
    survive:
    - lose:
        node: 1
      keep:
      - Read
      - Write
      - Data
