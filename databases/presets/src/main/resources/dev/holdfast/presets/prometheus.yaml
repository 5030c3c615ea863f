name: prometheus
database: Prometheus (Prometheus Operator)
each: [operator.prometheus.io/name]
selector:
  matchLabels: {app.kubernetes.io/name: prometheus}
resource: {group: monitoring.coreos.com, kind: Prometheus, plural: prometheuses, name: <operator.prometheus.io/name>}
# The operator passes the retention as an argument up to Prometheus 3.10, and else in a configuration file, which wins
# (prometheus-operator 0.93, pkg/prometheus/server/statefulset.go and promcfg.go; Prometheus, cmd/prometheus/main.go).
values:
- {name: flag, from: [{argument: '--storage\.tsdb\.retention(?:\.time)?[= ](\S+)'}]}
- {name: ignoresFile, from: [{image: '(?:^|/)prometheus:v?(2|3\.(?:\d|10))\.'}]}
- {name: declared, from: [{path: spec.retention}]}
- {name: size, from: [{path: spec.retentionSize, unset: none}]}
- name: keeps
  from:
  - {when: ignoresFile is known or declared is unknown or declared is flag, value: flag}
  - {when: flag is unknown, value: declared}
  - {when: flag is unknown and size is 'none', value: "'24h'"}
# Nothing replicates the local storage, so each replica has only what it has scraped (Prometheus docs/storage.md).
unfilled: 'true'
dataDirectories: [/prometheus]
retention: keeps
writes: {independent: 'true'}
roles:
- role:
    name: shards
    replication: {by: Labels, labels: [operator.prometheus.io/shard], factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - from:
    - when: volumes is 0
      says: >-
        no PVC, an eviction deletes the pod's metrics. To keep them, set spec.storage of the Prometheus.
        If they may be lost, add the annotation holdfast.dev/data=none to its spec.podMetadata
