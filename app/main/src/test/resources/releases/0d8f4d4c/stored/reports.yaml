apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  kind: DataReport
  metadata:
    creationTimestamp: "2026-12-30T09:22:11Z"
    generation: 2
    labels:
      app.kubernetes.io/managed-by: holdfast-report
    name: etcd-store
    namespace: db
    resourceVersion: "1971"
    uid: edb088ae-71fe-47f7-bdb9-c5231c8e2f7d
  spec:
    database: etcd
    databaseFailedAt: "2026-12-30T09:22:20.824Z"
    failure: store-0 refuses or closes the connection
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
      uid: 3fe79fa5-a2ab-4e10-a234-5961a0754799
    - current: true
      leader: true
      pod: store-1
      uid: 4c07a67c-1831-4a17-8e43-d9522a8301be
    - because: does not answer
      current: false
      pod: store-2
      silent: true
      uid: 6c0b5772-238b-49b6-aff5-98b75624e749
    observedAt: "2026-12-30T09:22:10.774Z"
kind: List
metadata:
  resourceVersion: ""
