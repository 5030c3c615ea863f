name: postgres-repmgr
database: PostgreSQL with repmgr (Bitnami)
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: postgresql-ha}
  matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [postgresql, witness]}]
values:
- {name: synchronous, from: [{env: POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS, is: '\d{1,3}'}]}
needs: [{what: Pgpool, like: pgpool, same: [app.kubernetes.io/instance], proxy: true}]
# A member that finds another primary clones it before it starts (bitnami/containers: postgresql-repmgr, librepmgr.sh).
unfilled: 'false'
dataDirectories: [/bitnami/postgresql/data]
# The majority is for elections.
writes: {asynchronous: (synchronous otherwise 0) is 0}
roles:
- assumed: repmgr promotes a standby that sees more than half of the standbys and witnesses. Pgpool starts again on another node.
  role:
    name: postgres
    replication: {factor: <members>, witness: {matchLabels: {role: witness}}}
    quorum: {read: <majority of (members - 1)>, write: <majority of (members - 1)>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
- when: {holds: synchronous above 0}
  role:
    name: synchronous
    selector:
      matchExpressions: [{key: role, operator: NotIn, values: [witness]}]
    replication: {factor: <members>}
    quorum: {read: One, write: <synchronous + 1 up to members>}
    survive:
    - {lose: {zone: 1}, after: &after <if members above synchronous + 1 then 'Now' else 'Failover'>}
    - {lose: {node: 1}, after: *after}
  read: [{from: [{value: synchronous, says: "synchronous standbys: <value>"}]}]
