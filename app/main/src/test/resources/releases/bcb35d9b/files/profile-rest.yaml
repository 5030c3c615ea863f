# Portworx, over the REST gateway of its SDK (openstorage, api.proto). Nodes have ids of their own. A volume is cut over its
# replica sets: only a node that is in every set has all of it.
name: portworx
drivers: [pxd.portworx.com, kubernetes.io/portworx-volume, portworxVolume]
join: {by: VolumeHandle}
rest:
  requests:
  - {name: nodes, path: /v1/nodes/filters, items: nodes, id: id}
  - {name: volumes, path: /v1/volumes/inspectwithfilters, body: "{}", items: volumes, id: volume.id}
copies:
  request: volumes
  key: volume.id
  sets:
    sets: volume.replica_sets
    members: nodes
    parts: volume.runtime_state
    current: runtime_state.ReplicaSetCurrMid
  links: [{as: "@node", request: nodes, by: "@key"}]
  node: "{@node.scheduler_node_name|@key}"
  states:
  - state: Unknown
    when: [{path: "@whole", in: ["false"]}]
  - state: Stale
    when: [{path: "@current", in: ["false"]}]
  - state: Current
    when:
    - {path: "@current", in: ["true"]}
    - {path: "@node.status", in: [STATUS_OK]}
    - {path: "@object.volume.status", in: [VOLUME_STATUS_UP, VOLUME_STATUS_DEGRADED]}
  usable: One
volume:
  request: volumes
  key: volume.id
  wanted: volume.spec.ha_level
nodes:
  request: nodes
  node: scheduler_node_name
  down: [{path: status, notIn: [STATUS_OK]}]
