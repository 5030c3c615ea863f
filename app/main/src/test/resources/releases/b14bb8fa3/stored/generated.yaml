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
      holdfast.dev/members-without-claims: none
      holdfast.dev/owners: statefulsets.apps/orders-kafka-controller
      holdfast.dev/spec-digest: cadd12d400718137
      holdfast.dev/unread: configmaps
    creationTimestamp: "2027-01-09T20:20:38Z"
    generation: 1
    labels:
      holdfast.dev/generated: "true"
    name: kafka-bitnami-orders
    namespace: shop
    resourceVersion: "2202"
    uid: 701bd70c-99c3-4ab8-bf48-856ef7f23a12
  spec:
    enforcement: Enforce
    expose: false
    maxWait: 10m
    moveBack:
      after: 5m
      maxPerHour: 12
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
    checkedAt: "2027-01-09T20:20:51Z"
    conditions:
    - lastTransitionTime: "2027-01-09T20:20:38Z"
      message: 'controllers: without zone a, data cannot be read or written. Not running:
        orders-kafka-controller-2; "kubectl describe pod orders-kafka-controller-2
        -n shop" says why'
      observedGeneration: 1
      reason: GoalFails
      status: "False"
      type: Safe
    - lastTransitionTime: "2027-01-09T20:20:47Z"
      message: it is not known whether all data can be read and written
      observedGeneration: 1
      reason: NotKnown
      status: Unknown
      type: Available
    - lastTransitionTime: "2027-01-09T20:20:38Z"
      message: Holdfast needs the chart's value readConfigMaps to list and watch configmaps.
        The guard does not count what these say about health and needed databases
      observedGeneration: 1
      reason: NotWatched
      status: "True"
      type: ResourcesUnread
    - lastTransitionTime: "2027-01-09T20:20:38Z"
      message: 'HF7014: with as: BestCase no running member may be evicted; remove
        uncertain, or set enforcement: Warn'
      observedGeneration: 1
      reason: ValidWithWarnings
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-09T20:20:41Z"
      message: ""
      observedGeneration: 1
      reason: HookInPlace
      status: "True"
      type: AdmissionReady
    - lastTransitionTime: "2027-01-09T20:20:38Z"
      message: ""
      observedGeneration: 1
      reason: AllPrepared
      status: "True"
      type: MembersPrepared
    - lastTransitionTime: "2027-01-09T20:20:41Z"
      message: ""
      observedGeneration: 1
      reason: InEffect
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T20:20:41Z"
      message: orders-kafka-controller-2 has no node
      observedGeneration: 1
      reason: WaitingForMembers
      status: "True"
      type: MovingBack
    members: 3/3
    observedGeneration: 1
    ready: 2/3
    roles:
    - evidence: Declared
      expected: 3
      exposure:
        failing: 0
        nodesToLoseRead: 1
        nodesToLoseWrite: 1
        read: hold
        safe: 0
        tight: 100
        unknown: 0
        write: hold
      goals:
      - index: 0
        now:
          breakingFailure:
          - zone/a
          lost:
          - Read
          - Write
          margin: -1
          result: fail
      - index: 1
        now:
          breakingFailure:
          - node/a-1
          lost:
          - Read
          - Write
          margin: -1
          result: fail
      matched: 3
      name: controllers
      ready: 2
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
          breakingFailure:
          - zone/a
          lost:
          - Read
          - Write
          margin: -1
          result: fail
      - index: 1
        now:
          breakingFailure:
          - node/a-1
          lost:
          - Read
          - Write
          margin: -1
          result: fail
      matched: 3
      name: brokers
      ready: 2
    safe: "NO"
    state: fail
    why: 'controllers: without zone a, data cannot be read or written'
kind: List
metadata:
  resourceVersion: ""
