# What the view is to say (=), which nodes the storage does not serve (!), and what is deleted but kept by a finalizer (-).
#= zf-0 | One | 1 | $1 Current
#= zf-1 | One | 1 | $2 Stale
#= zf-2 | One | 1 | $3 Unknown
#= zf-3 | One | 1 | $4 Leaving
#- zfsvolumes.zfs.openebs.io zf-3
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: zf-0}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: zfs.csi.openebs.io, volumeHandle: zf-0}
---
apiVersion: zfs.openebs.io/v1
kind: ZFSVolume
metadata: {name: zf-0, namespace: storage}
spec: {capacity: "1073741824", ownerNodeID: id-$1, poolName: zfspv-pool, volumeType: ZVOL}
status: {state: Ready}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: zf-1}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: zfs.csi.openebs.io, volumeHandle: zf-1}
---
apiVersion: zfs.openebs.io/v1
kind: ZFSVolume
metadata: {name: zf-1, namespace: storage}
spec: {capacity: "1073741824", ownerNodeID: id-$2, poolName: zfspv-pool, volumeType: ZVOL}
status: {state: Failed}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: zf-2}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: zfs.csi.openebs.io, volumeHandle: zf-2}
---
apiVersion: zfs.openebs.io/v1
kind: ZFSVolume
metadata: {name: zf-2, namespace: storage}
spec: {capacity: "1073741824", ownerNodeID: id-$3, poolName: zfspv-pool, volumeType: ZVOL}
status: {state: Pending}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: zf-3}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: zfs.csi.openebs.io, volumeHandle: zf-3}
---
apiVersion: zfs.openebs.io/v1
kind: ZFSVolume
metadata: {name: zf-3, namespace: storage, finalizers: [example.org/keep]}
spec: {capacity: "1073741824", ownerNodeID: id-$4, poolName: zfspv-pool, volumeType: ZVOL}
status: {state: Ready}
