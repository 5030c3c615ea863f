name: elasticsearch-chart
database: Elasticsearch (Elastic's chart)
each: []
selector:
  matchLabels: {chart: elasticsearch}
# Each group of nodes is a release. The groups of one cluster look for the same masters.
match: {owner: StatefulSet, apart: cluster}
values:
- name: discovery
  from: [{env: discovery.type}]
- name: seeds
  from: [{env: discovery.seed_hosts, find: '^([^,.:]+?)(?:-headless)?(?:[,.:]|$)'}]
- name: cluster
  from:
  - {value: seeds, when: (discovery otherwise 'none') is not 'single-node'}
  - label: app.kubernetes.io/instance
  - label: release
# Version 7 of Elastic's chart has a variable for each role.
- name: isMaster
  from: [{env: node.master}]
- name: isData
  from: [{env: node.data}]
- name: dedicated
  from: [{env: ELASTICSEARCH_IS_DEDICATED_NODE}, {env: OPENSEARCH_IS_DEDICATED_NODE}]
- name: roles
  from:
  - {when: discovery is 'single-node' and setReplicas above 1, value: "'none'"} # each pod is a cluster of its own
  - env: node.roles
  - {when: dedicated is 'no', value: "'master,data'"}
  - env: ELASTICSEARCH_NODE_ROLES
  - env: OPENSEARCH_NODE_ROLES
  - when: isMaster is 'true'
    value: if isData is 'true' then 'master,data' else 'master'
  - {when: isData is 'true', value: "'data'"}
  # The charts leave the list empty for a node that only coordinates.
  - {when: seeds is known or isMaster is known, value: "'none'"}
  - {label: app.kubernetes.io/component, is: master|data|ingest|coordinating-only}
  - {when: volumes above 0, value: "'master,data'"}
- name: nearby
  from:
  - {env: node.roles, of: {chart: elasticsearch}, take: All}
  - {env: ELASTICSEARCH_NODE_ROLES, of: {app.kubernetes.io/name: elasticsearch}, take: All}
joins: (discovery otherwise 'none') is not 'single-node'
# The master has missing replicas built again (Elasticsearch, docs: Delaying allocation when a node leaves).
unfilled: 'false'
# A primary shard waits for all its replicas that are in sync (Elasticsearch, docs: Reading and writing documents).
writes: {synchronous: 'true', ignoredRoles: [electable]}
roles:
- assumed: All master-eligible nodes vote. A node whose roles are not set is one of them.
  members: roles matches 'master|cluster_manager'
  role:
    name: masters
    replication: {factor: <members>}
    survive:
    - {lose: {zone: 1}, after: &few <if factor below 3 then 'Failover' else 'Now'>}
    - {lose: {node: 1}, after: *few}
- members: roles matches 'master' and not roles matches 'voting_only'
  when: {holds: nearby matches 'voting_only'}
  role:
    name: electable
    replication: {factor: <members>}
    quorum: &one {read: One, write: One}
    survive: &goals [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - from: [{when: 'true', says: voting_only nodes that cannot be elected}]
# Shards stay in their tier. Where the same nodes serve several tiers, only the first is kept.
- assumed: &replica Each index has one replica, which may be in the zone of its shard. If nodes know their zones (shard allocation awareness), add rack.
  members: roles matches '\bdata(_content)?\b'
  role: {name: data, replication: &two {by: Any, factor: <members up to 2>}, quorum: *one, survive: *goals}
- assumed: *replica
  members: roles matches '\bdata(_hot)?\b'
  role: {name: hot, replication: *two, quorum: *one, survive: *goals}
- assumed: *replica
  members: roles matches '\bdata(_warm)?\b'
  role: {name: warm, replication: *two, quorum: *one, survive: *goals}
- assumed: *replica
  members: roles matches '\bdata(_cold)?\b'
  role: {name: cold, replication: *two, quorum: *one, survive: *goals}
- assumed: Frozen indices have no replica. They are mounted again from their snapshots.
  members: roles matches 'data_frozen' and not roles matches '\bdata(_content|_hot|_warm|_cold)?\b'
  role: {name: frozen, replication: {by: Any, factor: 1}, survive: *goals}
report:
  reporter: elasticsearch
  values:
  - {name: secure, from: [{env: xpack.security.http.ssl.enabled}]}
  tls:
    when: secure is 'true'
    authority: [{envFile: xpack.security.http.ssl.certificate_authorities}]
    serverName: <seeds> # the chart's certificates name only the Service of the masters
  user: [{env: ELASTIC_USERNAME}, {text: elastic}]
  password: [{env: ELASTIC_PASSWORD}, {envFile: ELASTIC_PASSWORD_FILE}]
