# Made from manifests/chart by manifests/render.
---
# Source: holdfast/templates/network.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: holdfast
  namespace: holdfast
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: holdfast
  policyTypes: [Ingress]
  ingress:
  # The API server calls the webhooks. It is no pod that a selector could name, so this port is open.
  - ports: [{port: hooks}]
  # Metrics and probes. A pod's own node can always reach it.
  - ports: [{port: probes}, {port: metrics}, {port: scheduler}]

---
# Source: holdfast/templates/deployment.yaml
# Some managed clouds admit pods of this priority only in namespaces with a quota for them.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: holdfast
  namespace: holdfast
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
spec:
  hard: {pods: "100"}
  scopeSelector:
    matchExpressions:
    - {scopeName: PriorityClass, operator: In, values: [system-cluster-critical]}

---
# Source: holdfast/templates/deployment.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: holdfast
  namespace: holdfast
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: holdfast

---
# Source: holdfast/templates/roles.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: holdfast
  namespace: holdfast
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"

---
# Source: holdfast/templates/configuration.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: holdfast
  namespace: holdfast
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
  # Argo CD then removes it only when the next version is healthy.
  annotations: {argocd.argoproj.io/sync-options: PruneLast=true}
data:
  # See docs/reference/configuration.md.
  serve.yaml: |
    extender:
      failurePolicy: Fail
      # kube-scheduler runs in the same pod; nobody else reaches this port.
      listen: {host: 127.0.0.1, port: 9446}
    probes: {host: 0.0.0.0, port: 9440}
    dryRun:
      # Reached by kubectl port-forward only.
      listen: {host: 127.0.0.1, port: 9445}
    admission:
      failurePolicy: Fail
      listen:
        host: 0.0.0.0
        port: 10250
      schedulerLease: holdfast-scheduler
      schedulerConfig: /etc/kube-scheduler/scheduler.yaml
    leader:
      deployment: holdfast
    # The API server goes on calling an instance for a moment after it began to end.
    drain: {grace: 5s}

---
# Source: holdfast/templates/configuration.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: holdfast-scheduler
  namespace: holdfast
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
  # Argo CD then removes it only when the next version is healthy.
  annotations: {argocd.argoproj.io/sync-options: PruneLast=true}
data:
  # What `holdfast scheduler-config` prints. There the reasons for each line are told.
  scheduler.yaml: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    clientConnection:
      kubeconfig: ""
      acceptContentTypes: ""
      contentType: application/vnd.kubernetes.protobuf
      qps: 500
      burst: 1000
    leaderElection:
      leaderElect: true
      resourceLock: leases
      resourceName: holdfast-scheduler
      resourceNamespace: holdfast
      leaseDuration: 15s
      renewDeadline: 10s
      retryPeriod: 2s
    podInitialBackoffSeconds: 1
    podMaxBackoffSeconds: 10
    delayCacheUntilActive: false
    enableProfiling: false
    enableContentionProfiling: false
    parallelism: 16
    percentageOfNodesToScore: 100
    profiles:
    - schedulerName: holdfast-scheduler
      percentageOfNodesToScore: 100
    - schedulerName: holdfast-scheduler-bin-packing
      percentageOfNodesToScore: 100
      pluginConfig:
      - {name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated}}}
    extenders:
    - urlPrefix: http://127.0.0.1:9446/extender
      filterVerb: filter
      prioritizeVerb: prioritize
      preemptVerb: preempt
      bindVerb: ""
      weight: 5
      enableHTTPS: false
      httpTimeout: 2000ms
      nodeCacheCapable: true
      ignorable: false

---
# Source: holdfast/templates/roles.yaml
# What Holdfast may do, no more.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: holdfast
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
rules:
# The view: read at the start, then watched.
- apiGroups: [""]
  resources: [namespaces, nodes, persistentvolumes, persistentvolumeclaims, pods]
  verbs: [get, list, watch]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch]
- apiGroups: [storage.k8s.io]
  resources: [storageclasses, csinodes, csidrivers]
  verbs: [get, list, watch]
- apiGroups: [holdfast.dev]
  resources: [dataplacementpolicies, datareports]
  verbs: [get, list, watch]
# Where storage systems say that the copies of volumes are. Those that are not installed cost nothing. A profile of your own needs
# a rule like these for its group and plurals (docs/reference/storage-profiles.md, "A profile of your own").
- apiGroups: [carina.storage.io]
  resources: [logicvolumes]
  verbs: [get, list, watch]
- apiGroups: [directpv.min.io]
  resources: [directpvvolumes]
  verbs: [get, list, watch]
- apiGroups: [disk.csi.azure.com]
  resources: [azdrivernodes]
  verbs: [get, list, watch]
- apiGroups: [hwameistor.io]
  resources: [localstoragenodes, localvolumereplicas, localvolumes]
  verbs: [get, list, watch]
- apiGroups: [local.openebs.io]
  resources: [lvmvolumes]
  verbs: [get, list, watch]
- apiGroups: [longhorn.io]
  resources: [nodes, replicas, settings, volumes]
  verbs: [get, list, watch]
- apiGroups: [storage.deckhouse.io]
  resources: [replicatedvolumereplicas, replicatedvolumes]
  verbs: [get, list, watch]
- apiGroups: [topolvm.io]
  resources: [logicalvolumes]
  verbs: [get, list, watch]
- apiGroups: [zfs.openebs.io]
  resources: [zfsvolumes]
  verbs: [get, list, watch]
# For the dry run: whether replacing a node destroys the only copy of a backing image.
- apiGroups: [longhorn.io]
  resources: [backingimages]
  verbs: [list]
# What was allowed for the members of a policy. Each instance writes it before it allows a volume's node, a binding or an eviction.
- apiGroups: [holdfast.dev]
  resources: [placementledgers]
  verbs: [get, list, watch, create, patch]
# Whether the API server would refuse an eviction anyway.
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list]
# For the dry run: whether the API server would change or refuse new pods.
- apiGroups: [""]
  resources: [limitranges, resourcequotas]
  verbs: [list]
- apiGroups: [scheduling.k8s.io]
  resources: [priorityclasses]
  verbs: [list]
# Whether a database is being stopped or deleted: then its members may go.
- apiGroups: [cassandra.datastax.com]
  resources: [cassandradatacenters]
  verbs: [get]
- apiGroups: [psmdb.percona.com]
  resources: [perconaservermongodbs]
  verbs: [get]
- apiGroups: [pxc.percona.com]
  resources: [perconaxtradbclusters]
  verbs: [get]
# Warnings about pods.
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create]
# The leader: labels members, wakes pods that wait, and deletes a pod that waits for a node without its data, or for calls that fail.
- apiGroups: [""]
  resources: [pods]
  verbs: [patch, delete]
# The leader: whether `holdfast drain` runs. No member is moved back meanwhile.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [holdfast-drain]
  verbs: [get]
# The leader: evicts members that somebody parked or that are to move back, and its own pods to keep them apart.
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
# The leader: whether Karpenter must replace a node, so that no hint keeps it.
- apiGroups: [karpenter.sh]
  resources: [nodeclaims]
  verbs: [list]
# The leader: keeps the policies that it generates for protected namespaces. RBAC cannot restrict that to a label.
- apiGroups: [holdfast.dev]
  resources: [dataplacementpolicies]
  verbs: [create, update, patch, delete]
# The sizes, settings and health of databases. Holdfast reads only what the presets of the watched databases ask for.
- {apiGroups: [apps], resources: [deployments], verbs: [list, watch]}
- {apiGroups: [batch], resources: [cronjobs], verbs: [list, watch]}
- {apiGroups: [acid.zalan.do], resources: [postgresqls], verbs: [list, watch]}
- {apiGroups: [apps.foundationdb.org], resources: [foundationdbclusters], verbs: [list, watch]}
- {apiGroups: [ceph.rook.io], resources: [cephblockpools, cephclusters, cephfilesystems, cephobjectstores, cephobjectzones], verbs: [list, watch]}
- {apiGroups: [clickhouse.altinity.com], resources: [clickhouseinstallations], verbs: [list, watch]}
- {apiGroups: [core.pingcap.com], resources: [pdgroups, tikvgroups], verbs: [list, watch]}
- {apiGroups: [couchbase.com], resources: [couchbasebuckets, couchbaseclusters], verbs: [list, watch]}
- {apiGroups: [crdb.cockroachlabs.com], resources: [crdbclusters], verbs: [list, watch]}
- {apiGroups: [elasticsearch.k8s.elastic.co], resources: [elasticsearches], verbs: [list, watch]}
- {apiGroups: [hdfs.stackable.tech], resources: [hdfsclusters], verbs: [list, watch]}
- {apiGroups: [k8s.mariadb.com], resources: [mariadbs], verbs: [list, watch]}
- {apiGroups: [kafka.strimzi.io], resources: [kafkanodepools, kafkas, kafkatopics], verbs: [list, watch]}
- {apiGroups: [minio.min.io], resources: [tenants], verbs: [list, watch]}
- {apiGroups: [monitoring.coreos.com], resources: [prometheuses], verbs: [list, watch]}
- {apiGroups: [opensearch.opster.io], resources: [opensearchclusters], verbs: [list, watch]}
- {apiGroups: [opensearch.org], resources: [opensearchclusters], verbs: [list, watch]}
- {apiGroups: [pgv2.percona.com], resources: [perconapgclusters], verbs: [list, watch]}
- {apiGroups: [pingcap.com], resources: [tidbclusters], verbs: [list, watch]}
- {apiGroups: [postgres-operator.crunchydata.com], resources: [postgresclusters], verbs: [list, watch]}
- {apiGroups: [postgresql.cnpg.io], resources: [clusters], verbs: [list, watch]}
- {apiGroups: [psmdb.percona.com], resources: [perconaservermongodbs], verbs: [list, watch]}
- {apiGroups: [stackgres.io], resources: [sgclusters], verbs: [list, watch]}
- {apiGroups: [workloads.kubeblocks.io], resources: [instancesets], verbs: [list, watch]}
# The leader: whether the goals of a policy hold.
- apiGroups: [holdfast.dev]
  resources: [dataplacementpolicies/status]
  verbs: [patch]
# The leader: for which pods the API server asks Holdfast. An object holds about 400 policies. The installation makes the first object of each
# kind. The leader may not: it would make them again while the installation is removed, and they would block pods for ever.
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations, validatingwebhookconfigurations]
  resourceNames: [zz-holdfast-pods, zz-holdfast-policies]
  verbs: [get, list, watch, patch]
- apiGroups: [admissionregistration.k8s.io]
  resources: [mutatingwebhookconfigurations]
  resourceNames: [zz-holdfast-pods-2, zz-holdfast-pods-3, zz-holdfast-pods-4, zz-holdfast-pods-5]
  verbs: [get, create, patch, delete]
# The leader: as whom its own kube-scheduler binds pods.
- apiGroups: [authentication.k8s.io]
  resources: [selfsubjectreviews]
  verbs: [create]
# The page, the dry-run API and the metrics: who asks, and whether they may see the answer.
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
- apiGroups: [authorization.k8s.io]
  resources: [subjectaccessreviews]
  verbs: [create]

---
# Source: holdfast/templates/roles.yaml
# For you to bind to whoever scrapes the metrics. Holdfast itself does not have it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: holdfast-metrics-reader
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
rules:
- nonResourceURLs: [/metrics]
  verbs: [get]

---
# Source: holdfast/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: holdfast
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: holdfast}
subjects: [{kind: ServiceAccount, name: holdfast, namespace: holdfast}]

---
# Source: holdfast/templates/roles.yaml
# kube-scheduler runs in the same pod, and a pod has one service account: it gets the roles that Kubernetes has for its own kube-scheduler.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: holdfast-scheduler
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:kube-scheduler"}
subjects: [{kind: ServiceAccount, name: holdfast, namespace: holdfast}]

---
# Source: holdfast/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: holdfast-scheduler-volumes
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:volume-scheduler"}
subjects: [{kind: ServiceAccount, name: holdfast, namespace: holdfast}]

---
# Source: holdfast/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: holdfast
  namespace: holdfast
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
rules:
# Whether a rollout is under way, and the version of kube-scheduler.
- apiGroups: [apps]
  resources: [deployments]
  resourceNames: [holdfast]
  verbs: [get]
# The Leases by which instances of Holdfast, and of kube-scheduler beside them, choose a leader. RBAC cannot restrict create to a name.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [holdfast]
  verbs: [get, patch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [holdfast-scheduler]
  verbs: [get, update]
# What the leader knows of the installation, for the other instances and for `holdfast status`.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [holdfast-status]
  verbs: [get, list, watch, create, patch]
# The authority that signs Holdfast's certificates, and whom callers are to trust.
- apiGroups: [""]
  resources: [secrets, configmaps]
  verbs: [create]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [holdfast-ca]
  verbs: [get, list, watch, update]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [holdfast-ca-trust]
  verbs: [get, patch]

---
# Source: holdfast/templates/roles.yaml
# Whether a node that Kubernetes still calls Ready is alive, before an eviction counts on it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: holdfast-node-leases
  namespace: kube-node-lease
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get]

---
# Source: holdfast/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: holdfast
  namespace: holdfast
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdfast}
subjects: [{kind: ServiceAccount, name: holdfast, namespace: holdfast}]

---
# Source: holdfast/templates/roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: holdfast-node-leases
  namespace: kube-node-lease
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: holdfast-node-leases}
subjects: [{kind: ServiceAccount, name: holdfast, namespace: holdfast}]

---
# Source: holdfast/templates/roles.yaml
# Whose certificates callers of kube-scheduler's metrics may show.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: holdfast-scheduler-authentication
  namespace: kube-system
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: extension-apiserver-authentication-reader}
subjects: [{kind: ServiceAccount, name: holdfast, namespace: holdfast}]

---
# Source: holdfast/templates/network.yaml
apiVersion: v1
kind: Service
metadata:
  name: holdfast
  namespace: holdfast
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
    app.kubernetes.io/component: calls
spec:
  selector:
    app.kubernetes.io/name: holdfast
  ports:
  - name: hooks
    port: 443
    targetPort: hooks

---
# Source: holdfast/templates/network.yaml
apiVersion: v1
kind: Service
metadata:
  name: holdfast-metrics
  namespace: holdfast
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
    app.kubernetes.io/component: metrics
spec:
  selector:
    app.kubernetes.io/name: holdfast
    # AKS Automatic refuses two Services with the same selector.
    app.kubernetes.io/component: server
  ports:
  - name: probes
    port: 9440
    targetPort: probes
  - name: metrics
    port: 9444
    targetPort: metrics
  - name: scheduler
    port: 10259
    targetPort: scheduler

---
# Source: holdfast/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: holdfast
  namespace: holdfast
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: holdfast
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: holdfast
        app.kubernetes.io/version: "0.12.0"
        app.kubernetes.io/component: server
      annotations:
        # Both programs read their configuration once.
        checksum/configuration: "63d09b2766a17242"
    spec:
      # Never by the scheduler that runs in this pod.
      schedulerName: default-scheduler
      serviceAccountName: holdfast
      priorityClassName: system-cluster-critical
      securityContext:
        fsGroup: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      # Unlike an anti-affinity, these let both pods run on the only node, and count neither an old version's pods nor those that are ending.
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        # Nodes that take no such pod, for example those of the control plane, do not count.
        nodeTaintsPolicy: Honor
        matchLabelKeys: [pod-template-hash]
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: holdfast
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        matchLabelKeys: [pod-template-hash]
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: holdfast
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 5
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 5
      containers:
      - name: holdfast
        image: "holdfast:0.12.0"
        imagePullPolicy: IfNotPresent
        args:
        - serve
        - --config=/etc/holdfast/serve.yaml
        - --metrics-port=9444
        env:
        # Java takes a quarter of the memory limit by itself.
        - name: JAVA_TOOL_OPTIONS
          value: -XX:MaxRAMPercentage=60
        ports:
        - {name: hooks, containerPort: 10250}
        - {name: probes, containerPort: 9440}
        - {name: metrics, containerPort: 9444}
        - {name: page, containerPort: 9445}
        startupProbe:
          httpGet: {path: /livez, port: probes}
          periodSeconds: 2
          failureThreshold: 60
        livenessProbe:
          httpGet: {path: /livez, port: probes}
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
        readinessProbe:
          httpGet: {path: /readyz, port: probes}
          # A new pod is called soon after it is ready. One that stalls has 15 s.
          periodSeconds: 2
          timeoutSeconds: 2
          failureThreshold: 7
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 250m
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - {name: configuration, mountPath: /etc/holdfast, readOnly: true}
        - {name: scheduler, mountPath: /etc/kube-scheduler, readOnly: true}
      - name: kube-scheduler
        image: "registry.k8s.io/kube-scheduler:v1.37.2"
        imagePullPolicy: IfNotPresent
        command:
        - kube-scheduler
        - --config=/etc/holdfast/scheduler.yaml
        - --secure-port=10259
        # Otherwise each pod that starts somewhere wakes every member that was refused. Remove it for a version above 1.38.
        - --feature-gates=SchedulerPopFromBackoffQ=false
        ports:
        - {name: scheduler, containerPort: 10259}
        # Asks Holdfast, not kube-scheduler: while Holdfast beside it is not ready this kube-scheduler can place nobody, so it ends, and the
        # one of another pod takes over. kube-scheduler itself ends when it loses its lease.
        startupProbe:
          httpGet: {path: /readyz, port: 9440}
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 60
        livenessProbe:
          httpGet: {path: /readyz, port: 9440}
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 4
        # AKS Automatic asks for one. It asks Holdfast, too: the Service of the webhooks needs no more.
        readinessProbe:
          httpGet: {path: /readyz, port: 9440}
          periodSeconds: 2
          timeoutSeconds: 2
          failureThreshold: 7
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 100m
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - {name: scheduler, mountPath: /etc/holdfast, readOnly: true}
      # No emptyDir: kubectl drain would refuse the node.
      volumes:
      - name: configuration
        configMap: {name: holdfast}
      - name: scheduler
        configMap: {name: holdfast-scheduler}

---
# Source: holdfast/templates/webhooks.yaml
# Empty: Holdfast fills in `webhooks` when there are policies. They are part of the installation so that its removal removes them,
# and nothing is left that could refuse a pod.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: zz-holdfast-pods
  # Azure would add to each entry what Holdfast takes away again.
  annotations: {admissions.enforcer/disabled: "true"}
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"

---
# Source: holdfast/templates/webhooks.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: zz-holdfast-policies
  annotations: {admissions.enforcer/disabled: "true"}
  labels:
    app.kubernetes.io/name: holdfast
    app.kubernetes.io/version: "0.12.0"
