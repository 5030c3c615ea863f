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
  usableOfTwo: One                                # optional: the same where there are two copies and no tie-breaker
  affinity: acme.example/node                     # optional: the label by which the volumes' node affinity names nodes with copies, none if it never does
  unused: Rebuilding                              # optional: the state of all copies until the volume is attached for the first time
