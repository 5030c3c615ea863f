name: mysql-bitnami
database: MySQL or MariaDB (Bitnami)
each: [app.kubernetes.io/instance, app.kubernetes.io/name]
selector:
  matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [primary, secondary]}]
match: {when: "app.kubernetes.io/name matches '(^|-)(mysql|mariadb)$'"}
values:
- {name: component, from: [{label: app.kubernetes.io/component}]}
- name: primaries
  from:
  - {value: setReplicas, take: Most, of: &primary {app.kubernetes.io/instance: <app.kubernetes.io/instance>, app.kubernetes.io/name: <app.kubernetes.io/name>, app.kubernetes.io/component: primary}}
  - {value: pod, take: Count, of: *primary}
- {name: dump, from: [{env: MYSQL_REPLICATION_SLAVE_DUMP}, {env: MARIADB_REPLICATION_SLAVE_DUMP}]}
joins: component is 'secondary'
# A primary starts empty, and without a dump a secondary replays only the remaining binary logs (Bitnami image 9.7, libmysql.sh).
unfilled: component is 'primary' or (dump otherwise 'false') is not 'true'
dataDirectories: [/bitnami/mysql/data, /bitnami/mariadb/data]
writes: {primary: component is 'primary'}
roles:
- when: {holds: primaries above 1}
  role:
    name: primary
    replication: {by: Pattern, pattern: '(.+)', factor: 1}
    survive: &restart [{lose: {zone: 1}, after: Failover}, {lose: {node: 1}, after: Failover}]
    uncertain: {as: Guess, because: "it has several primaries, and the chart copies no data between them"}
  read: [{from: [{when: 'true', says: several primaries}]}]
- role:
    name: primary
    selector: {matchLabels: {app.kubernetes.io/component: primary}}
    replication: {factor: 1}
    survive: *restart
  read: [{from: [{when: 'true', says: "no failover, writes need the primary"}]}]
- when: {holds: (members above 1 or component is 'secondary') and primaries otherwise 1 below 2}
  role:
    name: copies
    replication: {factor: <members>}
    quorum: {read: One, write: One}
    survive: *restart
  read: [{from: [{when: 'true', says: all data on each member}]}]
