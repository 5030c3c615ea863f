apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  kind: DataPlacementPolicy
  metadata:
    annotations:
      holdfast.dev/assumed: 3 copies of all data, read and written at QUORUM. If a
        keyspace has another number, set factor. All keyspaces use NetworkTopologyStrategy.
      holdfast.dev/assumed-roles: cassandra
      holdfast.dev/database: Cassandra (cass-operator)
      holdfast.dev/owners: statefulsets.apps/orders
      holdfast.dev/spec-digest: f5704188f7f3ef83
    creationTimestamp: "2026-12-27T04:18:45Z"
    generation: 1
    labels:
      holdfast.dev/generated: "true"
    name: cassandra-orders-dc1
    namespace: shop
    resourceVersion: "2166"
    uid: 298590ca-8367-4b13-884c-aaad5c129ecd
  spec:
    enforcement: Enforce
    expose: false
    maxWait: 10m
    roles:
    - name: cassandra
      replication:
        by: Any
        external: 0
        factor: 3
        rack:
          domain: zone
          label: cassandra.datastax.com/rack
        unitsPerMember: 1
      survive:
      - lose:
          zone: 1
      - lose:
          node: 1
    selector:
      matchLabels:
        cassandra.datastax.com/cluster: orders
        cassandra.datastax.com/datacenter: dc1
  status:
    checkedAt: "2026-12-27T04:18:55Z"
    conditions:
    - lastTransitionTime: "2026-12-27T04:18:55Z"
      message: survives the loss of any 1 zone, or any 1 node
      observedGeneration: 1
      reason: GoalsHold
      status: "True"
      type: Safe
    - lastTransitionTime: "2026-12-27T04:18:45Z"
      message: ""
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: HookInPlace
      status: "True"
      type: AdmissionReady
    - lastTransitionTime: "2026-12-27T04:18:45Z"
      message: ""
      observedGeneration: 1
      reason: AllPrepared
      status: "True"
      type: MembersPrepared
    - lastTransitionTime: "2026-12-27T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: InEffect
      status: "True"
      type: Ready
    members: 6/6
    observedGeneration: 1
    ready: 6/6
    roles:
    - evidence: Declared
      expected: 6
      exposure:
        failing: 0
        nodesToLoseRead: 2
        nodesToLoseWrite: 2
        read: hold
        safe: 100
        tight: 0
        unknown: 0
        write: hold
      goals:
      - index: 0
        now:
          margin: 0
          result: hold
      - index: 1
        now:
          margin: 0
          result: hold
      matched: 6
      name: cassandra
      ready: 6
    safe: "yes"
    state: hold
    why: survives the loss of any 1 zone, or any 1 node
kind: List
metadata:
  resourceVersion: ""
