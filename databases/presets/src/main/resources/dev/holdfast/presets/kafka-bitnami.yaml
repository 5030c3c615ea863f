name: kafka-bitnami
database: Kafka (Bitnami)
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: kafka}
  matchExpressions:
  - {key: app.kubernetes.io/component, operator: In, values: [controller-eligible, broker, kafka]}
# Charts before version 24 set variables. Later ones write server.properties.
values:
- name: component
  from: [{label: app.kubernetes.io/component}]
- name: roles
  from:
  - env: KAFKA_CFG_PROCESS_ROLES
  - {file: &file 'server\.properties', find: '(?m)^process\.roles *[=:] *(\S+)'}
  - value: if component is 'controller-eligible' then 'controller,broker' else 'broker'
- name: copies
  from:
  - env: KAFKA_CFG_DEFAULT_REPLICATION_FACTOR
  - {file: *file, find: '(?m)^default\.replication\.factor *[=:] *(\d+)', take: Least, unset: 1}
- name: inSync
  from:
  - env: KAFKA_CFG_MIN_INSYNC_REPLICAS
  - {file: *file, find: '(?m)^min\.insync\.replicas *[=:] *(\d+)', take: Most, unset: 1}
  - {env: KAFKA_CFG_MIN_INSYNC_REPLICAS, unset: 1, when: copies is known}
- name: offsets
  from:
  - env: KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR
  - {file: *file, find: '(?m)^offsets\.topic\.replication\.factor *[=:] *(\d+)', take: Least, unset: 3}
- name: log
  from:
  - env: KAFKA_CFG_TRANSACTION_STATE_LOG_REPLICATION_FACTOR
  - {file: *file, find: '(?m)^transaction\.state\.log\.replication\.factor *[=:] *(\d+)', take: Least, unset: 3}
- name: logInSync
  from:
  - env: KAFKA_CFG_TRANSACTION_STATE_LOG_MIN_ISR
  - {file: *file, find: '(?m)^transaction\.state\.log\.min\.isr *[=:] *(\d+)', take: Most}
  - value: '2'
- name: zookeeper
  from:
  - env: KAFKA_CFG_ZOOKEEPER_CONNECT
  - {file: *file, find: '(?m)^zookeeper\.connect *[=:] *(\S+)', take: All}
- name: components
  from: [{label: app.kubernetes.io/component, take: All}]
- name: allRoles
  from: [{env: KAFKA_CFG_PROCESS_ROLES, take: All}]
# An empty node gets its old ids (Bitnami chart, _init_containers.tpl), and its replicas catch up (kafka, docs/design/design.md).
unfilled: 'false'
dataDirectories: [/bitnami/kafka/data]
roles:
- assumed: All controllers vote.
  members: roles matches 'controller'
  role:
    name: controllers
    replication: {factor: <members>}
    survive: &majority
    - {lose: {zone: 1}, after: &few <if factor below 3 then 'Failover' else 'Now'>}
    - {lose: {node: 1}, after: *few}
- members: &brokers roles matches 'broker'
  role:
    name: brokers
    replication: {by: Any, factor: <members up to 3>}
    survive: *majority
  read:
  - assumed: At most 3 copies of each partition.
    otherwise:
      uncertain: {as: BestCase, because: "default.replication.factor was not read, and the chart's default is 1"}
    from:
    - value: copies
      when: inSync is known
      says: replication factor <value>, min.insync.replicas <inSync>
      assumed: All topics have these defaults. Copies may share a zone; if broker.rack is set, add rack.
      role:
        replication: {factor: <members up to value>}
        quorum: &inSync {read: <inSync up to factor>, write: <inSync up to factor>}
        survive: &acknowledged
        - {lose: {zone: 1}, after: &all <if inSync below factor then 'Now' else 'Failover'>}
        - {lose: {node: 1}, after: *all}
    - {when: members is 1, says: one broker}
- members: *brokers
  when: {holds: offsets is known and inSync is known}
  role:
    name: offsets
    replication: {by: Any, factor: <members up to offsets>}
    quorum: *inSync
    survive: *acknowledged
  read:
  - from: [{value: offsets, says: offsets.topic.replication.factor <value>}]
# With fewer brokers Kafka does not create the topic.
- members: *brokers
  when: {holds: not log above members}
  role:
    name: transactions
    replication: {by: Any, factor: <log>}
    quorum: {read: <logInSync up to factor>, write: <logInSync up to factor>}
    survive:
    - {lose: {zone: 1}, after: &whole <if logInSync below factor then 'Now' else 'Failover'>}
    - {lose: {node: 1}, after: *whole}
  read:
  - from: [{value: log, says: "transaction.state.log.replication.factor <value>, transaction.state.log.min.isr <logInSync>"}]
needs:
- what: ZooKeeper
  like: zookeeper
  when: zookeeper is known or not (components matches 'controller' or (allRoles otherwise 'none') matches 'controller')
  at: zookeeper
  same: [app.kubernetes.io/instance]
# The variables of the login are there only if the listener for clients has SASL. The first user is taken.
report:
  reporter: kafka
  values:
  - {name: users, from: [{env: KAFKA_CLIENT_USERS}]}
  - {name: keystore, from: [{env: KAFKA_TLS_TYPE}]}
  - name: protocol
    from:
    - {env: KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP, find: &protocol '\bCLIENT:(\w+)'}
    - {file: *file, find: *protocol}
    - {when: users is known and keystore is unknown, value: "'SASL_PLAINTEXT'"} # no listener has TLS
  tls: {when: protocol matches 'SSL'}
  user: [{env: KAFKA_CLIENT_USERS, find: &first '^([^,]+)'}]
  password: [{env: KAFKA_CLIENT_PASSWORDS, find: *first}, {envFile: KAFKA_CLIENT_PASSWORDS_FILE, find: *first}]
  options: {mechanism: PLAIN}
