# What the view is to say (=), which nodes the storage does not serve (!), and what is deleted but kept by a finalizer (-).
#= ca-0 | One | 1 | $1 Current
#= ca-1 | One | 1 | $2 Stale
#= ca-2 | One | 1 | $3 Unknown
#= ca-3 | One | 1 | $4 Leaving
#- logicvolumes.carina.storage.io ca-3
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: ca-0}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: carina.storage.io, volumeHandle: id-ca-0}
---
apiVersion: carina.storage.io/v1
kind: LogicVolume
metadata: {name: ca-0}
spec: {deviceGroup: carina-vg-ssd, nameSpace: storage, nodeName: $1, pvc: ca-0, size: 1Gi}
status: {status: Success}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: ca-1}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: carina.storage.io, volumeHandle: id-ca-1}
---
apiVersion: carina.storage.io/v1
kind: LogicVolume
metadata: {name: ca-1}
spec: {deviceGroup: carina-vg-ssd, nameSpace: storage, nodeName: $2, pvc: ca-1, size: 1Gi}
status: {status: Failed}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: ca-2}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: carina.storage.io, volumeHandle: id-ca-2}
---
apiVersion: carina.storage.io/v1
kind: LogicVolume
metadata: {name: ca-2}
spec: {deviceGroup: carina-vg-ssd, nameSpace: storage, nodeName: $3, pvc: ca-2, size: 1Gi}
status: {status: Pending}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: ca-3}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: carina.storage.io, volumeHandle: id-ca-3}
---
apiVersion: carina.storage.io/v1
kind: LogicVolume
metadata: {name: ca-3, finalizers: [example.org/keep]}
spec: {deviceGroup: carina-vg-ssd, nameSpace: storage, nodeName: $4, pvc: ca-3, size: 1Gi}
status: {status: Success}
