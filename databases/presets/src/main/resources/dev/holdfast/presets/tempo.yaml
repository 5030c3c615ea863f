name: tempo
basedOn: loki
database: Tempo
selector:
  matchExpressions:
  - {key: app.kubernetes.io/name, operator: In, values: [tempo, tempo-distributed]}
  - {key: app.kubernetes.io/component, operator: Exists}
