name: zookeeper-pravega
database: ZooKeeper (Pravega's operator)
each: [app]
selector:
  matchLabels: {kind: ZookeeperMember}
# An empty server registers again (zookeeper-operator, zookeeperStart.sh) and gets a snapshot (zookeeper, zookeeperInternals.md).
unfilled: 'false'
roles:
- assumed: All servers vote. A majority elects the leader.
  role:
    name: servers
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}, after: &after <if factor above 2 then 'Now' else 'Failover'>}, {lose: {node: 1}, after: *after}]
report: {reporter: zookeeper, port: client}
