name: loose
drivers: [csi.loose.example]
join: {by: VolumeName}
rest:
  requests: [{name: disks, path: /v1/disks, id: id, paging: {size: "500", limit: max, start: from}}]
copies:
  request: disks
  key: volume
  node: node
  states: [{state: Current, when: [{path: version, in: [1.10]}]}]
  usable: "2"
