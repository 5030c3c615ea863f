apiVersion: v1
items:
- {apiVersion: v1, kind: Node, metadata: {name: a1, labels: {kubernetes.io/hostname: a1, topology.kubernetes.io/zone: a}}, status: {allocatable: {cpu: '8', pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: b1, labels: {kubernetes.io/hostname: b1, topology.kubernetes.io/zone: b}}, status: {allocatable: {cpu: '8', pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: c1, labels: {kubernetes.io/hostname: c1, topology.kubernetes.io/zone: c}}, status: {allocatable: {cpu: '8', pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: p, namespace: kube-system, ownerReferences: [{kind: DaemonSet, name: p, controller: true}]}, spec: {nodeName: a1}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: p-1, namespace: db, labels: {cnpg.io/podRole: instance, cnpg.io/cluster: p, cnpg.io/instanceRole: primary}, ownerReferences: [{kind: Cluster, name: p, controller: true}]}, spec: {nodeName: a1, containers: [{name: c, image: postgresql}], volumes: [{name: d, persistentVolumeClaim: {claimName: p-1}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: p-1, namespace: db}, spec: {volumeName: p-1}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: p-1, annotations: {holdfast.dev/stored: outside}}, spec: {nfs: {}}}
- {apiVersion: v1, kind: Pod, metadata: {name: p-2, namespace: db, labels: {cnpg.io/podRole: instance, cnpg.io/cluster: p, cnpg.io/instanceRole: replica}, ownerReferences: [{kind: Cluster, name: p, controller: true}]}, spec: {nodeName: b1, containers: [{name: c, image: postgresql}], volumes: [{name: d, persistentVolumeClaim: {claimName: p-2}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: p-2, namespace: db}, spec: {volumeName: p-2}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: p-2, annotations: {holdfast.dev/stored: outside}}, spec: {nfs: {}}}
- {apiVersion: v1, kind: Pod, metadata: {name: p-3, namespace: db, labels: {cnpg.io/podRole: instance, cnpg.io/cluster: p, cnpg.io/instanceRole: replica}, ownerReferences: [{kind: Cluster, name: p, controller: true}]}, spec: {nodeName: c1, containers: [{name: c, image: postgresql}], volumes: [{name: d, persistentVolumeClaim: {claimName: p-3}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: p-3, namespace: db}, spec: {volumeName: p-3}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: p-3, annotations: {holdfast.dev/stored: outside}}, spec: {nfs: {}}}
- {apiVersion: v1, kind: Pod, metadata: {name: cnpg-h-x, namespace: cnpg-system, labels: {pod-template-hash: h}, ownerReferences: [{kind: ReplicaSet, name: cnpg-h, controller: true}]}, spec: {nodeName: a1, containers: [{name: c, image: 'cloudnative-pg/cloudnative-pg:1.26.0'}], nodeSelector: {topology.kubernetes.io/zone: a}}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
kind: List
