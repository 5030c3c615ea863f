apiVersion: holdfast.dev/v1alpha1
everyPod: false
kind: DumpInfo
metadata: {creationTimestamp: '2026-12-26T20:46:12.717022794Z'}
namespaces: [k1]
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
  name: pvc-930b1e52-860d-4ca3-bd81-1e50f528bdf1
spec:
  claimRef: {name: data-0-my-cluster-fast-7, namespace: k1}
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
  name: pvc-dfd3149a-e7ef-4f48-9166-8b1a97f9bcdd
spec:
  claimRef: {name: data-0-my-cluster-fast-8, namespace: k1}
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
  name: pvc-f1e64cfe-159f-4d46-bc1b-9468c569a597
spec:
  claimRef: {name: data-0-my-cluster-fast-6, namespace: k1}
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
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: c-6}
  creationTimestamp: '2026-12-26T20:28:48Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, strimzi.io/cluster: my-cluster,
    strimzi.io/component-type: kafka, strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pool-name: broker}
  name: data-0-my-cluster-broker-0
  namespace: k1
  uid: 3b07b87f-c2d3-415d-b45c-8e15e67eb49b
spec: {storageClassName: cloud-disk, volumeName: pvc-3b07b87f-c2d3-415d-b45c-8e15e67eb49b}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: b-5}
  creationTimestamp: '2026-12-26T20:28:48Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, strimzi.io/cluster: my-cluster,
    strimzi.io/component-type: kafka, strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pool-name: broker}
  name: data-0-my-cluster-broker-1
  namespace: k1
  uid: 39e42bff-f593-4acf-8bb5-4886e64aa270
spec: {storageClassName: cloud-disk, volumeName: pvc-39e42bff-f593-4acf-8bb5-4886e64aa270}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: a-1}
  creationTimestamp: '2026-12-26T20:28:48Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, strimzi.io/cluster: my-cluster,
    strimzi.io/component-type: kafka, strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pool-name: broker}
  name: data-0-my-cluster-broker-2
  namespace: k1
  uid: 63ef0de3-6d08-4410-aee2-2b94853e0457
spec: {storageClassName: cloud-disk, volumeName: pvc-63ef0de3-6d08-4410-aee2-2b94853e0457}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: a-0}
  creationTimestamp: '2026-12-26T20:28:47Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, strimzi.io/cluster: my-cluster,
    strimzi.io/component-type: kafka, strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pool-name: controller}
  name: data-0-my-cluster-controller-3
  namespace: k1
  uid: 14488c8e-00cf-4f89-9c03-e7ff2c45d050
spec: {storageClassName: cloud-disk, volumeName: pvc-14488c8e-00cf-4f89-9c03-e7ff2c45d050}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: b-3}
  creationTimestamp: '2026-12-26T20:28:48Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, strimzi.io/cluster: my-cluster,
    strimzi.io/component-type: kafka, strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pool-name: controller}
  name: data-0-my-cluster-controller-4
  namespace: k1
  uid: cb4f01e0-4750-4504-9679-08bc66979147
spec: {storageClassName: cloud-disk, volumeName: pvc-cb4f01e0-4750-4504-9679-08bc66979147}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: c-8}
  creationTimestamp: '2026-12-26T20:28:48Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, strimzi.io/cluster: my-cluster,
    strimzi.io/component-type: kafka, strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pool-name: controller}
  name: data-0-my-cluster-controller-5
  namespace: k1
  uid: 0b42332f-0f15-4196-9bc0-40d7090552e0
spec: {storageClassName: cloud-disk, volumeName: pvc-0b42332f-0f15-4196-9bc0-40d7090552e0}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: c-8}
  creationTimestamp: '2026-12-26T20:44:16Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, strimzi.io/cluster: my-cluster,
    strimzi.io/component-type: kafka, strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pool-name: fast}
  name: data-0-my-cluster-fast-6
  namespace: k1
  uid: f1e64cfe-159f-4d46-bc1b-9468c569a597
spec: {storageClassName: cloud-disk, volumeName: pvc-f1e64cfe-159f-4d46-bc1b-9468c569a597}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: a-2}
  creationTimestamp: '2026-12-26T20:44:16Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, strimzi.io/cluster: my-cluster,
    strimzi.io/component-type: kafka, strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pool-name: fast}
  name: data-0-my-cluster-fast-7
  namespace: k1
  uid: 930b1e52-860d-4ca3-bd81-1e50f528bdf1
spec: {storageClassName: cloud-disk, volumeName: pvc-930b1e52-860d-4ca3-bd81-1e50f528bdf1}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: b-5}
  creationTimestamp: '2026-12-26T20:44:16Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, strimzi.io/cluster: my-cluster,
    strimzi.io/component-type: kafka, strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pool-name: fast}
  name: data-0-my-cluster-fast-8
  namespace: k1
  uid: dfd3149a-e7ef-4f48-9166-8b1a97f9bcdd
spec: {storageClassName: cloud-disk, volumeName: pvc-dfd3149a-e7ef-4f48-9166-8b1a97f9bcdd}
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {topology.holdfast.dev/node: a-2, topology.holdfast.dev/zone: a}
  creationTimestamp: '2026-12-26T20:37:13Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, holdfast.dev/policy: kafka-my-cluster,
    strimzi.io/broker-role: 'false', strimzi.io/cluster: my-cluster, strimzi.io/component-type: kafka, strimzi.io/controller: strimzipodset, strimzi.io/controller-name: my-cluster-controller, strimzi.io/controller-role: 'true',
    strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pod-name: my-cluster-controller-3, strimzi.io/pool-name: controller, topology.holdfast.dev/node: a-2, topology.holdfast.dev/zone: a}
  name: my-cluster-controller-3
  namespace: k1
  ownerReferences:
  - {controller: true, kind: StrimziPodSet, name: my-cluster-controller}
  uid: cfdedc75-3b1e-43ca-9e65-7b51675fa6d7
spec:
  containers:
  - env:
    - name: KAFKA_CLUSTER_NAME
      valueFrom: {}
    - name: KAFKA_HEAP_OPTS
      valueFrom: {}
    - name: KAFKA_JMX_EXPORTER_ENABLED
      valueFrom: {}
    - name: STRIMZI_KAFKA_GC_LOG_ENABLED
      valueFrom: {}
    image: quay.io/strimzi/kafka:1.2.0-kafka-4.3.1
    name: kafka
    ports:
    - {}
    - {}
    resources:
      limits: {holdfast.dev/member: '0'}
      requests: {holdfast.dev/member: '0'}
  nodeName: a-2
  priority: 0
  schedulerName: holdfast-scheduler
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}
  topologySpreadConstraints:
  - {whenUnsatisfiable: ScheduleAnyway}
  - {whenUnsatisfiable: ScheduleAnyway}
  volumes:
  - name: data-0
    persistentVolumeClaim: {claimName: data-0-my-cluster-controller-3}
  - name: kube-api-access
    projected:
      sources:
      - {}
      - configMap: {name: kube-root-ca.crt}
      - {}
  - emptyDir: {}
    name: strimzi-tmp
  - configMap: {name: my-cluster-controller-3}
    name: kafka-metrics-and-logging
  - emptyDir: {}
    name: ready-files
status:
  conditions:
  - {type: Initialized}
  - {lastTransitionTime: '2026-12-26T20:37:19Z', status: 'True', type: Ready}
  - {type: ContainersReady}
  - {status: 'True', type: PodScheduled}
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {topology.holdfast.dev/node: b-3, topology.holdfast.dev/zone: b}
  creationTimestamp: '2026-12-26T20:37:46Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, holdfast.dev/policy: kafka-my-cluster,
    strimzi.io/broker-role: 'false', strimzi.io/cluster: my-cluster, strimzi.io/component-type: kafka, strimzi.io/controller: strimzipodset, strimzi.io/controller-name: my-cluster-controller, strimzi.io/controller-role: 'true',
    strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pod-name: my-cluster-controller-4, strimzi.io/pool-name: controller, topology.holdfast.dev/node: b-3, topology.holdfast.dev/zone: b}
  name: my-cluster-controller-4
  namespace: k1
  ownerReferences:
  - {controller: true, kind: StrimziPodSet, name: my-cluster-controller}
  uid: 3a05f768-fe57-46e7-bd52-a6625e00b075
spec:
  containers:
  - env:
    - name: KAFKA_CLUSTER_NAME
      valueFrom: {}
    - name: KAFKA_HEAP_OPTS
      valueFrom: {}
    - name: KAFKA_JMX_EXPORTER_ENABLED
      valueFrom: {}
    - name: STRIMZI_KAFKA_GC_LOG_ENABLED
      valueFrom: {}
    image: quay.io/strimzi/kafka:1.2.0-kafka-4.3.1
    name: kafka
    ports:
    - {}
    - {}
    resources:
      limits: {holdfast.dev/member: '0'}
      requests: {holdfast.dev/member: '0'}
  nodeName: b-3
  priority: 0
  schedulerName: holdfast-scheduler
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}
  topologySpreadConstraints:
  - {whenUnsatisfiable: ScheduleAnyway}
  - {whenUnsatisfiable: ScheduleAnyway}
  volumes:
  - name: data-0
    persistentVolumeClaim: {claimName: data-0-my-cluster-controller-4}
  - name: kube-api-access
    projected:
      sources:
      - {}
      - configMap: {name: kube-root-ca.crt}
      - {}
  - emptyDir: {}
    name: strimzi-tmp
  - configMap: {name: my-cluster-controller-4}
    name: kafka-metrics-and-logging
  - emptyDir: {}
    name: ready-files
status:
  conditions:
  - {type: Initialized}
  - {lastTransitionTime: '2026-12-26T20:37:52Z', status: 'True', type: Ready}
  - {type: ContainersReady}
  - {status: 'True', type: PodScheduled}
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {topology.holdfast.dev/node: c-7, topology.holdfast.dev/zone: c}
  creationTimestamp: '2026-12-26T20:38:17Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, holdfast.dev/policy: kafka-my-cluster,
    strimzi.io/broker-role: 'false', strimzi.io/cluster: my-cluster, strimzi.io/component-type: kafka, strimzi.io/controller: strimzipodset, strimzi.io/controller-name: my-cluster-controller, strimzi.io/controller-role: 'true',
    strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pod-name: my-cluster-controller-5, strimzi.io/pool-name: controller, topology.holdfast.dev/node: c-7, topology.holdfast.dev/zone: c}
  name: my-cluster-controller-5
  namespace: k1
  ownerReferences:
  - {controller: true, kind: StrimziPodSet, name: my-cluster-controller}
  uid: 5196a41f-fcd1-49a4-8197-4e45d1c4823e
spec:
  containers:
  - env:
    - name: KAFKA_CLUSTER_NAME
      valueFrom: {}
    - name: KAFKA_HEAP_OPTS
      valueFrom: {}
    - name: KAFKA_JMX_EXPORTER_ENABLED
      valueFrom: {}
    - name: STRIMZI_KAFKA_GC_LOG_ENABLED
      valueFrom: {}
    image: quay.io/strimzi/kafka:1.2.0-kafka-4.3.1
    name: kafka
    ports:
    - {}
    - {}
    resources:
      limits: {holdfast.dev/member: '0'}
      requests: {holdfast.dev/member: '0'}
  nodeName: c-7
  priority: 0
  schedulerName: holdfast-scheduler
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}
  topologySpreadConstraints:
  - {whenUnsatisfiable: ScheduleAnyway}
  - {whenUnsatisfiable: ScheduleAnyway}
  volumes:
  - name: data-0
    persistentVolumeClaim: {claimName: data-0-my-cluster-controller-5}
  - name: kube-api-access
    projected:
      sources:
      - {}
      - configMap: {name: kube-root-ca.crt}
      - {}
  - emptyDir: {}
    name: strimzi-tmp
  - configMap: {name: my-cluster-controller-5}
    name: kafka-metrics-and-logging
  - emptyDir: {}
    name: ready-files
status:
  conditions:
  - {type: Initialized}
  - {lastTransitionTime: '2026-12-26T20:38:23Z', status: 'True', type: Ready}
  - {type: ContainersReady}
  - {status: 'True', type: PodScheduled}
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-26T20:37:36Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: entity-operator, app.kubernetes.io/part-of: strimzi-my-cluster, pod-template-hash: 75f897c8b8,
    strimzi.io/cluster: my-cluster, strimzi.io/component-type: entity-operator, strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-entity-operator}
  name: my-cluster-entity-operator-75f897c8b8-bd487
  namespace: k1
  ownerReferences:
  - {controller: true, kind: ReplicaSet, name: my-cluster-entity-operator-75f897c8b8}
  uid: 7d1381cc-1804-4df1-a5dd-b879ab6683c2
spec:
  containers:
  - env:
    - name: STRIMZI_CLUSTER_NAMESPACE
      valueFrom: {}
    - name: STRIMZI_GC_LOG_ENABLED
      valueFrom: {}
    - name: STRIMZI_KAFKA_BOOTSTRAP_SERVERS
      valueFrom: {}
    - name: STRIMZI_NAMESPACE
      valueFrom: {}
    - name: STRIMZI_RESOURCE_LABELS
      valueFrom: {}
    - name: STRIMZI_SECURITY_PROTOCOL
      valueFrom: {}
    - name: STRIMZI_TLS_CERT_NAME
      valueFrom: {}
    - name: STRIMZI_TLS_KEY_NAME
      valueFrom: {}
    - name: STRIMZI_TLS_SECRET_NAME
      valueFrom: {}
    - name: STRIMZI_TLS_TRUSTED_CERTS_SECRET_NAME
      valueFrom: {}
    image: quay.io/strimzi/operator:1.2.0
    name: topic-operator
    ports:
    - {}
    resources: {}
  - env:
    - name: STRIMZI_ACLS_ADMIN_API_SUPPORTED
      valueFrom: {}
    - name: STRIMZI_CA_CERT_NAME
      valueFrom: {}
    - name: STRIMZI_CA_KEY_NAME
      valueFrom: {}
    - name: STRIMZI_CA_NAMESPACE
      valueFrom: {}
    - name: STRIMZI_CA_RENEWAL
      valueFrom: {}
    - name: STRIMZI_CA_VALIDITY
      valueFrom: {}
    - name: STRIMZI_CLUSTER_CA_CERT_SECRET_NAME
      valueFrom: {}
    - name: STRIMZI_EO_KEY_SECRET_NAME
      valueFrom: {}
    - name: STRIMZI_GC_LOG_ENABLED
      valueFrom: {}
    - name: STRIMZI_KAFKA_BOOTSTRAP_SERVERS
      valueFrom: {}
    - name: STRIMZI_LABELS
      valueFrom: {}
    - name: STRIMZI_NAMESPACE
      valueFrom: {}
    - name: STRIMZI_PKCS12_KEYSTORE_GENERATION
      valueFrom: {}
    - name: STRIMZI_SECRET_PREFIX
      valueFrom: {}
    image: quay.io/strimzi/operator:1.2.0
    name: user-operator
    ports:
    - {}
    resources: {}
  nodeName: a-0
  priority: 0
  schedulerName: default-scheduler
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}
  volumes:
  - name: kube-api-access
    projected:
      sources:
      - {}
      - configMap: {name: kube-root-ca.crt}
      - {}
  - emptyDir: {}
    name: strimzi-to-tmp
  - configMap: {name: my-cluster-entity-topic-operator-config}
    name: entity-topic-operator-metrics-and-logging
  - configMap: {name: my-cluster-entity-user-operator-config}
    name: entity-user-operator-metrics-and-logging
  - emptyDir: {}
    name: strimzi-uo-tmp
status:
  conditions:
  - {type: Initialized}
  - {lastTransitionTime: '2026-12-26T20:37:39Z', status: 'True', type: Ready}
  - {type: ContainersReady}
  - {status: 'True', type: PodScheduled}
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {topology.holdfast.dev/node: c-8, topology.holdfast.dev/zone: c}
  creationTimestamp: '2026-12-26T20:44:27Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, holdfast.dev/policy: kafka-my-cluster,
    strimzi.io/broker-role: 'true', strimzi.io/cluster: my-cluster, strimzi.io/component-type: kafka, strimzi.io/controller: strimzipodset, strimzi.io/controller-name: my-cluster-fast, strimzi.io/controller-role: 'false',
    strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pod-name: my-cluster-fast-6, strimzi.io/pool-name: fast, topology.holdfast.dev/node: c-8, topology.holdfast.dev/zone: c}
  name: my-cluster-fast-6
  namespace: k1
  ownerReferences:
  - {controller: true, kind: StrimziPodSet, name: my-cluster-fast}
  uid: 1997f7d5-1782-4d49-81b0-175604ff32bd
spec:
  containers:
  - env:
    - name: KAFKA_CLUSTER_NAME
      valueFrom: {}
    - name: KAFKA_HEAP_OPTS
      valueFrom: {}
    - name: KAFKA_JMX_EXPORTER_ENABLED
      valueFrom: {}
    - name: STRIMZI_KAFKA_GC_LOG_ENABLED
      valueFrom: {}
    image: quay.io/strimzi/kafka:1.2.0-kafka-4.3.1
    name: kafka
    ports:
    - {}
    - {}
    - {}
    - {}
    resources:
      limits: {holdfast.dev/member: '0'}
      requests: {holdfast.dev/member: '0'}
  nodeName: c-8
  priority: 0
  schedulerName: holdfast-scheduler
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}
  topologySpreadConstraints:
  - {whenUnsatisfiable: ScheduleAnyway}
  - {whenUnsatisfiable: ScheduleAnyway}
  volumes:
  - name: data-0
    persistentVolumeClaim: {claimName: data-0-my-cluster-fast-6}
  - name: kube-api-access
    projected:
      sources:
      - {}
      - configMap: {name: kube-root-ca.crt}
      - {}
  - emptyDir: {}
    name: strimzi-tmp
  - configMap: {name: my-cluster-fast-6}
    name: kafka-metrics-and-logging
  - emptyDir: {}
    name: ready-files
status:
  conditions:
  - {type: Initialized}
  - {lastTransitionTime: '2026-12-26T20:44:38Z', status: 'True', type: Ready}
  - {type: ContainersReady}
  - {status: 'True', type: PodScheduled}
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {topology.holdfast.dev/node: a-2, topology.holdfast.dev/zone: a}
  creationTimestamp: '2026-12-26T20:44:27Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, holdfast.dev/policy: kafka-my-cluster,
    strimzi.io/broker-role: 'true', strimzi.io/cluster: my-cluster, strimzi.io/component-type: kafka, strimzi.io/controller: strimzipodset, strimzi.io/controller-name: my-cluster-fast, strimzi.io/controller-role: 'false',
    strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pod-name: my-cluster-fast-7, strimzi.io/pool-name: fast, topology.holdfast.dev/node: a-2, topology.holdfast.dev/zone: a}
  name: my-cluster-fast-7
  namespace: k1
  ownerReferences:
  - {controller: true, kind: StrimziPodSet, name: my-cluster-fast}
  uid: 939b9e5a-5a5e-4a96-b6aa-5f36f881788c
spec:
  containers:
  - env:
    - name: KAFKA_CLUSTER_NAME
      valueFrom: {}
    - name: KAFKA_HEAP_OPTS
      valueFrom: {}
    - name: KAFKA_JMX_EXPORTER_ENABLED
      valueFrom: {}
    - name: STRIMZI_KAFKA_GC_LOG_ENABLED
      valueFrom: {}
    image: quay.io/strimzi/kafka:1.2.0-kafka-4.3.1
    name: kafka
    ports:
    - {}
    - {}
    - {}
    - {}
    resources:
      limits: {holdfast.dev/member: '0'}
      requests: {holdfast.dev/member: '0'}
  nodeName: a-2
  priority: 0
  schedulerName: holdfast-scheduler
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}
  topologySpreadConstraints:
  - {whenUnsatisfiable: ScheduleAnyway}
  - {whenUnsatisfiable: ScheduleAnyway}
  volumes:
  - name: data-0
    persistentVolumeClaim: {claimName: data-0-my-cluster-fast-7}
  - name: kube-api-access
    projected:
      sources:
      - {}
      - configMap: {name: kube-root-ca.crt}
      - {}
  - emptyDir: {}
    name: strimzi-tmp
  - configMap: {name: my-cluster-fast-7}
    name: kafka-metrics-and-logging
  - emptyDir: {}
    name: ready-files
status:
  conditions:
  - {type: Initialized}
  - {lastTransitionTime: '2026-12-26T20:44:40Z', status: 'True', type: Ready}
  - {type: ContainersReady}
  - {status: 'True', type: PodScheduled}
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {topology.holdfast.dev/node: b-5, topology.holdfast.dev/zone: b}
  creationTimestamp: '2026-12-26T20:44:28Z'
  labels: {app.kubernetes.io/instance: my-cluster, app.kubernetes.io/managed-by: strimzi-cluster-operator, app.kubernetes.io/name: kafka, app.kubernetes.io/part-of: strimzi-my-cluster, holdfast.dev/policy: kafka-my-cluster,
    strimzi.io/broker-role: 'true', strimzi.io/cluster: my-cluster, strimzi.io/component-type: kafka, strimzi.io/controller: strimzipodset, strimzi.io/controller-name: my-cluster-fast, strimzi.io/controller-role: 'false',
    strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka, strimzi.io/pod-name: my-cluster-fast-8, strimzi.io/pool-name: fast, topology.holdfast.dev/node: b-5, topology.holdfast.dev/zone: b}
  name: my-cluster-fast-8
  namespace: k1
  ownerReferences:
  - {controller: true, kind: StrimziPodSet, name: my-cluster-fast}
  uid: d2e2a800-30c0-4bf1-8a34-b6c99ba9f913
spec:
  containers:
  - env:
    - name: KAFKA_CLUSTER_NAME
      valueFrom: {}
    - name: KAFKA_HEAP_OPTS
      valueFrom: {}
    - name: KAFKA_JMX_EXPORTER_ENABLED
      valueFrom: {}
    - name: STRIMZI_KAFKA_GC_LOG_ENABLED
      valueFrom: {}
    image: quay.io/strimzi/kafka:1.2.0-kafka-4.3.1
    name: kafka
    ports:
    - {}
    - {}
    - {}
    - {}
    resources:
      limits: {holdfast.dev/member: '0'}
      requests: {holdfast.dev/member: '0'}
  nodeName: b-5
  priority: 0
  schedulerName: holdfast-scheduler
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}
  topologySpreadConstraints:
  - {whenUnsatisfiable: ScheduleAnyway}
  - {whenUnsatisfiable: ScheduleAnyway}
  volumes:
  - name: data-0
    persistentVolumeClaim: {claimName: data-0-my-cluster-fast-8}
  - name: kube-api-access
    projected:
      sources:
      - {}
      - configMap: {name: kube-root-ca.crt}
      - {}
  - emptyDir: {}
    name: strimzi-tmp
  - configMap: {name: my-cluster-fast-8}
    name: kafka-metrics-and-logging
  - emptyDir: {}
    name: ready-files
status:
  conditions:
  - {type: Initialized}
  - {lastTransitionTime: '2026-12-26T20:44:39Z', status: 'True', type: Ready}
  - {type: ContainersReady}
  - {status: 'True', type: PodScheduled}
  phase: Running
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: my-cluster, namespace: k1}
spec:
  kafka:
    config: {default.replication.factor: 3, min.insync.replicas: 2, offsets.topic.replication.factor: 3, transaction.state.log.min.isr: 2, transaction.state.log.replication.factor: 3}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  labels: {strimzi.io/cluster: my-cluster}
  name: controller
  namespace: k1
spec:
  replicas: 3
  roles: [controller]
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  labels: {strimzi.io/cluster: my-cluster}
  name: fast
  namespace: k1
spec:
  replicas: 3
  roles: [broker]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {generation: 1, name: my-cluster-entity-operator, namespace: k1}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {strimzi.io/cluster: my-cluster, strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-entity-operator}
status: {currentHealthy: 1, desiredHealthy: 0, disruptionsAllowed: 1, expectedPods: 1, observedGeneration: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {generation: 4, name: my-cluster-kafka, namespace: k1}
spec:
  minAvailable: 8
  selector:
    matchLabels: {strimzi.io/cluster: my-cluster, strimzi.io/kind: Kafka, strimzi.io/name: my-cluster-kafka}
status: {currentHealthy: 6, desiredHealthy: 8, disruptionsAllowed: 0, expectedPods: 6, observedGeneration: 4}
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
