---
{apiVersion: v1, kind: Node, metadata: {name: a1, labels: {topology.kubernetes.io/zone: a}}, status: {conditions: [{type: Ready, status: "True"}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: acme-0, namespace: db, uid: u0, labels: {app: acme}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: acme, controller: true}]}
spec: {nodeName: a1}
status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-01-31T12:00:00Z"}]}
---
{apiVersion: v1, kind: Node, metadata: {name: b1, labels: {topology.kubernetes.io/zone: b}}, status: {conditions: [{type: Ready, status: "True"}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: acme-1, namespace: db, uid: u1, labels: {app: acme}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: acme, controller: true}]}
spec: {nodeName: b1}
status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-01-31T12:00:00Z"}]}
---
apiVersion: holdfast.dev/v1alpha1
kind: DataReport
metadata: {name: acme, namespace: db}
spec:
  observedAt: "2026-01-31T12:00:00Z"
  database: <u>Acme
  members: [{pod: acme-0, uid: u0, current: true}, {pod: acme-1, uid: u1, current: true}]
  groups:
  - {name: <b>jobs, members: [acme-0], read: 1, write: 1}
  - {name: mails, members: [acme-0, acme-1], read: 1, write: 1}
  unseen: [<u>Repairs.]
