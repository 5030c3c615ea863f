apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Pod, metadata: {name: sessions-7d9f-xa1, namespace: db, labels: {app: sessions, pod-template-hash: 7d9f}, ownerReferences: [{kind: ReplicaSet, name: sessions-7d9f, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: 'registry.example/library/redis:7.4'}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
