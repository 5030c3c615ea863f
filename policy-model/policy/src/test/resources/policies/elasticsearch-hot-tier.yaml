# Elasticsearch: three masters; data with zone awareness and one replica
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: elasticsearch-hot-tier
  namespace: db
spec:
  selector:
    matchLabels:
      elasticsearch.k8s.elastic.co/cluster-name: logs
  roles:
  - name: masters
    selector:
      matchLabels:
        elasticsearch.k8s.elastic.co/node-master: 'true'
    replication:
      factor: 3
    survive:
    - lose:
        zone: 1
  - name: hot
    selector:
      matchLabels:
        elasticsearch.k8s.elastic.co/node-data_hot: 'true'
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
