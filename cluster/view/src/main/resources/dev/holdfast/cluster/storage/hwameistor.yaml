# HwameiStor: LVM volumes, replicated by DRBD where there are two.
name: hwameistor
drivers: [lvm.hwameistor.io]
namespaces: [hwameistor]
join: {by: VolumeHandle}
copies:
  resource: {group: hwameistor.io, version: v1alpha1, plural: localvolumereplicas, kind: LocalVolumeReplica, namespaced: false}
  key: spec.volumeName
  node: spec.nodeName
  states:
  - state: Leaving
    when: [{path: metadata.deletionTimestamp, is: NotEmpty}]
  - state: Leaving
    when: [{path: spec.delete, in: ["true"]}]
  - state: Leaving
    when: [{path: status.state, in: [ToBeDeleted, Deleted]}]
  - state: Stale
    when: [{path: status.haState.state, in: [Inconsistent, Down]}]
  - state: Rebuilding
    when: [{path: status.haState.state, in: [Up]}]
  - state: Rebuilding
    when:
    - {path: status.state, in: [Ready]}
    - {path: status.synced, is: Absent}
  - state: Rebuilding
    when:
    - {path: status.state, in: [Ready]}
    - {path: status.synced, in: ["false"]}
  - state: Current
    alone: true
    when:
    - {path: status.state, in: [Ready]}
    - {path: status.synced, in: ["true"]}
    - {path: status.haState, is: Empty}
  - state: Current
    when:
    - {path: status.state, in: [Ready]}
    - {path: status.synced, in: ["true"]}
    - {path: status.haState.state, in: [Consistent]}
  - state: Stale
    when: [{path: status.state, in: [NotReady, Invalid]}]
  usable: One
volume:
  resource: {group: hwameistor.io, version: v1alpha1, plural: localvolumes, kind: LocalVolume, namespaced: false}
  key: metadata.name
  wanted: spec.replicaNumber
  # Its CSI controller attaches a volume only on a node with a synced copy, and no copy moves by itself.
  pinned: [{path: spec.replicaNumber, is: Present}]
  deleted: [{path: spec.delete, in: ["true"]}]
nodes:
  resource: {group: hwameistor.io, version: v1alpha1, plural: localstoragenodes, kind: LocalStorageNode, namespaced: false}
  node: metadata.name
  down: [{path: status.state, in: [Offline]}]
