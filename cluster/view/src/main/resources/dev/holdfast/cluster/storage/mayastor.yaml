# OpenEBS Mayastor, over REST (v0_api_spec.yaml of mayastor-control-plane). Pages go by a token.
name: mayastor
drivers: [io.openebs.csi-mayastor]
namespaces: [openebs, mayastor]
join: {by: VolumeHandle}
rest:
  # With security.tls.enabled the server listens on 8080.
  services:
  - {name: openebs-api-rest, port: 8081}
  - {name: mayastor-api-rest, port: 8081}
  - {name: openebs-api-rest, port: 8080, tls: true}
  - {name: mayastor-api-rest, port: 8080, tls: true}
  requests:
  - {name: nodes, path: /v0/nodes, id: id}
  - name: volumes
    path: /v0/volumes
    items: entries
    id: spec.uuid
    paging: {size: 500, limit: max_entries, start: starting_token, next: next_token}
  - name: snapshots
    path: /v0/volumes/snapshots
    items: entries
    id: definition.spec.uuid
    paging: {size: 500, limit: max_entries, start: starting_token, next: next_token}
    onlyCommands: true
  # A snapshot names its pools, and a pool its node.
  - {name: pools, path: /v0/pools, id: id, onlyCommands: true}
  oneVolume: {request: volumes, path: /v0/volumes/}
copies:
  request: volumes
  items: state.replica_topology
  key: spec.uuid
  node: node
  id: "@key"
  states:
  - state: Rebuilding
    when: [{path: rebuild-progress, is: Present}]
  - state: Stale
    when: [{path: state, in: [Faulted]}]
  - state: Stale
    when: [{path: child-status, in: [Faulted]}]
  - state: Rebuilding
    when: [{path: child-status, in: [Degraded]}]
  # Online says only that the replica can be reached. Older versions do not report healthy.
  - state: Stale
    when: [{path: healthy, in: ["false"]}]
  - state: Current
    when:
    - {path: state, in: [Online]}
    - {path: child-status, in: [Online]}
  # Beside a nexus that serves, a replica that is no child of it misses writes.
  - state: Unknown
    when:
    - {path: child-status, is: Absent}
    - {path: "@object.state.target", is: Present}
  # The nexus does not answer, and only it knows which replicas have all writes.
  - state: Unknown
    when:
    - {path: child-status, is: Absent}
    - {path: "@object.spec.target", is: Present}
  # Detached. Without healthy, a stale replica is Online like the others, so only a sole one is known to be current.
  - state: Current
    when:
    - {path: state, in: [Online]}
    - {path: child-status, is: Absent}
    - {path: healthy, in: ["true"]}
  - state: Current
    alone: true
    when:
    - {path: state, in: [Online]}
    - {path: child-status, is: Absent}
    - {path: "@object.spec.num_replicas", in: ["1"]}
  # The record of health begins with the first attachment, which trusts all replicas. If other volumes have that record, a detached
  # volume without it counts as new, and its pod may start on any node with an online replica. drain --replace does not trust that.
  health:
    recorded:
    - {path: healthy, is: Present}
    - {path: "@object.state.health", is: Present}
    idle:
    - {path: state, in: [Online]}
    - {path: child-status, is: Absent}
    - {path: rebuild-progress, is: Absent}
    - {path: "@object.state.target", is: Absent}
    - {path: "@object.spec.target", is: Absent}
  usable: One
  # It is openebs.io/csi-node: every node that can attach volumes.
  affinity: none
volume:
  request: volumes
  key: spec.uuid
  wanted: spec.num_replicas
  deleted: [{path: spec.status, in: [Deleting, Deleted]}]
nodes:
  request: nodes
  node: id
  down:
  - {path: state.status, notIn: [Online]}
  - {path: state, is: Absent}
  closed: [{path: spec.cordondrainstate, is: NotEmpty}]
