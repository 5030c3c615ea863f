name: acme
drivers: [csi.acme.example]                       # of PersistentVolumes
join: {by: VolumeHandle, pattern: "^([^/]+)/"}    # or VolumeName, Claim; the pattern's first group is the key
copies:
  resource: {group: acme.example, version: v1, plural: disks, kind: Disk, namespaced: false}
  key: metadata.name                              # where an object names its volume
  items: status.replicas                          # only if one object lists all copies; a map's keys are @key
  node: "@key"
  states:                                         # the first whose conditions all hold; none: Unknown
  - {state: Current, when: [{path: disk, in: [OK]}]}
  - {state: Stale, when: [{path: disk, is: NotEmpty}]}
  usable: One                                     # how many must live to attach: One, Majority, All or a number
