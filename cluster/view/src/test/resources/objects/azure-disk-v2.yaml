# What the view is to say (=), which nodes the storage does not serve (!), and what is deleted but kept by a finalizer (-).
#= az-a | affinity
#= az-b | unknown
#! $2
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: az-a}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: disk2.csi.azure.com, volumeHandle: /subscriptions/s/resourceGroups/g/providers/Microsoft.Compute/disks/az-a}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.disk2.csi.azure.com/zone, operator: In, values: [z1]}]}]}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: az-b}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: disk2.csi.azure.com, volumeHandle: az-b}
---
apiVersion: disk.csi.azure.com/v1beta2
kind: AzDriverNode
metadata: {name: $1, namespace: storage}
spec: {nodeName: $1}
status: {readyForVolumeAllocation: true, lastHeartbeatTime: "2026-01-01T00:00:00Z"}
---
apiVersion: disk.csi.azure.com/v1beta2
kind: AzDriverNode
metadata: {name: $2, namespace: storage}
spec: {nodeName: $2}
status: {readyForVolumeAllocation: false, lastHeartbeatTime: "2026-01-01T00:00:00Z"}
