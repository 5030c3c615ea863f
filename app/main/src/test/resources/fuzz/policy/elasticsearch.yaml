apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: elasticsearch-logs
  namespace: cassandra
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
    - lose:
        node: 1
  - name: content
    selector:
      matchLabels:
        elasticsearch.k8s.elastic.co/node-data_content: 'true'
    replication:
      by: Any
      factor: 2
    quorum:
      read: One
      write: One
    survive:
    - lose:
        zone: 1
    - lose:
        node: 1
  - name: warm
    selector:
      matchLabels:
        elasticsearch.k8s.elastic.co/node-data_warm: 'true'
    replication:
      by: Any
      factor: 2
    quorum:
      read: One
      write: One
    survive:
    - lose:
        zone: 1
    - lose:
        node: 1
