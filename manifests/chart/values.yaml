# Instances of Holdfast. One of them writes to the cluster, all of them answer.
replicas: 2

image:
  # Where you pushed the image: there is no published one.
  repository: holdfast
  # The chart's appVersion when empty.
  tag: ""
  # sha256:..., to pin the image.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# While no instance answers. Fail: new pods of policies wait. Ignore: they start without Holdfast. Pods without a policy never wait.
failurePolicy: Fail

# Warn or Enforce: Holdfast keeps a policy for each database that it knows, in all namespaces but Kubernetes' own and its own.
# It then watches every pod: see `resources` in README.md. The label holdfast.dev/protect on a namespace wins, and also works with "Off".
protect: "Off"
# Preferred: pods without a policy start on a node with a copy of their replicated volumes, in all namespaces but those of Kubernetes, Holdfast and the storage system.
# Holdfast then watches every pod, as with protect. The label holdfast.dev/locality on a namespace wins, and also works with "Off".
locality: "Off"
# true: Holdfast may list the ConfigMaps of all namespaces, and the reporter may get them. Some databases have their settings there, and some ConfigMaps hold passwords.
readConfigMaps: false

# A CronJob that restarts remote pods so that they run locally. An application of one pod is down during its restart.
moveToCopies:
  # For example "0 3 * * *". There is no CronJob while it is empty.
  schedule: ""
  # For example Europe/Berlin. That of kube-controller-manager when empty.
  timeZone: ""
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}

# Service accounts of operators whose deletions of members are guarded, for all policies: [{namespace: elastic-system, name: elastic-operator}].
operators: []

# Further configuration of `holdfast serve`. It wins over what the chart sets.
config: {}
# Files that this configuration names, for example profiles of storage systems: NAME: TEXT is the file /etc/holdfast/NAME.
files: {}
# A Secret whose keys are files in /etc/holdfast/secret, for example tokens of storage systems.
secretFiles: ""

# ERROR, WARN, INFO or DEBUG, for the service and the reporter.
logLevel: INFO

resources:
  requests: {cpu: 250m, memory: 512Mi}
  limits: {memory: 512Mi}

scheduler:
  # false: you use a kube-scheduler of your own, which calls Holdfast over mutual TLS.
  enabled: true
  # Further names that it serves, for example [stork]. Remove the scheduler that had the name first. Holdfast then watches every pod, as with protect.
  aliases: []
  # The scoringStrategy of its plugin NodeResourcesFit. Use that of the cluster's own kube-scheduler, for example {type: MostAllocated}.
  scoringStrategy: {}
  image:
    repository: registry.k8s.io/kube-scheduler
    # The version of the cluster when empty.
    tag: ""
    digest: ""
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 1Gi}
  # false: callers of its metrics need a token, and the chart writes nothing to kube-system. For GKE Autopilot.
  clientCertificates: true

# Holdfast makes and renews its certificates itself, unless one of these is set.
certificates:
  # A Secret with tls.crt, tls.key and ca.crt.
  secretName: ""
  # An issuer of cert-manager, for example {kind: ClusterIssuer, name: internal}.
  issuerRef: {}

service:
  # The address of the Service holdfast, which the file of the cluster's own kube-scheduler names. Kubernetes chooses one when empty.
  clusterIP: ""

page:
  # true: pods of the cluster reach the page and the dry-run API at https://holdfast.NAMESPACE.svc:9445.
  # false: you reach them with kubectl port-forward.
  service: false

# Members that may not go now get the annotations that make Karpenter and cluster-autoscaler choose other nodes.
markForAutoscalers: true
# The descheduler may not evict a pod that Holdfast would put back. false: only under Enforce and Required.
refuseDescheduling: true

# Pods that make a node autoscaler add a node in the zone that a member waits for. Whoever may write a policy can then make nodes come.
placeholders:
  enabled: false
  # How many at a time.
  limit: 10
  # Below that of every member, and not below cluster-autoscaler's --expendable-pods-priority-cutoff (-10 by default).
  priority: -1
  image: registry.k8s.io/pause:3.10

# A Deployment of its own that asks the databases and writes their DataReports.
reporters:
  enabled: false
  # Only the databases of this namespace. Those of all when empty.
  namespace: ""
  # true: it also connects to members that use the network of their node.
  allowHostNetwork: false
  # The Secrets that it may read, for example [{namespace: shop, names: [pg-login]}]. It can read no others.
  secrets: []
  resources:
    requests: {cpu: 50m, memory: 256Mi}
    limits: {memory: 256Mi}

crds:
  # false: you install the CustomResourceDefinitions yourself.
  enabled: true

networkPolicy:
  enabled: true
  # Who may reach the ports for metrics and probes, as peers of a NetworkPolicy. Everybody when empty.
  metricsFrom: []

# For the Prometheus operator and Grafana.
monitoring:
  # false: the service and the reporter serve metrics on port 9444, over TLS, to a token that may get /metrics.
  # true: everybody who reaches port 9440 gets them, over plain HTTP. They name your databases, and tell which are at risk.
  anonymousMetrics: false
  serviceMonitor: false
  rules: false
  dashboard: false
  # The URL of a copy of docs/alerts. The runbook_url of an alert is this, then /ALERT.md.
  # When empty, it leads to Holdfast's own page, by kubectl port-forward.
  runbookUrl: ""
  # Labels of these objects, for example {release: kube-prometheus-stack}.
  labels: {}

# true: the pods use the network of their nodes. For clusters whose API server cannot reach pods, such as EKS with an overlay network.
hostNetwork: false
# ClusterFirstWithHostNet with hostNetwork when empty.
dnsPolicy: ""
# Ports of the pods. There are also hooks (10250, with hostNetwork 9441) and scheduler (10259, with hostNetwork 9442).
ports: {probes: 9440, metrics: 9444, page: 9445, extender: 9446}

# Fields that replace the chart's own, which meet the Pod Security Standard "restricted". On OpenShift the chart sets no user or group.
podSecurityContext: {}
# The same for both containers.
securityContext: {}

podAnnotations: {}
nodeSelector: {}
# The chart adds two, by which a pod leaves a node 5 s after it became NotReady. Yours for the same taints win.
tolerations: []
priorityClassName: system-cluster-critical
