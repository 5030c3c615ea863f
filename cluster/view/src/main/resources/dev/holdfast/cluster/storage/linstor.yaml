# LINSTOR, over REST (rest_v1_openapi.yaml of linstor-server). A resource on a node holds one copy of each of its volumes;
# the volume handle is the resource's name, with the volume's number behind a slash where it is not 0.
name: linstor
drivers: [linstor.csi.linbit.com]
namespaces: [piraeus-datastore, linbit-sds, cozy-linstor]
join: {by: VolumeHandle, pattern: "^([^/]+)(?:/([0-9]+))?$", key: "{1}/{2|0}"}
rest:
  # With TLS, the plain port only redirects.
  services: [{name: linstor-controller, port: 3371, tls: true}, {name: linstor-controller, port: 3370}]
  requests:
  - {name: nodes, path: /v1/nodes, id: name}
  - name: definitions
    path: /v1/resource-definitions
    id: name
    optional: true
    keep: ["props['DrbdOptions/Resource/quorum']"]
  # Without pages: the controller fetches the sizes of all volumes for each page.
  - name: resources
    path: /v1/view/resources
    id: "{name}/{node_name}"
  - {name: snapshots, path: /v1/view/snapshots, id: "{resource_name}/{name}", onlyCommands: true}
  events: [/v1/events/drbd/promotion, /v1/events/nodes]
  oneVolume: {request: resources, parameter: resources, event: resource_name}
copies:
  request: resources
  items: volumes
  key: "{name}/{@item.volume_number|0}"
  node: "@object.node_name"
  id: "@object.uuid"
  links:
  - {as: "@node", request: nodes, by: "@object.node_name"}
  - {as: "@definition", request: definitions, by: "@object.name"}
  # DRBD promotes only whole resources, so a node's copies are current only if those of all the resource's volumes are.
  together: true
  only: [{path: "@object.flags", hasNone: [NVME_INITIATOR, EBS_INITIATOR]}]
  states:
  # LINSTOR sets DISKLESS as soon as it begins to remove a disk.
  - state: Leaving
    when: [{path: "@object.flags", has: [DISK_REMOVING, DISK_REMOVE_REQUESTED]}]
  # Each DRBD node without a disk breaks ties, also one that is there for a pod.
  - state: TieBreaker
    when:
    - {path: "@object.flags", has: [DISKLESS, DRBD_DISKLESS, TIE_BREAKER]}
    - {path: "@object.flags", hasNone: [DELETE, DRBD_DELETE, EVICTED, EVACUATE, INACTIVE, FAILED, FAILED_DEPLOYMENT, FAILED_DISCONNECT]}
    - {path: "@node.connection_status", in: [ONLINE]}
    - {path: state.disk_state, in: [Diskless, TieBreaker]}
  - state: Unknown
    diskless: true
    when: [{path: "@object.flags", has: [DISKLESS, DRBD_DISKLESS, TIE_BREAKER]}]
  - state: Leaving
    when: [{path: "@object.flags", has: [DELETE, DRBD_DELETE, EVICTED]}]
  - state: Leaving
    when: [{path: "@node.flags", has: [DELETE, EVICTED]}]
  - state: Stale
    when: [{path: "@object.flags", has: [INACTIVE, INACTIVE_PERMANENTLY, INACTIVE_BEFORE_EVICTION]}]
  - state: Rebuilding
    when: [{path: "@object.flags", has: [DISK_ADDING, DISK_ADD_REQUESTED, RESTORE_FROM_SNAPSHOT, BACKUP_RESTORE]}]
  - state: Rebuilding
    when: [{path: flags, has: [CLONING]}, {path: flags, hasNone: [CLONING_FINISHED]}]
  - state: Unknown
    when: [{path: "@object.flags", has: [FAILED, FAILED_DEPLOYMENT, FAILED_DISCONNECT]}]
  - state: Stale
    when: [{path: state.disk_state, in: [Outdated, Failed, Detaching, Diskless]}]
  - state: Rebuilding
    when: [{path: state.disk_state, in: [Inconsistent, Negotiating, Attaching]}]
  # A resync reports its progress in place of the state: SyncTarget(45.10%).
  - state: Rebuilding
    when: [{path: state.disk_state, startsWith: [SyncTarget]}]
  # A satellite that is still connecting has reported only a part of its state.
  - state: Unknown
    when: [{path: "@node.connection_status", is: Absent}]
  - state: Unknown
    when: [{path: "@node.connection_status", notIn: [ONLINE]}]
  - state: Current
    when: [{path: state.disk_state, in: [UpToDate]}]
  # Without DRBD nothing is replicated, so nobody knows which of several disks has the data.
  - state: Current
    alone: true
    when:
    - {path: "layer_data_list[type=DRBD]", is: Absent}
    - {path: layer_data_list, is: NotEmpty}
    - {path: "@object.layer_object.drbd", is: Absent}
    - {path: state.disk_state, is: Empty}
  - state: Current
    alone: true
    when:
    - {path: "layer_data_list[type=DRBD]", is: Absent}
    - {path: layer_data_list, is: NotEmpty}
    - {path: "@object.layer_object.drbd", is: Absent}
    - {path: state.disk_state, in: [Created, CloningDone]}
  moving:
  - {path: "@object.flags", has: [EVACUATE]}
  - {path: "@node.flags", has: [EVACUATE]}
  deleted: [{path: "@object.flags", has: [DELETE, DRBD_DELETE]}]
  # Since 1.34. Such a peer has no vote, and still switches the quorum on (isQuorumFeasible).
  clients: [{path: "@object.layer_object.drbd.flags", has: [CLIENT]}]
  # A copy that is cut off may miss writes and stay UpToDate, as both sides do after a split brain. So PeerLinks makes it Unknown if
  # - it is not connected to the node where the volume is in use. If the volume is not in use, both sides are Unknown;
  # - its connection to a copy of unknown state is StandAlone, unless the volume is in use and has a quorum;
  # - it has lost its quorum, so its peers may have continued without it.
  # Connections also decide votes. A Rebuilding copy votes while it is connected. A tie-breaker that is cut off from a current copy
  # has no vote, and two standby copies that cannot reach each other count as one.
  peers:
    items: "@object.layer_object.drbd.connections"
    cutOff: [{path: connected, in: ["false"]}]
    split: [{path: message, in: [StandAlone]}]
    writer: [{path: "@object.state.in_use", in: ["true"]}]
    # A primary that has lost its quorum stays UpToDate and in use.
    frozen: [{path: "@object.layer_object.drbd.promotion_score", in: ["0"]}]
  # Satellites also run on hypervisors and storage servers. The case of a name does not matter: the satellite N4 is the Node n4.
  outside: true
  quorum: "@definition.props['DrbdOptions/Resource/quorum']"
  # Assumed where that is not stated: LINSTOR sets the majority, and switches it off for two copies without a tie-breaker (CtrlRscAutoQuorumHelper).
  usable: Majority
  usableOfTwo: One
  # Node affinity may name the nodes that had copies once. It tells neither their state nor the quorum.
  affinity: none
nodes:
  request: nodes
  node: name
  down:
  - {path: connection_status, notIn: [ONLINE]}
  - {path: connection_status, is: Absent}
  - {path: flags, has: [EVICTED]}
  # A satellite without DRBD is ONLINE, and serves its own disks. Other types of nodes are not known to attach anything.
  isolated:
  - {path: unsupported_layers.DRBD, is: Present}
  - {path: type, notIn: [SATELLITE, COMBINED, Satellite, Combined]}
  closed:
  - {path: flags, has: [EVACUATE]}
  - {path: props.AutoplaceTarget, in: ["false"]}
