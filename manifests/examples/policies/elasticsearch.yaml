# Elasticsearch (ECK)
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: elasticsearch-logs, namespace: db}
spec:
  selector: {matchLabels: {elasticsearch.k8s.elastic.co/cluster-name: logs}}
  roles:
  # Assumed: A majority of the master-eligible nodes elects the master.
  - name: masters
    selector: {matchLabels: {elasticsearch.k8s.elastic.co/node-master: "true"}}
    replication: {factor: 3}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  # Assumed: Each index has one replica. It may be in the zone of its shard. If
  # nodes know their zones (shard allocation awareness), add rack.
  - name: content
    selector:
      matchLabels: {elasticsearch.k8s.elastic.co/node-data_content: "true"}
    replication: {by: Any, factor: 2, rack: {domain: node}}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  # Assumed: Each index has one replica. It may be in the zone of its shard. If
  # nodes know their zones (shard allocation awareness), add rack.
  - name: warm
    selector:
      matchLabels: {elasticsearch.k8s.elastic.co/node-data_warm: "true"}
    replication: {by: Any, factor: 2, rack: {domain: node}}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
