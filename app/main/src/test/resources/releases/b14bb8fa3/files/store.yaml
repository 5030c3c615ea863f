# A new database with three members, as a Helm chart would write it, and the policy that places them.
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: store, namespace: db}
spec:
  enforcement: Enforce
  selector: {matchLabels: {app: store}}
  roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store, namespace: db}
spec:
  replicas: 3
  serviceName: store
  selector: {matchLabels: {app: store}}
  template:
    metadata: {labels: {app: store}}
    spec:
      containers:
      - name: store
        image: registry.example/store:1
        resources: {requests: {cpu: "2", memory: 8Gi}}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: longhorn
      resources: {requests: {storage: 100Gi}}
