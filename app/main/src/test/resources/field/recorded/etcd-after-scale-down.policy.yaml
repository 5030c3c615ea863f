apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  annotations: {holdfast.dev/assumed: 'A majority elects the leader, and all members vote. The members that a scale-down removed have left the database. Their claims are still there.', holdfast.dev/assumed-roles: etcd,
    holdfast.dev/database: 'etcd, as its image tells', holdfast.dev/owners: statefulsets.apps/store, holdfast.dev/spec-digest: 45bb97a607d43118}
  creationTimestamp: '2026-12-26T21:18:47Z'
  generation: 2
  labels: {holdfast.dev/generated: 'true'}
  name: etcd-image-store
  namespace: s2
  resourceVersion: '33672'
  uid: 4474ddf0-09d7-4b6a-9351-14b15ebe6115
spec:
  enforcement: Enforce
  expose: false
  maxWait: 10m
  roles:
  - name: etcd
    replication: {external: 0, factor: 3, unitsPerMember: 1}
    survive:
    - lose: {zone: 1}
    - lose: {node: 1}
  selector:
    matchLabels: {app: db}
status: {}
