# What the view is to say (=), which nodes the storage does not serve (!), and what is deleted but kept by a finalizer (-).
#= tp-0 | One | 1 | $1 Current
#= tp-1 | One | 1 | $2 Current
#= tp-2 | One | 1 | $3 Unknown
#= tp-3 | One | 1 | $4 Leaving
#= tp-4 | unknown
#- logicalvolumes.topolvm.io pvc-tp-3
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: tp-0}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: topolvm.io, volumeHandle: id-tp-0}
---
apiVersion: topolvm.io/v1
kind: LogicalVolume
metadata: {name: pvc-tp-0}
spec: {name: pvc-tp-0, nodeName: $1, size: 1Gi, deviceClass: ssd}
status: {volumeID: id-tp-0}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: tp-1}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: topolvm.io, volumeHandle: id-tp-1}
---
apiVersion: topolvm.io/v1
kind: LogicalVolume
metadata: {name: pvc-tp-1}
spec: {name: pvc-tp-1, nodeName: $2, size: 1Gi, deviceClass: ssd}
status: {volumeID: id-tp-1, code: 0}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: tp-2}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: topolvm.io, volumeHandle: id-tp-2}
---
apiVersion: topolvm.io/v1
kind: LogicalVolume
metadata: {name: pvc-tp-2}
spec: {name: pvc-tp-2, nodeName: $3, size: 1Gi, deviceClass: ssd}
status: {volumeID: id-tp-2, code: 13}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: tp-3}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: topolvm.io, volumeHandle: id-tp-3}
---
apiVersion: topolvm.io/v1
kind: LogicalVolume
metadata: {name: pvc-tp-3, finalizers: [example.org/keep]}
spec: {name: pvc-tp-3, nodeName: $4, size: 1Gi, deviceClass: ssd}
status: {volumeID: id-tp-3}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: tp-4}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: topolvm.io, volumeHandle: id-tp-4}
---
apiVersion: topolvm.io/v1
kind: LogicalVolume
metadata: {name: pvc-tp-4}
spec: {name: pvc-tp-4, nodeName: $1, size: 1Gi, deviceClass: ssd}
status: {volumeID: "", code: 8}
