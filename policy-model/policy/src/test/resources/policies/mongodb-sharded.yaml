# MongoDB, sharded
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: mongodb-sharded
  namespace: db
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: docs
      app.kubernetes.io/name: percona-server-mongodb
  roles:
  - name: config
    selector:
      matchLabels:
        app.kubernetes.io/component: cfg
    replication:
      factor: 3
    survive:
    - lose:
        zone: 1
  - name: shards
    selector:
      matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
        - mongod
        - hidden
        - arbiter
    replication:
      by: Labels
      labels:
      - app.kubernetes.io/replset
      factor: 3
      witness:
        matchLabels:
          app.kubernetes.io/component: arbiter
    survive:
    - lose:
        zone: 1
