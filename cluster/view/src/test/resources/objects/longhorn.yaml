# What the view is to say (=), which nodes the storage does not serve (!), and what is deleted but kept by a finalizer (-).
#= lh-a | One | 3 | $1 Current, $2 Stale, $3 Rebuilding, $4 Leaving
#= lh-b | One | 2 | $1 Stale, $2 Moving, $3 Unknown
#= lh-c | unknown
#! $2
#- replicas.longhorn.io lh-a-r4
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: lh-a}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: driver.longhorn.io, volumeHandle: lh-a}
---
apiVersion: longhorn.io/v1beta2
kind: Volume
metadata: {name: lh-a, namespace: storage}
spec: {numberOfReplicas: 3}
---
apiVersion: longhorn.io/v1beta2
kind: Replica
metadata: {name: lh-a-r1, namespace: storage}
spec: {volumeName: lh-a, nodeID: $1, active: true, failedAt: "", healthyAt: "2026-01-01T00:00:00Z"}
---
apiVersion: longhorn.io/v1beta2
kind: Replica
metadata: {name: lh-a-r2, namespace: storage}
spec: {volumeName: lh-a, nodeID: $2, active: true, failedAt: "2026-01-02T00:00:00Z", healthyAt: ""}
---
apiVersion: longhorn.io/v1beta2
kind: Replica
metadata: {name: lh-a-r3, namespace: storage}
spec: {volumeName: lh-a, nodeID: $3, active: true, failedAt: "", healthyAt: ""}
---
apiVersion: longhorn.io/v1beta2
kind: Replica
metadata: {name: lh-a-r4, namespace: storage, finalizers: [example.org/keep]}
spec: {volumeName: lh-a, nodeID: $4, active: true, failedAt: "", healthyAt: "2026-01-01T00:00:00Z"}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: lh-b}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: driver.longhorn.io, volumeHandle: lh-b}
---
apiVersion: longhorn.io/v1beta2
kind: Volume
metadata: {name: lh-b, namespace: storage}
spec: {numberOfReplicas: 2}
---
apiVersion: longhorn.io/v1beta2
kind: Replica
metadata: {name: lh-b-r1, namespace: storage}
spec: {volumeName: lh-b, nodeID: $1, active: false, failedAt: "", healthyAt: "2026-01-01T00:00:00Z"}
---
apiVersion: longhorn.io/v1beta2
kind: Replica
metadata: {name: lh-b-r2, namespace: storage}
spec: {volumeName: lh-b, nodeID: $2, active: true, failedAt: "", healthyAt: "2026-01-01T00:00:00Z", evictionRequested: true}
---
apiVersion: longhorn.io/v1beta2
kind: Replica
metadata: {name: lh-b-r3, namespace: storage}
spec: {volumeName: lh-b, nodeID: $3, active: true}
---
apiVersion: longhorn.io/v1beta2
kind: Replica
metadata: {name: lh-b-r4, namespace: storage}
spec: {volumeName: lh-b, nodeID: "", active: true, failedAt: "", healthyAt: "2026-01-01T00:00:00Z"}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: lh-c}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  csi: {driver: driver.longhorn.io, volumeHandle: lh-c}
---
apiVersion: longhorn.io/v1beta2
kind: Volume
metadata: {name: lh-c, namespace: storage}
spec: {numberOfReplicas: 2, dataLayout: {type: sharded}}
---
apiVersion: longhorn.io/v1beta2
kind: Replica
metadata: {name: lh-c-r1, namespace: storage}
spec: {volumeName: lh-c, nodeID: $1, active: true, failedAt: "", healthyAt: "2026-01-01T00:00:00Z"}
---
apiVersion: longhorn.io/v1beta2
kind: Node
metadata: {name: $1, namespace: storage}
status: {conditions: [{type: Ready, status: "True"}]}
---
apiVersion: longhorn.io/v1beta2
kind: Node
metadata: {name: $2, namespace: storage}
status: {conditions: [{type: Schedulable, status: "True"}, {type: Ready, status: "False"}]}
