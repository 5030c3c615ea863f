apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  annotations: {holdfast.dev/database: PostgreSQL (CloudNativePG), holdfast.dev/owners: clusters.postgresql.cnpg.io/cluster-example, holdfast.dev/spec-digest: 82017b36cc53b0da}
  creationTimestamp: '2026-12-26T20:32:41Z'
  generation: 4
  labels: {holdfast.dev/generated: 'true'}
  name: postgres-cluster-example
  namespace: p1
  resourceVersion: '10915'
  uid: 1d79b8b2-cd04-4770-95df-ba5eb5c8d174
spec:
  enforcement: Enforce
  expose: false
  maxWait: 10m
  roles:
  - initializers:
      matchLabels: {cnpg.io/cluster: cluster-example}
    name: postgres
    quorum: {acks: 1, read: One, write: One}
    replication: {external: 0, factor: 3, unitsPerMember: 1}
    survive:
    - lose: {zone: 1}
    - lose: {node: 1}
  selector:
    matchLabels: {cnpg.io/cluster: cluster-example, cnpg.io/podRole: instance}
status: {}
