apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: pattern, namespace: db}
spec:
  selector: {matchLabels: {numbered: "yes"}}
  roles:
  - replication: {by: Pattern, pattern: '^([a-z]{4})-[0-9]{1,3}$', factor: 6}
    survive: [{lose: {node: 1}}]
