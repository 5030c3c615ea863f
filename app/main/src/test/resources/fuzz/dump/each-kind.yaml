apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata:
    name: a1
    labels:
      kubernetes.io/hostname: a1
      topology.kubernetes.io/zone: a
  status:
    allocatable:
      cpu: '16'
      memory: 64Gi
      pods: '110'
    conditions:
    - type: Ready
      status: 'True'
- apiVersion: v1
  kind: Node
  metadata:
    name: a2
    labels:
      kubernetes.io/hostname: a2
      topology.kubernetes.io/zone: a
  status:
    allocatable:
      cpu: '16'
      memory: 64Gi
      pods: '110'
    conditions:
    - type: Ready
      status: 'True'
- apiVersion: holdfast.dev/v1alpha1
  kind: DataPlacementPolicy
  metadata:
    name: cassandra
    namespace: cassandra
  spec:
    enforcement: Enforce
    selector:
      matchLabels:
        cassandra.datastax.com/datacenter: dc1
    roles:
    - name: cassandra
      replication:
        by: Any
        factor: 3
        rack:
          label: cassandra.datastax.com/rack
          domain: zone
      survive:
      - lose:
          zone: 1
      - lose:
          node: 1
      dataLocality:
        mode: Required
- apiVersion: holdfast.dev/v1alpha1
  kind: DataPlacementPolicy
  metadata:
    name: postgres
    namespace: db
  spec:
    enforcement: Enforce
    selector:
      matchLabels:
        cnpg.io/cluster: pay
        cnpg.io/podRole: instance
    roles:
    - name: postgres
      replication:
        factor: 3
      quorum:
        read: 2
        write: 2
      survive:
      - lose:
          zone: 1
      - lose:
          node: 2
        after: Failover
      volume:
        within: zone
      dataLocality:
        mode: Required
- apiVersion: v1
  kind: Pod
  metadata:
    name: dc1-r1-sts-0
    namespace: cassandra
    labels:
      cassandra.datastax.com/datacenter: dc1
      cassandra.datastax.com/rack: r1
    ownerReferences:
    - apiVersion: apps/v1
      kind: StatefulSet
      name: dc1-r1-sts
      uid: dc1-r1-sts
      controller: true
  spec:
    containers:
    - name: db
      image: registry.example/db:1
      resources:
        requests:
          holdfast.dev/member: '0'
        limits:
          holdfast.dev/member: '0'
    nodeName: a1
    volumes:
    - name: server-data
      persistentVolumeClaim:
        claimName: server-data-dc1-r1-sts-0
  status:
    phase: Running
    conditions:
    - type: Ready
      status: 'True'
- apiVersion: v1
  kind: Pod
  metadata:
    name: dc1-r1-sts-1
    namespace: cassandra
    labels:
      cassandra.datastax.com/datacenter: dc1
      cassandra.datastax.com/rack: r1
    ownerReferences:
    - apiVersion: apps/v1
      kind: StatefulSet
      name: dc1-r1-sts
      uid: dc1-r1-sts
      controller: true
  spec:
    containers:
    - name: db
      image: registry.example/db:1
      resources:
        requests:
          holdfast.dev/member: '0'
        limits:
          holdfast.dev/member: '0'
    nodeName: a2
    volumes:
    - name: server-data
      persistentVolumeClaim:
        claimName: server-data-dc1-r1-sts-1
  status:
    phase: Running
    conditions:
    - type: Ready
      status: 'True'
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: server-data-dc1-r1-sts-0
    namespace: cassandra
    labels:
      cassandra.datastax.com/datacenter: dc1
      cassandra.datastax.com/rack: r1
  spec:
    accessModes:
    - ReadWriteOnce
    storageClassName: local
    resources:
      requests:
        storage: 100Gi
    volumeName: local-a1
  status:
    phase: Bound
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: server-data-dc1-r1-sts-1
    namespace: cassandra
    labels:
      cassandra.datastax.com/datacenter: dc1
      cassandra.datastax.com/rack: r1
  spec:
    accessModes:
    - ReadWriteOnce
    storageClassName: local
    resources:
      requests:
        storage: 100Gi
    volumeName: local-a2
  status:
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    name: local-a1
  spec:
    capacity:
      storage: 100Gi
    accessModes:
    - ReadWriteOnce
    storageClassName: local
    claimRef:
      namespace: cassandra
      name: server-data-dc1-r1-sts-0
    local:
      path: /mnt/disks/d0
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values:
            - a1
  status:
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    name: local-a2
  spec:
    capacity:
      storage: 100Gi
    accessModes:
    - ReadWriteOnce
    storageClassName: local
    claimRef:
      namespace: cassandra
      name: server-data-dc1-r1-sts-1
    local:
      path: /mnt/disks/d0
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values:
            - a2
  status:
    phase: Bound
- apiVersion: longhorn.io/v1beta2
  kind: Volume
  metadata:
    name: pvc-pay-1
    namespace: longhorn-system
  spec:
    numberOfReplicas: 2
  status:
    state: attached
    robustness: healthy
    currentNodeID: a1
- apiVersion: longhorn.io/v1beta2
  kind: Volume
  metadata:
    name: pvc-pay-2
    namespace: longhorn-system
  spec:
    numberOfReplicas: 2
  status:
    state: attached
    robustness: healthy
    currentNodeID: b1
- apiVersion: longhorn.io/v1beta2
  kind: Replica
  metadata:
    name: pvc-pay-1-r-0
    namespace: longhorn-system
    labels:
      longhornvolume: pvc-pay-1
  spec:
    volumeName: pvc-pay-1
    nodeID: a1
    healthyAt: '2026-11-01T08:00:00Z'
    failedAt: ''
    active: true
  status:
    currentState: running
- apiVersion: longhorn.io/v1beta2
  kind: Replica
  metadata:
    name: pvc-pay-1-r-1
    namespace: longhorn-system
    labels:
      longhornvolume: pvc-pay-1
  spec:
    volumeName: pvc-pay-1
    nodeID: a3
    healthyAt: '2026-11-01T08:00:00Z'
    failedAt: ''
    active: true
  status:
    currentState: running
