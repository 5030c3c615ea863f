name: postgres-bitnami
database: PostgreSQL (Bitnami)
each: [app.kubernetes.io/instance, app.kubernetes.io/name]
selector:
  matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [primary, read]}]
match: {when: "app.kubernetes.io/name matches '(^|-)postgres(ql)?$'"}
values:
- {name: component, from: [{label: app.kubernetes.io/component}]}
- name: primaries
  from:
  - {value: setReplicas, take: Most, of: &primary {app.kubernetes.io/instance: <app.kubernetes.io/instance>, app.kubernetes.io/name: <app.kubernetes.io/name>, app.kubernetes.io/component: primary}}
  - {value: pod, take: Count, of: *primary}
joins: component is 'read'
# A primary runs initdb, and a replica starts from a base backup (Bitnami image, libpostgresql.sh).
unfilled: component is 'primary'
dataDirectories: [/bitnami/postgresql/data]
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
- when: {holds: (members above 1 or component is 'read') and primaries otherwise 1 below 2}
  role:
    name: copies
    replication: {factor: <members>}
    quorum: {read: One, write: One}
    survive: *restart
  read:
  - assumed: Replication is asynchronous. If writes wait for replicas, set quorum.write.
    from:
    - env: POSTGRES_NUM_SYNCHRONOUS_REPLICAS
      of: {app.kubernetes.io/instance: <app.kubernetes.io/instance>, app.kubernetes.io/name: <app.kubernetes.io/name>, app.kubernetes.io/component: primary}
      unset: "0"
      is: '\d{1,3}'
      says: "synchronous replicas: <value>"
      role: {quorum: {write: <value + 1 up to members>}}
