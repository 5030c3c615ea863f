name: mariadb
database: MariaDB
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: mariadb}
match: {owner: StatefulSet}
resource: {group: k8s.mariadb.com, kind: MariaDB, plural: mariadbs, name: <app.kubernetes.io/instance>}
values:
- {name: primary, from: [{path: status.currentPrimary}]}
- {name: replicates, from: [{path: spec.replication.enabled}, {env: MARIADB_REPL_ENABLED}]}
- {name: replication, from: [{path: spec.replication.enabled}]}
- name: failover
  from:
  - path: spec.replication.primary.autoFailover
  - {path: spec.replication.primary.automaticFailover, unset: "true"}
- {name: maxscale, from: [{path: spec.maxScaleRef.name}]}
promotion: {when: replicates is 'true' and maxscale is unknown, primary: pod is primary, operator: mariadb-operator}
# Galera sends a full copy; replica recovery is off by default (mariadb-operator: mariadb_galera_types.go, docs/replication.md).
unfilled: replicates is 'true'
dataDirectories: [/var/lib/mysql]
roles:
- role:
    name: mariadb
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}, after: &after <if factor above 2 then 'Now' else 'Failover'>}, {lose: {node: 1}, after: *after}]
  read:
  - assumed: The members are a Galera cluster, which needs a majority. With replication, set quorum.
    from:
    - {when: members is 1, says: one member}
    - {path: spec.galera.enabled, is: "true", says: "Galera, which needs a majority"}
    - {env: MARIADB_GALERA_CLUSTER, is: "true", says: "Galera, which needs a majority"}
    - when: replication is 'true' and failover is 'true'
      says: replication with automatic failover
      assumed: The operator runs.
      role: &one
        quorum: {read: One, write: One}
        survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
    - when: replication is 'true' and maxscale is known
      says: replication with MaxScale
      assumed: MaxScale runs, and promotes a replica when the primary fails.
      role: *one
    - when: replication is 'true'
      says: replication without failover
      assumed: Any member may be the primary.
      role: {replication: {factor: 1}}
    - env: MARIADB_REPL_ENABLED
      is: "true"
      says: replication
      assumed: The operator runs, and autoFailover is on. If it is off, set factor to 1.
      role: *one
report:
  reporter: mysql
  when: galera is 'true'
  values:
  - {name: galera, from: [{path: spec.galera.enabled}, {env: MARIADB_GALERA_CLUSTER}]}
  - {name: port, from: [{env: MYSQL_TCP_PORT}]}
  port: <port>
  user: [{text: root}]
  password: [{env: MARIADB_ROOT_PASSWORD}]
