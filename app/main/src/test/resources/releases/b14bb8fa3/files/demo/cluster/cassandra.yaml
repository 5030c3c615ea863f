# A healthy Cassandra of three racks, replication factor 3, on local volumes.
apiVersion: v1
kind: List
items:
- apiVersion: holdfast.dev/v1alpha1
  kind: DataPlacementPolicy
  metadata: {name: cassandra, namespace: cassandra}
  spec:
    enforcement: Enforce
    selector: {matchLabels: {cassandra.datastax.com/datacenter: dc1}}
    roles:
    - name: cassandra
      replication: {by: Any, factor: 3, rack: {label: cassandra.datastax.com/rack, domain: zone}}
      survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
      dataLocality: {mode: Required}
- apiVersion: v1
  kind: Pod
  metadata:
    name: dc1-r1-sts-0
    namespace: cassandra
    labels:
      cassandra.datastax.com/datacenter: dc1
      cassandra.datastax.com/rack: r1
    ownerReferences:
    - {apiVersion: apps/v1, kind: StatefulSet, name: dc1-r1-sts, uid: dc1-r1-sts, controller: true}
  spec:
    containers:
    - name: db
      image: registry.example/db:1
      resources:
        requests: {holdfast.dev/member: "0"}
        limits: {holdfast.dev/member: "0"}
    nodeName: a1
    volumes:
    - name: server-data
      persistentVolumeClaim: {claimName: server-data-dc1-r1-sts-0}
  status:
    phase: Running
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: server-data-dc1-r1-sts-0
    namespace: cassandra
    labels: {cassandra.datastax.com/datacenter: dc1, cassandra.datastax.com/rack: r1}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: local
    resources: {requests: {storage: 100Gi}}
    volumeName: local-a1
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: local-a1}
  spec:
    capacity: {storage: 100Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: local
    claimRef: {namespace: cassandra, name: server-data-dc1-r1-sts-0}
    local: {path: /mnt/disks/d0}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - {key: kubernetes.io/hostname, operator: In, values: [a1]}
  status: {phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    name: dc1-r1-sts-1
    namespace: cassandra
    labels:
      cassandra.datastax.com/datacenter: dc1
      cassandra.datastax.com/rack: r1
    ownerReferences:
    - {apiVersion: apps/v1, kind: StatefulSet, name: dc1-r1-sts, uid: dc1-r1-sts, controller: true}
  spec:
    containers:
    - name: db
      image: registry.example/db:1
      resources:
        requests: {holdfast.dev/member: "0"}
        limits: {holdfast.dev/member: "0"}
    nodeName: a2
    volumes:
    - name: server-data
      persistentVolumeClaim: {claimName: server-data-dc1-r1-sts-1}
  status:
    phase: Running
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: server-data-dc1-r1-sts-1
    namespace: cassandra
    labels: {cassandra.datastax.com/datacenter: dc1, cassandra.datastax.com/rack: r1}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: local
    resources: {requests: {storage: 100Gi}}
    volumeName: local-a2
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: local-a2}
  spec:
    capacity: {storage: 100Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: local
    claimRef: {namespace: cassandra, name: server-data-dc1-r1-sts-1}
    local: {path: /mnt/disks/d0}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - {key: kubernetes.io/hostname, operator: In, values: [a2]}
  status: {phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    name: dc1-r2-sts-0
    namespace: cassandra
    labels:
      cassandra.datastax.com/datacenter: dc1
      cassandra.datastax.com/rack: r2
    ownerReferences:
    - {apiVersion: apps/v1, kind: StatefulSet, name: dc1-r2-sts, uid: dc1-r2-sts, controller: true}
  spec:
    containers:
    - name: db
      image: registry.example/db:1
      resources:
        requests: {holdfast.dev/member: "0"}
        limits: {holdfast.dev/member: "0"}
    nodeName: b1
    volumes:
    - name: server-data
      persistentVolumeClaim: {claimName: server-data-dc1-r2-sts-0}
  status:
    phase: Running
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: server-data-dc1-r2-sts-0
    namespace: cassandra
    labels: {cassandra.datastax.com/datacenter: dc1, cassandra.datastax.com/rack: r2}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: local
    resources: {requests: {storage: 100Gi}}
    volumeName: local-b1
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: local-b1}
  spec:
    capacity: {storage: 100Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: local
    claimRef: {namespace: cassandra, name: server-data-dc1-r2-sts-0}
    local: {path: /mnt/disks/d0}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - {key: kubernetes.io/hostname, operator: In, values: [b1]}
  status: {phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    name: dc1-r2-sts-1
    namespace: cassandra
    labels:
      cassandra.datastax.com/datacenter: dc1
      cassandra.datastax.com/rack: r2
    ownerReferences:
    - {apiVersion: apps/v1, kind: StatefulSet, name: dc1-r2-sts, uid: dc1-r2-sts, controller: true}
  spec:
    containers:
    - name: db
      image: registry.example/db:1
      resources:
        requests: {holdfast.dev/member: "0"}
        limits: {holdfast.dev/member: "0"}
    nodeName: b2
    volumes:
    - name: server-data
      persistentVolumeClaim: {claimName: server-data-dc1-r2-sts-1}
  status:
    phase: Running
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: server-data-dc1-r2-sts-1
    namespace: cassandra
    labels: {cassandra.datastax.com/datacenter: dc1, cassandra.datastax.com/rack: r2}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: local
    resources: {requests: {storage: 100Gi}}
    volumeName: local-b2
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: local-b2}
  spec:
    capacity: {storage: 100Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: local
    claimRef: {namespace: cassandra, name: server-data-dc1-r2-sts-1}
    local: {path: /mnt/disks/d0}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - {key: kubernetes.io/hostname, operator: In, values: [b2]}
  status: {phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    name: dc1-r3-sts-0
    namespace: cassandra
    labels:
      cassandra.datastax.com/datacenter: dc1
      cassandra.datastax.com/rack: r3
    ownerReferences:
    - {apiVersion: apps/v1, kind: StatefulSet, name: dc1-r3-sts, uid: dc1-r3-sts, controller: true}
  spec:
    containers:
    - name: db
      image: registry.example/db:1
      resources:
        requests: {holdfast.dev/member: "0"}
        limits: {holdfast.dev/member: "0"}
    nodeName: c1
    volumes:
    - name: server-data
      persistentVolumeClaim: {claimName: server-data-dc1-r3-sts-0}
  status:
    phase: Running
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: server-data-dc1-r3-sts-0
    namespace: cassandra
    labels: {cassandra.datastax.com/datacenter: dc1, cassandra.datastax.com/rack: r3}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: local
    resources: {requests: {storage: 100Gi}}
    volumeName: local-c1
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: local-c1}
  spec:
    capacity: {storage: 100Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: local
    claimRef: {namespace: cassandra, name: server-data-dc1-r3-sts-0}
    local: {path: /mnt/disks/d0}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - {key: kubernetes.io/hostname, operator: In, values: [c1]}
  status: {phase: Bound}
- apiVersion: v1
  kind: Pod
  metadata:
    name: dc1-r3-sts-1
    namespace: cassandra
    labels:
      cassandra.datastax.com/datacenter: dc1
      cassandra.datastax.com/rack: r3
    ownerReferences:
    - {apiVersion: apps/v1, kind: StatefulSet, name: dc1-r3-sts, uid: dc1-r3-sts, controller: true}
  spec:
    containers:
    - name: db
      image: registry.example/db:1
      resources:
        requests: {holdfast.dev/member: "0"}
        limits: {holdfast.dev/member: "0"}
    nodeName: c2
    volumes:
    - name: server-data
      persistentVolumeClaim: {claimName: server-data-dc1-r3-sts-1}
  status:
    phase: Running
    conditions:
    - {type: Ready, status: "True"}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: server-data-dc1-r3-sts-1
    namespace: cassandra
    labels: {cassandra.datastax.com/datacenter: dc1, cassandra.datastax.com/rack: r3}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: local
    resources: {requests: {storage: 100Gi}}
    volumeName: local-c2
  status: {phase: Bound}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: local-c2}
  spec:
    capacity: {storage: 100Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: local
    claimRef: {namespace: cassandra, name: server-data-dc1-r3-sts-1}
    local: {path: /mnt/disks/d0}
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - {key: kubernetes.io/hostname, operator: In, values: [c2]}
  status: {phase: Bound}
