# Elasticsearch (ECK), dedicated masters; one role per tier, since shards stay in their tier
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-elasticsearch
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
