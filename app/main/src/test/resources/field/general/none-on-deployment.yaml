apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Pod, metadata: {name: sessions-7d9f-xa1, namespace: db, labels: {app: sessions, pod-template-hash: 7d9f}, ownerReferences: [{kind: ReplicaSet, name: sessions-7d9f, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: 'redis:7.4'}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: apps/v1, kind: Deployment, metadata: {name: sessions, namespace: db, annotations: {holdfast.dev/data: none}}}
