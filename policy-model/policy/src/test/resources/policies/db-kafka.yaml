# Kafka (Strimzi), separate controllers; dual-role pools: the same pods in both roles (roles overlap)
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-kafka
  namespace: db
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
  - name: brokers
    selector:
      matchLabels:
        strimzi.io/broker-role: 'true'
    replication:
      by: Any
      factor: 3
      rack:
        domain: zone
    quorum:
      read: 2
      write: 2
    survive:
    - lose:
        zone: 1
    - lose:
        node: 1
    - lose:
        zone: 1
        node: 1
      keep:
      - Data
