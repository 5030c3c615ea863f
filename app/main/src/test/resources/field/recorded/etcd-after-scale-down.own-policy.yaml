apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: store, namespace: s2}
spec:
  selector: {matchLabels: {app: db}}
  roles:
  - replication: {factor: 5}
    survive: [{lose: {zone: 1}}]
