apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  kind: DataPlacementPolicy
  metadata:
    annotations:
      holdfast.dev/assumed: All controllers vote. At most 3 copies of each partition.
        The pods mount no ConfigMap with their settings.
      holdfast.dev/assumed-roles: controllers,brokers
      holdfast.dev/database: Kafka (Bitnami)
      holdfast.dev/owners: statefulsets.apps/orders-kafka-controller
      holdfast.dev/spec-digest: 3447ea8fe9c02d44
      holdfast.dev/unread: configmaps
    creationTimestamp: "2026-12-30T09:21:33Z"
    generation: 1
    labels:
      holdfast.dev/generated: "true"
    name: kafka-bitnami-orders
    namespace: shop
    resourceVersion: "1697"
    uid: cb4a4e88-347e-47d5-aa52-32b798b61bbe
  spec:
    enforcement: Enforce
    expose: false
    maxWait: 10m
    roles:
    - name: controllers
      replication:
        external: 0
        factor: 3
        unitsPerMember: 1
      survive:
      - after: Now
        lose:
          zone: 1
      - after: Now
        lose:
          node: 1
    - enforcement: Warn
      name: brokers
      replication:
        by: Any
        external: 0
        factor: 3
        unitsPerMember: 1
      survive:
      - after: Now
        lose:
          zone: 1
      - after: Now
        lose:
          node: 1
      uncertain:
        as: BestCase
        because: default.replication.factor was not read, and the chart's default
          is 1
    selector:
      matchExpressions:
      - key: app.kubernetes.io/component
        operator: In
        values:
        - controller-eligible
        - broker
        - kafka
      matchLabels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/name: kafka
  status:
    checkedAt: "2026-12-30T09:21:43Z"
    conditions:
    - lastTransitionTime: "2026-12-30T09:21:43Z"
      message: 'brokers: default.replication.factor was not read, and the chart''s
        default is 1'
      observedGeneration: 1
      reason: NotKnown
      status: Unknown
      type: Safe
    - lastTransitionTime: "2026-12-30T09:21:33Z"
      message: Holdfast needs the chart's value readConfigMaps to list and watch configmaps.
        The status and the guard do not count what these say about health and needed
        databases
      observedGeneration: 1
      reason: NotWatched
      status: "True"
      type: ResourcesUnread
    - lastTransitionTime: "2026-12-30T09:21:33Z"
      message: 'HF7014: with as: BestCase no running member may be evicted; remove
        uncertain, or set enforcement: Warn'
      observedGeneration: 1
      reason: ValidWithWarnings
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T09:21:36Z"
      message: ""
      observedGeneration: 1
      reason: HookInPlace
      status: "True"
      type: AdmissionReady
    - lastTransitionTime: "2026-12-30T09:21:33Z"
      message: ""
      observedGeneration: 1
      reason: AllPrepared
      status: "True"
      type: MembersPrepared
    - lastTransitionTime: "2026-12-30T09:21:36Z"
      message: ""
      observedGeneration: 1
      reason: InEffect
      status: "True"
      type: Ready
    members: 3/3
    observedGeneration: 1
    ready: 3/3
    roles:
    - evidence: Declared
      expected: 3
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
      matched: 3
      name: controllers
      ready: 3
    - evidence: Declared
      expected: 3
      exposure:
        failing: 0
        read: unknown
        safe: 0
        tight: 0
        unknown: 100
        write: unknown
      goals:
      - index: 0
        now:
          result: unknown
      - index: 1
        now:
          result: unknown
      matched: 3
      name: brokers
      ready: 3
      unknown:
      - default.replication.factor was not read, and the chart's default is 1
    safe: unknown
    state: unknown
    why: 'brokers: default.replication.factor was not read, and the chart''s default
      is 1'
kind: List
metadata:
  resourceVersion: ""
