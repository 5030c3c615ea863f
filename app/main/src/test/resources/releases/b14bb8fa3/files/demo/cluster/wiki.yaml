# An application without a policy. Its pod started before its namespace had the label, and runs away from its copies.
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Namespace
  metadata: {name: wiki, labels: {holdfast.dev/locality: Preferred}}
- apiVersion: v1
  kind: Pod
  metadata:
    name: wiki-0
    namespace: wiki
    labels: {app: wiki}
    # Its volume is a cache, so no answer about databases has it.
    annotations: {holdfast.dev/data: none}
    ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: wiki, uid: wiki, controller: true}]
  spec:
    nodeName: c1
    containers: [{name: wiki, image: registry.example/wiki:1}]
    volumes: [{name: pages, persistentVolumeClaim: {claimName: pages}}]
  status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: pages, namespace: wiki}
  spec: {accessModes: [ReadWriteOnce], storageClassName: longhorn, resources: {requests: {storage: 10Gi}}, volumeName: pvc-pages}
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: pvc-pages}
  spec:
    capacity: {storage: 10Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: longhorn
    claimRef: {namespace: wiki, name: pages}
    csi: {driver: driver.longhorn.io, volumeHandle: pvc-pages}
  status: {phase: Bound}
- apiVersion: longhorn.io/v1beta2
  kind: Volume
  metadata: {name: pvc-pages, namespace: longhorn-system}
  spec: {numberOfReplicas: 2}
  status: {state: attached, robustness: healthy, currentNodeID: c1}
- apiVersion: longhorn.io/v1beta2
  kind: Replica
  metadata: {name: pvc-pages-r-0, namespace: longhorn-system}
  spec: {volumeName: pvc-pages, nodeID: a2, healthyAt: "2026-11-01T08:00:00Z", failedAt: "", active: true}
  status: {currentState: running}
- apiVersion: longhorn.io/v1beta2
  kind: Replica
  metadata: {name: pvc-pages-r-1, namespace: longhorn-system}
  spec: {volumeName: pvc-pages, nodeID: b2, healthyAt: "2026-11-01T08:00:00Z", failedAt: "", active: true}
  status: {currentState: running}
