name: mongodb-bitnami
database: MongoDB (Bitnami)
each: [app.kubernetes.io/instance, app.kubernetes.io/name]
selector:
  matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [mongodb, arbiter, hidden]}]
match: {owner: StatefulSet, when: "app.kubernetes.io/name matches '(^|-)mongo(db)?$'"}
values:
- {name: arbiters, from: [{label: app.kubernetes.io/component, find: (arbiter), take: Count}]}
- {name: hidden, from: [{label: app.kubernetes.io/component, find: (hidden), take: Count}]}
report:
  reporter: mongodb
  values:
  - {name: mongoPort, from: [{env: MONGODB_PORT_NUMBER}]}
  port: <mongoPort>
  user: [{env: MONGODB_ROOT_USER}]
  password: [{env: MONGODB_ROOT_PASSWORD}, {envFile: MONGODB_ROOT_PASSWORD_FILE}]
# An empty member looks for the primary and joins as its secondary (bitnami/charts: mongodb/templates/replicaset/scripts-configmap.yaml).
unfilled: 'false'
dataDirectories: [/bitnami/mongodb/data]
writes: {ignoredRoles: [copies]}
roles:
- assumed: Each member has one vote. Writes wait for a majority, as the image sets it. With write concern 1, set quorum.acks.
  role:
    name: voters
    selector:
      matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [mongodb, arbiter]}]
    replication: {factor: <members>, witness: {matchLabels: {app.kubernetes.io/component: arbiter}}}
    quorum: {acks: <(majority of members) up to (members - arbiters at least 1)>} # an arbiter acknowledges no write
    survive:
    - {lose: {zone: 1}, after: &after <if members - arbiters above (majority of members) then 'Now' else 'Failover'>}
    - {lose: {node: 1}, after: *after}
- assumed: Hidden members have no vote. Old images gave them one, and rs.conf() shows it.
  when: {holds: hidden above 0}
  role:
    name: copies
    selector:
      matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [mongodb, hidden]}]
    replication: {factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
