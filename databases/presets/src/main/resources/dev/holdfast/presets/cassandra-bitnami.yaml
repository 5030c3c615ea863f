name: cassandra-bitnami
database: Cassandra (Bitnami)
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: cassandra}
match: {owner: StatefulSet}
joins: 'true'
values:
- {name: seeds, from: [{env: CASSANDRA_SEEDS, find: '([^,]+)', take: Count}]}
# The first pods are seeds, which do not bootstrap (Bitnami chart, _helpers.tpl; DataStax docs: Replacing a dead seed node).
unfilled: (seeds otherwise 0) is 0 or ordinal below seeds
afterEmptying: >-
  Cassandra does not let an empty node take over an old address or its tokens by itself.
  Start it with -Dcassandra.replace_address_first_boot and the old pod's address, and then run nodetool repair.
dataDirectories: [/bitnami/cassandra/data]
roles:
# All pods of a release have the same rack, so any of them may hold the copies.
- assumed: 3 copies of all data, read and written at QUORUM. If a keyspace has another number, set factor.
  role:
    name: cassandra
    replication: {by: Any, factor: <members up to 3>}
    survive: [{lose: {zone: 1}, after: &after <if factor above 2 then 'Now' else 'Failover'>}, {lose: {node: 1}, after: *after}]
report:
  reporter: cassandra
  values:
  - {name: encrypted, from: [{env: CASSANDRA_CLIENT_ENCRYPTION}]}
  port: cql
  tls: {when: encrypted is 'true', authority: [{file: /certs/ca.crt}]}
  user: [{env: CASSANDRA_USER}]
  password: [{env: CASSANDRA_PASSWORD}, {envFile: CASSANDRA_PASSWORD_FILE}]
