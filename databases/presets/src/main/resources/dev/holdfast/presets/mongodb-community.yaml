name: mongodb-community
database: MongoDB (MongoDB's operator)
each: [app]
selector:
  matchLabels: {controller: mongodb-enterprise-operator}
values:
- {name: arbiters, from: [{label: statefulset.kubernetes.io/pod-name, of: {app: <app>}, find: '(-arb)-\d+$', take: Count}]}
report:
  reporter: mongodb # the operator makes no user for monitoring
# An empty member runs an initial sync (MongoDB manual: Resync a Member of a Self-Managed Replica Set).
unfilled: 'false'
dataDirectories: [/data]
writes: {asynchronous: arbiters above 0}
roles:
- assumed: Each StatefulSet is a replica set, with the arbiters of its name; a majority elects the primary. With an arbiter, writes wait for one member only. If they wait for a majority, add witness and quorum.acks.
  when: {volumes: [1, 2, 3]} # routers have none
  role:
    name: mongodb
    replication: {by: Pattern, pattern: "^(.+?)(?:-arb)?-[0-9]+$", factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
