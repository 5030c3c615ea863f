# Longhorn. A replica is good when it is not being deleted, never failed since it was last healthy, and is active
# (longhorn-manager, datastore/longhorn.go, IsAvailableHealthyReplica). Any good replica serves the volume.
name: longhorn
drivers: [driver.longhorn.io]
join: {by: VolumeHandle}
copies:
  resource: {group: longhorn.io, version: v1beta2, plural: replicas, kind: Replica, namespaced: true}
  key: spec.volumeName
  node: spec.nodeID
  states:
  - state: Leaving
    when: [{path: metadata.deletionTimestamp, is: NotEmpty}]
  - state: Stale
    when: [{path: spec.failedAt, is: NotEmpty}]
  - state: Rebuilding
    when: [{path: spec.healthyAt, in: [""]}]
  - state: Stale
    when: [{path: spec.active, in: ["false"]}]
  - state: Leaving
    when: [{path: spec.evictionRequested, in: ["true"]}]
  - state: Current
    when:
    - {path: spec.failedAt, is: Empty}
    - {path: spec.healthyAt, is: NotEmpty}
    - {path: spec.active, in: ["true"]}
  usable: One
  # healthyAt is empty until the first attachment.
  unused: Rebuilding
  # Longhorn 1.11.0 named every node there.
  affinity: none
volume:
  resource: {group: longhorn.io, version: v1beta2, plural: volumes, kind: Volume, namespaced: true}
  key: metadata.name
  wanted: spec.numberOfReplicas
  # The shards of a sharded volume lie on many nodes, none of which has it all.
  opaque: [{path: spec.dataLayout.type, in: [sharded]}]
nodes:
  resource: {group: longhorn.io, version: v1beta2, plural: nodes, kind: Node, namespaced: true}
  node: metadata.name
  down: [{path: "status.conditions[type=Ready].status", in: ["False"]}]
# One on each node, without a DaemonSet. It runs the replicas there, and the engines of the volumes that are attached there.
pods:
  namespace: longhorn-system
  prefix: instance-manager-
  # The default is block-if-contains-last-replica. With the others Longhorn moves or stops the last copy itself.
  lifts:
    needs: [OtherCopies]
    always:
      resource: {group: longhorn.io, version: v1beta2, plural: settings, kind: Setting, namespaced: true}
      when:
      - {path: metadata.name, in: [node-drain-policy]}
      - {path: value, in: [always-allow, allow-if-replica-is-stopped, block-for-eviction, block-for-eviction-if-contains-last-replica]}
# The default is do-nothing (longhorn-manager, types/setting.go).
failover:
  advice: >-
    By default Longhorn does not delete such pods either. It deletes those of StatefulSets and Deployments if you set
    its setting node-down-pod-deletion-policy to delete-both-statefulset-and-deployment-pod.
  resource: {group: longhorn.io, version: v1beta2, plural: settings, kind: Setting, namespaced: true}
  deletes:
  - owner: StatefulSet
    when:
    - {path: metadata.name, in: [node-down-pod-deletion-policy]}
    - {path: value, in: [delete-statefulset-pod, delete-both-statefulset-and-deployment-pod]}
  - owner: ReplicaSet
    when:
    - {path: metadata.name, in: [node-down-pod-deletion-policy]}
    - {path: value, in: [delete-deployment-pod, delete-both-statefulset-and-deployment-pod]}
