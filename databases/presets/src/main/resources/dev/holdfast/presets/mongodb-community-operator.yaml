name: mongodb-community-operator
database: MongoDB (MongoDBCommunity)
each: [app]
# The pods have one label, with the name of their Service.
match: {image: mongodb-community-server|mongodb-agent(-ubi)?, owner: StatefulSet, when: app matches '-svc$'}
values:
- {name: arbiters, from: [{label: statefulset.kubernetes.io/pod-name, of: {app: <app>}, find: '(-arb)-\d+$', take: Count}]}
report:
  reporter: mongodb # the operator makes no user for monitoring
# An empty member runs an initial sync (MongoDB manual: Resync a Member of a Self-Managed Replica Set).
unfilled: 'false'
roles:
- assumed: Each member has one vote and can be elected. If memberConfig changes that, set nonVoting.
  role:
    name: voters
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}, after: &after <if factor above 2 then 'Now' else 'Failover'>}, {lose: {node: 1}, after: *after}]
- assumed: Writes have MongoDB's default write concern. If they wait for more members, set quorum.write.
  members: not (pod matches '-arb-[0-9]+$')
  when: {holds: arbiters above 0}
  role:
    name: data
    replication: {factor: <members>}
    # The default is 1 where a majority would need every member with data.
    quorum: {read: One, write: <if members above (majority of (members + arbiters)) then (majority of (members + arbiters)) else 1>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
