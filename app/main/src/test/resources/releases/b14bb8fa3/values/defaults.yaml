# A member is a pod of a database. A policy (DataPlacementPolicy) selects a database's members, and says which
# failures the database must survive. Under Enforce, Holdfast refuses unsafe nodes and evictions. Under Warn, it
# prefers safe nodes and warns. A copy is a replica of a volume. See docs/concepts.md.

# The number of Holdfast's pods. All of them serve calls, and one is elected as the leader.
replicas: 2

image:
  # Where you pushed the image: there is no published one.
  repository: holdfast
  # If empty, the chart's appVersion.
  tag: ""
  # sha256:..., to pin the image.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# What happens to enforced policies while all of Holdfast's pods are down.
#   Fail: their members are not created, and evictions in their namespaces fail. If they use Longhorn, all drains fail.
#   Ignore: members start without Holdfast, and only PodDisruptionBudgets protect the data.
# Pods that are already Pending may wait too, even without a policy.
# See docs/explanation/life-of-a-pod.md#while-holdfast-is-down.
failurePolicy: Fail

# Warn or Enforce: Holdfast generates a policy for each database that it recognizes, in all namespaces but those of
# Kubernetes and Holdfast. It then watches every pod, and needs more memory: see resources.
# The namespace label holdfast.dev/protect overrides this value, even if it is "Off".
protect: "Off"
# Preferred: pods without a policy start on a node with a copy of their volumes, in all namespaces but those of
# Kubernetes, Holdfast and the storage system. Holdfast then watches every pod, and needs more memory: see resources.
# The namespace label holdfast.dev/locality overrides this value, even if it is "Off".
locality: "Off"
# true: Holdfast may list and watch the ConfigMaps of all namespaces, and the reporter may get them by name.
# Some databases keep their settings there, but some ConfigMaps hold passwords. See SECURITY.md.
readConfigMaps: false

# A CronJob that restarts pods whose node has no copy of their volume, so that they start on a node with one.
# An application with a single pod is down during its restart.
moveToCopies:
  # For example "0 3 * * *". If empty, there is no CronJob.
  schedule: ""
  # For example Europe/Berlin. If empty, the schedule uses kube-controller-manager's time zone.
  timeZone: ""
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}

# Service accounts of database operators. For all policies, Holdfast checks when these accounts delete a member.
# For example [{namespace: elastic-system, name: elastic-operator}].
operators: []

# Keys of docs/reference/configuration.md. They override what the chart sets.
config: {}
# Files that config names, for example in config.source.profiles. NAME: TEXT becomes the file /etc/holdfast/NAME.
files: {}
# The name of a Secret whose keys become files in /etc/holdfast/secret, for example tokens for config.source.storage.
secretFiles: ""

# ERROR, WARN, INFO or DEBUG, for Holdfast and the reporter.
logLevel: INFO

# For Holdfast's container. To choose the memory, see docs/explanation/running.md#how-much-to-give.
# A memory limit of 1 GB or more selects the garbage collector G1, and one of up to 320Mi only Java's quick compiler. A CPU limit delays responses.
resources:
  requests: {cpu: 250m, memory: 512Mi}
  limits: {memory: 512Mi}

# A second kube-scheduler, holdfast-scheduler, which runs in Holdfast's pods.
scheduler:
  # false: the cluster's own kube-scheduler calls Holdfast over mutual TLS. See docs/how-to/cluster-scheduler.md.
  enabled: true
  # Further scheduler names to serve, for example [stork]. First remove the scheduler that had the name.
  # Holdfast then watches every pod, and needs more memory: see resources.
  aliases: []
  # The scoringStrategy of the plugin NodeResourcesFit. Use the same as the cluster's own kube-scheduler,
  # for example {type: MostAllocated} for bin packing.
  scoringStrategy: {}
  image:
    repository: registry.k8s.io/kube-scheduler
    # If empty, the cluster's version. The chart refuses a minor version that is newer than the cluster's.
    # From 1.33 to 1.38, the chart switches off the feature gate SchedulerPopFromBackoffQ, to save calls about
    # pending members. It reads the version from the tag, so set the tag if you set a digest.
    tag: ""
    digest: ""
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 1Gi}
  # false: scrapers of this scheduler's metrics need a token, and the chart writes nothing to kube-system.
  # GKE Autopilot needs false.
  clientCertificates: true

# Holdfast issues and renews its own certificates, unless you set one of these values.
certificates:
  # A Secret with tls.crt, tls.key and ca.crt. The certificate must name holdfast.NAMESPACE.svc.
  secretName: ""
  # An issuer of cert-manager, for example {kind: ClusterIssuer, name: internal}.
  issuerRef: {}

service:
  # The IP address of the Service holdfast. If empty, Kubernetes chooses one. The configuration of the cluster's own
  # kube-scheduler contains this address, so set it to keep that file valid when you reinstall.
  clusterIP: ""

# The web UI and the dry-run API. Callers need a token.
page:
  # true: pods of the cluster reach them at https://holdfast.NAMESPACE.svc:9445.
  # false: only kubectl port-forward reaches them.
  service: false

# true: Holdfast annotates members that may not be evicted now, so that Karpenter and cluster-autoscaler remove
# other nodes.
markForAutoscalers: true
# true: the descheduler may not evict a pod that Holdfast would put back.
# false: Holdfast refuses such evictions only under Enforce, and under the locality Required.
refuseDescheduling: true

# Placeholder pods make a node autoscaler add a node in the zone that a pending member needs.
# Anyone who may write a policy can then cause nodes to be added.
placeholders:
  enabled: false
  # The most placeholder pods at a time.
  limit: 10
  # The value of their PriorityClass. Keep it below every member's priority, and not below cluster-autoscaler's
  # --expendable-pods-priority-cutoff (-10 by default).
  priority: -1
  image: registry.k8s.io/pause:3.10

# The reporter, a Deployment named holdfast-reporter, queries the databases and writes DataReports, which say whether
# each member has caught up. Its own ServiceAccount reads pods, StatefulSets and the operators' resources.
# It shares Holdfast's image, security contexts, annotations, node selector, tolerations and priority, but not hostNetwork.
reporters:
  enabled: false
  # The only namespace in which the reporter reads and writes. If empty, all namespaces.
  namespace: ""
  # true: the reporter also connects to members that use their node's network.
  allowHostNetwork: false
  # The only Secrets that the reporter may read, for example [{namespace: shop, names: [pg-login]}].
  # Each namespace must exist, and gets a Role with get on these names.
  secrets: []
  resources:
    requests: {cpu: 50m, memory: 256Mi}
    limits: {memory: 256Mi}

crds:
  # false: you install the CustomResourceDefinitions yourself, with kubectl apply -k manifests/crd.
  # Enforce, and Holdfast's test of its webhooks, need the definition of PlacementLedger.
  enabled: true

# Limits incoming traffic. See docs/explanation/running.md#ports.
networkPolicy:
  enabled: true
  # Who may reach the ports for metrics and probes, as peers of a NetworkPolicy. If empty, everybody.
  metricsFrom: []

monitoring:
  # false: Holdfast and the reporter serve metrics on port 9444, over TLS, to a token that may get /metrics.
  # true: everybody who reaches port 9440 gets them, over plain HTTP. They name your databases, and tell which are at risk.
  anonymousMetrics: false
  # true: creates ServiceMonitors for the Prometheus operator.
  serviceMonitor: false
  # true: creates a PrometheusRule with the alerts of docs/alerts.
  rules: false
  # true: creates a ConfigMap for Grafana's sidecar. You can also import files/dashboard.json.
  dashboard: false
  # The URL at which you publish docs/alerts. Each alert's runbook_url is this URL, followed by /ALERT.md.
  # If empty, the links lead to Holdfast's web UI, through kubectl port-forward.
  runbookUrl: ""
  # Labels for those three kinds of objects, for example {release: kube-prometheus-stack}.
  labels: {}

# true: Holdfast's pods use their nodes' network. For clusters whose API server cannot reach pods, such as EKS with an
# overlay network. Each pod then needs its own node, and an upgrade stops a pod before its replacement is ready.
hostNetwork: false
# If empty and hostNetwork is true, ClusterFirstWithHostNet.
dnsPolicy: ""
# The pods' ports. You can also set hooks (10250, with hostNetwork 9441) and scheduler (10259, with hostNetwork 9442).
# A port in config overrides these. The Services' ports do not change.
ports: {probes: 9440, metrics: 9444, page: 9445, extender: 9446}

# Fields that override the pods' security context, which meets the Pod Security Standard "restricted".
# On OpenShift, the chart sets no user or group.
podSecurityContext: {}
# Fields that override the security context of both containers.
securityContext: {}

podAnnotations: {}
nodeSelector: {}
# The chart adds tolerations of 5 s for node.kubernetes.io/unreachable and not-ready, so that Holdfast's pods soon
# leave a dead node. Your tolerations for these taints replace the chart's.
tolerations: []
priorityClassName: system-cluster-critical
