apiVersion: v1
kind: List
items:
- {apiVersion: kafka.strimzi.io/v1, kind: KafkaTopic, metadata: {name: jobs, namespace: db, labels: {strimzi.io/cluster: bus}}, spec: {replicas: 1}}
