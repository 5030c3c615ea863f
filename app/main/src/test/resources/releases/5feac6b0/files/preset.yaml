name: postgres
database: PostgreSQL (CloudNativePG)
each: [cnpg.io/cluster]
selector:
  matchLabels: {cnpg.io/podRole: instance} # poolers carry the cluster's label too
resource: {group: postgresql.cnpg.io, kind: Cluster, plural: clusters, name: <cnpg.io/cluster>}
roles:
- assumed: A standby takes over when the primary fails. All standbys are in this cluster.
  role:
    name: postgres
    initializers: {matchLabels: {cnpg.io/cluster: <cnpg.io/cluster>}}
    replication: {factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - from:
    - path: spec.instances
      says: "instances: <value>"
      role: {replication: {factor: <value>}}
  - assumed: Replication is asynchronous, so the last writes can be lost then. If it is synchronous, set quorum.
    from:
    # quorum.read: among so many instances is surely one that has the last writes and may take over.
    - path: spec.postgresql.synchronous[dataDurability=preferred].number
      says: "standbys that a write waits for while they are up: <value>"
      role: {quorum: {read: <factor - <value>>}}
    - path: spec.postgresql.synchronous.number
      says: "standbys that a write waits for: <value>"
      role: {quorum: {read: <factor - <value>>, write: <value + 1>}}
    - path: spec.minSyncReplicas
      says: "standbys that a write waits for while they are up: <value>"
      role: {quorum: {read: <factor - <value>>}}
    - path: spec.postgresql.synchronous.number
      unset: none
      is: none
      says: asynchronous replication, so the last writes can be lost
