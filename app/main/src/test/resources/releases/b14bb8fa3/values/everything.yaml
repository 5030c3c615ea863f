replicas: 3
image: {repository: registry.example/holdfast, tag: "1", digest: "sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", pullPolicy: Always}
imagePullSecrets: [{name: pull}]
failurePolicy: Ignore
protect: Enforce
locality: Preferred
readConfigMaps: true
operators: [{namespace: operators, name: operator}]
config: {leader: {nominate: true}}
files: {acme.yaml: "name: acme"}
secretFiles: storage-tokens
resources: {requests: {cpu: 1, memory: 1Gi}, limits: {memory: 1Gi}}
scheduler:
  enabled: true
  image: {repository: registry.example/kube-scheduler, tag: v1.35.0, digest: "sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"}
  clientCertificates: false
  aliases: [stork]
  scoringStrategy: {type: MostAllocated}
  resources: {requests: {cpu: 200m, memory: 512Mi}, limits: {memory: 2Gi}}
certificates: {secretName: own-tls, issuerRef: {kind: ClusterIssuer, name: own}}
page: {service: true}
markForAutoscalers: true
refuseDescheduling: true
placeholders: {enabled: true, limit: 5, priority: -2, image: "registry.example/pause:1"}
reporters:
  enabled: true
  namespace: shop
  allowHostNetwork: true
  secrets: [{namespace: shop, names: [pg-login]}]
  resources: {requests: {cpu: 100m, memory: 512Mi}, limits: {memory: 512Mi}}
crds: {enabled: false}
networkPolicy: {enabled: true, metricsFrom: [{namespaceSelector: {matchLabels: {team: monitoring}}}]}
monitoring: {anonymousMetrics: true, serviceMonitor: true, rules: true, dashboard: true, runbookUrl: "https://docs.example/alerts", labels: {release: prometheus}}
hostNetwork: true
dnsPolicy: Default
ports: {hooks: 8441, scheduler: 8442, probes: 8440, metrics: 8444, page: 8445, extender: 8446}
podSecurityContext: {runAsUser: 1000}
securityContext: {readOnlyRootFilesystem: true}
podAnnotations: {example.com/team: storage}
nodeSelector: {pool: system}
tolerations: [{key: system, operator: Exists}]
priorityClassName: high
moveToCopies: {schedule: "0 3 * * *", timeZone: Europe/Berlin, resources: {limits: {memory: 1Gi}}}
logLevel: DEBUG
service: {clusterIP: 10.96.0.77}
