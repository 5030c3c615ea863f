apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: etcd-store
  namespace: cassandra
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: store
      app.kubernetes.io/name: etcd
  roles:
  - name: etcd
    replication:
      factor: 5
    survive:
    - lose:
        zone: 1
    - lose:
        node: 1
