apiVersion: v1
kind: List
items:
- {apiVersion: kafka.strimzi.io/v1, kind: Kafka, metadata: {name: bus, namespace: db}, spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 2}}}}
- {apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, metadata: {name: audit, namespace: db, labels: {strimzi.io/cluster: bus}}, spec: {replicas: 3}}
- {apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, metadata: {name: ledger, namespace: db, labels: {strimzi.io/cluster: bus}}, spec: {replicas: 3, config: {min.insync.replicas: '3'}}}
