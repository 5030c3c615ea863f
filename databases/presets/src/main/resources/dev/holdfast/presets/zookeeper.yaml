name: zookeeper
database: ZooKeeper
each: [app.kubernetes.io/instance]
selector:
  matchLabels: {app.kubernetes.io/name: zookeeper}
match: {owner: StatefulSet}
# The leader sends a follower what it lacks, or a whole snapshot (zookeeper, zookeeperInternals.md).
unfilled: 'false'
dataDirectories: [/bitnami/zookeeper/data, /var/lib/zookeeper/data, /data]
roles:
- assumed: There are no other servers. A majority elects the leader.
  role:
    name: servers
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}, after: &after <if factor above 2 then 'Now' else 'Failover'>}, {lose: {node: 1}, after: *after}]
  read:
  - from:
    - env: ZOO_SERVERS
      find: ':(observer)'
      is: .+
      says: observers
      role: {uncertain: {as: Guess, because: "some servers are observers, which have no vote"}}
report:
  reporter: zookeeper
  values:
  - {name: port, from: [{env: ZOO_PORT_NUMBER}]}
  port: <port>
