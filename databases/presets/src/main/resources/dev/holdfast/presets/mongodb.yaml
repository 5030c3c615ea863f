name: mongodb
database: MongoDB (Percona)
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: percona-server-mongodb}
resource: {group: psmdb.percona.com, kind: PerconaServerMongoDB, plural: perconaservermongodbs, name: <app.kubernetes.io/instance>}
values:
# Of the replica set of one pod.
- {name: replset, from: [{label: app.kubernetes.io/replset}]}
- {name: component, from: [{label: app.kubernetes.io/component}]}
- name: mongods
  from:
  - {value: setReplicas, take: Most, of: &mongods {app.kubernetes.io/name: percona-server-mongodb, app.kubernetes.io/instance: <app.kubernetes.io/instance>, app.kubernetes.io/replset: <replset>, app.kubernetes.io/component: mongod}}
  - {value: pod, take: Count, of: *mongods}
  - value: "0"
- name: hiddens
  from:
  - {value: setReplicas, take: Most, of: &hiddens {app.kubernetes.io/name: percona-server-mongodb, app.kubernetes.io/instance: <app.kubernetes.io/instance>, app.kubernetes.io/replset: <replset>, app.kubernetes.io/component: hidden}}
  - {value: pod, take: Count, of: *hiddens}
  - value: "0"
- name: arbiters
  from:
  - {value: setReplicas, take: Most, of: &arbiters {app.kubernetes.io/name: percona-server-mongodb, app.kubernetes.io/instance: <app.kubernetes.io/instance>, app.kubernetes.io/replset: <replset>, app.kubernetes.io/component: arbiter}}
  - {value: pod, take: Count, of: *arbiters}
  - value: "0"
- {name: externals, from: [{path: "spec.replsets[name=<replset>].externalNodes[votes=1].votes", take: Count}, {value: "0"}]}
- {name: votes, from: [{value: mongods + hiddens + arbiters + externals}]}
# The operator keeps the number of votes odd. It takes the vote of the last member with data, and hidden members come last.
- {name: even, from: [{value: votes mod 2 is 0 and votes above 2 and votes below 9 and (mongods above 2 or arbiters is 0)}]}
- name: voteless
  mark: true
  from: [{when: even and (if hiddens above 0 then component is 'hidden' and ordinal is hiddens - 1 else component is 'mongod' and ordinal is mongods - 1)}]
- {name: evenMembers, from: [{value: voteless, take: Count, of: {app.kubernetes.io/instance: <app.kubernetes.io/instance>, app.kubernetes.io/replset: <replset>}}]}
- {name: state, from: [{path: "status.replsets['<replset>'].members['<pod>'].stateStr"}]}
- {name: priority, from: [{path: "spec.replsets[name=<replset>].replsetOverrides['<pod>'].priority"}]}
# Of all members of a role. Where replica sets differ, the worst counts.
- {name: evenSets, from: [{value: voteless, take: Count}]}
- {name: unlabelled, from: [{value: if (component is 'hidden') is (voteless is known) then 0 else 1, take: Sum}]}
- {name: mostVotes, from: [{value: if even and evenMembers above 0 then votes - 1 else votes, take: Most}]}
- {name: fewestExternals, from: [{value: externals, take: Least}]}
- {name: mostHidden, from: [{value: hiddens, take: Most}]}
- {name: passives, from: [{value: if priority otherwise 1 is 0 then 1 else 0, take: Sum, of: {app.kubernetes.io/instance: <app.kubernetes.io/instance>, app.kubernetes.io/component: mongod}}]}
down:
- {when: "state is known and not state is one of 'PRIMARY,SECONDARY,ARBITER'", because: the operator says that its state is <state>}
unneeded: component is 'nonVoting' or component is 'nv' or pod matches '-cfg-nv-[0-9]+$'
report:
  reporter: mongodb
  members: component matches '^(mongod|cfg|arbiter|hidden|nonVoting|nv)$'
  values:
  - {name: tlsMode, from: [{argument: '--tlsMode[= ](\w+)'}]}
  - {name: ownSsl, from: [{path: spec.secrets.ssl}]}
  tls:
    when: tlsMode is 'requireTLS'
    authority: [{secret: <ownSsl>, key: ca.crt}, {when: ownSsl is unknown, secret: &ssl <app.kubernetes.io/instance>-ssl, key: ca.crt}]
    certificate: [{secret: <ownSsl>, key: tls.crt}, {secret: *ssl, key: tls.crt}]
    key: [{secret: <ownSsl>, key: tls.key}, {secret: *ssl, key: tls.key}]
  user: [{secret: &users internal-<app.kubernetes.io/instance>-users, key: MONGODB_CLUSTER_MONITOR_USER}]
  password: [{secret: *users, key: MONGODB_CLUSTER_MONITOR_PASSWORD}]
# An empty member runs an initial sync (MongoDB manual: Resync a Member of a Self-Managed Replica Set).
unfilled: 'false'
dataDirectories: [/data/db]
writes: {likelyPrimary: state is 'PRIMARY', ignoredRoles: [electable]}
roles:
- assumed: A majority elects the primary.
  members: not pod matches '-cfg-nv-[0-9]+$'
  role:
    name: config
    selector: {matchLabels: {app.kubernetes.io/component: cfg}}
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
- assumed: A majority of each replica set elects the primary; non-voting members are left out.
  role:
    name: shards
    selector:
      matchExpressions:
      - {key: app.kubernetes.io/component, operator: In, values: [mongod, hidden, arbiter]}
    replication:
      by: Labels
      labels: [app.kubernetes.io/replset]
      factor: <members up to 7> # more have no vote, and nobody tells which
      witness: {matchLabels: {app.kubernetes.io/component: arbiter}}
    quorum: {acks: <majority of members up to 7>} # an arbiter acknowledges no write
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - from:
    - when: fewestExternals above 0
      says: "voting members outside the cluster: <fewestExternals>"
      assumed: The members outside the cluster are up.
      role:
        replication: {factor: <mostVotes up to 7 at least fewestExternals + 1>, external: <fewestExternals>}
        quorum: &acks {acks: <majority of factor>}
  - from:
    - when: evenSets above 0 and unlabelled is 0
      says: an even number of members, so the hidden one has no vote
      role:
        replication: {factor: <mostVotes up to 7>, nonVoting: {matchLabels: {app.kubernetes.io/component: hidden}}}
        quorum: *acks
    - when: evenSets above 0
      says: an even number of members, so the last one has no vote
      role:
        replication: {factor: <mostVotes up to 7>, nonVoting: {matchExpressions: [{key: chosen.holdfast.dev/voteless, operator: Exists}]}}
        quorum: *acks
  - assumed: Writes wait for a majority.
    from:
    - path: spec.defaultRWConcern.writeConcern
      unset: majority
      is: majority
      says: write concern majority
    - path: spec.defaultRWConcern.writeConcern
      is: "1"
      says: write concern 1, so the last writes can be lost
      role: {quorum: {acks: 1}}
    - path: spec.defaultRWConcern.writeConcern
      says: write concern <value>
      role: {quorum: {acks: <value>}}
- assumed: Members that are hidden or have priority 0 are never elected, and no member outside the cluster takes over.
  when: {holds: passives above 0}
  members: priority otherwise 1 is not 0
  role:
    name: electable
    selector:
      matchLabels: {app.kubernetes.io/component: mongod}
    replication: {by: Labels, labels: [app.kubernetes.io/replset], factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}, after: Now}, {lose: {node: 1}, after: Now}]
- assumed: Hidden members are never elected, and no member outside the cluster takes over.
  when: {holds: mostHidden above 0}
  role:
    name: electable
    selector:
      matchLabels: {app.kubernetes.io/component: mongod}
    replication: {by: Labels, labels: [app.kubernetes.io/replset], factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
