# Kafka (Strimzi)
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: kafka-bus, namespace: db}
spec:
  selector: {matchLabels: {strimzi.io/cluster: bus, strimzi.io/name: bus-kafka}}
  roles:
  # Assumed: A majority of the controllers elects the leader. A node whose pod
  # is gone is known by its PVC.
  - name: controllers
    selector: {matchLabels: {strimzi.io/controller-role: "true"}}
    replication: {factor: 3}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  # Read from Kafka db/bus: replication factor 3, min.insync.replicas 2, copies
  # spread over the zones. Assumed: Topics without a KafkaTopic have the
  # cluster's defaults. All partitions were created or reassigned since
  # spec.kafka.rack was set.
  - name: brokers
    selector: {matchLabels: {strimzi.io/broker-role: "true"}}
    replication: {by: Any, factor: 3, rack: {domain: zone, max: 1}}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
    quorum: {read: 2, write: 2}
