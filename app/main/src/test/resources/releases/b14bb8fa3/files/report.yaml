apiVersion: holdfast.dev/v1alpha1
kind: DataReport
metadata: {name: pay, namespace: db}
spec:
  observedAt: "2026-01-31T12:00:00Z"
  database: PostgreSQL
  members:
  - {pod: pay-0, uid: 0b7c6f1e-0000-4000-8000-000000000000, current: true, leader: true}
  - {pod: pay-1, uid: 0b7c6f1e-0000-4000-8000-000000000001, current: false, because: is 53 MB behind}
  - {pod: pay-2, uid: 0b7c6f1e-0000-4000-8000-000000000002, current: true}
  groups:
  - {name: cluster pay, members: [pay-0, pay-1, pay-2], read: 1, write: 1}
  unseen: ["Replication is asynchronous, so a failover can lose the last writes."]
