apiVersion: holdfast.dev/v1alpha1
everyPod: false
kind: DumpInfo
metadata: {creationTimestamp: '2026-12-26T20:43:05.803101949Z'}
namespaces: [p1]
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
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: a-0, kubernetes.io/os: linux, topology.kubernetes.io/zone: a}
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
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: b-3, kubernetes.io/os: linux, topology.kubernetes.io/zone: b}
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
  labels: {beta.kubernetes.io/arch: amd64, beta.kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: c-6, kubernetes.io/os: linux, topology.kubernetes.io/zone: c}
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
  name: pvc-0b42332f-0f15-4196-9bc0-40d7090552e0
spec:
  claimRef: {name: data-0-my-cluster-controller-5, namespace: k1}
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
  name: pvc-14488c8e-00cf-4f89-9c03-e7ff2c45d050
spec:
  claimRef: {name: data-0-my-cluster-controller-3, namespace: k1}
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
  name: pvc-39e42bff-f593-4acf-8bb5-4886e64aa270
spec:
  claimRef: {name: data-0-my-cluster-broker-1, namespace: k1}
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
  name: pvc-3b07b87f-c2d3-415d-b45c-8e15e67eb49b
spec:
  claimRef: {name: data-0-my-cluster-broker-0, namespace: k1}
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
  name: pvc-63ef0de3-6d08-4410-aee2-2b94853e0457
spec:
  claimRef: {name: data-0-my-cluster-broker-2, namespace: k1}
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
  name: pvc-8f8a3e65-bf80-4188-8cd5-a099b73a2219
spec:
  claimRef: {name: data-0-my-cluster-broker-7, namespace: k1}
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
  name: pvc-b7dcceb1-0d92-4191-a223-eeb695d9914d
spec:
  claimRef: {name: cluster-example-2, namespace: p1}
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
  name: pvc-c1ede446-c6fb-49f5-909f-b9ed062049ff
spec:
  claimRef: {name: cluster-example-3, namespace: p1}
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
  name: pvc-cb4f01e0-4750-4504-9679-08bc66979147
spec:
  claimRef: {name: data-0-my-cluster-controller-4, namespace: k1}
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
  name: pvc-f31afa73-b174-4dd7-94b8-64ad93e38ad2
spec:
  claimRef: {name: cluster-example-1, namespace: p1}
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
  name: pvc-fdf576d1-72cf-4cec-9369-a63ff82f8c66
spec:
  claimRef: {name: data-0-my-cluster-broker-6, namespace: k1}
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
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: b-3}
  creationTimestamp: '2026-12-26T20:32:40Z'
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, cnpg.io/cluster: cluster-example, cnpg.io/instanceName: cluster-example-1,
    cnpg.io/instanceRole: primary, cnpg.io/pvcRole: PG_DATA, role: primary}
  name: cluster-example-1
  namespace: p1
  ownerReferences:
  - {kind: Cluster}
  uid: f31afa73-b174-4dd7-94b8-64ad93e38ad2
spec: {storageClassName: cloud-disk, volumeName: pvc-f31afa73-b174-4dd7-94b8-64ad93e38ad2}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: c-6}
  creationTimestamp: '2026-12-26T20:33:07Z'
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, cnpg.io/cluster: cluster-example, cnpg.io/instanceName: cluster-example-2,
    cnpg.io/instanceRole: replica, cnpg.io/pvcRole: PG_DATA, role: replica}
  name: cluster-example-2
  namespace: p1
  ownerReferences:
  - {kind: Cluster}
  uid: b7dcceb1-0d92-4191-a223-eeb695d9914d
spec: {storageClassName: cloud-disk, volumeName: pvc-b7dcceb1-0d92-4191-a223-eeb695d9914d}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: a-0}
  creationTimestamp: '2026-12-26T20:40:38Z'
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, cnpg.io/cluster: cluster-example, cnpg.io/instanceName: cluster-example-3,
    cnpg.io/instanceRole: replica, cnpg.io/pvcRole: PG_DATA, role: replica}
  name: cluster-example-3
  namespace: p1
  ownerReferences:
  - {kind: Cluster}
  uid: c1ede446-c6fb-49f5-909f-b9ed062049ff
spec: {storageClassName: cloud-disk, volumeName: pvc-c1ede446-c6fb-49f5-909f-b9ed062049ff}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {generation: 1, name: cluster-example, namespace: p1}
spec:
  minAvailable: 1
  selector:
    matchLabels: {cnpg.io/cluster: cluster-example, cnpg.io/instanceRole: replica}
status: {currentHealthy: 0, desiredHealthy: 1, disruptionsAllowed: 0, expectedPods: 0, observedGeneration: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {generation: 3, name: cluster-example-primary, namespace: p1}
spec:
  minAvailable: 1
  selector:
    matchLabels: {cnpg.io/cluster: cluster-example, cnpg.io/instanceRole: primary}
status: {currentHealthy: 0, desiredHealthy: 1, disruptionsAllowed: 0, expectedPods: 0, observedGeneration: 3}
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
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: cluster-example
  namespace: p1
  annotations: {cnpg.io/hibernation: 'on'}
spec: {instances: 3}
