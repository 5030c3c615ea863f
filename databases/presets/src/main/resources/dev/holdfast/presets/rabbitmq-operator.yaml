name: rabbitmq-operator
basedOn: rabbitmq
database: RabbitMQ (Cluster Operator)
each: [app.kubernetes.io/name] # the operator puts the cluster's name there
selector:
  matchLabels: {app.kubernetes.io/component: rabbitmq}
report:
  reporter: rabbitmq
  values:
  - {name: prefix, from: [{file: '.*\.conf', find: '(?m)^[ \t]*management\.path_prefix[ \t]*=[ \t]*(/\S*[^/\s])'}]}
  - {name: plainPort, from: [{file: '.*\.conf', find: '(?m)^[ \t]*management\.tcp\.port[ \t]*=[ \t]*(\d+)'}]}
  - {name: authority, from: [{file: '.*\.conf', find: '(?m)^[ \t]*management\.ssl\.cacertfile[ \t]*=[ \t]*(\S+)'}]}
  # Without caSecretName the pods have no authority. The plain port then serves, if it is open.
  - name: securePort
    from: [{when: authority is known or plainPort is unknown, file: '.*\.conf', find: '(?m)^[ \t]*management\.ssl\.port[ \t]*=[ \t]*(\d+)'}]
  port: <securePort otherwise plainPort>
  tls:
    when: securePort is known
    authority: [{file: /etc/rabbitmq-tls/ca.crt}, {file: /etc/rabbitmq-tls/tls.crt}]
  user:
  - {file: &login /etc/rabbitmq/conf.d/11-default_user.conf, find: '(?m)^[ \t]*default_user[ \t]*=[ \t]*(\S+)'}
  - {secret: <app.kubernetes.io/name>-default-user, key: username}
  password:
  - {file: *login, find: '(?m)^[ \t]*default_pass[ \t]*=[ \t]*(\S+)'}
  - {secret: <app.kubernetes.io/name>-default-user, key: password}
  options: {pathPrefix: <prefix>}
