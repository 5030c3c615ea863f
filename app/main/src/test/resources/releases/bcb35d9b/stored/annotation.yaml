apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: ring, namespace: db}
spec:
  enforcement: Enforce
  selector: {matchLabels: {app: ring}}
  roles:
  - replication: {by: Annotation, annotation: example.org/sets, factor: 3}
    survive: [{lose: {zone: 1}}]
