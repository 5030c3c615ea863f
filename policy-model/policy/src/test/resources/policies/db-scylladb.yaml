# ScyllaDB: pod-type keeps the cleanup jobs out, which carry scylla/cluster too
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-scylladb
  namespace: db
spec:
  selector:
    matchLabels:
      scylla/cluster: s
      scylla-operator.scylladb.com/pod-type: scylladb-node
  roles:
  - name: scylla
    replication:
      by: Any
      factor: 3
      rack:
        label: scylla/rack
        domain: zone
    survive:
    - lose:
        zone: 1
    - lose:
        node: 1
    dataLocality:
      mode: Required
