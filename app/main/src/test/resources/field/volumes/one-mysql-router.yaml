apiVersion: v1
items:
- {apiVersion: v1, kind: Node, metadata: {name: a1, labels: {kubernetes.io/hostname: a1, topology.kubernetes.io/zone: a}}, status: {allocatable: {cpu: '8', pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: b1, labels: {kubernetes.io/hostname: b1, topology.kubernetes.io/zone: b}}, status: {allocatable: {cpu: '8', pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Node, metadata: {name: c1, labels: {kubernetes.io/hostname: c1, topology.kubernetes.io/zone: c}}, status: {allocatable: {cpu: '8', pods: '110'}, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: p, namespace: kube-system, ownerReferences: [{kind: DaemonSet, name: p, controller: true}]}, spec: {nodeName: a1}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: m-0, namespace: db, labels: {component: mysqld, mysql.oracle.com/cluster: m}, ownerReferences: [{kind: StatefulSet, name: m, controller: true}]}, spec: {nodeName: a1, containers: [{name: c, image: mysql/community-server}], volumes: [{name: d, persistentVolumeClaim: {claimName: m-0}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: m-0, namespace: db}, spec: {volumeName: m-0}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: m-0, annotations: {holdfast.dev/stored: outside}}, spec: {nfs: {}}}
- {apiVersion: v1, kind: Pod, metadata: {name: m-1, namespace: db, labels: {component: mysqld, mysql.oracle.com/cluster: m}, ownerReferences: [{kind: StatefulSet, name: m, controller: true}]}, spec: {nodeName: b1, containers: [{name: c, image: mysql/community-server}], volumes: [{name: d, persistentVolumeClaim: {claimName: m-1}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: m-1, namespace: db}, spec: {volumeName: m-1}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: m-1, annotations: {holdfast.dev/stored: outside}}, spec: {nfs: {}}}
- {apiVersion: v1, kind: Pod, metadata: {name: m-2, namespace: db, labels: {component: mysqld, mysql.oracle.com/cluster: m}, ownerReferences: [{kind: StatefulSet, name: m, controller: true}]}, spec: {nodeName: c1, containers: [{name: c, image: mysql/community-server}], volumes: [{name: d, persistentVolumeClaim: {claimName: m-2}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: m-2, namespace: db}, spec: {volumeName: m-2}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: m-2, annotations: {holdfast.dev/stored: outside}}, spec: {nfs: {}}}
- {apiVersion: v1, kind: Pod, metadata: {name: m-router-h-x, namespace: db, labels: {component: mysqlrouter, mysql.oracle.com/cluster: m, pod-template-hash: h}, ownerReferences: [{kind: ReplicaSet, name: m-router-h, controller: true}]}, spec: {nodeName: a1, containers: [{name: c, image: mysql/community-router}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
kind: List
