apiVersion: v1
kind: List
items:
- {apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: bus, namespace: db}, spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 2, transaction.state.log.min.isr: 3}}}}
