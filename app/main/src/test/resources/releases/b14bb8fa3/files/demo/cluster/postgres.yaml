# A PostgreSQL of three instances on Longhorn volumes with two copies each. pay-3 is pending; its copy on c3 has failed.
apiVersion: v1
kind: List
items:
- apiVersion: holdfast.dev/v1alpha1
  kind: DataPlacementPolicy
  metadata: {name: postgres, namespace: db}
  spec:
    enforcement: Enforce
    selector: {matchLabels: {cnpg.io/cluster: pay, cnpg.io/podRole: instance}}
    roles:
    - name: postgres
      replication: {factor: 3}
      quorum: {read: 2, write: 2}
      survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
      volume: {within: zone}
      dataLocality: {mode: Required}
- apiVersion: v1
  kind: Pod
  metadata:
    name: pay-1
    namespace: db
    labels:
      cnpg.io/cluster: pay
      cnpg.io/podRole: instance
    ownerReferences:
    - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pay, uid: pay, controller: true}
  spec:
    containers:
    - name: db
      image: registry.example/db:1
      resources:
        requests: {holdfast.dev/member: "0"}
        limits: {holdfast.dev/member: "0"}
    nodeName: a1
    volumes:
    - name: pgdata
      persistentVolumeClaim: {claimName: pay-1}
  status:
    phase: Running
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: pay-1
    namespace: db
    labels: {cnpg.io/cluster: pay, cnpg.io/podRole: instance}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: longhorn
    resources: {requests: {storage: 100Gi}}
    volumeName: pvc-pay-1
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: pvc-pay-1}
  spec:
    capacity: {storage: 100Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: longhorn
    claimRef: {namespace: db, name: pay-1}
    csi: {driver: driver.longhorn.io, volumeHandle: pvc-pay-1}
  status: {phase: Bound}
- apiVersion: longhorn.io/v1beta2
  kind: Volume
  metadata: {name: pvc-pay-1, namespace: longhorn-system}
  spec: {numberOfReplicas: 2}
  status: {state: attached, robustness: healthy, currentNodeID: "a1"}
- apiVersion: longhorn.io/v1beta2
  kind: Replica
  metadata:
    name: pvc-pay-1-r-0
    namespace: longhorn-system
    labels: {longhornvolume: pvc-pay-1}
  spec: {volumeName: pvc-pay-1, nodeID: a1, healthyAt: "2026-11-01T08:00:00Z", failedAt: "", active: true}
  status: {currentState: running}
- apiVersion: longhorn.io/v1beta2
  kind: Replica
  metadata:
    name: pvc-pay-1-r-1
    namespace: longhorn-system
    labels: {longhornvolume: pvc-pay-1}
  spec: {volumeName: pvc-pay-1, nodeID: a3, healthyAt: "2026-11-01T08:00:00Z", failedAt: "", active: true}
  status: {currentState: running}
- apiVersion: v1
  kind: Pod
  metadata:
    name: pay-2
    namespace: db
    labels:
      cnpg.io/cluster: pay
      cnpg.io/podRole: instance
    ownerReferences:
    - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pay, uid: pay, controller: true}
  spec:
    containers:
    - name: db
      image: registry.example/db:1
      resources:
        requests: {holdfast.dev/member: "0"}
        limits: {holdfast.dev/member: "0"}
    nodeName: b1
    volumes:
    - name: pgdata
      persistentVolumeClaim: {claimName: pay-2}
  status:
    phase: Running
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: pay-2
    namespace: db
    labels: {cnpg.io/cluster: pay, cnpg.io/podRole: instance}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: longhorn
    resources: {requests: {storage: 100Gi}}
    volumeName: pvc-pay-2
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: pvc-pay-2}
  spec:
    capacity: {storage: 100Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: longhorn
    claimRef: {namespace: db, name: pay-2}
    csi: {driver: driver.longhorn.io, volumeHandle: pvc-pay-2}
  status: {phase: Bound}
- apiVersion: longhorn.io/v1beta2
  kind: Volume
  metadata: {name: pvc-pay-2, namespace: longhorn-system}
  spec: {numberOfReplicas: 2}
  status: {state: attached, robustness: healthy, currentNodeID: "b1"}
- apiVersion: longhorn.io/v1beta2
  kind: Replica
  metadata:
    name: pvc-pay-2-r-0
    namespace: longhorn-system
    labels: {longhornvolume: pvc-pay-2}
  spec: {volumeName: pvc-pay-2, nodeID: b1, healthyAt: "2026-11-01T08:00:00Z", failedAt: "", active: true}
  status: {currentState: running}
- apiVersion: longhorn.io/v1beta2
  kind: Replica
  metadata:
    name: pvc-pay-2-r-1
    namespace: longhorn-system
    labels: {longhornvolume: pvc-pay-2}
  spec: {volumeName: pvc-pay-2, nodeID: b3, healthyAt: "2026-11-01T08:00:00Z", failedAt: "", active: true}
  status: {currentState: running}
- apiVersion: v1
  kind: Pod
  metadata:
    name: pay-3
    namespace: db
    labels:
      cnpg.io/cluster: pay
      cnpg.io/podRole: instance
    ownerReferences:
    - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: pay, uid: pay, controller: true}
  spec:
    containers:
    - name: db
      image: registry.example/db:1
      resources:
        requests: {holdfast.dev/member: "0"}
        limits: {holdfast.dev/member: "0"}
    volumes:
    - name: pgdata
      persistentVolumeClaim: {claimName: pay-3}
  status:
    phase: Pending
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: pay-3
    namespace: db
    labels: {cnpg.io/cluster: pay, cnpg.io/podRole: instance}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: longhorn
    resources: {requests: {storage: 100Gi}}
    volumeName: pvc-pay-3
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: pvc-pay-3}
  spec:
    capacity: {storage: 100Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: longhorn
    claimRef: {namespace: db, name: pay-3}
    csi: {driver: driver.longhorn.io, volumeHandle: pvc-pay-3}
  status: {phase: Bound}
- apiVersion: longhorn.io/v1beta2
  kind: Volume
  metadata: {name: pvc-pay-3, namespace: longhorn-system}
  spec: {numberOfReplicas: 2}
  status: {state: detached, robustness: unknown, currentNodeID: ""}
- apiVersion: longhorn.io/v1beta2
  kind: Replica
  metadata:
    name: pvc-pay-3-r-0
    namespace: longhorn-system
    labels: {longhornvolume: pvc-pay-3}
  spec: {volumeName: pvc-pay-3, nodeID: c2, healthyAt: "2026-11-01T08:00:00Z", failedAt: "", active: true}
  status: {currentState: stopped}
- apiVersion: longhorn.io/v1beta2
  kind: Replica
  metadata:
    name: pvc-pay-3-r-1
    namespace: longhorn-system
    labels: {longhornvolume: pvc-pay-3}
  spec: {volumeName: pvc-pay-3, nodeID: c3, healthyAt: "2026-11-01T08:00:00Z", failedAt: "2026-11-20T08:00:00Z", active: true}
  status: {currentState: stopped}
