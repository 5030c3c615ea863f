# What the view is to say (=), which nodes the storage does not serve (!), and what is deleted but kept by a finalizer (-).
#= dk-a | Majority | 3 | $1 Current, $2 Rebuilding, $4 Stale
#= dk-b | Majority | 3 | $1 Current, $2 Unknown, $3 Stale, $4 Leaving
#= dk-c | unknown
#- replicatedvolumereplicas.storage.deckhouse.io dk-b-4
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: dk-a}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: replicated.csi.storage.deckhouse.io, volumeHandle: dk-a}
---
apiVersion: storage.deckhouse.io/v1alpha1
kind: ReplicatedVolume
metadata: {name: dk-a}
spec: {size: 1Gi, replicatedStorageClassName: r2}
status: {datameshRevision: 7, effectiveLayout: {totalVoters: 3, upToDateVoters: 2}}
---
apiVersion: storage.deckhouse.io/v1alpha1
kind: ReplicatedVolumeReplica
metadata: {name: dk-a-1}
spec: {replicatedVolumeName: dk-a, nodeName: $1, type: Diskful}
status: {phase: Healthy, quorum: true, backingVolume: {state: UpToDate}}
---
apiVersion: storage.deckhouse.io/v1alpha1
kind: ReplicatedVolumeReplica
metadata: {name: dk-a-2}
spec: {replicatedVolumeName: dk-a, nodeName: $2, type: Diskful}
status: {phase: PartiallyDegraded, quorum: true, backingVolume: {state: Inconsistent}}
---
apiVersion: storage.deckhouse.io/v1alpha1
kind: ReplicatedVolumeReplica
metadata: {name: dk-a-3}
spec: {replicatedVolumeName: dk-a, nodeName: $3, type: TieBreaker}
status: {phase: Healthy, quorum: true, backingVolume: {state: Diskless}}
---
apiVersion: storage.deckhouse.io/v1alpha1
kind: ReplicatedVolumeReplica
metadata: {name: dk-a-4}
spec: {replicatedVolumeName: dk-a, nodeName: $4, type: Diskful}
status: {phase: Critical, quorum: false, backingVolume: {state: UpToDate}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: dk-b}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: replicated.csi.storage.deckhouse.io, volumeHandle: dk-b}
---
apiVersion: storage.deckhouse.io/v1alpha1
kind: ReplicatedVolume
metadata: {name: dk-b}
spec: {size: 1Gi, replicatedStorageClassName: r2}
status: {datameshRevision: 7, effectiveLayout: {totalVoters: 3, upToDateVoters: 2}}
---
apiVersion: storage.deckhouse.io/v1alpha1
kind: ReplicatedVolumeReplica
metadata: {name: dk-b-1}
spec: {replicatedVolumeName: dk-b, nodeName: $1, type: Diskful}
status: {phase: PartiallyDegraded, quorum: true, backingVolume: {state: UpToDate}}
---
apiVersion: storage.deckhouse.io/v1alpha1
kind: ReplicatedVolumeReplica
metadata: {name: dk-b-2}
spec: {replicatedVolumeName: dk-b, nodeName: $2, type: Diskful}
status: {phase: Progressing, quorum: true, backingVolume: {state: UpToDate}}
---
apiVersion: storage.deckhouse.io/v1alpha1
kind: ReplicatedVolumeReplica
metadata: {name: dk-b-3}
spec: {replicatedVolumeName: dk-b, nodeName: $3, type: Diskful}
status: {phase: Healthy, quorum: true, backingVolume: {state: Outdated}}
---
apiVersion: storage.deckhouse.io/v1alpha1
kind: ReplicatedVolumeReplica
metadata: {name: dk-b-4, finalizers: [example.org/keep]}
spec: {replicatedVolumeName: dk-b, nodeName: $4, type: Diskful}
status: {phase: Healthy, quorum: true, backingVolume: {state: UpToDate}}
---
apiVersion: storage.deckhouse.io/v1alpha1
kind: ReplicatedVolumeReplica
metadata: {name: dk-b-5}
spec: {replicatedVolumeName: dk-b, nodeName: $1, type: Access}
status: {phase: Healthy, quorum: true, backingVolume: {state: Diskless}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: dk-c}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: replicated.csi.storage.deckhouse.io, volumeHandle: dk-c}
---
apiVersion: storage.deckhouse.io/v1alpha1
kind: ReplicatedVolume
metadata: {name: dk-c}
spec: {size: 1Gi, replicatedStorageClassName: r2}
status: {datameshRevision: 1}
---
apiVersion: storage.deckhouse.io/v1alpha1
kind: ReplicatedVolumeReplica
metadata: {name: dk-c-1}
spec: {replicatedVolumeName: dk-c, nodeName: $1, type: Diskful}
status: {phase: Healthy, quorum: true, backingVolume: {state: UpToDate}}
