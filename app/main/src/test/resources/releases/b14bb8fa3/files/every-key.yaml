extender:
  listen: {host: 127.0.0.1, port: 9446, tls: {certificate: tls.crt, key: tls.key, clientCa: ca.crt}}
  failurePolicy: Ignore
  schedulers: [own-scheduler]
  limits: {bodyBytes: 4194304, inFlight: 64, connections: 64, bodyTime: 30s, firstRequest: 10s, idle: 2m, deadline: 1600ms}
probes: {host: 127.0.0.1, port: 9440, tls: {certificate: tls.crt, key: tls.key}}
metrics: {port: 9444, anonymous: false, tls: {certificate: tls.crt, key: tls.key}}
source:
  state: [state.yaml]
  kubeconfig: kubeconfig
  profiles: [profile.yaml]
  podSelector: example.org/database
  staleAfter: 30s
  lostAfter: 5m
  storage:
  - profile: linstor
    url: https://linstor.example:3371
    token: token
    tls: {ca: ca.crt, certificate: tls.crt, key: tls.key}
    poll: 15s
    timeout: 10s
    staleAfter: 1m
    lostAfter: 5m
    bodyBytes: 67108864
drain: {grace: 0s, limit: 20s}
warmUp: {requests: 300, limit: 5s}
protect: Warn
locality: Preferred
leader:
  elect: true
  lease: holdfast
  namespace: holdfast
  deployment: holdfast
  keepApart: false
  markForAutoscalers: true
  nominate: true
  nominationLimit: 30s
  zones: [a, b, c]
  placeholders: {enabled: true, limit: 5, image: "registry.example/pause:1", priorityClass: holdfast-placeholder}
dryRun: {listen: {host: 127.0.0.1, port: 9445, tls: {certificate: tls.crt, key: tls.key}}, limits: {deadline: 10s}}
admission:
  listen: {host: 0.0.0.0, port: 10250, tls: {certificate: tls.crt, key: tls.key}}
  caBundle: ca.crt
  limits: {deadline: 4s}
  failurePolicy: Ignore
  schedulerName: holdfast-scheduler
  schedulerAliases: [stork]
  replaceSchedulers: [default-scheduler]
  schedulerLease: holdfast-scheduler
  schedulerConfig: scheduler.yaml
  refuseDescheduling: true
  operators: [{namespace: operators, name: operator}]
  service: {name: holdfast, port: 443}
  url: https://holdfast.example:10250
certificates: {secret: holdfast-ca, names: [holdfast.example], extender: false, longLived: true}
