apiVersion: holdfast.dev/v1alpha1
everyPod: false
kind: DumpInfo
metadata: {creationTimestamp: '2026-12-26T21:16:21.037184003Z'}
namespaces: [z1]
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
  name: pvc-41b83d9c-5099-470a-876c-505313d9f2f4
spec:
  claimRef: {name: pgdata-acid-minimal-cluster-3, namespace: z1}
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
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: a-2}
  creationTimestamp: '2026-12-26T21:07:27Z'
  labels: {application: spilo, cluster-name: acid-minimal-cluster, team: acid}
  name: pgdata-acid-minimal-cluster-0
  namespace: z1
  uid: 70fb7cdc-61fb-420e-88cd-ff54230bbb2e
spec: {storageClassName: cloud-disk, volumeName: pvc-70fb7cdc-61fb-420e-88cd-ff54230bbb2e}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: c-8}
  creationTimestamp: '2026-12-26T21:07:56Z'
  labels: {application: spilo, cluster-name: acid-minimal-cluster, team: acid}
  name: pgdata-acid-minimal-cluster-1
  namespace: z1
  uid: 268b3eae-9300-42ff-bb77-9f390f627642
spec: {storageClassName: cloud-disk, volumeName: pvc-268b3eae-9300-42ff-bb77-9f390f627642}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: b-3}
  creationTimestamp: '2026-12-26T21:08:12Z'
  labels: {application: spilo, cluster-name: acid-minimal-cluster, team: acid}
  name: pgdata-acid-minimal-cluster-2
  namespace: z1
  uid: 060a24fb-3852-4338-8209-24b39c7c5d73
spec: {storageClassName: cloud-disk, volumeName: pvc-060a24fb-3852-4338-8209-24b39c7c5d73}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: a-0}
  creationTimestamp: '2026-12-26T21:14:29Z'
  labels: {application: spilo, cluster-name: acid-minimal-cluster, team: acid}
  name: pgdata-acid-minimal-cluster-3
  namespace: z1
  uid: 41b83d9c-5099-470a-876c-505313d9f2f4
spec: {storageClassName: cloud-disk, volumeName: pvc-41b83d9c-5099-470a-876c-505313d9f2f4}
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {status: '"state":"running"timeline":1"xlog_location":1000', topology.holdfast.dev/node: a-1, topology.holdfast.dev/zone: a}
  creationTimestamp: '2026-12-26T21:14:03Z'
  labels: {application: spilo, apps.kubernetes.io/pod-index: '0', cluster-name: acid-minimal-cluster, controller-revision-hash: acid-minimal-cluster-594cf9f67f, holdfast.dev/policy: postgres-zalando-acid-minimal-cluster,
    spilo-role: master, statefulset.kubernetes.io/pod-name: acid-minimal-cluster-0, team: acid, topology.holdfast.dev/node: a-1, topology.holdfast.dev/zone: a}
  name: acid-minimal-cluster-0
  namespace: z1
  ownerReferences:
  - {controller: true, kind: StatefulSet, name: acid-minimal-cluster}
  uid: 4255f09f-5b83-4872-8ca5-a63c94f902f7
spec:
  containers:
  - env:
    - name: DCS_ENABLE_KUBERNETES_API
      valueFrom: {}
    - name: ENABLE_WAL_PATH_COMPAT
      valueFrom: {}
    - name: HUMAN_ROLE
      valueFrom: {}
    - name: KUBERNETES_BOOTSTRAP_LABELS
      valueFrom: {}
    - name: KUBERNETES_LABELS
      valueFrom: {}
    - name: KUBERNETES_ROLE_LABEL
      valueFrom: {}
    - name: KUBERNETES_SCOPE_LABEL
      valueFrom: {}
    - name: PAM_OAUTH2
      valueFrom: {}
    - name: PGPASSWORD_STANDBY
      valueFrom: {}
    - name: PGPASSWORD_SUPERUSER
      valueFrom: {}
    - name: PGROOT
      valueFrom: {}
    - name: PGUSER_STANDBY
      valueFrom: {}
    - name: PGUSER_SUPERUSER
      valueFrom: {}
    - name: PGVERSION
      valueFrom: {}
    - name: POD_IP
      valueFrom: {}
    - name: POD_NAMESPACE
      valueFrom: {}
    - name: SCOPE
      valueFrom: {}
    - name: SPILO_CONFIGURATION
      valueFrom: {}
    image: ghcr.io/zalando/spilo-18:4.1-p4
    name: postgres
    ports:
    - {}
    - {}
    - {}
    resources:
      limits: {cpu: '1', holdfast.dev/member: '0', memory: 500Mi}
      requests: {cpu: 100m, holdfast.dev/member: '0', memory: 100Mi}
  nodeName: a-1
  priority: 0
  schedulerName: holdfast-scheduler
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}
  topologySpreadConstraints:
  - {whenUnsatisfiable: ScheduleAnyway}
  - {whenUnsatisfiable: ScheduleAnyway}
  volumes:
  - name: pgdata
    persistentVolumeClaim: {claimName: pgdata-acid-minimal-cluster-0}
  - emptyDir: {}
    name: dshm
  - name: kube-api-access-zdc82
    projected:
      sources:
      - {}
      - configMap: {name: kube-root-ca.crt}
      - {}
status:
  conditions:
  - {type: Initialized}
  - {lastTransitionTime: '2026-12-26T21:14:08Z', status: 'True', type: Ready}
  - {type: ContainersReady}
  - {status: 'True', type: PodScheduled}
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {status: '"state":"running"role":"replica"timeline":1"xlog_location":1000"replication_state":"streaming"', topology.holdfast.dev/node: c-6, topology.holdfast.dev/zone: c}
  creationTimestamp: '2026-12-26T21:13:45Z'
  labels: {application: spilo, apps.kubernetes.io/pod-index: '1', cluster-name: acid-minimal-cluster, controller-revision-hash: acid-minimal-cluster-594cf9f67f, holdfast.dev/policy: postgres-zalando-acid-minimal-cluster,
    spilo-role: replica, statefulset.kubernetes.io/pod-name: acid-minimal-cluster-1, team: acid, topology.holdfast.dev/node: c-6, topology.holdfast.dev/zone: c}
  name: acid-minimal-cluster-1
  namespace: z1
  ownerReferences:
  - {controller: true, kind: StatefulSet, name: acid-minimal-cluster}
  uid: 9d1fa4d3-55b6-441e-999b-c0878045e55f
spec:
  containers:
  - env:
    - name: DCS_ENABLE_KUBERNETES_API
      valueFrom: {}
    - name: ENABLE_WAL_PATH_COMPAT
      valueFrom: {}
    - name: HUMAN_ROLE
      valueFrom: {}
    - name: KUBERNETES_BOOTSTRAP_LABELS
      valueFrom: {}
    - name: KUBERNETES_LABELS
      valueFrom: {}
    - name: KUBERNETES_ROLE_LABEL
      valueFrom: {}
    - name: KUBERNETES_SCOPE_LABEL
      valueFrom: {}
    - name: PAM_OAUTH2
      valueFrom: {}
    - name: PGPASSWORD_STANDBY
      valueFrom: {}
    - name: PGPASSWORD_SUPERUSER
      valueFrom: {}
    - name: PGROOT
      valueFrom: {}
    - name: PGUSER_STANDBY
      valueFrom: {}
    - name: PGUSER_SUPERUSER
      valueFrom: {}
    - name: PGVERSION
      valueFrom: {}
    - name: POD_IP
      valueFrom: {}
    - name: POD_NAMESPACE
      valueFrom: {}
    - name: SCOPE
      valueFrom: {}
    - name: SPILO_CONFIGURATION
      valueFrom: {}
    image: ghcr.io/zalando/spilo-18:4.1-p4
    name: postgres
    ports:
    - {}
    - {}
    - {}
    resources:
      limits: {cpu: '1', holdfast.dev/member: '0', memory: 500Mi}
      requests: {cpu: 100m, holdfast.dev/member: '0', memory: 100Mi}
  nodeName: c-6
  priority: 0
  schedulerName: holdfast-scheduler
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists}
  topologySpreadConstraints:
  - {whenUnsatisfiable: ScheduleAnyway}
  - {whenUnsatisfiable: ScheduleAnyway}
  volumes:
  - name: pgdata
    persistentVolumeClaim: {claimName: pgdata-acid-minimal-cluster-1}
  - emptyDir: {}
    name: dshm
  - name: kube-api-access-zxqzm
    projected:
      sources:
      - {}
      - configMap: {name: kube-root-ca.crt}
      - {}
status:
  conditions:
  - {type: Initialized}
  - {lastTransitionTime: '2026-12-26T21:13:50Z', status: 'True', type: Ready}
  - {type: ContainersReady}
  - {status: 'True', type: PodScheduled}
  phase: Running
---
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata: {name: acid-minimal-cluster, namespace: z1}
spec: {}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations: {}
  name: acid-minimal-cluster
  namespace: z1
spec:
  persistentVolumeClaimRetentionPolicy: {whenScaled: Retain}
  podManagementPolicy: OrderedReady
  replicas: 2
  selector:
    matchLabels: {application: spilo, cluster-name: acid-minimal-cluster}
  template:
    metadata:
      labels: {application: spilo, cluster-name: acid-minimal-cluster, team: acid}
    spec:
      containers:
      - env:
        - name: DCS_ENABLE_KUBERNETES_API
          valueFrom: {}
        - name: ENABLE_WAL_PATH_COMPAT
          valueFrom: {}
        - name: HUMAN_ROLE
          valueFrom: {}
        - name: KUBERNETES_BOOTSTRAP_LABELS
          valueFrom: {}
        - name: KUBERNETES_LABELS
          valueFrom: {}
        - name: KUBERNETES_ROLE_LABEL
          valueFrom: {}
        - name: KUBERNETES_SCOPE_LABEL
          valueFrom: {}
        - name: PAM_OAUTH2
          valueFrom: {}
        - name: PGPASSWORD_STANDBY
          valueFrom: {}
        - name: PGPASSWORD_SUPERUSER
          valueFrom: {}
        - name: PGROOT
          valueFrom: {}
        - name: PGUSER_STANDBY
          valueFrom: {}
        - name: PGUSER_SUPERUSER
          valueFrom: {}
        - name: PGVERSION
          valueFrom: {}
        - name: POD_IP
          valueFrom: {}
        - name: POD_NAMESPACE
          valueFrom: {}
        - name: SCOPE
          valueFrom: {}
        - name: SPILO_CONFIGURATION
          valueFrom: {}
        image: ghcr.io/zalando/spilo-18:4.1-p4
        name: postgres
        ports:
        - {}
        - {}
        - {}
        resources:
          limits: {cpu: '1', memory: 500Mi}
          requests: {cpu: 100m, memory: 100Mi}
      schedulerName: default-scheduler
      volumes:
      - emptyDir: {}
        name: dshm
  volumeClaimTemplates:
  - metadata:
      labels: {application: spilo, cluster-name: acid-minimal-cluster, team: acid}
      name: pgdata
    spec: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {generation: 1, name: postgres-acid-minimal-cluster-critical-op-pdb, namespace: z1}
spec:
  maxUnavailable: 0
  selector:
    matchLabels: {application: spilo, cluster-name: acid-minimal-cluster, critical-operation: 'true'}
status: {currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0, observedGeneration: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {generation: 1, name: postgres-acid-minimal-cluster-pdb, namespace: z1}
spec:
  minAvailable: 1
  selector:
    matchLabels: {application: spilo, cluster-name: acid-minimal-cluster, spilo-role: master}
status: {currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0, expectedPods: 1, observedGeneration: 1}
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
