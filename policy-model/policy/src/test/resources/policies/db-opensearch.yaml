# OpenSearch: only managers have a role label; data by node pool
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-opensearch
  namespace: db
spec:
  selector:
    matchLabels:
      opensearch.org/opensearch-cluster: lg
  roles:
  - name: managers
    selector:
      matchLabels:
        opensearch.role: cluster_manager
    replication:
      factor: 3
    survive:
    - lose:
        zone: 1
  - name: data
    selector:
      matchLabels:
        opensearch.org/opensearch-nodepool: data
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
