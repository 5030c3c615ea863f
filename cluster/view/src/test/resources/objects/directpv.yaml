# What the view is to say (=), which nodes the storage does not serve (!), and what is deleted but kept by a finalizer (-).
#= dp-0 | One | 1 | $1 Current
#= dp-1 | One | 1 | $2 Stale
#= dp-2 | One | 1 | $3 Unknown
#= dp-3 | One | 1 | $4 Leaving
#- directpvvolumes.directpv.min.io dp-3
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: dp-0}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: directpv-min-io, volumeHandle: dp-0}
---
apiVersion: directpv.min.io/v1beta1
kind: DirectPVVolume
metadata: {name: dp-0, labels: {directpv.min.io/node: $1}}
status: {availableCapacity: 1, dataPath: /d, fsuuid: u, stagingTargetPath: /s, targetPath: /t, totalCapacity: 2, usedCapacity: 1, status: Ready}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: dp-1}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: directpv-min-io, volumeHandle: dp-1}
---
apiVersion: directpv.min.io/v1beta1
kind: DirectPVVolume
metadata: {name: dp-1, labels: {directpv.min.io/node: $2}}
status: {availableCapacity: 1, dataPath: /d, fsuuid: u, stagingTargetPath: /s, targetPath: /t, totalCapacity: 2, usedCapacity: 1, status: Ready, conditions: [{type: Lost, status: "True", reason: DriveLost, message: the drive is gone, lastTransitionTime: "2026-01-01T00:00:00Z"}]}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: dp-2}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: directpv-min-io, volumeHandle: dp-2}
---
apiVersion: directpv.min.io/v1beta1
kind: DirectPVVolume
metadata: {name: dp-2, labels: {directpv.min.io/node: $3}}
status: {availableCapacity: 1, dataPath: /d, fsuuid: u, stagingTargetPath: /s, targetPath: /t, totalCapacity: 2, usedCapacity: 1, status: Pending}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: dp-3}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: directpv-min-io, volumeHandle: dp-3}
---
apiVersion: directpv.min.io/v1beta1
kind: DirectPVVolume
metadata: {name: dp-3, finalizers: [example.org/keep], labels: {directpv.min.io/node: $4}}
status: {availableCapacity: 1, dataPath: /d, fsuuid: u, stagingTargetPath: /s, targetPath: /t, totalCapacity: 2, usedCapacity: 1, status: Ready}
