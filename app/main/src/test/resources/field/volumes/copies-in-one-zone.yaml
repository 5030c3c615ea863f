apiVersion: v1
items:
- {apiVersion: v1, kind: Node, metadata: {name: a1, labels: {kubernetes.io/hostname: a1, topology.kubernetes.io/zone: a}}, status: {allocatable: {cpu: '8', pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: b1, labels: {kubernetes.io/hostname: b1, topology.kubernetes.io/zone: b}}, status: {allocatable: {cpu: '8', pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: c1, labels: {kubernetes.io/hostname: c1, topology.kubernetes.io/zone: c}}, status: {allocatable: {cpu: '8', pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: p, namespace: kube-system, ownerReferences: [{kind: DaemonSet, name: p, controller: true}]}, spec: {nodeName: a1}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: k, namespace: db, annotations: {}}, spec: {replicas: 3, template: {metadata: {labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: k, app.kubernetes.io/component: etcd}}}, volumeClaimTemplates: [{metadata: {name: d}}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: k-0, namespace: db, labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: k, app.kubernetes.io/component: etcd}, ownerReferences: [{kind: StatefulSet, name: k, controller: true}]}, spec: {nodeName: a1, volumes: [{name: d, persistentVolumeClaim: {claimName: d-k-0}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: d-k-0, namespace: db}, spec: {volumeName: v0}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: v0}, spec: {csi: {driver: driver.longhorn.io, volumeHandle: v0}}}
- {apiVersion: longhorn.io/v1beta2, kind: Volume, metadata: {name: v0, namespace: longhorn-system}, spec: {numberOfReplicas: 1}, status: {state: attached, currentNodeID: a1}}
- {apiVersion: longhorn.io/v1beta2, kind: Replica, metadata: {name: v0a1, namespace: longhorn-system}, spec: {volumeName: v0, nodeID: a1, healthyAt: '2026-11-01T08:00:00Z', failedAt: '', active: true}, status: {currentState: running}}
- {apiVersion: v1, kind: Pod, metadata: {name: k-1, namespace: db, labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: k, app.kubernetes.io/component: etcd}, ownerReferences: [{kind: StatefulSet, name: k, controller: true}]}, spec: {nodeName: a1, volumes: [{name: d, persistentVolumeClaim: {claimName: d-k-1}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: d-k-1, namespace: db}, spec: {volumeName: v1}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: v1}, spec: {csi: {driver: driver.longhorn.io, volumeHandle: v1}}}
- {apiVersion: longhorn.io/v1beta2, kind: Volume, metadata: {name: v1, namespace: longhorn-system}, spec: {numberOfReplicas: 1}, status: {state: attached, currentNodeID: a1}}
- {apiVersion: longhorn.io/v1beta2, kind: Replica, metadata: {name: v1a1, namespace: longhorn-system}, spec: {volumeName: v1, nodeID: a1, healthyAt: '2026-11-01T08:00:00Z', failedAt: '', active: true}, status: {currentState: running}}
- {apiVersion: v1, kind: Pod, metadata: {name: k-2, namespace: db, labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: k, app.kubernetes.io/component: etcd}, ownerReferences: [{kind: StatefulSet, name: k, controller: true}]}, spec: {nodeName: a1, volumes: [{name: d, persistentVolumeClaim: {claimName: d-k-2}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: d-k-2, namespace: db}, spec: {volumeName: v2}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: v2}, spec: {csi: {driver: driver.longhorn.io, volumeHandle: v2}}}
- {apiVersion: longhorn.io/v1beta2, kind: Volume, metadata: {name: v2, namespace: longhorn-system}, spec: {numberOfReplicas: 1}, status: {state: attached, currentNodeID: a1}}
- {apiVersion: longhorn.io/v1beta2, kind: Replica, metadata: {name: v2a1, namespace: longhorn-system}, spec: {volumeName: v2, nodeID: a1, healthyAt: '2026-11-01T08:00:00Z', failedAt: '', active: true}, status: {currentState: running}}
kind: List
