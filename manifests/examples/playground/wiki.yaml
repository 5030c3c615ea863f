# An application without a policy. The playground starts it away from the copies of its volume.
apiVersion: v1
kind: Namespace
metadata: {name: wiki}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: pages, namespace: wiki}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: replicated-disk
  resources: {requests: {storage: 1Gi}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: wiki, namespace: wiki}
spec:
  replicas: 1
  serviceName: wiki
  selector: {matchLabels: {app: wiki}}
  template:
    metadata: {labels: {app: wiki}}
    spec:
      containers:
      - {name: wiki, image: wiki, volumeMounts: [{name: pages, mountPath: /pages}]}
      volumes:
      - {name: pages, persistentVolumeClaim: {claimName: pages}}
