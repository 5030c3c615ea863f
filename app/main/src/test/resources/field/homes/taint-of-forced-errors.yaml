apiVersion: v1
kind: Node
metadata: {name: n1}
spec:
  taints:
  - {key: drbd.linbit.com/force-io-error, effect: NoSchedule}
status:
  allocatable: {cpu: '8', memory: 32Gi, pods: '110'}
  conditions:
  - {type: Ready, status: 'True'}
---
apiVersion: v1
kind: Pod
metadata: {name: shop, namespace: db}
spec:
  containers:
  - {name: main, image: 'shop:1'}
status: {phase: Pending}
