name: kafka-zookeeper
database: ZooKeeper (Strimzi)
each: [strimzi.io/cluster]
selector:
  matchLabels: {strimzi.io/name: <strimzi.io/cluster>-zookeeper}
resource: {group: kafka.strimzi.io, kind: Kafka, plural: kafkas, name: <strimzi.io/cluster>}
pools:
- resource: {group: kafka.strimzi.io, kind: Kafka, plural: kafkas}
  values: {cluster: metadata.name, count: spec.zookeeper.replicas}
  replicas: count
  selector: {strimzi.io/cluster: <cluster>, strimzi.io/name: <cluster>-zookeeper}
# The leader sends a follower what it lacks, or a whole snapshot (zookeeper, zookeeperInternals.md).
unfilled: 'false'
# A paused Kafka still gets its pods back, from the controller of StrimziPodSets.
creator: {labels: {strimzi.io/kind: cluster-operator}}
roles:
- role:
    name: zookeeper
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - assumed: A majority elects the leader. A server whose pod is gone is known by its PVC.
    from: [{path: spec.zookeeper.replicas, says: "servers: <value>", role: {replication: {factor: <value at least members>}}}]
