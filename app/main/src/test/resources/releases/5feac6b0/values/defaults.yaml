# Instances of Holdfast. One of them writes to the cluster, all of them answer.
replicas: 2

image:
  # Where you pushed the image: there is no published one.
  repository: holdfast
  # The chart's appVersion when empty.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# While no instance answers. Fail: new pods of policies wait. Ignore: they start without Holdfast. Pods without a policy never wait.
failurePolicy: Fail

# Further configuration of `holdfast serve`. It wins over what the chart sets.
config: {}
# Files that this configuration names, for example profiles of storage systems: NAME: TEXT is the file /etc/holdfast/NAME.
files: {}
# A Secret whose keys are files in /etc/holdfast/secret, for example tokens of storage systems.
secretFiles: ""

resources:
  requests: {cpu: 250m, memory: 512Mi}
  limits: {memory: 512Mi}

scheduler:
  # false: you use a kube-scheduler of your own, which calls Holdfast over mutual TLS.
  enabled: true
  image:
    repository: registry.k8s.io/kube-scheduler
    # The version of the cluster when empty.
    tag: ""
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 1Gi}

# Holdfast makes and renews its certificates itself, unless one of these is set.
certificates:
  # A Secret with tls.crt, tls.key and ca.crt.
  secretName: ""
  # An issuer of cert-manager, for example {kind: ClusterIssuer, name: internal}.
  issuerRef: {}

page:
  # true: pods of the cluster reach the page and the dry-run API at https://holdfast.NAMESPACE.svc:9445.
  # false: you reach them with kubectl port-forward.
  service: false

crds:
  # false: you install the CustomResourceDefinition yourself.
  enabled: true

networkPolicy:
  enabled: true
  # Who may read metrics, as peers of a NetworkPolicy. Everybody when empty.
  metricsFrom: []

# For the Prometheus operator and Grafana.
monitoring:
  serviceMonitor: false
  rules: false
  dashboard: false
  # Labels of these objects, for example {release: kube-prometheus-stack}.
  labels: {}

podAnnotations: {}
nodeSelector: {}
tolerations: []
priorityClassName: system-cluster-critical
