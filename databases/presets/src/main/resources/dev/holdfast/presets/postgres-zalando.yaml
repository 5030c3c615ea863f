name: postgres-zalando
database: PostgreSQL (Zalando)
each: [cluster-name]
selector:
  matchLabels: {application: spilo}
resource: {group: acid.zalan.do, kind: postgresql, plural: postgresqls, name: <cluster-name>}
# Patroni writes the state of a member into an annotation, and labels those that run. What a member lacks counts only where another has it.
values:
- name: failsafe
  from:
  - path: spec.patroni.failsafe_mode
  - {env: SPILO_CONFIGURATION, find: 'failsafe_mode"?: ?(true|false)'}
  - {path: spec.patroni.failsafe_mode, unset: "false"}
- {name: ownEtcd, from: [{env: ETCD_HOST, find: '^(.)'}]}
- {name: state, from: [{annotation: status, find: '"state": ?"([^"]*)"'}]}
- {name: standby, from: [{annotation: status, find: '"role": ?"(replica)"'}]}
- {name: stream, from: [{annotation: status, find: '"replication_state": ?"([^"]*)"'}]}
- {name: position, from: [{annotation: status, find: '"xlog_location": ?(\d+)'}]}
- {name: timeline, from: [{annotation: status, find: '"timeline": ?(\d+)'}]}
- {name: nofailover, from: [{annotation: status, find: '"nofailover": ?(true)'}]}
- {name: paused, from: [{annotation: status, find: '"pause": ?(true)', take: Count}]}
- {name: roleLabel, from: [{label: spilo-role}]}
- {name: labelled, from: [{value: roleLabel, take: Count, of: &all {application: spilo, cluster-name: <cluster-name>}}]}
- {name: streams, from: [{value: stream, take: Count, of: *all}]}
- {name: newestPosition, from: [{value: position, take: Most, of: *all}]}
- {name: newestTimeline, from: [{value: timeline, take: Most, of: *all}]}
- {name: lag, from: [{when: standby is known and state is 'running' and not newestPosition - position above 1073741824, value: (newestPosition - position) / 1048576}]}
- {name: mostLag, from: [{value: lag, take: Most}]}
down:
- {when: state is not 'running' and state is not 'streaming', because: Patroni says that its state is <state>}
- {when: roleLabel is unknown and labelled above 0, because: Patroni has not given it the label spilo-role}
- {when: standby is known and (stream is not 'streaming' or stream is unknown and streams above 0), because: Patroni says that it does not stream from the primary}
- {when: standby is known and timeline below newestTimeline, because: 'it is on timeline <timeline>, and the primary on <newestTimeline>'}
# The members report at different times, so a small lag says nothing.
- {when: standby is known and newestPosition - position above 1073741824, because: it is <(newestPosition - position) / 1048576> MiB behind the primary}
- {when: standby is known and nofailover, because: 'it has the tag nofailover, and never takes over'}
doubts:
- {when: mostLag above 32, because: 'a standby is <mostLag> MiB behind, and Patroni may not promote it'}
- {when: paused above 0 and members above 1, because: 'Patroni is paused, so no standby takes over by itself'}
budgets:
  lifts:
  # The name of its budget is a setting, and the budget has no owner by default. It selects only the primary.
  - {label: spilo-role, members: &primary "roleLabel matches '^(master|primary)$'", when: members above 1, needs: [Standby]}
  - {label: spilo-role, members: *primary} # the operator deletes the only pod itself
report:
  reporter: patroni
promotion: {when: ownEtcd is unknown, primary: "roleLabel matches '^(master|primary)$'", failsafe: failsafe}
# Patroni makes an empty member a new replica of the existing cluster (Patroni docs: Replica imaging and bootstrap).
unfilled: 'false'
dataDirectories: [/home/postgres/pgdata]
roles:
- role:
    name: postgres
    replication: {factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - assumed: A standby takes over when the primary fails. Replication is asynchronous, so the last writes can be lost then. If it is synchronous, set quorum.
    from:
    - path: spec.patroni.synchronous_mode
      is: "false"
      says: asynchronous replication, so the last writes can be lost
    # quorum.read: among so many instances is surely one that has the last writes and may take over.
    - path: spec.patroni[synchronous_mode].synchronous_node_count
      says: "synchronous standbys: <value>"
      role: {quorum: {read: <factor - <value>>}}
    - path: spec.patroni.synchronous_mode
      is: "true"
      says: "synchronous standbys: 1"
      role: {quorum: {read: <factor - 1>}}
  - from:
    - path: spec.patroni[synchronous_mode_strict=true][synchronous_mode=true].synchronous_mode
      is: "true"
      says: a write waits for a standby
      role: {quorum: {write: 2}}
