name: kafka-connect
database: Kafka Connect (Strimzi)
each: []
# Their workers keep offsets and configuration in Kafka's topics.
selector:
  matchExpressions:
  - {key: strimzi.io/kind, operator: In, values: [KafkaConnect, KafkaMirrorMaker2]}
match: {when: volumes is 0}
keepsData: false
