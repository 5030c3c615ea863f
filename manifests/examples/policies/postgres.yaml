# PostgreSQL (CloudNativePG)
apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata: {name: postgres-pay, namespace: db}
spec:
  selector: {matchLabels: {cnpg.io/cluster: pay, cnpg.io/podRole: instance}}
  roles:
  # Read from Cluster db/pay: instances: 3, standbys that a write waits for: 1.
  - name: postgres
    initializers: {matchLabels: {cnpg.io/cluster: pay}}
    replication: {factor: 3}
    quorum: {read: 2, write: 2}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
