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
  name: pvc-0bc739fb-bad6-44c4-a042-868dc4b37038
spec:
  claimRef: {name: pg-2-wal, namespace: p3}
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
  name: pvc-266efe63-1210-4d83-bdbf-3f1824dae694
spec:
  claimRef: {name: pg-2, namespace: p3}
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
  name: pvc-30292fe5-4924-4e23-805f-4cad70863723
spec:
  claimRef: {name: pg-1-wal, namespace: p3}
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
  name: pvc-5c086444-a585-467a-afe0-41ba949fe540
spec:
  claimRef: {name: pg-3-wal, namespace: p3}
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
  name: pvc-f6a4e4e7-ab5c-4dda-84ee-b7b6118a67f5
spec:
  claimRef: {name: pg-3, namespace: p3}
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
  name: pvc-fe836cc9-9693-4ae8-8bf0-4d48a3c7e241
spec:
  claimRef: {name: pg-1, namespace: p3}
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
  annotations: {volume.kubernetes.io/selected-node: a-0}
  creationTimestamp: '2026-12-26T21:00:57Z'
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, cnpg.io/cluster: pg, cnpg.io/instanceName: pg-1, cnpg.io/instanceRole: primary,
    cnpg.io/pvcRole: PG_DATA, role: primary}
  name: pg-1
  namespace: p3
  ownerReferences:
  - {kind: Cluster}
  uid: fe836cc9-9693-4ae8-8bf0-4d48a3c7e241
spec: {storageClassName: cloud-disk, volumeName: pvc-fe836cc9-9693-4ae8-8bf0-4d48a3c7e241}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: a-0}
  creationTimestamp: '2026-12-26T21:00:58Z'
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, cnpg.io/cluster: pg, cnpg.io/instanceName: pg-1, cnpg.io/instanceRole: primary,
    cnpg.io/pvcRole: PG_WAL, role: primary}
  name: pg-1-wal
  namespace: p3
  ownerReferences:
  - {kind: Cluster}
  uid: 30292fe5-4924-4e23-805f-4cad70863723
spec: {storageClassName: cloud-disk, volumeName: pvc-30292fe5-4924-4e23-805f-4cad70863723}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: a-2}
  creationTimestamp: '2026-12-26T21:02:09Z'
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, cnpg.io/cluster: pg, cnpg.io/instanceName: pg-2, cnpg.io/instanceRole: replica,
    cnpg.io/pvcRole: PG_DATA, role: replica}
  name: pg-2
  namespace: p3
  ownerReferences:
  - {kind: Cluster}
  uid: 266efe63-1210-4d83-bdbf-3f1824dae694
spec: {storageClassName: cloud-disk, volumeName: pvc-266efe63-1210-4d83-bdbf-3f1824dae694}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: a-2}
  creationTimestamp: '2026-12-26T21:02:09Z'
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, cnpg.io/cluster: pg, cnpg.io/instanceName: pg-2, cnpg.io/instanceRole: replica,
    cnpg.io/pvcRole: PG_WAL, role: replica}
  name: pg-2-wal
  namespace: p3
  ownerReferences:
  - {kind: Cluster}
  uid: 0bc739fb-bad6-44c4-a042-868dc4b37038
spec: {storageClassName: cloud-disk, volumeName: pvc-0bc739fb-bad6-44c4-a042-868dc4b37038}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: c-7}
  creationTimestamp: '2026-12-26T21:02:47Z'
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, cnpg.io/cluster: pg, cnpg.io/instanceName: pg-3, cnpg.io/instanceRole: replica,
    cnpg.io/pvcRole: PG_DATA, role: replica}
  name: pg-3
  namespace: p3
  ownerReferences:
  - {kind: Cluster}
  uid: f6a4e4e7-ab5c-4dda-84ee-b7b6118a67f5
spec: {storageClassName: cloud-disk, volumeName: pvc-f6a4e4e7-ab5c-4dda-84ee-b7b6118a67f5}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: c-7}
  creationTimestamp: '2026-12-26T21:02:48Z'
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, cnpg.io/cluster: pg, cnpg.io/instanceName: pg-3, cnpg.io/instanceRole: replica,
    cnpg.io/pvcRole: PG_WAL, role: replica}
  name: pg-3-wal
  namespace: p3
  ownerReferences:
  - {kind: Cluster}
  uid: 5c086444-a585-467a-afe0-41ba949fe540
spec: {storageClassName: cloud-disk, volumeName: pvc-5c086444-a585-467a-afe0-41ba949fe540}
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
apiVersion: v1
kind: Pod
metadata:
  annotations: {cnpg.io/nodeSerial: '1', cnpg.io/operatorVersion: 1.30.0, cnpg.io/podEnvHash: 79fcff59bc, topology.holdfast.dev/node: a-1, topology.holdfast.dev/zone: a}
  creationTimestamp: '2026-12-26T21:01:41Z'
  generation: 1
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/instance: pg, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, app.kubernetes.io/version: '17', cnpg.io/cluster: pg,
    cnpg.io/instanceName: pg-1, cnpg.io/instanceRole: primary, cnpg.io/podRole: instance, holdfast.dev/policy: postgres-pg, role: primary, topology.holdfast.dev/node: a-1, topology.holdfast.dev/zone: a}
  name: pg-1
  namespace: p3
  ownerReferences:
  - {apiVersion: postgresql.cnpg.io/v1, blockOwnerDeletion: true, controller: true, kind: Cluster, name: pg, uid: 948cff9e-c31c-458c-b903-85acfaaa1f96}
  resourceVersion: '22984'
  uid: 16383762-605c-4366-b13e-595ab2e03c37
spec:
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchExpressions:
            - key: cnpg.io/cluster
              operator: In
              values: [pg]
            - key: cnpg.io/podRole
              operator: In
              values: [instance]
          topologyKey: kubernetes.io/hostname
        weight: 100
  containers:
  - command: [/controller/manager, instance, run, --status-port-tls, --log-level=info]
    env:
    - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
    - {name: POD_NAME, value: pg-1}
    - {name: NAMESPACE, value: p3}
    - {name: CLUSTER_NAME, value: pg}
    - {name: PSQL_HISTORY, value: /controller/tmp/.psql_history}
    - {name: PGPORT, value: '5432'}
    - {name: PGHOST, value: /controller/run}
    - {name: TMPDIR, value: /controller/tmp}
    image: ghcr.io/cloudnative-pg/postgresql:17.6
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
      requests: {cpu: '1', holdfast.dev/member: '0', memory: 4Gi}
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
    - {mountPath: /var/lib/postgresql/wal, name: pg-wal}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-c49rh, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: pg-1
  initContainers:
  - command: [/manager, bootstrap, /controller/manager, --log-level=info]
    image: ghcr.io/cloudnative-pg/cloudnative-pg:1.30.0
    imagePullPolicy: IfNotPresent
    name: bootstrap-controller
    resources:
      requests: {cpu: '1', memory: 4Gi}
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
    - {mountPath: /var/lib/postgresql/wal, name: pg-wal}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-c49rh, readOnly: true}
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
  serviceAccount: pg
  serviceAccountName: pg
  terminationGracePeriodSeconds: 1800
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 10}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 10}
  topologySpreadConstraints:
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-pg}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-pg}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
  volumes:
  - name: pgdata
    persistentVolumeClaim: {claimName: pg-1}
  - emptyDir: {}
    name: scratch-data
  - emptyDir: {medium: Memory}
    name: shm
  - name: pg-wal
    persistentVolumeClaim: {claimName: pg-1-wal}
  - name: kube-api-access-c49rh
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
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:01:48Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:01:48Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:01:48Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:01:43Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: ghcr.io/cloudnative-pg/postgresql:17.6
    imageID: ''
    lastState: {}
    name: postgres
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T21:01:48Z'}
  initContainerStatuses:
  - image: ghcr.io/cloudnative-pg/cloudnative-pg:1.30.0
    imageID: ''
    lastState: {}
    name: bootstrap-controller
    ready: true
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2026-12-26T21:01:48Z', reason: Completed, startedAt: '2026-12-26T21:01:48Z'}
  phase: Running
  podIP: 10.0.3.4
  podIPs:
  - {ip: 10.0.3.4}
  qosClass: Burstable
  startTime: '2026-12-26T21:01:48Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {cnpg.io/nodeSerial: '2', cnpg.io/operatorVersion: 1.30.0, cnpg.io/podEnvHash: 6444657d4d, topology.holdfast.dev/node: a-2, topology.holdfast.dev/zone: a}
  creationTimestamp: '2026-12-26T21:02:36Z'
  generation: 1
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/instance: pg, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, app.kubernetes.io/version: '17', cnpg.io/cluster: pg,
    cnpg.io/instanceName: pg-2, cnpg.io/instanceRole: replica, cnpg.io/podRole: instance, holdfast.dev/policy: postgres-pg, role: replica, topology.holdfast.dev/node: a-2, topology.holdfast.dev/zone: a}
  name: pg-2
  namespace: p3
  ownerReferences:
  - {apiVersion: postgresql.cnpg.io/v1, blockOwnerDeletion: true, controller: true, kind: Cluster, name: pg, uid: 948cff9e-c31c-458c-b903-85acfaaa1f96}
  resourceVersion: '23527'
  uid: 7054b9ba-c8e4-4dea-b73c-61b8bdf4085e
spec:
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchExpressions:
            - key: cnpg.io/cluster
              operator: In
              values: [pg]
            - key: cnpg.io/podRole
              operator: In
              values: [instance]
          topologyKey: kubernetes.io/hostname
        weight: 100
  containers:
  - command: [/controller/manager, instance, run, --status-port-tls, --log-level=info]
    env:
    - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
    - {name: POD_NAME, value: pg-2}
    - {name: NAMESPACE, value: p3}
    - {name: CLUSTER_NAME, value: pg}
    - {name: PSQL_HISTORY, value: /controller/tmp/.psql_history}
    - {name: PGPORT, value: '5432'}
    - {name: PGHOST, value: /controller/run}
    - {name: TMPDIR, value: /controller/tmp}
    image: ghcr.io/cloudnative-pg/postgresql:17.6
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
      requests: {cpu: '1', holdfast.dev/member: '0', memory: 4Gi}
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
    - {mountPath: /var/lib/postgresql/wal, name: pg-wal}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-m8gdl, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: pg-2
  initContainers:
  - command: [/manager, bootstrap, /controller/manager, --log-level=info]
    image: ghcr.io/cloudnative-pg/cloudnative-pg:1.30.0
    imagePullPolicy: IfNotPresent
    name: bootstrap-controller
    resources:
      requests: {cpu: '1', memory: 4Gi}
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
    - {mountPath: /var/lib/postgresql/wal, name: pg-wal}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-m8gdl, readOnly: true}
  nodeName: a-2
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
  serviceAccount: pg
  serviceAccountName: pg
  terminationGracePeriodSeconds: 1800
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 10}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 10}
  topologySpreadConstraints:
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-pg}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-pg}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
  volumes:
  - name: pgdata
    persistentVolumeClaim: {claimName: pg-2}
  - emptyDir: {}
    name: scratch-data
  - emptyDir: {medium: Memory}
    name: shm
  - name: pg-wal
    persistentVolumeClaim: {claimName: pg-2-wal}
  - name: kube-api-access-m8gdl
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
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:02:41Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:02:41Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:02:41Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:02:37Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: ghcr.io/cloudnative-pg/postgresql:17.6
    imageID: ''
    lastState: {}
    name: postgres
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T21:02:41Z'}
  initContainerStatuses:
  - image: ghcr.io/cloudnative-pg/cloudnative-pg:1.30.0
    imageID: ''
    lastState: {}
    name: bootstrap-controller
    ready: true
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2026-12-26T21:02:41Z', reason: Completed, startedAt: '2026-12-26T21:02:41Z'}
  phase: Running
  podIP: 10.0.4.6
  podIPs:
  - {ip: 10.0.4.6}
  qosClass: Burstable
  startTime: '2026-12-26T21:02:41Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {cnpg.io/nodeSerial: '3', cnpg.io/operatorVersion: 1.30.0, cnpg.io/podEnvHash: 5d47c6db7c, topology.holdfast.dev/node: c-7, topology.holdfast.dev/zone: c}
  creationTimestamp: '2026-12-26T21:03:10Z'
  generation: 1
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/instance: pg, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, app.kubernetes.io/version: '17', cnpg.io/cluster: pg,
    cnpg.io/instanceName: pg-3, cnpg.io/instanceRole: replica, cnpg.io/podRole: instance, holdfast.dev/policy: postgres-pg, role: replica, topology.holdfast.dev/node: c-7, topology.holdfast.dev/zone: c}
  name: pg-3
  namespace: p3
  ownerReferences:
  - {apiVersion: postgresql.cnpg.io/v1, blockOwnerDeletion: true, controller: true, kind: Cluster, name: pg, uid: 948cff9e-c31c-458c-b903-85acfaaa1f96}
  resourceVersion: '23892'
  uid: c37d16bc-f1db-478c-b5fe-e965f07ed956
spec:
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchExpressions:
            - key: cnpg.io/cluster
              operator: In
              values: [pg]
            - key: cnpg.io/podRole
              operator: In
              values: [instance]
          topologyKey: kubernetes.io/hostname
        weight: 100
  containers:
  - command: [/controller/manager, instance, run, --status-port-tls, --log-level=info]
    env:
    - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
    - {name: POD_NAME, value: pg-3}
    - {name: NAMESPACE, value: p3}
    - {name: CLUSTER_NAME, value: pg}
    - {name: PSQL_HISTORY, value: /controller/tmp/.psql_history}
    - {name: PGPORT, value: '5432'}
    - {name: PGHOST, value: /controller/run}
    - {name: TMPDIR, value: /controller/tmp}
    image: ghcr.io/cloudnative-pg/postgresql:17.6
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
      requests: {cpu: '1', holdfast.dev/member: '0', memory: 4Gi}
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
    - {mountPath: /var/lib/postgresql/wal, name: pg-wal}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-qdmbb, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: pg-3
  initContainers:
  - command: [/manager, bootstrap, /controller/manager, --log-level=info]
    image: ghcr.io/cloudnative-pg/cloudnative-pg:1.30.0
    imagePullPolicy: IfNotPresent
    name: bootstrap-controller
    resources:
      requests: {cpu: '1', memory: 4Gi}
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
    - {mountPath: /var/lib/postgresql/wal, name: pg-wal}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-qdmbb, readOnly: true}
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
  serviceAccount: pg
  serviceAccountName: pg
  terminationGracePeriodSeconds: 1800
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 10}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 10}
  topologySpreadConstraints:
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-pg}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-pg}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
  volumes:
  - name: pgdata
    persistentVolumeClaim: {claimName: pg-3}
  - emptyDir: {}
    name: scratch-data
  - emptyDir: {medium: Memory}
    name: shm
  - name: pg-wal
    persistentVolumeClaim: {claimName: pg-3-wal}
  - name: kube-api-access-qdmbb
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
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:03:18Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:03:18Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:03:18Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:03:12Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: ghcr.io/cloudnative-pg/postgresql:17.6
    imageID: ''
    lastState: {}
    name: postgres
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T21:03:18Z'}
  initContainerStatuses:
  - image: ghcr.io/cloudnative-pg/cloudnative-pg:1.30.0
    imageID: ''
    lastState: {}
    name: bootstrap-controller
    ready: true
    restartCount: 0
    state:
      terminated: {exitCode: 0, finishedAt: '2026-12-26T21:03:18Z', reason: Completed, startedAt: '2026-12-26T21:03:18Z'}
  phase: Running
  podIP: 10.0.9.3
  podIPs:
  - {ip: 10.0.9.3}
  qosClass: Burstable
  startTime: '2026-12-26T21:03:18Z'
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations: {cnpg.io/operatorVersion: 1.30.0}
  creationTimestamp: '2026-12-26T21:00:38Z'
  generation: 1
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/instance: pg, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, app.kubernetes.io/version: '17', cnpg.io/cluster: pg}
  name: pg
  namespace: p3
  ownerReferences:
  - {apiVersion: postgresql.cnpg.io/v1, controller: true, kind: Cluster, name: pg, uid: 948cff9e-c31c-458c-b903-85acfaaa1f96}
  resourceVersion: '23897'
  uid: a9d3490c-7ee8-4d63-8087-47fc9ce15ff6
spec:
  minAvailable: 1
  selector:
    matchLabels: {cnpg.io/cluster: pg, cnpg.io/instanceRole: replica}
status:
  conditions:
  - {lastTransitionTime: '2026-12-26T21:03:20Z', message: '', observedGeneration: 1, reason: SufficientPods, status: 'True', type: DisruptionAllowed}
  currentHealthy: 2
  desiredHealthy: 1
  disruptionsAllowed: 1
  expectedPods: 2
  observedGeneration: 1
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations: {cnpg.io/operatorVersion: 1.30.0}
  creationTimestamp: '2026-12-26T21:00:37Z'
  generation: 1
  labels: {app.kubernetes.io/component: database, app.kubernetes.io/instance: pg, app.kubernetes.io/managed-by: cloudnative-pg, app.kubernetes.io/name: postgresql, app.kubernetes.io/version: '17', cnpg.io/cluster: pg}
  name: pg-primary
  namespace: p3
  ownerReferences:
  - {apiVersion: postgresql.cnpg.io/v1, controller: true, kind: Cluster, name: pg, uid: 948cff9e-c31c-458c-b903-85acfaaa1f96}
  resourceVersion: '22996'
  uid: acbe2d26-6599-4bcf-b311-af4f405a7e08
spec:
  minAvailable: 1
  selector:
    matchLabels: {cnpg.io/cluster: pg, cnpg.io/instanceRole: primary}
status:
  conditions:
  - {lastTransitionTime: '2026-12-26T21:00:38Z', message: '', observedGeneration: 1, reason: InsufficientPods, status: 'False', type: DisruptionAllowed}
  currentHealthy: 1
  desiredHealthy: 1
  disruptionsAllowed: 0
  expectedPods: 1
  observedGeneration: 1
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations: {}
  creationTimestamp: '2026-12-26T21:00:27Z'
  generation: 1
  name: pg
  namespace: p3
  resourceVersion: '23936'
  uid: 948cff9e-c31c-458c-b903-85acfaaa1f96
spec:
  affinity: {podAntiAffinityType: preferred}
  bootstrap:
    initdb: {database: app, encoding: UTF8, localeCType: C, localeCollate: C, owner: app}
  enablePDB: true
  enableSuperuserAccess: false
  failoverDelay: 0
  imageName: ghcr.io/cloudnative-pg/postgresql:17.6
  instances: 3
  logLevel: info
  maxSyncReplicas: 0
  minSyncReplicas: 0
  monitoring:
    customQueriesConfigMap:
    - {key: queries, name: cnpg-default-monitoring}
    disableDefaultQueries: false
    enablePodMonitor: false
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
  resources:
    requests: {cpu: '1', memory: 4Gi}
  smartShutdownTimeout: 180
  startDelay: 3600
  stopDelay: 1800
  storage: {resizeInUseVolumes: true, size: 1Gi}
  switchoverDelay: 3600
  walStorage: {resizeInUseVolumes: true, size: 1Gi}
status:
  availableArchitectures:
  - {goArch: amd64, hash: 80646aee9b74a8cba2277927a5c37d6899025befcac64bbf456c3f7ac8c072e6}
  certificates:
    clientCASecret: pg-ca
    expirations: {pg-ca: '2027-03-26 20:55:29 +0000 UTC', pg-replication: '2027-03-26 20:55:30 +0000 UTC', pg-server: '2027-03-26 20:55:30 +0000 UTC'}
    replicationTLSSecret: pg-replication
    serverAltDNSNames: [pg-rw, pg-rw.p3, pg-rw.p3.svc, pg-rw.p3.svc.cluster.local, pg-r, pg-r.p3, pg-r.p3.svc, pg-r.p3.svc.cluster.local, pg-ro, pg-ro.p3, pg-ro.p3.svc, pg-ro.p3.svc.cluster.local]
    serverCASecret: pg-ca
    serverTLSSecret: pg-server
  cloudNativePGCommitHash: none
  cloudNativePGOperatorHash: 80646aee9b74a8cba2277927a5c37d6899025befcac64bbf456c3f7ac8c072e6
  conditions:
  - {lastTransitionTime: '2026-12-26T21:01:06Z', message: Cluster has been bootstrapped, reason: BootstrapCompleted, status: 'True', type: Initialized}
  - {lastTransitionTime: '2026-12-26T21:02:01Z', message: 'A single, unique system ID was found across reporting instances.', reason: Unique, status: 'True', type: ConsistentSystemID}
  - {lastTransitionTime: '2026-12-26T21:03:21Z', message: Cluster is Ready, reason: ClusterIsReady, status: 'True', type: Ready}
  configMapResourceVersion:
    metrics: {cnpg-default-monitoring: '21892'}
  currentPrimary: pg-1
  healthyPVC: [pg-1, pg-1-wal, pg-2, pg-2-wal, pg-3, pg-3-wal]
  image: ghcr.io/cloudnative-pg/postgresql:17.6
  instanceNames: [pg-1, pg-2, pg-3]
  instances: 3
  instancesReportedState:
    pg-1: {ip: 10.0.3.4, isPrimary: true, timeLineID: 1}
    pg-2: {ip: 10.0.4.6, isPrimary: false, timeLineID: 1}
    pg-3: {ip: 10.0.9.3, isPrimary: false, timeLineID: 1}
  instancesStatus:
    healthy: [pg-1, pg-2, pg-3]
  managedRolesStatus: {}
  operatorCertificateFingerprint: 6ed9248ac77cee689f0980a4e44f29111f87a604f3dd83cae05b2cd02315cd06
  pgDataImageInfo: {image: 'ghcr.io/cloudnative-pg/postgresql:17.6', majorVersion: 17}
  phase: Cluster in healthy state
  poolerIntegrations:
    pgBouncerIntegration: {}
  pvcCount: 6
  readService: pg-r
  readyInstances: 3
  secretsResourceVersion: {applicationSecretVersion: '21680', clientCaSecretVersion: '21667', replicationSecretVersion: '21673', serverCaSecretVersion: '21667', serverSecretVersion: '21669'}
  selector: cnpg.io/cluster=pg,cnpg.io/podRole=instance
  switchReplicaClusterStatus: {}
  systemID: '1'
  targetPrimary: pg-1
  targetPrimaryTimestamp: '2026-12-26T21:00:58.732219Z'
  timelineID: 1
  topology:
    instances:
      pg-1: {}
      pg-2: {}
      pg-3: {}
    nodesUsed: 3
    successfullyExtracted: true
  writeService: pg-rw
