apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  kind: DataPlacementPolicy
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"holdfast.dev/v1alpha1","kind":"DataPlacementPolicy","metadata":{"annotations":{},"name":"cassandra","namespace":"default"},"spec":{"enforcement":"Enforce","moveBack":{"after":"15s"},"roles":[{"replication":{"by":"Any","factor":3,"rack":{"domain":"zone"}},"survive":[{"lose":{"zone":1}}]}],"selector":{"matchLabels":{"app":"cassandra"}}}}
    creationTimestamp: "2027-01-09T20:18:51Z"
    generation: 1
    name: cassandra
    namespace: default
    resourceVersion: "1438"
    uid: 20c1f284-206d-4059-b921-f2d02bc8cc38
  spec:
    enforcement: Enforce
    expose: false
    maxWait: 10m
    moveBack:
      after: 15s
      maxPerHour: 12
    roles:
    - name: members
      replication:
        by: Any
        external: 0
        factor: 3
        rack:
          domain: zone
        unitsPerMember: 1
      survive:
      - lose:
          zone: 1
    selector:
      matchLabels:
        app: cassandra
  status:
    checkedAt: "2027-01-09T20:19:26Z"
    conditions:
    - lastTransitionTime: "2027-01-09T20:19:26Z"
      message: survives the loss of any 1 zone
      observedGeneration: 1
      reason: GoalsHold
      status: "True"
      type: Safe
    - lastTransitionTime: "2027-01-09T20:19:26Z"
      message: all data can be read and written
      observedGeneration: 1
      reason: Serving
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-09T20:18:53Z"
      message: ""
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-09T20:19:00Z"
      message: ""
      observedGeneration: 1
      reason: HookInPlace
      status: "True"
      type: AdmissionReady
    - lastTransitionTime: "2027-01-09T20:18:53Z"
      message: ""
      observedGeneration: 1
      reason: AllPrepared
      status: "True"
      type: MembersPrepared
    - lastTransitionTime: "2027-01-09T20:19:00Z"
      message: ""
      observedGeneration: 1
      reason: InEffect
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T20:19:26Z"
      message: no goal is known to fail
      observedGeneration: 1
      reason: NothingToMove
      status: "False"
      type: MovingBack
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
      matched: 6
      name: members
      ready: 6
    safe: "yes"
    state: hold
    why: survives the loss of any 1 zone
- apiVersion: holdfast.dev/v1alpha1
  kind: DataPlacementPolicy
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"holdfast.dev/v1alpha1","kind":"DataPlacementPolicy","metadata":{"annotations":{},"name":"postgres","namespace":"default"},"spec":{"enforcement":"Enforce","moveBack":{"after":"15s"},"roles":[{"replication":{"factor":3},"survive":[{"lose":{"zone":1}}]}],"selector":{"matchLabels":{"app":"postgres"}}}}
    creationTimestamp: "2027-01-09T20:18:50Z"
    generation: 1
    name: postgres
    namespace: default
    resourceVersion: "1561"
    uid: 0f31b7f0-bc89-40f5-9afe-79c668edd7ab
  spec:
    enforcement: Enforce
    expose: false
    maxWait: 10m
    moveBack:
      after: 15s
      maxPerHour: 12
    roles:
    - name: members
      replication:
        external: 0
        factor: 3
        unitsPerMember: 1
      survive:
      - lose:
          zone: 1
    selector:
      matchLabels:
        app: postgres
  status:
    checkedAt: "2027-01-09T20:19:37Z"
    conditions:
    - lastTransitionTime: "2027-01-09T20:19:37Z"
      message: survives the loss of any 1 zone
      observedGeneration: 1
      reason: GoalsHold
      status: "True"
      type: Safe
    - lastTransitionTime: "2027-01-09T20:19:31Z"
      message: all data can be read and written
      observedGeneration: 1
      reason: Serving
      status: "True"
      type: Available
    - lastTransitionTime: "2027-01-09T20:18:56Z"
      message: ""
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-09T20:18:59Z"
      message: ""
      observedGeneration: 1
      reason: HookInPlace
      status: "True"
      type: AdmissionReady
    - lastTransitionTime: "2027-01-09T20:18:56Z"
      message: ""
      observedGeneration: 1
      reason: AllPrepared
      status: "True"
      type: MembersPrepared
    - lastTransitionTime: "2027-01-09T20:18:59Z"
      message: ""
      observedGeneration: 1
      reason: InEffect
      status: "True"
      type: Ready
    - lastTransitionTime: "2027-01-09T20:19:37Z"
      message: no goal is known to fail
      observedGeneration: 1
      reason: NothingToMove
      status: "False"
      type: MovingBack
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
      matched: 3
      name: members
      ready: 3
    safe: "yes"
    state: hold
    why: survives the loss of any 1 zone
kind: List
metadata:
  resourceVersion: ""
