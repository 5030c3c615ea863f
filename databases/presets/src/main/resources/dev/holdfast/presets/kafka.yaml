name: kafka
database: Kafka (Strimzi)
each: [strimzi.io/cluster]
selector:
  matchLabels: {strimzi.io/name: <strimzi.io/cluster>-kafka} # exporters carry the cluster's label too
resource: {group: kafka.strimzi.io, kind: Kafka, plural: kafkas, name: <strimzi.io/cluster>}
resources:
  topics: {group: kafka.strimzi.io, kind: KafkaTopic, plural: kafkatopics}
values:
- {name: defaultCopies, from: [{path: "spec.kafka.config['default.replication.factor']", unset: 1}]}
- {name: defaultInSync, from: [{path: "spec.kafka.config['min.insync.replicas']", unset: 1}]}
- {name: offsetCopies, from: [{path: "spec.kafka.config['offsets.topic.replication.factor']"}]}
- {name: logCopies, from: [{path: "spec.kafka.config['transaction.state.log.replication.factor']"}]}
- {name: logInSync, from: [{path: "spec.kafka.config['transaction.state.log.min.isr']"}]}
- {name: topicOf, from: [{resource: item, path: "metadata.labels['strimzi.io/cluster']"}, {value: strimzi.io/cluster}]}
- {name: copies, from: [{resource: item, path: spec.replicas}, {value: defaultCopies}]}
- {name: inSync, from: [{resource: item, path: "spec.config['min.insync.replicas']"}, {value: defaultInSync}]}
- {name: controllers, from: [{label: strimzi.io/controller-role, find: (true), take: Count}]}
- {name: anyRole, from: [{label: strimzi.io/broker-role}, {label: strimzi.io/controller-role}]}
- name: labelled
  from: [{value: anyRole, take: Count, of: {strimzi.io/name: <strimzi.io/cluster>-kafka}}]
- name: zooKeepers
  from: [{path: spec.zookeeper.replicas}, {label: strimzi.io/name, take: Count, of: {strimzi.io/name: <strimzi.io/cluster>-zookeeper}}]
needs:
- {what: ZooKeeper, like: ^kafka-zookeeper(-|$), same: [strimzi.io/cluster], when: controllers is 0 and zooKeepers above 0}
pools:
- resource: {group: kafka.strimzi.io, kind: KafkaNodePool, plural: kafkanodepools}
  values: {cluster: "metadata.labels['strimzi.io/cluster']", pool: metadata.name, count: spec.replicas, roles: spec.roles}
  replicas: count
  selector: {strimzi.io/cluster: <cluster>, strimzi.io/name: <cluster>-kafka, strimzi.io/pool-name: <pool>}
  labels:
    strimzi.io/broker-role: <if 'broker' is one of roles then 'true' else 'false'>
    strimzi.io/controller-role: <if 'controller' is one of roles then 'true' else 'false'>
- resource: {group: kafka.strimzi.io, kind: Kafka, plural: kafkas} # before node pools
  values: {cluster: metadata.name, count: spec.kafka.replicas}
  replicas: count
  selector: {strimzi.io/cluster: <cluster>, strimzi.io/name: <cluster>-kafka}
budgets:
  off: >-
    raise spec.kafka.template.podDisruptionBudget.maxUnavailable of the Kafka. But keep the PDB if you run Strimzi's Drain Cleaner,
    and use kubectl drain: the operator then restarts the pod
# An empty disk is formatted under the old node id (strimzi, kafka_run.sh), and its replicas catch up (kafka, docs/design/design.md).
unfilled: 'false'
dataDirectories: [/var/lib/kafka/data]
# A paused Kafka still gets its pods back, from the controller of StrimziPodSets.
creator: {labels: {strimzi.io/kind: cluster-operator}}
roles:
- assumed: A majority of the controllers elects the leader. A node whose pod is gone is known by its PVC.
  role:
    name: controllers
    selector: {matchLabels: {strimzi.io/controller-role: "true"}}
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
- assumed: Topics without a KafkaTopic have the cluster's defaults.
  role:
    name: brokers
    selector: &brokers # before node pools, brokers had no label for their role
      matchLabels:
        <if labelled above 0 then 'strimzi.io/broker-role' else 'strimzi.io/cluster'>: <if labelled above 0 then 'true' else strimzi.io/cluster>
    replication: {by: Any, factor: <members up to 3>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - assumed: At best 3 copies of each partition, of which one is enough.
    otherwise:
      quorum: &one {read: One, write: One}
      uncertain: {as: BestCase, because: "the number of copies was not read from the Kafka resource, and Kafka's default is 1"}
    from:
    - path: spec.kafka.config['default.replication.factor']
      unset: 1
      says: replication factor <value>
      role: {replication: {factor: <members up to <value>>}}
    - {when: members is 1, says: one broker}
  # Kafka never waits for more copies than a partition has.
  - from:
    - path: spec.kafka.config['min.insync.replicas']
      unset: 1
      says: min.insync.replicas <value>
      role: &inSync {quorum: {read: <value up to factor>, write: <value up to factor>}}
  - &racks
    assumed: Copies may share a zone. If spec.kafka.rack is set, add rack.
    from:
    - path: spec.kafka.rack.topologyKey
      is: (topology|failure-domain.beta).kubernetes.io/zone
      says: copies spread over the zones
      assumed: All partitions were created or reassigned since spec.kafka.rack was set.
      role: &zones {replication: {rack: {domain: zone, max: 1}}}
    - path: spec.kafka.rack.envVarName
      is: (?i).*zone.*|(.*_)?az
      says: copies spread over the zones
      assumed: The variable <value> holds the zone of the node. All partitions were created or reassigned since spec.kafka.rack was set.
      role: *zones
    - {when: defaultCopies is unknown and zones above 1, says: copies in different zones at best, role: *zones}
# A role that says the same as brokers is left out.
- when: {holds: offsetCopies is known}
  role:
    name: consumer-offsets
    selector: *brokers
    replication: {by: Any, factor: <members up to offsetCopies>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - from: [{value: offsetCopies, says: "offsets.topic.replication.factor <value>"}]
  - from: [{value: defaultInSync, says: min.insync.replicas <value>, role: *inSync}]
  - *racks
  - &outage
    from:
    - when: members above 1 and defaultCopies above 1 and (if item is known then copies else offsetCopies) is 1
      says: fewer copies than the cluster's default
      role: &now {survive: [{lose: {zone: 1}, after: Now}, {lose: {node: 1}, after: Now}]}
- when: {holds: logCopies is known or logInSync is known}
  role:
    name: transactions
    selector: *brokers
    replication: {by: Any, factor: <members up to logCopies otherwise 3>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - from: [{value: logCopies otherwise 3, says: transaction.state.log.replication.factor <value>}]
  - from: [{value: logInSync otherwise 2, says: transaction.state.log.min.isr <value>, role: *inSync}]
  - *racks
  - from: [{when: members above 1 and defaultCopies above 1 and logCopies is 1, says: fewer copies than the cluster's default, role: *now}]
# Of the topics with the same number of copies, the one that can lose the fewest stands for all.
- forEach: topics
  only: {when: topicOf is strimzi.io/cluster and copies above 0, per: copies up to 12, least: copies - inSync otherwise 1}
  role:
    name: topic-<item>
    selector: *brokers
    replication: {by: Any, factor: <members up to copies>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - from: [{value: copies, says: replication factor <value>}]
  - otherwise:
      quorum: *one
      uncertain: {as: BestCase, because: min.insync.replicas was not read from the Kafka resource}
    from: [{value: inSync, says: min.insync.replicas <value>, role: *inSync}, {when: members up to copies is 1, says: one copy}]
  - *racks
  - *outage
# A listener that is open to all needs no Secret. Else only the brokers' own listener is sure to be there.
report:
  reporter: kafka
  values:
  - {name: plainPort, from: [{path: "spec.kafka.listeners[name=plain].port"}]}
  - {name: plainType, from: [{path: "spec.kafka.listeners[name=plain].type"}]}
  - {name: plainTls, from: [{path: "spec.kafka.listeners[name=plain].tls"}]}
  - {name: plainLogin, from: [{path: "spec.kafka.listeners[name=plain].authentication.type", unset: none}]}
  - {name: rights, from: [{path: spec.kafka.authorization.type, unset: none}]}
  - name: listener
    from:
    - {when: plainType is 'internal' and plainTls is 'false' and plainLogin is 'none' and rights is 'none', value: plainPort}
    - value: '9091'
  port: <listener>
  tls:
    when: listener is 9091
    authority: [{secret: <strimzi.io/cluster>-cluster-ca-cert, key: ca.crt}]
    certificate: [{secret: <strimzi.io/cluster>-cluster-operator-certs, key: cluster-operator.crt}]
    key: [{secret: <strimzi.io/cluster>-cluster-operator-certs, key: cluster-operator.key}]
