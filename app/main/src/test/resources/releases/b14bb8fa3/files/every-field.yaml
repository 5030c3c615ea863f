apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: every-field, namespace: db}
spec:
  enforcement: Enforce
  selector: {matchLabels: {app: every-field}}
  domains: [{name: zone, key: topology.kubernetes.io/zone, values: [a, b, c]}]
  operators: [{namespace: operators, name: operator}]
  routing: true
  moveBack: {after: 30s, maxPerHour: 6}
  roles:
  - replication: {factor: 3}
    survive: [{lose: {zone: 1}}, {lose: {zone: 2}, mayFail: true}]
    uncertain: {as: WorstCase, because: some data has more copies}
    reports: Additional
    enforcement: Warn
