name: mariadb-galera
database: MariaDB Galera (Bitnami)
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: mariadb-galera}
match: {owner: StatefulSet}
joins: 'true'
# A joining member gets a full copy from a donor (MariaDB docs: Introduction to State Snapshot Transfers).
unfilled: 'false'
dataDirectories: [/bitnami/mariadb/data]
roles:
- assumed: Each member has one vote, and none is outside this release. A majority must be up.
  role:
    name: galera
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}, after: &after <if factor above 2 then 'Now' else 'Failover'>}, {lose: {node: 1}, after: *after}]
report:
  reporter: mysql
  port: mysql
  user: [{env: MARIADB_ROOT_USER}, {text: root}]
  password: [{env: MARIADB_ROOT_PASSWORD}, {envFile: MARIADB_ROOT_PASSWORD_FILE}]
