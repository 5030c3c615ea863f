apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: two, namespace: db}
spec:
  selector: {matchLabels: {app: two}}
  roles: [{replication: {factor: 2}, survive: [{lose: {node: 1}}]}]
