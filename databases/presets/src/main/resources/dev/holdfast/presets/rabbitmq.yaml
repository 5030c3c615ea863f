name: rabbitmq
database: RabbitMQ
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: rabbitmq}
match: {owner: StatefulSet}
# A new name gets no queues, and since 4.1 an empty pod 0 forms its own cluster (RabbitMQ docs: cluster-formation.md).
unfilled: 'true'
dataDirectories: [/var/lib/rabbitmq/mnesia, /opt/bitnami/rabbitmq/.rabbitmq/mnesia, /bitnami/rabbitmq/mnesia]
# A classic queue has one copy, and each quorum queue has its own number.
writes: {fixedCopies: 'false'}
roles:
- role:
    name: servers
    replication: {factor: <members>}
    survive:
    - {lose: {zone: 1}, after: &few <if factor below 3 then 'Failover' else 'Now'>}
    - {lose: {node: 1}, after: *few}
  read:
  - assumed: At best, all queues are quorum queues or streams on all members. If they are, set the annotation holdfast.dev/data to majority, on the RabbitmqCluster if there is one.
    otherwise:
      uncertain: {as: BestCase, because: "each queue has its own number of copies, and a classic queue has one"}
    from: [{when: members is 1, says: one member}]
# The variables are those of Bitnami's image, then those of the official one.
report:
  reporter: rabbitmq
  values:
  - {name: prefix, from: [{file: '.*\.conf', find: '(?m)^[ \t]*management\.path_prefix[ \t]*=[ \t]*(/\S*[^/\s])'}]}
  user: [{env: RABBITMQ_USERNAME}, {env: RABBITMQ_DEFAULT_USER}]
  password: [{env: RABBITMQ_PASSWORD}, {envFile: RABBITMQ_PASSWORD_FILE}, {env: RABBITMQ_DEFAULT_PASS}]
  options: {pathPrefix: <prefix>}
