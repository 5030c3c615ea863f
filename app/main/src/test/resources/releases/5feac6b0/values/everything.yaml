replicas: 3
image: {repository: registry.example/holdfast, tag: "1", pullPolicy: Always}
imagePullSecrets: [{name: pull}]
failurePolicy: Ignore
config: {leader: {nominate: true}}
files: {acme.yaml: "name: acme"}
secretFiles: storage-tokens
resources: {requests: {cpu: 1, memory: 1Gi}, limits: {memory: 1Gi}}
scheduler:
  enabled: true
  image: {repository: registry.example/kube-scheduler, tag: v1.35.0}
  resources: {requests: {cpu: 200m, memory: 512Mi}, limits: {memory: 2Gi}}
certificates: {secretName: own-tls, issuerRef: {kind: ClusterIssuer, name: own}}
page: {service: true}
crds: {enabled: false}
networkPolicy: {enabled: true, metricsFrom: [{namespaceSelector: {matchLabels: {team: monitoring}}}]}
monitoring: {serviceMonitor: true, rules: true, dashboard: true, labels: {release: prometheus}}
podAnnotations: {example.com/team: storage}
nodeSelector: {pool: system}
tolerations: [{key: system, operator: Exists}]
priorityClassName: high
