# Carina: one copy; the LogicVolume has the name of the PersistentVolume.
name: carina
drivers: [carina.storage.io]
join: {by: VolumeName}
copies:
  resource: {group: carina.storage.io, version: v1, plural: logicvolumes, kind: LogicVolume, namespaced: false}
  key: metadata.name
  node: spec.nodeName
  states:
  - state: Leaving
    when: [{path: metadata.deletionTimestamp, is: NotEmpty}]
  - state: Current
    when: [{path: status.status, in: [Success]}]
  - state: Stale
    when: [{path: status.status, in: [Failed]}]
  deleted: [{path: metadata.deletionTimestamp, is: NotEmpty}]
  usable: One
