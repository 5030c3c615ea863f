# Portworx, over the REST gateway of its SDK (openstorage, api.proto). Nodes have ids of their own. A volume is cut over its
# replica sets: only a node that is in every set has all of it. A drain evicts its pods, but volumes are served by a systemd
# service, which goes on.
name: portworx
drivers: [pxd.portworx.com, kubernetes.io/portworx-volume, portworxVolume]
namespaces: [portworx, kube-system]
join: {by: VolumeHandle}
rest:
  services: [{name: portworx-api, port: 9021}, {name: portworx-service, port: 9021}]
  requests:
  - {name: nodes, path: /v1/nodes/filters, items: nodes, id: id}
  - name: volumes
    path: /v1/volumes/inspectwithfilters
    body: "{}"
    items: volumes
    id: volume.id
    # The request has no pages, and the gateway may refuse an answer of more than 4 MB.
    oneByOne: {path: /v1/volumes, ids: volume_ids, each: /v1/volumes/inspect/}
  oneVolume: {request: volumes, path: /v1/volumes/inspect/}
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
  id: "@key"
  states:
  - state: Unknown
    when: [{path: "@whole", in: ["false"]}]
  - state: Stale
    when: [{path: "@current", in: ["false"]}]
  - state: Current
    when:
    - {path: "@current", in: ["true"]}
    - {path: "@node.status", in: [STATUS_OK, STATUS_STORAGE_REBALANCE]}
    - {path: "@object.volume.status", in: [VOLUME_STATUS_UP, VOLUME_STATUS_DEGRADED]}
  # Its storage nodes may be a cluster of their own.
  outside: true
  usable: One
  # Node affinity tells at most where a volume can be attached. Any node there may have its only copy.
  affinity: none
volume:
  request: volumes
  key: volume.id
  # Stork writes the name as the handle of a volume that it migrates, restores or clones.
  alias: volume.locator.name
  wanted: volume.spec.ha_level
  # A proxy volume without replicas is stored outside the cluster.
  elsewhere: [{path: volume.spec.proxy_spec, is: NotEmpty}]
  share: {when: [{path: volume.spec.sharedv4, in: ["true"]}], node: volume.attached_on}
nodes:
  request: nodes
  node: scheduler_node_name
  # A node whose own pools are down or in maintenance still attaches the volumes of others.
  down: [{path: status, notIn: [STATUS_OK, STATUS_STORAGE_REBALANCE, STATUS_STORAGE_DOWN, STATUS_POOLMAINTENANCE]}]
  # Without a majority of its storage nodes Portworx serves nothing (quorum.go of its gossip library).
  # Nodes without storage do not vote. A status that is neither up nor down, such as maintenance, is an unknown vote.
  quorum:
    except:
    - {path: non_quorum_member, in: ["true"]}
    - {path: status, in: [STATUS_DECOMMISSION, STATUS_NOT_IN_QUORUM_NO_STORAGE]}
    # Older versions do not report non_quorum_member. A node without pools has no storage.
    marked: [{path: pools, is: NotEmpty}]
    up: [{path: status, in: [STATUS_OK, STATUS_STORAGE_REBALANCE, STATUS_STORAGE_DEGRADED, STATUS_STORAGE_DOWN, STATUS_STORAGE_DRIVE_REPLACE]}]
    down: [{path: status, in: [STATUS_OFFLINE, STATUS_ERROR, STATUS_NOT_IN_QUORUM]}]
