apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: kafka-bus
  namespace: cassandra
spec:
  selector:
    matchLabels:
      strimzi.io/cluster: bus
      strimzi.io/name: bus-kafka
  roles:
  - name: controllers
    selector:
      matchLabels:
        strimzi.io/controller-role: 'true'
    replication:
      factor: 3
    survive:
    - lose:
        zone: 1
    - lose:
        node: 1
  - name: brokers
    selector:
      matchLabels:
        strimzi.io/broker-role: 'true'
    replication:
      by: Any
      factor: 3
    survive:
    - lose:
        zone: 1
    - lose:
        node: 1
