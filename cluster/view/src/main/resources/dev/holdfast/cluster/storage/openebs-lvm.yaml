# OpenEBS LVM: one copy.
name: openebs-lvm
drivers: [local.csi.openebs.io]
join: {by: VolumeHandle}
copies:
  resource: {group: local.openebs.io, version: v1alpha1, plural: lvmvolumes, kind: LVMVolume, namespaced: true}
  key: metadata.name
  node: spec.ownerNodeID
  nodeLabel: openebs.io/nodename
  states:
  - state: Leaving
    when: [{path: metadata.deletionTimestamp, is: NotEmpty}]
  - state: Current
    when: [{path: status.state, in: [Ready]}]
  - state: Stale
    when: [{path: status.state, in: [Failed]}]
  deleted: [{path: metadata.deletionTimestamp, is: NotEmpty}]
  usable: One
