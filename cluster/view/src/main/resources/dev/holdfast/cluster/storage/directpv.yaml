# DirectPV: one copy, on the node of its drive.
name: directpv
drivers: [directpv-min-io]
join: {by: VolumeHandle}
copies:
  resource: {group: directpv.min.io, version: v1beta1, plural: directpvvolumes, kind: DirectPVVolume, namespaced: false}
  key: metadata.name
  node: "metadata.labels['directpv.min.io/node']"
  states:
  - state: Leaving
    when: [{path: metadata.deletionTimestamp, is: NotEmpty}]
  - state: Stale
    when: [{path: "status.conditions[type=Lost].status", in: ["True"]}]
  - state: Current
    when: [{path: status.status, in: [Ready]}]
  deleted: [{path: metadata.deletionTimestamp, is: NotEmpty}]
  usable: One
