name: kafka
database: Kafka (Strimzi)
each: [strimzi.io/cluster]
selector:
  matchLabels: {strimzi.io/name: <strimzi.io/cluster>-kafka} # exporters carry the cluster's label too
resource: {group: kafka.strimzi.io, kind: Kafka, plural: kafkas, name: <strimzi.io/cluster>}
roles:
- assumed: A majority of the controllers elects the leader. A node whose pod is gone is known by its claim.
  role:
    name: controllers
    selector: {matchLabels: {strimzi.io/controller-role: "true"}}
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
- assumed: All topics have the cluster's defaults; kubectl get kafkatopics shows others.
  role:
    name: brokers
    selector: {matchLabels: {strimzi.io/broker-role: "true"}}
    replication: {by: Any, factor: <members up to 3>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - assumed: 3 copies of each partition.
    from:
    - path: spec.kafka.config['default.replication.factor']
      unset: 1
      says: replication factor <value>
      role: {replication: {factor: <members up to <value>>}}
  - assumed: min.insync.replicas is 2.
    from:
    - path: spec.kafka.config['min.insync.replicas']
      unset: 1
      says: min.insync.replicas <value>
      role: {quorum: {read: <value>, write: <value>}}
  - assumed: Copies may share a zone. If spec.kafka.rack is set, add rack.
    from:
    - path: spec.kafka.rack.topologyKey
      is: topology.kubernetes.io/zone
      says: copies spread over the zones
      assumed: All partitions were created or reassigned since spec.kafka.rack was set.
      role: {replication: {rack: {domain: zone, max: 1}}}
