# MongoDB (Percona)
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: mongodb-docs, namespace: db}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: docs
      app.kubernetes.io/name: percona-server-mongodb
  roles:
  # Assumed: A majority elects the primary.
  - name: config
    selector: {matchLabels: {app.kubernetes.io/component: cfg}}
    replication: {factor: 3}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  # Read from PerconaServerMongoDB db/docs: write concern majority. Assumed: A
  # majority of each replica set elects the primary; non-voting members are left
  # out.
  - name: shards
    selector:
      matchExpressions:
      - {key: app.kubernetes.io/component, operator: In, values: [mongod, hidden, arbiter]}
    replication:
      by: Labels
      labels: [app.kubernetes.io/replset]
      factor: 3
      witness: {matchLabels: {app.kubernetes.io/component: arbiter}}
    quorum: {acks: 2}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
