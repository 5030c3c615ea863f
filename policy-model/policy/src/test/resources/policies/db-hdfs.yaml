# HDFS (Stackable) (2 of 3 replicas share a rack)
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  name: db-hdfs
  namespace: db
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: hdfs
      app.kubernetes.io/instance: lake
  roles:
  - name: journalnodes
    selector:
      matchLabels:
        app.kubernetes.io/component: journalnode
    replication:
      factor: 3
    survive:
    - lose:
        zone: 1
  - name: namenodes
    selector:
      matchLabels:
        app.kubernetes.io/component: namenode
    replication:
      factor: 2
    quorum:
      read: One
      write: One
    survive:
    - lose:
        zone: 1
  - name: datanodes
    selector:
      matchLabels:
        app.kubernetes.io/component: datanode
    replication:
      by: Any
      factor: 3
      rack:
        domain: zone
        max: 2
    quorum:
      read: One
      write: One
    survive:
    - lose:
        node: 2
    dataLocality:
      mode: Required
