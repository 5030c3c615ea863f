name: opensearch-chart
basedOn: elasticsearch-chart
database: OpenSearch (its own chart, or Bitnami's)
selector:
  matchLabels: {app.kubernetes.io/name: opensearch}
  matchExpressions:
  - {key: app.kubernetes.io/instance, operator: Exists}
# The demo certificates of OpenSearch's own chart are in the image. Its users name an authority in an annotation.
report:
  reporter: elasticsearch
  values:
  - {name: secure, from: [{env: OPENSEARCH_ENABLE_REST_TLS}]}
  - {name: bitnami, from: [{env: BITNAMI_DEBUG}]}
  - {name: open, from: [{env: DISABLE_SECURITY_PLUGIN}]}
  tls:
    when: secure is 'true' or (bitnami is unknown and (open otherwise 'false') is not 'true')
    authority: [{file: /opt/bitnami/opensearch/config/certs/ca.crt}]
  user: [{text: admin}]
  password: [{env: OPENSEARCH_PASSWORD}, {envFile: OPENSEARCH_PASSWORD_FILE}, {env: OPENSEARCH_INITIAL_ADMIN_PASSWORD}]
