# An etcd of three for docs/first-steps.md. Nothing in it keeps its pods apart.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  replicas: 3
  serviceName: store
  selector: {matchLabels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: store}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: store}
    spec:
      containers:
      - {name: etcd, image: etcd, volumeMounts: [{name: data, mountPath: /var/lib/etcd}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: cloud-disk
      resources: {requests: {storage: 1Gi}}
