# etcd (etcd-operator)
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-etcd
  namespace: db
spec:
  selector:
    matchLabels:
      app: store
      controller: store
  roles:
  - name: etcd
    replication:
      factor: 5
    survive:
    - lose:
        zone: 1
    - lose:
        node: 2
