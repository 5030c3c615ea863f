apiVersion: v1
items:
- {apiVersion: v1, kind: Node, metadata: {name: a1, labels: {kubernetes.io/hostname: a1, topology.kubernetes.io/zone: a}}, status: {allocatable: {cpu: '8', pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: b1, labels: {kubernetes.io/hostname: b1, topology.kubernetes.io/zone: b}}, status: {allocatable: {cpu: '8', pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: c1, labels: {kubernetes.io/hostname: c1, topology.kubernetes.io/zone: c}}, status: {allocatable: {cpu: '8', pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: p, namespace: kube-system, ownerReferences: [{kind: DaemonSet, name: p, controller: true}]}, spec: {nodeName: a1}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: site1-h-x, namespace: db, labels: {app.kubernetes.io/name: wordpress, app.kubernetes.io/instance: site1, pod-template-hash: h}, ownerReferences: [{kind: ReplicaSet, name: site1-h, controller: true}]}, spec: {nodeName: a1, containers: [{name: c, image: 'wordpress:6'}], volumes: [{name: d, persistentVolumeClaim: {claimName: site1-h-x}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: site1-h-x, namespace: db}, spec: {volumeName: site1-h-x}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: site1-h-x, annotations: {holdfast.dev/stored: outside}}, spec: {nfs: {}}}
- {apiVersion: v1, kind: Pod, metadata: {name: site2-h-x, namespace: db, labels: {app.kubernetes.io/name: wordpress, app.kubernetes.io/instance: site2, pod-template-hash: h}, ownerReferences: [{kind: ReplicaSet, name: site2-h, controller: true}]}, spec: {nodeName: b1, containers: [{name: c, image: 'wordpress:6'}], volumes: [{name: d, persistentVolumeClaim: {claimName: site2-h-x}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: site2-h-x, namespace: db}, spec: {volumeName: site2-h-x}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: site2-h-x, annotations: {holdfast.dev/stored: outside}}, spec: {nfs: {}}}
kind: List
