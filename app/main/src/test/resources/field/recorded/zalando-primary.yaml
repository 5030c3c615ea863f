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
  name: pvc-53255b95-0e6b-472c-b8e0-9232953917a9
spec:
  claimRef: {name: pgdata-acid-minimal-cluster-2, namespace: z2}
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
  name: pvc-8ca25f76-2fad-410b-8b90-a80e0113f64f
spec:
  claimRef: {name: pgdata-acid-minimal-cluster-1, namespace: z2}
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
  name: pvc-b2c28348-ae68-4f32-924b-d9e5d63d52fe
spec:
  claimRef: {name: pgdata-acid-minimal-cluster-0, namespace: z2}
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
  creationTimestamp: '2026-12-26T21:33:39Z'
  labels: {application: spilo, cluster-name: acid-minimal-cluster, team: acid}
  name: pgdata-acid-minimal-cluster-0
  namespace: z2
  uid: b2c28348-ae68-4f32-924b-d9e5d63d52fe
spec: {storageClassName: cloud-disk, volumeName: pvc-b2c28348-ae68-4f32-924b-d9e5d63d52fe}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: a-1}
  creationTimestamp: '2026-12-26T21:33:49Z'
  labels: {application: spilo, cluster-name: acid-minimal-cluster, team: acid}
  name: pgdata-acid-minimal-cluster-1
  namespace: z2
  uid: 8ca25f76-2fad-410b-8b90-a80e0113f64f
spec: {storageClassName: cloud-disk, volumeName: pvc-8ca25f76-2fad-410b-8b90-a80e0113f64f}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations: {volume.kubernetes.io/selected-node: c-7}
  creationTimestamp: '2026-12-26T21:33:58Z'
  labels: {application: spilo, cluster-name: acid-minimal-cluster, team: acid}
  name: pgdata-acid-minimal-cluster-2
  namespace: z2
  uid: 53255b95-0e6b-472c-b8e0-9232953917a9
spec: {storageClassName: cloud-disk, volumeName: pvc-53255b95-0e6b-472c-b8e0-9232953917a9}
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
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata:
  annotations: {}
  creationTimestamp: '2026-12-26T21:33:37Z'
  generation: 1
  name: acid-minimal-cluster
  namespace: z2
  resourceVersion: '43238'
  uid: 9df78c50-7edf-4242-846b-75ccd77cd715
spec:
  databases: {foo: zalando}
  numberOfInstances: 3
  postgresql: {version: '18'}
  preparedDatabases:
    bar: {}
  teamId: acid
  users:
    foo_user: []
    zalando: [superuser, createdb]
  volume: {size: 1Gi}
status: {PostgresClusterStatus: Running}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  creationTimestamp: '2026-12-26T21:33:39Z'
  generation: 1
  labels: {application: spilo, cluster-name: acid-minimal-cluster, team: acid}
  name: acid-minimal-cluster
  namespace: z2
  resourceVersion: '43231'
  uid: 224dfc71-4ce9-4c02-8f29-9ef8eb0b80c5
spec:
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  podManagementPolicy: OrderedReady
  replicas: 3
  revisionHistoryLimit: 10
  selector:
    matchLabels: {application: spilo, cluster-name: acid-minimal-cluster}
  serviceName: acid-minimal-cluster
  template:
    metadata:
      creationTimestamp: null
      labels: {application: spilo, cluster-name: acid-minimal-cluster, team: acid}
      namespace: z2
    spec:
      containers:
      - env:
        - {name: SCOPE, value: acid-minimal-cluster}
        - {name: PGROOT, value: /home/postgres/pgdata/pgroot}
        - name: POD_IP
          valueFrom:
            fieldRef: {apiVersion: v1, fieldPath: status.podIP}
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
        - {name: PGUSER_SUPERUSER, value: postgres}
        - {name: KUBERNETES_SCOPE_LABEL, value: cluster-name}
        - {name: KUBERNETES_ROLE_LABEL, value: spilo-role}
        - name: PGPASSWORD_SUPERUSER
          valueFrom:
            secretKeyRef: {key: password, name: postgres.acid-minimal-cluster.credentials.postgresql.acid.zalan.do}
        - {name: PGUSER_STANDBY, value: standby}
        - name: PGPASSWORD_STANDBY
          valueFrom:
            secretKeyRef: {key: password, name: standby.acid-minimal-cluster.credentials.postgresql.acid.zalan.do}
        - {name: PAM_OAUTH2, value: 'https://info.example.com/oauth2/tokeninfo?access_token= uid realm=/employees'}
        - {name: HUMAN_ROLE, value: zalandos}
        - {name: ENABLE_WAL_PATH_COMPAT, value: 'true'}
        - {name: PGVERSION, value: '18'}
        - {name: KUBERNETES_LABELS, value: '{"application":"spilo"}'}
        - {name: SPILO_CONFIGURATION, value: '{"postgresql":{},"bootstrap":{"initdb":[{"auth-host":"scram-sha-256"},{"auth-local":"trust"}],"dcs":{"failsafe_mode":false}}}'}
        - {name: DCS_ENABLE_KUBERNETES_API, value: 'true'}
        - {name: KUBERNETES_BOOTSTRAP_LABELS, value: '{"critical-operation":"true"}'}
        image: ghcr.io/zalando/spilo-18:4.1-p2
        imagePullPolicy: IfNotPresent
        name: postgres
        ports:
        - {containerPort: 8008, protocol: TCP}
        - {containerPort: 5432, protocol: TCP}
        - {containerPort: 8080, protocol: TCP}
        resources:
          limits: {cpu: '1', memory: 500Mi}
          requests: {cpu: 100m, memory: 100Mi}
        securityContext: {allowPrivilegeEscalation: true, privileged: false, readOnlyRootFilesystem: false}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - {mountPath: /home/postgres/pgdata, name: pgdata}
        - {mountPath: /dev/shm, name: dshm}
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      serviceAccount: postgres-pod
      serviceAccountName: postgres-pod
      terminationGracePeriodSeconds: 300
      volumes:
      - emptyDir: {medium: Memory}
        name: dshm
  updateStrategy: {type: OnDelete}
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      creationTimestamp: null
      labels: {application: spilo, cluster-name: acid-minimal-cluster, team: acid}
      name: pgdata
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
      volumeMode: Filesystem
    status: {phase: Pending}
status: {availableReplicas: 3, collisionCount: 0, currentReplicas: 3, currentRevision: acid-minimal-cluster-775f5b44cb, observedGeneration: 1, readyReplicas: 3, replicas: 3, updateRevision: acid-minimal-cluster-775f5b44cb,
  updatedReplicas: 3}
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {holdfast.dev/awaits-policy-until: '2026-12-26T21:34:39Z', holdfast.dev/copies-changed-at: '2026-12-26T21:33:44.211Z', holdfast.dev/placed-by: postgres-zalando-acid-minimal-cluster, status: '{"state":"running","role":"primary","timeline":1,"xlog_location":1000}',
    topology.holdfast.dev/node: b-3, topology.holdfast.dev/zone: b}
  creationTimestamp: '2026-12-26T21:33:39Z'
  generateName: acid-minimal-cluster-
  generation: 1
  labels: {application: spilo, apps.kubernetes.io/pod-index: '0', cluster-name: acid-minimal-cluster, controller-revision-hash: acid-minimal-cluster-775f5b44cb, holdfast.dev/policy: postgres-zalando-acid-minimal-cluster,
    spilo-role: master, statefulset.kubernetes.io/pod-name: acid-minimal-cluster-0, team: acid, topology.holdfast.dev/node: b-3, topology.holdfast.dev/zone: b}
  name: acid-minimal-cluster-0
  namespace: z2
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: acid-minimal-cluster, uid: 224dfc71-4ce9-4c02-8f29-9ef8eb0b80c5}
  resourceVersion: '43034'
  uid: 42b4ba4f-0d8e-4c64-87ca-252e40d456b1
spec:
  containers:
  - env:
    - {name: SCOPE, value: acid-minimal-cluster}
    - {name: PGROOT, value: /home/postgres/pgdata/pgroot}
    - name: POD_IP
      valueFrom:
        fieldRef: {apiVersion: v1, fieldPath: status.podIP}
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
    - {name: PGUSER_SUPERUSER, value: postgres}
    - {name: KUBERNETES_SCOPE_LABEL, value: cluster-name}
    - {name: KUBERNETES_ROLE_LABEL, value: spilo-role}
    - name: PGPASSWORD_SUPERUSER
      valueFrom:
        secretKeyRef: {key: password, name: postgres.acid-minimal-cluster.credentials.postgresql.acid.zalan.do}
    - {name: PGUSER_STANDBY, value: standby}
    - name: PGPASSWORD_STANDBY
      valueFrom:
        secretKeyRef: {key: password, name: standby.acid-minimal-cluster.credentials.postgresql.acid.zalan.do}
    - {name: PAM_OAUTH2, value: 'https://info.example.com/oauth2/tokeninfo?access_token= uid realm=/employees'}
    - {name: HUMAN_ROLE, value: zalandos}
    - {name: ENABLE_WAL_PATH_COMPAT, value: 'true'}
    - {name: PGVERSION, value: '18'}
    - {name: KUBERNETES_LABELS, value: '{"application":"spilo"}'}
    - {name: SPILO_CONFIGURATION, value: '{"postgresql":{},"bootstrap":{"initdb":[{"auth-host":"scram-sha-256"},{"auth-local":"trust"}],"dcs":{"failsafe_mode":false}}}'}
    - {name: DCS_ENABLE_KUBERNETES_API, value: 'true'}
    - {name: KUBERNETES_BOOTSTRAP_LABELS, value: '{"critical-operation":"true"}'}
    image: ghcr.io/zalando/spilo-18:4.1-p2
    imagePullPolicy: IfNotPresent
    name: postgres
    ports:
    - {containerPort: 8008, protocol: TCP}
    - {containerPort: 5432, protocol: TCP}
    - {containerPort: 8080, protocol: TCP}
    resources:
      limits: {cpu: '1', holdfast.dev/member: '0', memory: 500Mi}
      requests: {cpu: 100m, holdfast.dev/member: '0', memory: 100Mi}
    securityContext: {allowPrivilegeEscalation: true, privileged: false, readOnlyRootFilesystem: false}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - {mountPath: /home/postgres/pgdata, name: pgdata}
    - {mountPath: /dev/shm, name: dshm}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-jrbbm, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: acid-minimal-cluster-0
  nodeName: b-3
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: holdfast-scheduler
  securityContext: {}
  serviceAccount: postgres-pod
  serviceAccountName: postgres-pod
  subdomain: acid-minimal-cluster
  terminationGracePeriodSeconds: 300
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 10}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 10}
  volumes:
  - name: pgdata
    persistentVolumeClaim: {claimName: pgdata-acid-minimal-cluster-0}
  - emptyDir: {medium: Memory}
    name: dshm
  - name: kube-api-access-jrbbm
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
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:33:49Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:33:49Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:33:49Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:33:44Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: ghcr.io/zalando/spilo-18:4.1-p2
    imageID: ''
    lastState: {}
    name: postgres
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T21:33:49Z'}
  phase: Running
  podIP: 10.0.5.3
  podIPs:
  - {ip: 10.0.5.3}
  qosClass: Burstable
  startTime: '2026-12-26T21:33:49Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {holdfast.dev/copies-changed-at: '2026-12-26T21:33:52.935Z', status: '{"state":"running","role":"replica","timeline":1,"xlog_location":1000,"replication_state":"streaming"}', topology.holdfast.dev/node: a-1,
    topology.holdfast.dev/zone: a}
  creationTimestamp: '2026-12-26T21:33:50Z'
  generateName: acid-minimal-cluster-
  generation: 1
  labels: {application: spilo, apps.kubernetes.io/pod-index: '1', cluster-name: acid-minimal-cluster, controller-revision-hash: acid-minimal-cluster-775f5b44cb, holdfast.dev/policy: postgres-zalando-acid-minimal-cluster,
    spilo-role: replica, statefulset.kubernetes.io/pod-name: acid-minimal-cluster-1, team: acid, topology.holdfast.dev/node: a-1, topology.holdfast.dev/zone: a}
  name: acid-minimal-cluster-1
  namespace: z2
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: acid-minimal-cluster, uid: 224dfc71-4ce9-4c02-8f29-9ef8eb0b80c5}
  resourceVersion: '43158'
  uid: 56cbdba6-d4d0-41fa-b1a5-badb6b4fbd93
spec:
  containers:
  - env:
    - {name: SCOPE, value: acid-minimal-cluster}
    - {name: PGROOT, value: /home/postgres/pgdata/pgroot}
    - name: POD_IP
      valueFrom:
        fieldRef: {apiVersion: v1, fieldPath: status.podIP}
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
    - {name: PGUSER_SUPERUSER, value: postgres}
    - {name: KUBERNETES_SCOPE_LABEL, value: cluster-name}
    - {name: KUBERNETES_ROLE_LABEL, value: spilo-role}
    - name: PGPASSWORD_SUPERUSER
      valueFrom:
        secretKeyRef: {key: password, name: postgres.acid-minimal-cluster.credentials.postgresql.acid.zalan.do}
    - {name: PGUSER_STANDBY, value: standby}
    - name: PGPASSWORD_STANDBY
      valueFrom:
        secretKeyRef: {key: password, name: standby.acid-minimal-cluster.credentials.postgresql.acid.zalan.do}
    - {name: PAM_OAUTH2, value: 'https://info.example.com/oauth2/tokeninfo?access_token= uid realm=/employees'}
    - {name: HUMAN_ROLE, value: zalandos}
    - {name: ENABLE_WAL_PATH_COMPAT, value: 'true'}
    - {name: PGVERSION, value: '18'}
    - {name: KUBERNETES_LABELS, value: '{"application":"spilo"}'}
    - {name: SPILO_CONFIGURATION, value: '{"postgresql":{},"bootstrap":{"initdb":[{"auth-host":"scram-sha-256"},{"auth-local":"trust"}],"dcs":{"failsafe_mode":false}}}'}
    - {name: DCS_ENABLE_KUBERNETES_API, value: 'true'}
    - {name: KUBERNETES_BOOTSTRAP_LABELS, value: '{"critical-operation":"true"}'}
    image: ghcr.io/zalando/spilo-18:4.1-p2
    imagePullPolicy: IfNotPresent
    name: postgres
    ports:
    - {containerPort: 8008, protocol: TCP}
    - {containerPort: 5432, protocol: TCP}
    - {containerPort: 8080, protocol: TCP}
    resources:
      limits: {cpu: '1', holdfast.dev/member: '0', memory: 500Mi}
      requests: {cpu: 100m, holdfast.dev/member: '0', memory: 100Mi}
    securityContext: {allowPrivilegeEscalation: true, privileged: false, readOnlyRootFilesystem: false}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - {mountPath: /home/postgres/pgdata, name: pgdata}
    - {mountPath: /dev/shm, name: dshm}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-t24hd, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: acid-minimal-cluster-1
  nodeName: a-1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: holdfast-scheduler
  securityContext: {}
  serviceAccount: postgres-pod
  serviceAccountName: postgres-pod
  subdomain: acid-minimal-cluster
  terminationGracePeriodSeconds: 300
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 10}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 10}
  topologySpreadConstraints:
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-zalando-acid-minimal-cluster}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-zalando-acid-minimal-cluster}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
  volumes:
  - name: pgdata
    persistentVolumeClaim: {claimName: pgdata-acid-minimal-cluster-1}
  - emptyDir: {medium: Memory}
    name: dshm
  - name: kube-api-access-t24hd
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
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:33:58Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:33:58Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:33:58Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:33:53Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: ghcr.io/zalando/spilo-18:4.1-p2
    imageID: ''
    lastState: {}
    name: postgres
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T21:33:58Z'}
  phase: Running
  podIP: 10.0.3.6
  podIPs:
  - {ip: 10.0.3.6}
  qosClass: Burstable
  startTime: '2026-12-26T21:33:58Z'
---
apiVersion: v1
kind: Pod
metadata:
  annotations: {holdfast.dev/copies-changed-at: '2026-12-26T21:34:00.538Z', status: '{"state":"running","role":"replica","timeline":1,"xlog_location":1000,"replication_state":"streaming"}', topology.holdfast.dev/node: c-7,
    topology.holdfast.dev/zone: c}
  creationTimestamp: '2026-12-26T21:33:58Z'
  generateName: acid-minimal-cluster-
  generation: 1
  labels: {application: spilo, apps.kubernetes.io/pod-index: '2', cluster-name: acid-minimal-cluster, controller-revision-hash: acid-minimal-cluster-775f5b44cb, holdfast.dev/policy: postgres-zalando-acid-minimal-cluster,
    spilo-role: replica, statefulset.kubernetes.io/pod-name: acid-minimal-cluster-2, team: acid, topology.holdfast.dev/node: c-7, topology.holdfast.dev/zone: c}
  name: acid-minimal-cluster-2
  namespace: z2
  ownerReferences:
  - {apiVersion: apps/v1, blockOwnerDeletion: true, controller: true, kind: StatefulSet, name: acid-minimal-cluster, uid: 224dfc71-4ce9-4c02-8f29-9ef8eb0b80c5}
  resourceVersion: '43234'
  uid: ba590b51-8360-400b-9860-227ccf325aba
spec:
  containers:
  - env:
    - {name: SCOPE, value: acid-minimal-cluster}
    - {name: PGROOT, value: /home/postgres/pgdata/pgroot}
    - name: POD_IP
      valueFrom:
        fieldRef: {apiVersion: v1, fieldPath: status.podIP}
    - name: POD_NAMESPACE
      valueFrom:
        fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}
    - {name: PGUSER_SUPERUSER, value: postgres}
    - {name: KUBERNETES_SCOPE_LABEL, value: cluster-name}
    - {name: KUBERNETES_ROLE_LABEL, value: spilo-role}
    - name: PGPASSWORD_SUPERUSER
      valueFrom:
        secretKeyRef: {key: password, name: postgres.acid-minimal-cluster.credentials.postgresql.acid.zalan.do}
    - {name: PGUSER_STANDBY, value: standby}
    - name: PGPASSWORD_STANDBY
      valueFrom:
        secretKeyRef: {key: password, name: standby.acid-minimal-cluster.credentials.postgresql.acid.zalan.do}
    - {name: PAM_OAUTH2, value: 'https://info.example.com/oauth2/tokeninfo?access_token= uid realm=/employees'}
    - {name: HUMAN_ROLE, value: zalandos}
    - {name: ENABLE_WAL_PATH_COMPAT, value: 'true'}
    - {name: PGVERSION, value: '18'}
    - {name: KUBERNETES_LABELS, value: '{"application":"spilo"}'}
    - {name: SPILO_CONFIGURATION, value: '{"postgresql":{},"bootstrap":{"initdb":[{"auth-host":"scram-sha-256"},{"auth-local":"trust"}],"dcs":{"failsafe_mode":false}}}'}
    - {name: DCS_ENABLE_KUBERNETES_API, value: 'true'}
    - {name: KUBERNETES_BOOTSTRAP_LABELS, value: '{"critical-operation":"true"}'}
    image: ghcr.io/zalando/spilo-18:4.1-p2
    imagePullPolicy: IfNotPresent
    name: postgres
    ports:
    - {containerPort: 8008, protocol: TCP}
    - {containerPort: 5432, protocol: TCP}
    - {containerPort: 8080, protocol: TCP}
    resources:
      limits: {cpu: '1', holdfast.dev/member: '0', memory: 500Mi}
      requests: {cpu: 100m, holdfast.dev/member: '0', memory: 100Mi}
    securityContext: {allowPrivilegeEscalation: true, privileged: false, readOnlyRootFilesystem: false}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - {mountPath: /home/postgres/pgdata, name: pgdata}
    - {mountPath: /dev/shm, name: dshm}
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, name: kube-api-access-zbwvv, readOnly: true}
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: acid-minimal-cluster-2
  nodeName: c-7
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: holdfast-scheduler
  securityContext: {}
  serviceAccount: postgres-pod
  serviceAccountName: postgres-pod
  subdomain: acid-minimal-cluster
  terminationGracePeriodSeconds: 300
  tolerations:
  - {effect: NoExecute, key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 10}
  - {effect: NoExecute, key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 10}
  topologySpreadConstraints:
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-zalando-acid-minimal-cluster}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
  - labelSelector:
      matchLabels: {holdfast.dev/policy: postgres-zalando-acid-minimal-cluster}
    maxSkew: 1
    nodeAffinityPolicy: Ignore
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
  volumes:
  - name: pgdata
    persistentVolumeClaim: {claimName: pgdata-acid-minimal-cluster-2}
  - emptyDir: {medium: Memory}
    name: dshm
  - name: kube-api-access-zbwvv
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
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:34:05Z', status: 'True', type: Initialized}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:34:05Z', status: 'True', type: Ready}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:34:05Z', status: 'True', type: ContainersReady}
  - {lastProbeTime: null, lastTransitionTime: '2026-12-26T21:34:01Z', status: 'True', type: PodScheduled}
  containerStatuses:
  - image: ghcr.io/zalando/spilo-18:4.1-p2
    imageID: ''
    lastState: {}
    name: postgres
    ready: true
    restartCount: 0
    state:
      running: {startedAt: '2026-12-26T21:34:05Z'}
  phase: Running
  podIP: 10.0.9.2
  podIPs:
  - {ip: 10.0.9.2}
  qosClass: Burstable
  startTime: '2026-12-26T21:34:05Z'
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  creationTimestamp: '2026-12-26T21:33:39Z'
  generation: 1
  labels: {application: spilo, cluster-name: acid-minimal-cluster, team: acid}
  name: postgres-acid-minimal-cluster-critical-op-pdb
  namespace: z2
  resourceVersion: '42755'
  uid: 48ff7578-6462-4235-a727-61f6e4639272
spec:
  maxUnavailable: 0
  selector:
    matchLabels: {application: spilo, cluster-name: acid-minimal-cluster, critical-operation: 'true'}
status:
  conditions:
  - {lastTransitionTime: '2026-12-26T21:33:39Z', message: '', observedGeneration: 1, reason: InsufficientPods, status: 'False', type: DisruptionAllowed}
  currentHealthy: 0
  desiredHealthy: 0
  disruptionsAllowed: 0
  expectedPods: 0
  observedGeneration: 1
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  creationTimestamp: '2026-12-26T21:33:39Z'
  generation: 1
  labels: {application: spilo, cluster-name: acid-minimal-cluster, team: acid}
  name: postgres-acid-minimal-cluster-pdb
  namespace: z2
  resourceVersion: '43041'
  uid: 760c2f43-f0b7-4071-8ac3-7aa055a6d493
spec:
  minAvailable: 1
  selector:
    matchLabels: {application: spilo, cluster-name: acid-minimal-cluster, spilo-role: master}
status:
  conditions:
  - {lastTransitionTime: '2026-12-26T21:33:39Z', message: '', observedGeneration: 1, reason: InsufficientPods, status: 'False', type: DisruptionAllowed}
  currentHealthy: 1
  desiredHealthy: 1
  disruptionsAllowed: 0
  expectedPods: 1
  observedGeneration: 1
