name: postgres
database: PostgreSQL (CloudNativePG)
each: [cnpg.io/cluster]
selector:
  matchLabels: {cnpg.io/podRole: instance} # poolers carry the cluster's label too
resource: {group: postgresql.cnpg.io, kind: Cluster, plural: clusters, name: <cnpg.io/cluster>}
values:
- {name: instanceRole, from: [{label: cnpg.io/instanceRole}, {label: role}]}
- {name: before, from: [{path: spec.postgresql.synchronous.standbyNamesPre, take: Count}]}
- {name: after, from: [{path: spec.postgresql.synchronous.standbyNamesPost, take: Count}]}
- {name: outside, from: [{value: before + after}]}
- {name: acks, from: [{path: spec.postgresql.synchronous.number}]}
- name: failoverQuorum
  from: [{path: "metadata.annotations['alpha.cnpg.io/failoverQuorum']"}, {path: spec.postgresql.synchronous.failoverQuorum}]
- {name: fenced, from: [{path: "metadata.annotations['cnpg.io/fencedInstances']", find: '"([^"]+)"', take: All}]}
- {name: hibernation, from: [{path: "metadata.annotations['cnpg.io/hibernation']"}]}
- {name: reconciliation, from: [{path: "metadata.annotations['cnpg.io/reconciliationLoop']"}]}
- {name: isolationCheck, from: [{path: spec.probes.liveness.isolationCheck.enabled}]}
down:
- {when: pod is one of fenced or '*' is one of fenced, because: it is fenced, despiteReport: true}
- {when: hibernation is 'on', because: the cluster hibernates, despiteReport: true}
report:
  reporter: cloudnative-pg
  values:
  - {name: statusTls, from: [{argument: '(--status-port-tls)'}]}
  - {name: authority, from: [{path: spec.certificates.serverCASecret}]}
  - {name: ownCertificate, from: [{path: spec.certificates.serverTLSSecret}]}
  - {name: legacy, from: [{path: spec.maxSyncReplicas}]}
  - name: durability
    from:
    - {path: spec.postgresql.synchronous.dataDurability}
    - {when: acks is unknown and legacy above 0, value: "'preferred'"}
  tls:
    when: statusTls is known
    serverName: <cnpg.io/cluster>-rw
    # CLUSTER-ca has the key that signs client certificates. So the server's own certificate is trusted instead.
    authority:
    - {when: ownCertificate is known, secret: <authority>, key: ca.crt}
    - {secret: <cnpg.io/cluster>-server, key: tls.crt}
    - {secret: <authority>, key: ca.crt}
    - {secret: <cnpg.io/cluster>-ca, key: ca.crt}
  options: {dataDurability: <durability>}
budgets:
  off: set spec.enablePDB of the Cluster to false
  lifts:
  # A switchover does not change the budget of the standbys.
  - {name: .+-primary, label: 'cnpg\.io/instanceRole|role', members: instanceRole is 'primary', needs: [Standby, AllMembers]}
pools:
- resource: {group: postgresql.cnpg.io, kind: Cluster, plural: clusters}
  values: {cluster: metadata.name, instances: spec.instances}
  replicas: instances otherwise 1
  selector: {cnpg.io/cluster: <cluster>, cnpg.io/podRole: instance}
  labels: {cnpg.io/instanceName: <cluster>}
creator: {labels: {app.kubernetes.io/name: cloudnative-pg}, paused: reconciliation is 'disabled'}
promotion: {primary: instanceRole is 'primary', isolationCheck: isolationCheck is 'true', operator: cloudnative-pg}
# An instance without its claim is cloned anew from the primary (CloudNativePG docs/src/failure_modes.md).
unfilled: 'false'
dataDirectories: [/var/lib/postgresql/data]
roles:
- role:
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
  - assumed: A standby takes over when the primary fails. All standbys are in this cluster. Replication is asynchronous, so the last writes can be lost then. If it is synchronous, set quorum.
    from:
    - path: spec.postgresql.synchronous[dataDurability=preferred].number
      says: "standbys that a write waits for while they are up: <value>"
    - path: spec.postgresql.synchronous.number
      when: outside above 0
      says: "standbys that a write waits for: <value>, standbys outside the cluster: <outside>"
      assumed: The standbys outside the cluster are up.
      role: {quorum: {read: &few <value + 1 - outside at least 1 up to factor>, write: *few}}
    - path: spec.postgresql.synchronous.number
      says: "standbys that a write waits for: <value>"
      role: {quorum: {read: <value + 1 up to factor>, write: <value + 1 up to factor>}}
    - path: spec.minSyncReplicas
      says: "standbys that a write waits for while they are up: <value>"
    - path: spec.postgresql.synchronous.number
      unset: none
      is: none
      says: asynchronous replication, so the last writes can be lost
  # Without it the operator promotes any survivor. With it, only among so many that one surely has the last writes.
  - from:
    - when: acks above 0 and failoverQuorum
      says: a failover needs a quorum
      role: {quorum: {read: <factor + outside - acks at least 1 up to factor>}}
