apiVersion: holdfast.dev/v1alpha1
everyPod: false
kind: DumpInfo
metadata: {creationTimestamp: '2026-12-26T21:21:15.810545819Z'}
namespaces: [s2]
presets: [alertmanager, ceph, clickhouse, clickhouse-bitnami, cockroachdb-operator, couchbase, elasticsearch, elasticsearch-bitnami, elasticsearch-chart, etcd-image, foundationdb, hdfs, images, kafka, kafka-bitnami,
  kafka-zookeeper, kubeblocks, loki, mariadb, memcached, milvus, mimir, minio, minio-bitnami, minio-chart, mongodb, mongodb-bitnami, mongodb-community-operator, mysql-bitnami, mysql-oracle, nats, nats-core,
  neo4j, opensearch, opensearch-chart, opensearch-opster, postgres, postgres-bitnami, postgres-crunchy, postgres-percona, postgres-repmgr, postgres-stackgres, postgres-zalando, prometheus, pulsar, qdrant,
  rabbitmq, rabbitmq-image, rabbitmq-operator, redis-bitnami, redis-cluster, redis-cluster-bitnami, redis-ha, redis-replication, redis-sentinel, solr, solr-bitnami, tempo, thanos-ruler, tidb, tidb-v1, vault,
  victoriametrics, vitess, weaviate, yugabyte, zookeeper, zookeeper-image]
unlisted: []
unread: []
---
apiVersion: v1
kind: Node
metadata:
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: a-0, kubernetes.io/os: linux, pool: db, topology.kubernetes.io/zone: a}
  name: a-0
spec: {}
status:
  allocatable: {cpu: '16', ephemeral-storage: 100Gi, memory: 64Gi, pods: '110'}
  conditions:
  - {status: 'True', type: Ready}
  - {}
  - {}
  - {}
  - {}
---
apiVersion: v1
kind: Node
metadata:
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: a-1, kubernetes.io/os: linux, topology.kubernetes.io/zone: a}
  name: a-1
spec: {}
status:
  allocatable: {cpu: '16', ephemeral-storage: 100Gi, memory: 64Gi, pods: '110'}
  conditions:
  - {status: 'True', type: Ready}
  - {}
  - {}
  - {}
  - {}
---
apiVersion: v1
kind: Node
metadata:
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: a-2, kubernetes.io/os: linux, topology.kubernetes.io/zone: a}
  name: a-2
spec: {}
status:
  allocatable: {cpu: '16', ephemeral-storage: 100Gi, memory: 64Gi, pods: '110'}
  conditions:
  - {status: 'True', type: Ready}
  - {}
  - {}
  - {}
  - {}
---
apiVersion: v1
kind: Node
metadata:
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: b-3, kubernetes.io/os: linux, pool: db, topology.kubernetes.io/zone: b}
  name: b-3
spec: {}
status:
  allocatable: {cpu: '16', ephemeral-storage: 100Gi, memory: 64Gi, pods: '110'}
  conditions:
  - {status: 'True', type: Ready}
  - {}
  - {}
  - {}
  - {}
---
apiVersion: v1
kind: Node
metadata:
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: b-4, kubernetes.io/os: linux, topology.kubernetes.io/zone: b}
  name: b-4
spec: {}
status:
  allocatable: {cpu: '16', ephemeral-storage: 100Gi, memory: 64Gi, pods: '110'}
  conditions:
  - {status: 'True', type: Ready}
  - {}
  - {}
  - {}
  - {}
---
apiVersion: v1
kind: Node
metadata:
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: b-5, kubernetes.io/os: linux, topology.kubernetes.io/zone: b}
  name: b-5
spec: {}
status:
  allocatable: {cpu: '16', ephemeral-storage: 100Gi, memory: 64Gi, pods: '110'}
  conditions:
  - {status: 'True', type: Ready}
  - {}
  - {}
  - {}
  - {}
---
apiVersion: v1
kind: Node
metadata:
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: c-6, kubernetes.io/os: linux, pool: db, topology.kubernetes.io/zone: c}
  name: c-6
spec: {}
status:
  allocatable: {cpu: '16', ephemeral-storage: 100Gi, memory: 64Gi, pods: '110'}
  conditions:
  - {status: 'True', type: Ready}
  - {}
  - {}
  - {}
  - {}
---
apiVersion: v1
kind: Node
metadata:
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: c-7, kubernetes.io/os: linux, topology.kubernetes.io/zone: c}
  name: c-7
spec: {}
status:
  allocatable: {cpu: '16', ephemeral-storage: 100Gi, memory: 64Gi, pods: '110'}
  conditions:
  - {status: 'True', type: Ready}
  - {}
  - {}
  - {}
  - {}
---
apiVersion: v1
kind: Node
metadata:
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: c-8, kubernetes.io/os: linux, topology.kubernetes.io/zone: c}
  name: c-8
spec: {}
status:
  allocatable: {cpu: '16', ephemeral-storage: 100Gi, memory: 64Gi, pods: '110'}
  conditions:
  - {status: 'True', type: Ready}
  - {}
  - {}
  - {}
  - {}
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations: {}
  name: pvc-060a24fb-3852-4338-8209-24b39c7c5d73
spec:
  claimRef: {name: pgdata-acid-minimal-cluster-2, namespace: z1}
  csi: {driver: disks.harness.holdfast.dev}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [b]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations: {}
  name: pvc-14a63cab-0aae-4292-aebf-2ea785e811f7
spec:
  claimRef: {name: pg-3, namespace: p5}
  csi: {driver: disks.harness.holdfast.dev}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [a]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations: {}
  name: pvc-1a1dbfa7-0635-4133-9ad7-10d69c7b522e
spec:
  claimRef: {name: data-db-0, namespace: s1}
  csi: {driver: disks.harness.holdfast.dev}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [b]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations: {}
  name: pvc-1ca25552-8f26-4650-9d83-25a376f86f75
spec:
  claimRef: {name: data-store-0, namespace: s2}
  csi: {driver: disks.harness.holdfast.dev}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [b]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations: {}
  name: pvc-268b3eae-9300-42ff-bb77-9f390f627642
spec:
  claimRef: {name: pgdata-acid-minimal-cluster-1, namespace: z1}
  csi: {driver: disks.harness.holdfast.dev}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [c]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations: {}
  name: pvc-4e7e21de-d883-4d53-a052-18740cdfcbd8
spec:
  claimRef: {name: data-store-3, namespace: s2}
  csi: {driver: disks.harness.holdfast.dev}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [b]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations: {}
  name: pvc-6a169332-34b6-4857-b22a-650ab3a2f678
spec:
  claimRef: {name: pg-2, namespace: p5}
  csi: {driver: disks.harness.holdfast.dev}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [b]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations: {}
  name: pvc-6cf49603-479c-4a30-8a6d-268a5bc5a30a
spec:
  claimRef: {name: data-db-2, namespace: s1}
  csi: {driver: disks.harness.holdfast.dev}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [c]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations: {}
  name: pvc-6cf56d13-d812-4292-a8cd-e35734ab4e03
spec:
  claimRef: {name: data-store-4, namespace: s2}
  csi: {driver: disks.harness.holdfast.dev}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [a]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations: {}
  name: pvc-70fb7cdc-61fb-420e-88cd-ff54230bbb2e
spec:
  claimRef: {name: pgdata-acid-minimal-cluster-0, namespace: z1}
  csi: {driver: disks.harness.holdfast.dev}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [a]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations: {}
  name: pvc-92d318ee-b962-4c21-8fe8-e028ee566d73
spec:
  claimRef: {name: data-store-2, namespace: s2}
  csi: {driver: disks.harness.holdfast.dev}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [c]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations: {}
  name: pvc-a4111e39-92bf-4076-b1c6-f9129bc8f346
spec:
  claimRef: {name: data-db-1, namespace: s1}
  csi: {driver: disks.harness.holdfast.dev}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [a]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations: {}
  name: pvc-b61808ad-b3f1-42fa-9f2c-74fd0e4335fc
spec:
  claimRef: {name: pg-1, namespace: p5}
  csi: {driver: disks.harness.holdfast.dev}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [c]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  annotations: {}
  name: pvc-fd686d32-8223-44d2-8f18-7291365bed64
spec:
  claimRef: {name: data-store-1, namespace: s2}
  csi: {driver: disks.harness.holdfast.dev}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: topology.kubernetes.io/zone
          operator: In
          values: [a]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: b-4}
  creationTimestamp: '2026-12-26T21:18:47Z'
  labels: {app: db}
  name: data-store-0
  namespace: s2
  uid: 1ca25552-8f26-4650-9d83-25a376f86f75
spec: {storageClassName: cloud-disk, volumeName: pvc-1ca25552-8f26-4650-9d83-25a376f86f75}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: a-0}
  creationTimestamp: '2026-12-26T21:18:51Z'
  labels: {app: db}
  name: data-store-1
  namespace: s2
  uid: fd686d32-8223-44d2-8f18-7291365bed64
spec: {storageClassName: cloud-disk, volumeName: pvc-fd686d32-8223-44d2-8f18-7291365bed64}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: c-7}
  creationTimestamp: '2026-12-26T21:18:51Z'
  labels: {app: db}
  name: data-store-2
  namespace: s2
  uid: 92d318ee-b962-4c21-8fe8-e028ee566d73
spec: {storageClassName: cloud-disk, volumeName: pvc-92d318ee-b962-4c21-8fe8-e028ee566d73}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: b-5}
  creationTimestamp: '2026-12-26T21:18:53Z'
  labels: {app: db}
  name: data-store-3
  namespace: s2
  uid: 4e7e21de-d883-4d53-a052-18740cdfcbd8
spec: {storageClassName: cloud-disk, volumeName: pvc-4e7e21de-d883-4d53-a052-18740cdfcbd8}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: a-2}
  creationTimestamp: '2026-12-26T21:18:53Z'
  labels: {app: db}
  name: data-store-4
  namespace: s2
  uid: 6cf56d13-d812-4292-a8cd-e35734ab4e03
spec: {storageClassName: cloud-disk, volumeName: pvc-6cf56d13-d812-4292-a8cd-e35734ab4e03}
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {topology.holdfast.dev/node: b-4, topology.holdfast.dev/zone: b}
  creationTimestamp: '2026-12-26T21:18:50Z'
  labels: {app: db, apps.kubernetes.io/pod-index: '0', controller-revision-hash: store-964f5dc8f, holdfast.dev/policy: etcd-image-store, statefulset.kubernetes.io/pod-name: store-0, topology.holdfast.dev/node: b-4,
    topology.holdfast.dev/zone: b}
  name: store-0
  namespace: s2
  ownerReferences:
  - {controller: true, kind: StatefulSet, name: store}
  uid: b82c504a-3eac-4012-bebf-291e4e104329
spec:
  containers:
  - image: quay.io/coreos/etcd:v3.6.4
    name: db
    resources:
      limits: {holdfast.dev/member: '0'}
      requests: {holdfast.dev/member: '0'}
  nodeName: b-4
  priority: 0
  schedulerName: holdfast-scheduler
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-store-0}
  - name: kube-api-access-csqlq
    projected:
      sources:
      - {}
      - configMap: {name: kube-root-ca.crt}
      - {}
status:
  conditions:
  - {type: Initialized}
  - {lastTransitionTime: '2026-12-26T21:19:20Z', status: 'True', type: Ready}
  - {type: ContainersReady}
  - {status: 'True', type: PodScheduled}
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {topology.holdfast.dev/node: a-1, topology.holdfast.dev/zone: a}
  creationTimestamp: '2026-12-26T21:18:52Z'
  labels: {app: db, apps.kubernetes.io/pod-index: '1', controller-revision-hash: store-964f5dc8f, holdfast.dev/policy: etcd-image-store, statefulset.kubernetes.io/pod-name: store-1, topology.holdfast.dev/node: a-1,
    topology.holdfast.dev/zone: a}
  name: store-1
  namespace: s2
  ownerReferences:
  - {controller: true, kind: StatefulSet, name: store}
  uid: 3ad2901c-e1ff-42d0-83f0-cc0db6feb886
spec:
  containers:
  - image: quay.io/coreos/etcd:v3.6.4
    name: db
    resources:
      limits: {holdfast.dev/member: '0'}
      requests: {holdfast.dev/member: '0'}
  nodeName: a-1
  priority: 0
  schedulerName: holdfast-scheduler
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-store-1}
  - name: kube-api-access-h7xvx
    projected:
      sources:
      - {}
      - configMap: {name: kube-root-ca.crt}
      - {}
status:
  conditions:
  - {type: Initialized}
  - {lastTransitionTime: '2026-12-26T21:19:47Z', status: 'True', type: Ready}
  - {type: ContainersReady}
  - {status: 'True', type: PodScheduled}
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {topology.holdfast.dev/node: c-7, topology.holdfast.dev/zone: c}
  creationTimestamp: '2026-12-26T21:18:52Z'
  labels: {app: db, apps.kubernetes.io/pod-index: '2', controller-revision-hash: store-964f5dc8f, holdfast.dev/policy: etcd-image-store, statefulset.kubernetes.io/pod-name: store-2, topology.holdfast.dev/node: c-7,
    topology.holdfast.dev/zone: c}
  name: store-2
  namespace: s2
  ownerReferences:
  - {controller: true, kind: StatefulSet, name: store}
  uid: 0e5a2a57-7e93-4985-980c-6294f357e2e0
spec:
  containers:
  - image: quay.io/coreos/etcd:v3.6.4
    name: db
    resources:
      limits: {holdfast.dev/member: '0'}
      requests: {holdfast.dev/member: '0'}
  nodeName: c-7
  priority: 0
  schedulerName: holdfast-scheduler
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}
  volumes:
  - name: data
    persistentVolumeClaim: {claimName: data-store-2}
  - name: kube-api-access-qsk8c
    projected:
      sources:
      - {}
      - configMap: {name: kube-root-ca.crt}
      - {}
status:
  conditions:
  - {type: Initialized}
  - {lastTransitionTime: '2026-12-26T21:19:21Z', status: 'True', type: Ready}
  - {type: ContainersReady}
  - {status: 'True', type: PodScheduled}
  phase: Running
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations: {}
  name: store
  namespace: s2
spec:
  persistentVolumeClaimRetentionPolicy: {whenScaled: Retain}
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
      - image: quay.io/coreos/etcd:v3.6.4
        name: db
        resources: {}
      schedulerName: default-scheduler
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: cloud-disk}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  annotations: {storageclass.kubernetes.io/is-default-class: 'true'}
  name: cloud-disk
provisioner: disks.harness.holdfast.dev
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  annotations: {holdfast.dev/stored: outside}
  name: network-disk
provisioner: disks.harness.holdfast.dev
volumeBindingMode: WaitForFirstConsumer
