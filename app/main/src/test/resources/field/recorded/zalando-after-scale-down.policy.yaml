apiVersion: holdfast.dev/v1alpha1
kind: DataPlacementPolicy
metadata:
  annotations: {holdfast.dev/assumed: 'A standby takes over when the primary fails. Replication is asynchronous, so the last writes can be lost then. If it is synchronous, set quorum. The members that a
      scale-down removed have left the database. Their claims are still there.', holdfast.dev/assumed-roles: postgres, holdfast.dev/database: PostgreSQL (Zalando), holdfast.dev/owners: 'postgresqls.acid.zalan.do/acid-minimal-cluster,statefulsets.apps/acid-minimal-cluster',
    holdfast.dev/spec-digest: b5ab8d0ade2ec9b7}
  creationTimestamp: '2026-12-26T21:07:28Z'
  generation: 3
  labels: {holdfast.dev/generated: 'true'}
  name: postgres-zalando-acid-minimal-cluster
  namespace: z1
  resourceVersion: '30810'
  uid: 949afb9f-c9a9-4a0f-a216-5fb17c059353
spec:
  enforcement: Enforce
  expose: false
  maxWait: 10m
  roles:
  - name: postgres
    quorum: {acks: 1, read: One, write: One}
    replication: {external: 0, factor: 2, unitsPerMember: 1}
    survive:
    - lose: {zone: 1}
    - lose: {node: 1}
  selector:
    matchLabels: {application: spilo, cluster-name: acid-minimal-cluster}
status: {}
