apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  annotations: {holdfast.dev/assumed: 'A majority of the controllers elects the leader. A node whose pod is gone is known by its claim. Topics without a KafkaTopic have the cluster''s defaults. Copies may
      share a zone. If spec.kafka.rack is set, add rack.', holdfast.dev/assumed-roles: 'controllers,brokers', holdfast.dev/database: Kafka (Strimzi), holdfast.dev/owners: 'kafkanodepools.kafka.strimzi.io/broker,kafkanodepools.kafka.strimzi.io/controller,kafkas.kafka.strimzi.io/my-cluster',
    holdfast.dev/spec-digest: 8362d7db35614049}
  creationTimestamp: '2026-12-26T20:28:51Z'
  generation: 3
  labels: {holdfast.dev/generated: 'true'}
  name: kafka-my-cluster
  namespace: k1
  resourceVersion: '10177'
  uid: cc6e2ef3-6bfb-44c0-971f-b2abbf3dd774
spec:
  enforcement: Enforce
  expose: false
  maxWait: 10m
  roles:
  - name: controllers
    replication: {external: 0, factor: 3, unitsPerMember: 1}
    selector:
      matchLabels: {strimzi.io/controller-role: 'true'}
    survive:
    - lose: {zone: 1}
    - lose: {node: 1}
  - name: brokers
    quorum: {acks: 1, read: 2, write: 2}
    replication: {by: Any, external: 0, factor: 3, unitsPerMember: 1}
    selector:
      matchLabels: {strimzi.io/broker-role: 'true'}
    survive:
    - lose: {zone: 1}
    - lose: {node: 1}
  selector:
    matchLabels: {strimzi.io/cluster: my-cluster, strimzi.io/name: my-cluster-kafka}
status: {}
