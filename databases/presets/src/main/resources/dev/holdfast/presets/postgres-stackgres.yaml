name: postgres-stackgres
database: PostgreSQL (StackGres)
each: [stackgres.io/cluster-name]
selector:
  matchLabels: {app: StackGresCluster, stackgres.io/cluster: "true"}
resource: {group: stackgres.io, kind: SGCluster, plural: sgclusters, name: <stackgres.io/cluster-name>}
values:
- name: failsafe
  from:
  - path: spec.configurations.patroni.dynamicConfig.failsafe_mode
  - {path: spec.configurations.patroni.initialConfig.failsafe_mode, unset: "false"}
- {name: mode, from: [{path: spec.replication.mode, unset: async}]}
- {name: standbys, from: [{path: spec.replication.syncInstances, unset: "1"}]}
- {name: state, from: [{annotation: status, find: '"state": ?"([^"]*)"'}]}
- {name: standby, from: [{annotation: status, find: '"role": ?"(replica)"'}]}
- {name: stream, from: [{annotation: status, find: '"replication_state": ?"([^"]*)"'}]}
- {name: position, from: [{annotation: status, find: '"xlog_location": ?(\d+)'}]}
- {name: timeline, from: [{annotation: status, find: '"timeline": ?(\d+)'}]}
- {name: nofailover, from: [{annotation: status, find: '"nofailover": ?(true)'}]}
- {name: paused, from: [{annotation: status, find: '"pause": ?(true)', take: Count}]}
- {name: roleLabel, from: [{label: role}]}
- {name: labelled, from: [{value: roleLabel, take: Count, of: &all {app: StackGresCluster, stackgres.io/cluster-name: <stackgres.io/cluster-name>}}]}
- {name: streams, from: [{value: stream, take: Count, of: *all}]}
- {name: newestPosition, from: [{value: position, take: Most, of: *all}]}
- {name: newestTimeline, from: [{value: timeline, take: Most, of: *all}]}
- {name: lag, from: [{when: standby is known and state is 'running' and not newestPosition - position above 1073741824, value: (newestPosition - position) / 1048576}]}
- {name: mostLag, from: [{value: lag, take: Most}]}
down:
- {when: state is not 'running' and state is not 'streaming', because: Patroni says that its state is <state>}
- {when: roleLabel is unknown and labelled above 0, because: Patroni has not given it the label role}
- {when: standby is known and (stream is not 'streaming' or stream is unknown and streams above 0), because: Patroni says that it does not stream from the primary}
- {when: standby is known and timeline below newestTimeline, because: 'it is on timeline <timeline>, and the primary on <newestTimeline>'}
# The members report at different times, so a small lag says nothing.
- {when: standby is known and newestPosition - position above 1073741824, because: it is <(newestPosition - position) / 1048576> MiB behind the primary}
- {when: standby is known and nofailover, because: 'it has the tag nofailover, and never takes over'}
doubts:
- {when: mostLag above 32, because: 'a standby is <mostLag> MiB behind, and Patroni may not promote it'}
- {when: paused above 0 and members above 1, because: 'Patroni is paused, so no standby takes over by itself'}
report:
  reporter: patroni
  port: "8009" # 8008 is Envoy's, which is off by default
promotion: {primary: "roleLabel matches '^(master|primary)$'", failsafe: failsafe}
# Patroni makes an empty member a new replica of the existing cluster (Patroni docs: Replica imaging and bootstrap).
unfilled: 'false'
roles:
- role:
    name: postgres
    replication: {factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - assumed: Any standby takes over when the primary fails, and the last writes can be lost then. If replication is synchronous, set quorum.
    from:
    - {when: mode is 'async', says: "asynchronous replication, so the last writes can be lost"}
    - {when: mode matches '^(strict-)?sync-all$', says: only synchronous standbys}
    # quorum.read: among so many instances is surely one that has the last writes and may take over.
    - when: mode matches '^(strict-)?sync$'
      says: "synchronous standbys: <standbys>"
      role: {quorum: {read: <factor - standbys>}}
  - from:
    - when: mode starts with 'strict' and members above 1
      says: a write waits for a standby
      role:
        quorum: {write: 2}
        survive: [{lose: {zone: 1}, after: &after <if factor above 2 then 'Now' else 'Failover'>}, {lose: {node: 1}, after: *after}]
  - from:
    - path: spec.replication.groups[role=readonly].role
      when: mode is known
      is: .+
      says: a group with the role <value>
      role: &unfit {uncertain: {as: BestCase, because: some standbys never become the primary}}
    - {path: "spec.replication.groups[role=none].role", when: mode is known, is: .+, says: a group with the role <value>, role: *unfit}
