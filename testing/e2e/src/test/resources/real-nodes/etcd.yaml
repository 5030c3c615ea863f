# An etcd of three members on local disks, without a PodDisruptionBudget. Each member has a Service with a fixed address, by which the test reaches it.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store, namespace: db}
spec:
  replicas: 3
  serviceName: store
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: store}}
  template:
    metadata: {labels: {app: store}}
    spec:
      enableServiceLinks: false
      containers:
      - name: etcd
        image: nodes.test/etcd:1
        env:
        - {name: INDEX, valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
        args:
        - --name=store-$(INDEX)
        - --data-dir=/data/etcd
        - --listen-client-urls=http://0.0.0.0:2379
        - --listen-peer-urls=http://0.0.0.0:2380
        - --advertise-client-urls=http://10.0.0.1$(INDEX):2379
        - --initial-advertise-peer-urls=http://10.0.0.1$(INDEX):2380
        - --initial-cluster=store-0=http://10.0.0.10:2380,store-1=http://10.0.0.11:2380,store-2=http://10.0.0.12:2380
        # Without a request, any pod that starts beside it would take its processor.
        resources: {requests: {cpu: 750m}}
        readinessProbe: {httpGet: {path: /health, port: 2379}, periodSeconds: 2, timeoutSeconds: 2}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], storageClassName: local, resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: store-0, namespace: db}
spec:
  clusterIP: 10.0.0.10
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: store-0}
  ports: [{name: client, port: 2379}, {name: peer, port: 2380}]
---
apiVersion: v1
kind: Service
metadata: {name: store-1, namespace: db}
spec:
  clusterIP: 10.0.0.11
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: store-1}
  ports: [{name: client, port: 2379}, {name: peer, port: 2380}]
---
apiVersion: v1
kind: Service
metadata: {name: store-2, namespace: db}
spec:
  clusterIP: 10.0.0.12
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: store-2}
  ports: [{name: client, port: 2379}, {name: peer, port: 2380}]
