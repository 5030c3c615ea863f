# What the view is to say (=), which nodes the storage does not serve (!), and what is deleted but kept by a finalizer (-).
#= lv-0 | One | 1 | $1 Current
#= lv-1 | One | 1 | $2 Stale
#= lv-2 | One | 1 | $3 Unknown
#= lv-3 | One | 1 | $4 Leaving
#- lvmvolumes.local.openebs.io lv-3
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: lv-0}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: local.csi.openebs.io, volumeHandle: lv-0}
---
apiVersion: local.openebs.io/v1alpha1
kind: LVMVolume
metadata: {name: lv-0, namespace: storage}
spec: {capacity: "1073741824", ownerNodeID: $1, vgPattern: ^lvmvg$, volGroup: lvmvg}
status: {state: Ready}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: lv-1}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: local.csi.openebs.io, volumeHandle: lv-1}
---
apiVersion: local.openebs.io/v1alpha1
kind: LVMVolume
metadata: {name: lv-1, namespace: storage}
spec: {capacity: "1073741824", ownerNodeID: $2, vgPattern: ^lvmvg$, volGroup: lvmvg}
status: {state: Failed}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: lv-2}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: local.csi.openebs.io, volumeHandle: lv-2}
---
apiVersion: local.openebs.io/v1alpha1
kind: LVMVolume
metadata: {name: lv-2, namespace: storage}
spec: {capacity: "1073741824", ownerNodeID: $3, vgPattern: ^lvmvg$, volGroup: lvmvg}
status: {state: Pending}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: lv-3}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: local.csi.openebs.io, volumeHandle: lv-3}
---
apiVersion: local.openebs.io/v1alpha1
kind: LVMVolume
metadata: {name: lv-3, namespace: storage, finalizers: [example.org/keep]}
spec: {capacity: "1073741824", ownerNodeID: $4, vgPattern: ^lvmvg$, volGroup: lvmvg}
status: {state: Ready}
