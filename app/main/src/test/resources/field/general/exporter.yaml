apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Pod, metadata: {name: metrics-7d9f-xa1, namespace: db, labels: {app: metrics, pod-template-hash: 7d9f}, ownerReferences: [{kind: ReplicaSet, name: metrics-7d9f, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: 'acme/redis-exporter:1'}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
