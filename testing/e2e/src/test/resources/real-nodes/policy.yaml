apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: store}
spec:
  enforcement: Enforce
  selector: {matchLabels: {app: store}}
  roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]
