apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  kind: DataReport
  metadata:
    creationTimestamp: "2026-12-27T04:18:17Z"
    generation: 1
    labels:
      app.kubernetes.io/managed-by: holdfast-report
    name: etcd-store
    namespace: db
    resourceVersion: "1690"
    uid: 828476e4-e649-4e5a-959d-0a3aaf91bd11
  spec:
    database: etcd
    groups:
    - acked: 2
      members:
      - store-0
      - store-1
      - store-2
      name: the keyspace
      quorum: 2
      read: 2
      write: 2
    members:
    - current: true
      pod: store-0
      uid: bd7fa0df-65e4-43c0-ab5f-b83ac74a7e86
    - current: true
      leader: true
      pod: store-1
      uid: 704c6b73-634f-4b41-b9bf-876bebb79a28
    - because: does not answer
      current: false
      pod: store-2
      uid: 4669f1c3-386b-4ad3-aeb5-8ccb074ee350
    observedAt: "2026-12-27T04:18:17.757Z"
kind: List
metadata:
  resourceVersion: ""
