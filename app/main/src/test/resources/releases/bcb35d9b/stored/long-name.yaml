apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: a-policy-whose-name-is-longer-than-the-value-of-a-lab.el-may-be.example.org, namespace: db}
spec:
  enforcement: Enforce
  selector: {matchLabels: {app: long}}
  roles:
  - replication: {factor: 3}
    survive: [{lose: {zone: 1}}]
