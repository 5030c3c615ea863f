name: elasticsearch-bitnami
basedOn: elasticsearch-chart
database: Elasticsearch (Bitnami)
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: elasticsearch}
  matchExpressions:
  - {key: app.kubernetes.io/component, operator: In, values: [master, data, ingest, coordinating-only]}
match: {owner: StatefulSet}
report:
  reporter: elasticsearch
  values:
  - {name: secure, from: [{env: ELASTICSEARCH_ENABLE_REST_TLS}]}
  tls:
    when: secure is 'true'
    authority: [{file: /opt/bitnami/elasticsearch/config/certs/ca.crt}]
  user: [{text: elastic}]
  password: [{env: ELASTICSEARCH_PASSWORD}, {envFile: ELASTICSEARCH_PASSWORD_FILE}]
