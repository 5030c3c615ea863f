# What the view is to say (=), which nodes the storage does not serve (!), and what is deleted but kept by a finalizer (-).
#= hw-a | One | 4 | $1 Current, $2 Rebuilding, $3 Stale, $4 Leaving
#= hw-b | One | 4 | $1 Current, $2 Stale, $3 Rebuilding, $4 Unknown
#= hw-c | One | 2 | $1 Rebuilding, $2 Leaving, $3 Stale, $4 Leaving
#! $3
#- localvolumereplicas.hwameistor.io hw-c-4
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: hw-a}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: lvm.hwameistor.io, volumeHandle: hw-a}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolume
metadata: {name: hw-a}
spec: {replicaNumber: 4, requiredCapacityBytes: 4194304}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolumeReplica
metadata: {name: hw-a-1}
spec: {volumeName: hw-a, nodeName: $1, requiredCapacityBytes: 4194304}
status: {state: Ready, synced: true, haState: {state: Consistent}}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolumeReplica
metadata: {name: hw-a-2}
spec: {volumeName: hw-a, nodeName: $2, requiredCapacityBytes: 4194304}
status: {state: Ready, synced: false}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolumeReplica
metadata: {name: hw-a-3}
spec: {volumeName: hw-a, nodeName: $3, requiredCapacityBytes: 4194304}
status: {state: NotReady, synced: true}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolumeReplica
metadata: {name: hw-a-4}
spec: {volumeName: hw-a, nodeName: $4, delete: true, requiredCapacityBytes: 4194304}
status: {state: Ready, synced: true}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: hw-b}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: lvm.hwameistor.io, volumeHandle: hw-b}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolume
metadata: {name: hw-b}
spec: {replicaNumber: 4, requiredCapacityBytes: 4194304}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolumeReplica
metadata: {name: hw-b-1}
spec: {volumeName: hw-b, nodeName: $1, requiredCapacityBytes: 4194304}
status: {state: Ready, synced: true, haState: {state: Consistent}}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolumeReplica
metadata: {name: hw-b-2}
spec: {volumeName: hw-b, nodeName: $2, requiredCapacityBytes: 4194304}
status: {state: Ready, synced: true, haState: {state: Inconsistent}}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolumeReplica
metadata: {name: hw-b-3}
spec: {volumeName: hw-b, nodeName: $3, requiredCapacityBytes: 4194304}
status: {state: Ready, synced: true, haState: {state: Up}}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolumeReplica
metadata: {name: hw-b-4}
spec: {volumeName: hw-b, nodeName: $4, requiredCapacityBytes: 4194304}
status: {state: Creating}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: hw-c}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: lvm.hwameistor.io, volumeHandle: hw-c}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolume
metadata: {name: hw-c}
spec: {replicaNumber: 2, requiredCapacityBytes: 4194304}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolumeReplica
metadata: {name: hw-c-1}
spec: {volumeName: hw-c, nodeName: $1, requiredCapacityBytes: 4194304}
status: {state: Ready}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolumeReplica
metadata: {name: hw-c-2}
spec: {volumeName: hw-c, nodeName: $2, requiredCapacityBytes: 4194304}
status: {state: ToBeDeleted, synced: true}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolumeReplica
metadata: {name: hw-c-3}
spec: {volumeName: hw-c, nodeName: $3, requiredCapacityBytes: 4194304}
status: {state: Ready, synced: true, haState: {state: Down}}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalVolumeReplica
metadata: {name: hw-c-4, finalizers: [example.org/keep]}
spec: {volumeName: hw-c, nodeName: $4, requiredCapacityBytes: 4194304}
status: {state: Ready, synced: true}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalStorageNode
metadata: {name: $3}
spec: {hostname: h}
status: {state: Offline}
---
apiVersion: hwameistor.io/v1alpha1
kind: LocalStorageNode
metadata: {name: $1}
spec: {hostname: h}
status: {state: Ready}
