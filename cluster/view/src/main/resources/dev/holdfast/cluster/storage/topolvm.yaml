# TopoLVM: one copy, on the node of its volume group.
name: topolvm
drivers: [topolvm.io, topolvm.cybozu.com]
join: {by: VolumeHandle}
copies:
  resource: {group: topolvm.io, version: v1, plural: logicalvolumes, kind: LogicalVolume, namespaced: false}
  key: status.volumeID
  node: spec.nodeName
  states:
  - state: Leaving
    when: [{path: metadata.deletionTimestamp, is: NotEmpty}]
  - state: Current
    when:
    - {path: status.volumeID, is: NotEmpty}
    - {path: status.code, is: Empty}
  - state: Current
    when:
    - {path: status.volumeID, is: NotEmpty}
    - {path: status.code, in: ["0"]}
  deleted: [{path: metadata.deletionTimestamp, is: NotEmpty}]
  usable: One
