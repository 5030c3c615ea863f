# OpenEBS ZFS: one copy; its node ids may differ from the names of the Nodes.
name: openebs-zfs
drivers: [zfs.csi.openebs.io]
join: {by: VolumeHandle}
copies:
  resource: {group: zfs.openebs.io, version: v1, plural: zfsvolumes, kind: ZFSVolume, namespaced: true}
  key: metadata.name
  node: spec.ownerNodeID
  nodeLabel: openebs.io/nodeid
  states:
  - state: Leaving
    when: [{path: metadata.deletionTimestamp, is: NotEmpty}]
  - state: Current
    when: [{path: status.state, in: [Ready]}]
  - state: Stale
    when: [{path: status.state, in: [Failed]}]
  deleted: [{path: metadata.deletionTimestamp, is: NotEmpty}]
  usable: One
