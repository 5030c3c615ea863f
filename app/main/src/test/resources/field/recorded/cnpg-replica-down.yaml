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
  name: pvc-9607ab46-a7f3-44c1-b883-0c3fe97bec5a
spec:
  claimRef: {name: cluster-example-2, namespace: p7}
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
  name: pvc-e5b6ae9c-c228-4ffb-aa39-b351102f8697
spec:
  claimRef: {name: cluster-example-1, namespace: p7}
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
  name: pvc-efd54653-a8cd-4ae4-8f19-1b8f84e9132d
spec:
  claimRef: {name: cluster-example-3, namespace: p7}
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
  annotations: {volume.kubernetes.io/selected-node: c-7}
  creationTimestamp: '2026-12-26T21:31:25Z'
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, cnpg.io/cluster: cluster-example, cnpg.io/instanceName: cluster-example-1,
    cnpg.io/instanceRole: primary, cnpg.io/pvcRole: PG_DATA, role: primary}
  name: cluster-example-1
  namespace: p7
  ownerReferences:
  - {kind: Cluster}
  uid: e5b6ae9c-c228-4ffb-aa39-b351102f8697
spec: {storageClassName: cloud-disk, volumeName: pvc-e5b6ae9c-c228-4ffb-aa39-b351102f8697}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: b-3}
  creationTimestamp: '2026-12-26T21:31:42Z'
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, cnpg.io/cluster: cluster-example, cnpg.io/instanceName: cluster-example-2,
    cnpg.io/instanceRole: replica, cnpg.io/pvcRole: PG_DATA, role: replica}
  name: cluster-example-2
  namespace: p7
  ownerReferences:
  - {kind: Cluster}
  uid: 9607ab46-a7f3-44c1-b883-0c3fe97bec5a
spec: {storageClassName: cloud-disk, volumeName: pvc-9607ab46-a7f3-44c1-b883-0c3fe97bec5a}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: a-0}
  creationTimestamp: '2026-12-26T21:31:54Z'
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, cnpg.io/cluster: cluster-example, cnpg.io/instanceName: cluster-example-3,
    cnpg.io/instanceRole: replica, cnpg.io/pvcRole: PG_DATA, role: replica}
  name: cluster-example-3
  namespace: p7
  ownerReferences:
  - {kind: Cluster}
  uid: efd54653-a8cd-4ae4-8f19-1b8f84e9132d
spec: {storageClassName: cloud-disk, volumeName: pvc-efd54653-a8cd-4ae4-8f19-1b8f84e9132d}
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
  annotations: {}
  name: local
provisioner: kubernetes.io/no-provisioner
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
  annotations: {cnpg.io/fencedInstances: '["cluster-example-3"]'}
  creationTimestamp: '2026-12-26T21:31:24Z'
  generation: 1
  name: cluster-example
  namespace: p7
  resourceVersion: '42121'
  uid: 190d0a56-1364-4a90-affc-406630facfb2
spec:
  affinity: {podAntiAffinityType: preferred}
  bootstrap:
    initdb: {database: app, encoding: UTF8, localeCType: C, localeCollate: C, owner: app}
  enablePDB: true
  enableSuperuserAccess: false
  failoverDelay: 0
  imageName: ghcr.io/cloudnative-pg/postgresql:18.4-system-trixie
  instances: 3
  logLevel: info
  maxSyncReplicas: 0
  minSyncReplicas: 0
  monitoring: {disableDefaultQueries: false, enablePodMonitor: false}
  postgresGID: 26
  postgresUID: 26
  postgresql:
    parameters: {archive_mode: 'on', archive_timeout: 5min, dynamic_shared_memory_type: posix, full_page_writes: 'on', log_destination: csvlog, log_directory: /controller/log, log_filename: postgres, log_rotation_age: '0',
      log_rotation_size: '0', log_truncate_on_rotation: 'false', logging_collector: 'on', max_parallel_workers: '32', max_replication_slots: '32', max_worker_processes: '32', shared_memory_type: mmap, shared_preload_libraries: '',
      ssl_max_protocol_version: TLSv1.3, ssl_min_protocol_version: TLSv1.3, wal_keep_size: 512MB, wal_level: logical, wal_log_hints: 'on', wal_receiver_timeout: 5s, wal_sender_timeout: 5s}
    syncReplicaElectionConstraint: {enabled: false}
  primaryUpdateMethod: restart
  primaryUpdateStrategy: unsupervised
  probes:
    liveness:
      isolationCheck: {connectionTimeout: 1000, enabled: true, requestTimeout: 1000}
  replicationSlots:
    highAvailability: {enabled: true, slotPrefix: _cnpg_}
    synchronizeReplicas: {enabled: true}
    updateInterval: 30
  resources: {}
  smartShutdownTimeout: 180
  startDelay: 3600
  stopDelay: 1800
  storage: {resizeInUseVolumes: true, size: 1Gi}
  switchoverDelay: 3600
status:
  availableArchitectures:
  - {goArch: amd64, hash: 767f868a49ba5502177976fa4b9935ca68a465a9eb08f898305796f2d0f6ebb7}
  certificates:
    clientCASecret: cluster-example-ca
    expirations: {cluster-example-ca: '2027-03-26 21:26:24 +0000 UTC', cluster-example-replication: '2027-03-26 21:26:24 +0000 UTC', cluster-example-server: '2027-03-26 21:26:24 +0000 UTC'}
    replicationTLSSecret: cluster-example-replication
    serverAltDNSNames: [cluster-example-rw, cluster-example-rw.p7, cluster-example-rw.p7.svc, cluster-example-rw.p7.svc.cluster.local, cluster-example-r, cluster-example-r.p7, cluster-example-r.p7.svc,
      cluster-example-r.p7.svc.cluster.local, cluster-example-ro, cluster-example-ro.p7, cluster-example-ro.p7.svc, cluster-example-ro.p7.svc.cluster.local]
    serverCASecret: cluster-example-ca
    serverTLSSecret: cluster-example-server
  cloudNativePGCommitHash: none
  cloudNativePGOperatorHash: 767f868a49ba5502177976fa4b9935ca68a465a9eb08f898305796f2d0f6ebb7
  conditions:
  - {lastTransitionTime: '2026-12-26T21:31:26Z', message: Cluster has been bootstrapped, reason: BootstrapCompleted, status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-26T21:31:42Z', message: 'A single, unique system ID was found across reporting instances.', reason: Unique, status: 'True', type: ConsistentSystemID}
  - {lastTransitionTime: '2026-12-26T21:32:06Z', message: Cluster is Ready, reason: ClusterIsReady, status: 'True', type: Ready}
  configMapResourceVersion: {}
  currentPrimary: cluster-example-1
  healthyPVC: [cluster-example-1, cluster-example-2, cluster-example-3]
  image: ghcr.io/cloudnative-pg/postgresql:18.4-system-trixie
  instanceNames: [cluster-example-1, cluster-example-2, cluster-example-3]
  instances: 3
  instancesReportedState:
    cluster-example-1: {ip: 10.0.9.4, isPrimary: true, timeLineID: 1}
    cluster-example-2: {ip: 10.0.6.1, isPrimary: false, timeLineID: 1}
    cluster-example-3: {ip: 10.0.3.2, isPrimary: false, timeLineID: 1}
  instancesStatus:
    healthy: [cluster-example-1, cluster-example-2]
    replicating: [cluster-example-3]
  managedRolesStatus: {}
  operatorCertificateFingerprint: 5c00ee4a83ae5abcf2db0c9958afd5a032f405e3029f38592de706c6097d20fe
  pgDataImageInfo: {image: 'ghcr.io/cloudnative-pg/postgresql:18.4-system-trixie', majorVersion: 18}
  phase: Cluster in healthy state
  poolerIntegrations:
    pgBouncerIntegration: {}
  pvcCount: 3
  readService: cluster-example-r
  readyInstances: 2
  secretsResourceVersion: {applicationSecretVersion: '41131', clientCaSecretVersion: '41127', replicationSecretVersion: '41130', serverCaSecretVersion: '41127', serverSecretVersion: '41129'}
  selector: cnpg.io/cluster=cluster-example,cnpg.io/podRole=instance
  switchReplicaClusterStatus: {}
  systemID: '1'
  targetPrimary: cluster-example-1
  targetPrimaryTimestamp: '2026-12-26T21:31:25.767699Z'
  timelineID: 1
  topology:
    instances:
      cluster-example-1: {}
      cluster-example-2: {}
      cluster-example-3: {}
    nodesUsed: 3
    successfullyExtracted: true
  writeService: cluster-example-rw
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {cnpg.io/nodeSerial: '1', cnpg.io/operatorVersion: 1.30.0, cnpg.io/podEnvHash: 644bd9c5c, topology.holdfast.dev/node: c-7, topology.holdfast.dev/zone: c}
  creationTimestamp: '2026-12-26T21:31:38Z'
  generation: 1
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/instance: cluster-example, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, app.kubernetes.io/version: '18',
    cnpg.io/cluster: cluster-example, cnpg.io/instanceName: cluster-example-1, cnpg.io/instanceRole: primary, cnpg.io/podRole: instance, holdfast.dev/policy: postgres-cluster-example, role: primary, topology.holdfast.dev/node: c-7,
    topology.holdfast.dev/zone: c}
  name: cluster-example-1
  namespace: p7
  ownerReferences:
  - {apiVersion: postgresql.cnpg.io/v1, blockOwnerDeletion: true, controller: true, kind: Cluster, name: cluster-example, uid: 190d0a56-1364-4a90-affc-406630facfb2}
  resourceVersion: '41474'
  uid: 7b4866f0-e373-482a-b8a2-f795bbab17cf
spec:
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchExpressions:
            - key: cnpg.io/cluster
              operator: In
              values: [cluster-example]
            - key: cnpg.io/podRole
              operator: In
              values: [instance]
          topologyKey: kubernetes.io/hostname
        weight: 100
  containers:
  - command: [/controller/manager, instance, run, --status-port-tls, --log-level=info]
    env:
    - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
    - {name: POD_NAME, value: cluster-example-1}
    - {name: NAMESPACE, value: p7}
    - {name: CLUSTER_NAME, value: cluster-example}
    - {name: PSQL_HISTORY, value: /controller/tmp/.psql_history}
    - {name: PGPORT, value: '5432'}
    - {name: PGHOST, value: /controller/run}
    - {name: TMPDIR, value: /controller/tmp}
    image: ghcr.io/cloudnative-pg/postgresql:18.4-system-trixie
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet: {path: /healthz, port: 8000, scheme: HTTPS}
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: postgres
    ports:
    - {containerPort: 5432, name: postgresql, protocol: TCP}
    - {containerPort: 9187, name: metrics, protocol: TCP}
    - {containerPort: 8000, name: status, protocol: TCP}
    readinessProbe:
      failureThreshold: 3
      httpGet: {path: /readyz, port: 8000, scheme: HTTPS}
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      limits: {holdfast.dev/member: '0'}
      requests: {holdfast.dev/member: '0'}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop: [ALL]
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile: {type: RuntimeDefault}
    startupProbe:
      failureThreshold: 360
      httpGet: {path: /startupz, port: 8000, scheme: HTTPS}
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - {mountPath: /var/lib/postgresql/data, name: pgdata}
    - {mountPath: /run, name: scratch-data}
    - {mountPath: /controller, name: scratch-data}
    - {mountPath: /dev/shm, name: shm}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-9xfnd, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: cluster-example-1
  initContainers:
  - command: [/manager, bootstrap, /controller/manager, --log-level=info]
    image: cloudnative-pg:1.30.0
    imagePullPolicy: IfNotPresent
    name: bootstrap-controller
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop: [ALL]
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile: {type: RuntimeDefault}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - {mountPath: /var/lib/postgresql/data, name: pgdata}
    - {mountPath: /run, name: scratch-data}
    - {mountPath: /controller, name: scratch-data}
    - {mountPath: /dev/shm, name: shm}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-9xfnd, readOnly: true}
  nodeName: c-7
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: holdfast-scheduler
  securityContext:
    fsGroup: 26
    runAsGroup: 26
    runAsNonRoot: true
    runAsUser: 26
    seccompProfile: {type: RuntimeDefault}
  serviceAccount: cluster-example
  serviceAccountName: cluster-example
  terminationGracePeriodSeconds: 1800
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 10}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 10}
  topologySpreadConstraints:
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-cluster-example}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-cluster-example}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
  volumes:
  - name: pgdata
    persistentVolumeClaim: {claimName: cluster-example-1}
  - emptyDir: {}
    name: scratch-data
  - emptyDir: {medium: Memory}
    name: shm
  - name: kube-api-access-9xfnd
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken: {expirationSeconds: 3607, path: token}
      - configMap:
          items:
          - {key: ca.crt, path: ca.crt}
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
            path: namespace
status:
  conditions:
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:31:42Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:31:42Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:31:42Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:31:38Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: ghcr.io/cloudnative-pg/postgresql:18.4-system-trixie
    imageID: ''
    lastState: {}
    name: postgres
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T21:31:42Z'}
  initContainerStatuses:
  - image: cloudnative-pg:1.30.0
    imageID: ''
    lastState: {}
    name: bootstrap-controller
    ready: true
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2026-12-26T21:31:42Z', reason: Completed, startedAt: '2026-12-26T21:31:42Z'}
  phase: Running
  podIP: 10.0.9.4
  podIPs:
  - {ip: 10.0.9.4}
  qosClass: BestEffort
  startTime: '2026-12-26T21:31:42Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {cnpg.io/nodeSerial: '2', cnpg.io/operatorVersion: 1.30.0, cnpg.io/podEnvHash: 688f68ddb4, topology.holdfast.dev/node: b-4, topology.holdfast.dev/zone: b}
  creationTimestamp: '2026-12-26T21:31:50Z'
  generation: 1
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/instance: cluster-example, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, app.kubernetes.io/version: '18',
    cnpg.io/cluster: cluster-example, cnpg.io/instanceName: cluster-example-2, cnpg.io/instanceRole: replica, cnpg.io/podRole: instance, holdfast.dev/policy: postgres-cluster-example, role: replica, topology.holdfast.dev/node: b-4,
    topology.holdfast.dev/zone: b}
  name: cluster-example-2
  namespace: p7
  ownerReferences:
  - {apiVersion: postgresql.cnpg.io/v1, blockOwnerDeletion: true, controller: true, kind: Cluster, name: cluster-example, uid: 190d0a56-1364-4a90-affc-406630facfb2}
  resourceVersion: '41630'
  uid: b08739a5-0dcb-4995-ade7-73c25017a993
spec:
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchExpressions:
            - key: cnpg.io/cluster
              operator: In
              values: [cluster-example]
            - key: cnpg.io/podRole
              operator: In
              values: [instance]
          topologyKey: kubernetes.io/hostname
        weight: 100
  containers:
  - command: [/controller/manager, instance, run, --status-port-tls, --log-level=info]
    env:
    - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
    - {name: POD_NAME, value: cluster-example-2}
    - {name: NAMESPACE, value: p7}
    - {name: CLUSTER_NAME, value: cluster-example}
    - {name: PSQL_HISTORY, value: /controller/tmp/.psql_history}
    - {name: PGPORT, value: '5432'}
    - {name: PGHOST, value: /controller/run}
    - {name: TMPDIR, value: /controller/tmp}
    image: ghcr.io/cloudnative-pg/postgresql:18.4-system-trixie
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet: {path: /healthz, port: 8000, scheme: HTTPS}
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: postgres
    ports:
    - {containerPort: 5432, name: postgresql, protocol: TCP}
    - {containerPort: 9187, name: metrics, protocol: TCP}
    - {containerPort: 8000, name: status, protocol: TCP}
    readinessProbe:
      failureThreshold: 3
      httpGet: {path: /readyz, port: 8000, scheme: HTTPS}
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      limits: {holdfast.dev/member: '0'}
      requests: {holdfast.dev/member: '0'}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop: [ALL]
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile: {type: RuntimeDefault}
    startupProbe:
      failureThreshold: 360
      httpGet: {path: /startupz, port: 8000, scheme: HTTPS}
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - {mountPath: /var/lib/postgresql/data, name: pgdata}
    - {mountPath: /run, name: scratch-data}
    - {mountPath: /controller, name: scratch-data}
    - {mountPath: /dev/shm, name: shm}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-6qk9d, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: cluster-example-2
  initContainers:
  - command: [/manager, bootstrap, /controller/manager, --log-level=info]
    image: cloudnative-pg:1.30.0
    imagePullPolicy: IfNotPresent
    name: bootstrap-controller
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop: [ALL]
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile: {type: RuntimeDefault}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - {mountPath: /var/lib/postgresql/data, name: pgdata}
    - {mountPath: /run, name: scratch-data}
    - {mountPath: /controller, name: scratch-data}
    - {mountPath: /dev/shm, name: shm}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-6qk9d, readOnly: true}
  nodeName: b-4
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: holdfast-scheduler
  securityContext:
    fsGroup: 26
    runAsGroup: 26
    runAsNonRoot: true
    runAsUser: 26
    seccompProfile: {type: RuntimeDefault}
  serviceAccount: cluster-example
  serviceAccountName: cluster-example
  terminationGracePeriodSeconds: 1800
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 10}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 10}
  topologySpreadConstraints:
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-cluster-example}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-cluster-example}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
  volumes:
  - name: pgdata
    persistentVolumeClaim: {claimName: cluster-example-2}
  - emptyDir: {}
    name: scratch-data
  - emptyDir: {medium: Memory}
    name: shm
  - name: kube-api-access-6qk9d
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken: {expirationSeconds: 3607, path: token}
      - configMap:
          items:
          - {key: ca.crt, path: ca.crt}
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
            path: namespace
status:
  conditions:
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:31:54Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:31:54Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:31:54Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:31:50Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: ghcr.io/cloudnative-pg/postgresql:18.4-system-trixie
    imageID: ''
    lastState: {}
    name: postgres
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T21:31:54Z'}
  initContainerStatuses:
  - image: cloudnative-pg:1.30.0
    imageID: ''
    lastState: {}
    name: bootstrap-controller
    ready: true
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2026-12-26T21:31:54Z', reason: Completed, startedAt: '2026-12-26T21:31:54Z'}
  phase: Running
  podIP: 10.0.6.1
  podIPs:
  - {ip: 10.0.6.1}
  qosClass: BestEffort
  startTime: '2026-12-26T21:31:54Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {cnpg.io/nodeSerial: '3', cnpg.io/operatorVersion: 1.30.0, cnpg.io/podEnvHash: 57bb75d99, holdfast.dev/unready: fenced, topology.holdfast.dev/node: a-1, topology.holdfast.dev/zone: a}
  creationTimestamp: '2026-12-26T21:32:02Z'
  generation: 1
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/instance: cluster-example, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, app.kubernetes.io/version: '18',
    cnpg.io/cluster: cluster-example, cnpg.io/instanceName: cluster-example-3, cnpg.io/instanceRole: replica, cnpg.io/podRole: instance, holdfast.dev/policy: postgres-cluster-example, role: replica, topology.holdfast.dev/node: a-1,
    topology.holdfast.dev/zone: a}
  name: cluster-example-3
  namespace: p7
  ownerReferences:
  - {apiVersion: postgresql.cnpg.io/v1, blockOwnerDeletion: true, controller: true, kind: Cluster, name: cluster-example, uid: 190d0a56-1364-4a90-affc-406630facfb2}
  resourceVersion: '42114'
  uid: 201c99b5-8b98-4a98-9c8a-e553b5203cf2
spec:
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchExpressions:
            - key: cnpg.io/cluster
              operator: In
              values: [cluster-example]
            - key: cnpg.io/podRole
              operator: In
              values: [instance]
          topologyKey: kubernetes.io/hostname
        weight: 100
  containers:
  - command: [/controller/manager, instance, run, --status-port-tls, --log-level=info]
    env:
    - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
    - {name: POD_NAME, value: cluster-example-3}
    - {name: NAMESPACE, value: p7}
    - {name: CLUSTER_NAME, value: cluster-example}
    - {name: PSQL_HISTORY, value: /controller/tmp/.psql_history}
    - {name: PGPORT, value: '5432'}
    - {name: PGHOST, value: /controller/run}
    - {name: TMPDIR, value: /controller/tmp}
    image: ghcr.io/cloudnative-pg/postgresql:18.4-system-trixie
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet: {path: /healthz, port: 8000, scheme: HTTPS}
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: postgres
    ports:
    - {containerPort: 5432, name: postgresql, protocol: TCP}
    - {containerPort: 9187, name: metrics, protocol: TCP}
    - {containerPort: 8000, name: status, protocol: TCP}
    readinessProbe:
      failureThreshold: 3
      httpGet: {path: /readyz, port: 8000, scheme: HTTPS}
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    resources:
      limits: {holdfast.dev/member: '0'}
      requests: {holdfast.dev/member: '0'}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop: [ALL]
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile: {type: RuntimeDefault}
    startupProbe:
      failureThreshold: 360
      httpGet: {path: /startupz, port: 8000, scheme: HTTPS}
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - {mountPath: /var/lib/postgresql/data, name: pgdata}
    - {mountPath: /run, name: scratch-data}
    - {mountPath: /controller, name: scratch-data}
    - {mountPath: /dev/shm, name: shm}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-bkpbh, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: cluster-example-3
  initContainers:
  - command: [/manager, bootstrap, /controller/manager, --log-level=info]
    image: cloudnative-pg:1.30.0
    imagePullPolicy: IfNotPresent
    name: bootstrap-controller
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop: [ALL]
      privileged: false
      readOnlyRootFilesystem: true
      runAsNonRoot: true
      seccompProfile: {type: RuntimeDefault}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - {mountPath: /var/lib/postgresql/data, name: pgdata}
    - {mountPath: /run, name: scratch-data}
    - {mountPath: /controller, name: scratch-data}
    - {mountPath: /dev/shm, name: shm}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-bkpbh, readOnly: true}
  nodeName: a-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: holdfast-scheduler
  securityContext:
    fsGroup: 26
    runAsGroup: 26
    runAsNonRoot: true
    runAsUser: 26
    seccompProfile: {type: RuntimeDefault}
  serviceAccount: cluster-example
  serviceAccountName: cluster-example
  terminationGracePeriodSeconds: 1800
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 10}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 10}
  topologySpreadConstraints:
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-cluster-example}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-cluster-example}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
  volumes:
  - name: pgdata
    persistentVolumeClaim: {claimName: cluster-example-3}
  - emptyDir: {}
    name: scratch-data
  - emptyDir: {medium: Memory}
    name: shm
  - name: kube-api-access-bkpbh
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken: {expirationSeconds: 3607, path: token}
      - configMap:
          items:
          - {key: ca.crt, path: ca.crt}
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
            path: namespace
status:
  conditions:
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:32:06Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:32:06Z', status: 'False', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:32:06Z', status: 'False', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:32:02Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: ghcr.io/cloudnative-pg/postgresql:18.4-system-trixie
    imageID: ''
    lastState: {}
    name: postgres
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T21:32:06Z'}
  initContainerStatuses:
  - image: cloudnative-pg:1.30.0
    imageID: ''
    lastState: {}
    name: bootstrap-controller
    ready: true
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2026-12-26T21:32:06Z', reason: Completed, startedAt: '2026-12-26T21:32:06Z'}
  phase: Running
  podIP: 10.0.3.2
  podIPs:
  - {ip: 10.0.3.2}
  qosClass: BestEffort
  startTime: '2026-12-26T21:32:06Z'
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations: {cnpg.io/operatorVersion: 1.30.0}
  creationTimestamp: '2026-12-26T21:31:25Z'
  generation: 1
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/instance: cluster-example, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, app.kubernetes.io/version: '18',
    cnpg.io/cluster: cluster-example}
  name: cluster-example
  namespace: p7
  ownerReferences:
  - {apiVersion: postgresql.cnpg.io/v1, controller: true, kind: Cluster, name: cluster-example, uid: 190d0a56-1364-4a90-affc-406630facfb2}
  resourceVersion: '42116'
  uid: 59ed98e3-495a-4e54-a649-de6622cde56d
spec:
  minAvailable: 1
  selector:
    matchLabels: {cnpg.io/cluster: cluster-example, cnpg.io/instanceRole: replica}
status:
  conditions:
  - {lastTransitionTime: '2026-12-26T21:32:48Z', message: '', observedGeneration: 1, reason: InsufficientPods, status: 'False', type: DisruptionAllowed}
  currentHealthy: 1
  desiredHealthy: 1
  disruptionsAllowed: 0
  expectedPods: 2
  observedGeneration: 1
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations: {cnpg.io/operatorVersion: 1.30.0}
  creationTimestamp: '2026-12-26T21:31:25Z'
  generation: 1
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/instance: cluster-example, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, app.kubernetes.io/version: '18',
    cnpg.io/cluster: cluster-example}
  name: cluster-example-primary
  namespace: p7
  ownerReferences:
  - {apiVersion: postgresql.cnpg.io/v1, controller: true, kind: Cluster, name: cluster-example, uid: 190d0a56-1364-4a90-affc-406630facfb2}
  resourceVersion: '41475'
  uid: c1669958-3808-4f42-865f-168f18f3387e
spec:
  minAvailable: 1
  selector:
    matchLabels: {cnpg.io/cluster: cluster-example, cnpg.io/instanceRole: primary}
status:
  conditions:
  - {lastTransitionTime: '2026-12-26T21:31:25Z', message: '', observedGeneration: 1, reason: InsufficientPods, status: 'False', type: DisruptionAllowed}
  currentHealthy: 1
  desiredHealthy: 1
  disruptionsAllowed: 0
  expectedPods: 1
  observedGeneration: 1
