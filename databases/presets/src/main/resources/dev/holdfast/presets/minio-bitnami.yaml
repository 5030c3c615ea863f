name: minio-bitnami
basedOn: minio-chart
database: MinIO (Bitnami)
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: minio}
  matchExpressions:
  - {key: app.kubernetes.io/component, operator: NotIn, values: [console]}
