apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-minio-0, namespace: db}, spec: {volumeName: db-minio-0}, status: {phase: Bound}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: db-minio-0}, spec: {csi: {driver: ebs.csi.aws.com, volumeHandle: db-minio-0}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}}}
- {apiVersion: v1, kind: Pod, metadata: {name: db-minio-0, namespace: db, labels: {app.kubernetes.io/name: minio, app.kubernetes.io/instance: db, app.kubernetes.io/component: minio}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: db-minio, uid: db-minio, controller: true}]}, spec: {nodeName: a1, containers: [{name: main, image: 'bitnami/minio:2025.7.23'}], volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-minio-0}}]}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}}
