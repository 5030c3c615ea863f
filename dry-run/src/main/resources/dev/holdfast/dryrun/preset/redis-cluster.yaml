name: redis-cluster
database: Redis Cluster (OT-CONTAINER-KIT)
each: []
selector:
  matchLabels: {redis_setup_type: cluster}
roles:
- assumed: The follower of a shard has the leader's number, and takes over when it fails.
  role:
    name: shards
    replication: {by: Pattern, pattern: "^(.+)-(?:leader|follower)-([0-9]+)$", factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
# A new pod has no label redis-role, so this role is the one that places the masters.
- assumed: The masters start in the leader pods. Only the role masters sees a failover, by the label redis-role. Without that role a yes may be wrong.
  role:
    name: leaders
    selector: {matchLabels: {role: leader}}
    replication: {by: Pattern, pattern: "^(.+)-leader-[0-9]+$", factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
# The operator sets redis-role on the pods that it can reach. The others keep an old label, or have none.
- assumed: The label redis-role tells where the masters run now. It follows a failover with a delay.
  sizeOf: leaders
  role:
    name: masters
    selector: {matchLabels: {redis-role: master}}
    replication: {by: Pattern, pattern: "^(.+)-(?:leader|follower)-[0-9]+$", factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
