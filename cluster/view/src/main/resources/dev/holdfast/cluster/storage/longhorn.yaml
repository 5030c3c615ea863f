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
  - state: Current
    when:
    - {path: spec.failedAt, is: Empty}
    - {path: spec.healthyAt, is: NotEmpty}
    - {path: spec.active, in: ["true"]}
  # It takes writes until another replica has replaced it.
  moving: [{path: spec.evictionRequested, in: ["true"]}]
  # A stopped replica keeps healthyAt although its disk is lost.
  disk: spec.diskID
  # A rebuild sets both, and each attachment the second.
  since: [spec.healthyAt, spec.lastHealthyAt]
  filled: spec.healthyAt
  id: "{metadata.name}/{spec.diskID|none}"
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
  pinned: [{path: spec.dataLocality, in: [strict-local]}]
  followsPod: {when: [{path: spec.dataLocality, in: [best-effort]}], size: spec.size}
  # The volume is attached where its share manager runs. A migratable one is a block device, and has none.
  share:
    when: [{path: spec.accessMode, in: [rwx]}]
    except: [{path: spec.migratable, in: ["true"]}]
    node: status.currentNodeID
  attachedTo: status.currentNodeID
  # Longhorn makes no Replica that no disk would take (replenishReplicas). A degraded volume is not Scheduled either, but it was attached.
  unplaced:
    when: [{path: "status.conditions[type=Scheduled].status", in: ["False"]}]
    except:
    - {path: status.currentNodeID, is: NotEmpty}
    - {path: status.lastDegradedAt, is: NotEmpty}
    - {path: status.actualSize, notIn: ["0"]}
  # A live upgrade of a v2 instance manager takes its Replicas out of their engines, and leaves failedAt empty (1.13.1, volume_controller.go).
  degraded: [{path: status.robustness, in: [degraded]}]
  deleted: [{path: metadata.deletionTimestamp, is: NotEmpty}]
nodes:
  resource: {group: longhorn.io, version: v1beta2, plural: nodes, kind: Node, namespaced: true}
  node: metadata.name
  down: [{path: "status.conditions[type=Ready].status", in: ["False"]}]
  closed: [{path: spec.allowScheduling, in: ["false"]}]
  # A copy on a disk that its node no longer lists is DiskFailed, too.
  disks:
    items: status.diskStatus
    id: diskUUID
    states:
    # Nobody has looked at the disk.
    - state: Unknown
      when: [{path: "conditions[type=Ready].reason", in: [NodeNotReady, DiskServiceUnreachable]}]
    # A block disk is read through the instance manager, which a drained node lacks.
    - state: Unknown
      when: [{path: "conditions[type=Ready].reason", in: [NoDiskInfo]}, {path: diskType, in: [block]}]
    - state: DiskFailed
      when: [{path: "conditions[type=Ready].status", in: ["False"]}]
    - state: Unknown
      when: [{path: "conditions[type=Ready].status", notIn: ["True"]}]
    - state: Unknown
      when: [{path: "conditions[type=Ready].status", is: Absent}]
    changed: [{path: "conditions[type=Ready].reason", in: [DiskFilesystemChanged]}]
    room:
      specs: spec.disks
      closed: [{path: allowScheduling, in: ["false"]}]
      booked: [{path: "conditions[type=Schedulable].reason", in: [DiskPressure]}]
      free: storageAvailable
      size: storageMaximum
      # Whether a disk has room for one more replica takes more than a profile can say: see LonghornClass. All of this must hold:
      # - The node and the disk have the tags of the volume's nodeSelector and diskSelector, or of its StorageClass if a dump lacks them.
      # - The disk has the type that the volume's data engine needs.
      # - The existing, arriving and new replicas fit within storage-over-provisioning-percentage of the unreserved space.
      # - After adding the volume's data, more than storage-minimal-available-percentage of the disk stays free.
# One on each node, without a DaemonSet. It runs the replicas there, and the engines of the volumes that are attached there.
pods:
  namespace: longhorn-system
  prefix: instance-manager-
  # The default is block-if-contains-last-replica. See canDeleteInstanceManagerPDB in longhorn-manager.
  lifts:
    needs: [OtherCopies]
    always:
      resource: {group: longhorn.io, version: v1beta2, plural: settings, kind: Setting, namespaced: true}
      when:
      - {path: metadata.name, in: [node-drain-policy]}
      - {path: value, in: [always-allow]}
    detached:
      called: "Longhorn's node-drain-policy: allow-if-replica-is-stopped"
      resource: {group: longhorn.io, version: v1beta2, plural: settings, kind: Setting, namespaced: true}
      when:
      - {path: metadata.name, in: [node-drain-policy]}
      - {path: value, in: [allow-if-replica-is-stopped]}
    pinned:
      resource: {group: longhorn.io, version: v1beta2, plural: settings, kind: Setting, namespaced: true}
      when:
      - {path: metadata.name, in: [skip-strict-local-volume-eviction-on-node-drain]}
      - {path: value, in: ["true"]}
    # See handleNodeCordoned in longhorn-manager.
    manual:
      resource: {group: longhorn.io, version: v1beta2, plural: settings, kind: Setting, namespaced: true}
      when:
      - {path: metadata.name, in: [detach-manually-attached-volumes-when-cordoned]}
      - {path: value, in: ["true"]}
  moves:
    resource: {group: longhorn.io, version: v1beta2, plural: settings, kind: Setting, namespaced: true}
    when:
    - {path: metadata.name, in: [node-drain-policy]}
    - {path: value, in: [block-for-eviction, block-for-eviction-if-contains-last-replica]}
  movesAll:
    resource: {group: longhorn.io, version: v1beta2, plural: settings, kind: Setting, namespaced: true}
    when:
    - {path: metadata.name, in: [node-drain-policy]}
    - {path: value, in: [block-for-eviction]}
    called: Longhorn's setting node-drain-policy=block-for-eviction
rebuilds:
  detached:
    resource: {group: longhorn.io, version: v1beta2, plural: settings, kind: Setting, namespaced: true}
    when:
    - {path: metadata.name, in: [offline-replica-rebuilding]}
    - {path: value, startsWith: ["true", '{"v1":"true"']}
    volumeOn: [{path: spec.offlineRebuilding, in: [enabled]}]
    volumeOff: [{path: spec.offlineRebuilding, in: [disabled]}]
  advice: switch on Longhorn's setting offline-replica-rebuilding
  delay: lower Longhorn's setting replica-replenishment-wait-interval (600 s by default)
  # replenishReplicas then makes Replicas only for a volume that has none. Evictions need it, too.
  never:
    resource: {group: longhorn.io, version: v1beta2, plural: settings, kind: Setting, namespaced: true}
    when:
    - {path: metadata.name, in: [concurrent-replica-rebuild-per-node-limit]}
    - {path: value, in: ["0"]}
    called: Longhorn's setting concurrent-replica-rebuild-per-node-limit=0
  sameNode:
    resource: {group: longhorn.io, version: v1beta2, plural: settings, kind: Setting, namespaced: true}
    when:
    - {path: metadata.name, in: [replica-soft-anti-affinity]}
    - {path: value, in: ["true"]}
    volumeOn: [{path: spec.replicaSoftAntiAffinity, in: [enabled]}]
    volumeOff: [{path: spec.replicaSoftAntiAffinity, in: [disabled]}]
  # A disk that is booked and not full takes a failed replica back (isFailedReplicaReusable).
  leastFree:
    setting:
      resource: {group: longhorn.io, version: v1beta2, plural: settings, kind: Setting, namespaced: true}
      when:
      - {path: metadata.name, in: [storage-minimal-available-percentage]}
    percent: value
    otherwise: 25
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
