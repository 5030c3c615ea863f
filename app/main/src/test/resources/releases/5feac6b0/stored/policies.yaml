apiVersion: v1
items:
- apiVersion: holdfast.dev/v1alpha1
  kind: DataPlacementPolicy
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"holdfast.dev/v1alpha1","kind":"DataPlacementPolicy","metadata":{"annotations":{},"name":"cassandra","namespace":"default"},"spec":{"enforcement":"Enforce","roles":[{"replication":{"by":"Any","factor":3,"rack":{"domain":"zone"}},"survive":[{"lose":{"zone":1}}]}],"selector":{"matchLabels":{"app":"cassandra"}}}}
    creationTimestamp: "2026-12-26T02:58:12Z"
    generation: 1
    name: cassandra
    namespace: default
    resourceVersion: "706"
    uid: 2c9d3551-a650-43ae-9b1d-4e4c2e2e890f
  spec:
    enforcement: Enforce
    expose: false
    maxWait: 10m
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
    checkedAt: "2026-12-26T02:58:25Z"
    conditions:
    - lastTransitionTime: "2026-12-26T02:58:25Z"
      message: survives the loss of any 1 zone
      observedGeneration: 1
      reason: GoalsHold
      status: "True"
      type: Safe
    - lastTransitionTime: "2026-12-26T02:58:16Z"
      message: ""
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T02:58:16Z"
      message: ""
      observedGeneration: 1
      reason: HookInPlace
      status: "True"
      type: AdmissionReady
    - lastTransitionTime: "2026-12-26T02:58:16Z"
      message: ""
      observedGeneration: 1
      reason: AllPrepared
      status: "True"
      type: MembersPrepared
    members: 6/6
    observedGeneration: 1
    roles:
    - expected: 6
      exposure:
        failing: 0
        nodesToLoseData: 3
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
    safe: "yes"
    state: hold
    why: survives the loss of any 1 zone
- apiVersion: holdfast.dev/v1alpha1
  kind: DataPlacementPolicy
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"holdfast.dev/v1alpha1","kind":"DataPlacementPolicy","metadata":{"annotations":{},"name":"postgres","namespace":"default"},"spec":{"enforcement":"Enforce","roles":[{"replication":{"factor":3},"survive":[{"lose":{"zone":1}}]}],"selector":{"matchLabels":{"app":"postgres"}}}}
    creationTimestamp: "2026-12-26T02:58:11Z"
    generation: 1
    name: postgres
    namespace: default
    resourceVersion: "663"
    uid: d760e1df-1fb6-4db7-a702-64b4ba87b5d7
  spec:
    enforcement: Enforce
    expose: false
    maxWait: 10m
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
    checkedAt: "2026-12-26T02:58:20Z"
    conditions:
    - lastTransitionTime: "2026-12-26T02:58:20Z"
      message: survives the loss of any 1 zone
      observedGeneration: 1
      reason: GoalsHold
      status: "True"
      type: Safe
    - lastTransitionTime: "2026-12-26T02:58:16Z"
      message: ""
      observedGeneration: 1
      reason: Valid
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T02:58:16Z"
      message: ""
      observedGeneration: 1
      reason: HookInPlace
      status: "True"
      type: AdmissionReady
    - lastTransitionTime: "2026-12-26T02:58:16Z"
      message: ""
      observedGeneration: 1
      reason: AllPrepared
      status: "True"
      type: MembersPrepared
    members: 3/3
    observedGeneration: 1
    roles:
    - expected: 3
      exposure:
        failing: 0
        nodesToLoseData: 3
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
    safe: "yes"
    state: hold
    why: survives the loss of any 1 zone
kind: List
metadata:
  resourceVersion: ""
