apiVersion: v1
kind: List
items:
- {apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: bus, namespace: db}, spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 2, offsets.topic.replication.factor: 3, transaction.state.log.replication.factor: 3, transaction.state.log.min.isr: 2}}}}
- {apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, metadata: {name: orders, namespace: db, labels: {strimzi.io/cluster: bus}}, spec: {replicas: 3}}
- {apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, metadata: {name: plain, namespace: db, labels: {strimzi.io/cluster: bus}}, spec: {}}
- {apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, metadata: {name: foreign, namespace: db, labels: {strimzi.io/cluster: other}}, spec: {replicas: 1}}
