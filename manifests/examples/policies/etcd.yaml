# etcd
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: etcd-store, namespace: db}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: store
      app.kubernetes.io/name: etcd
  roles:
  # Assumed: A majority elects the leader, and all members vote.
  - name: etcd
    replication: {by: All, factor: 5}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
