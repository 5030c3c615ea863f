name: yugabyte
database: YugabyteDB
each: [release]
selector:
  matchLabels: {chart: yugabyte}
match: {when: part matches '^yb-(master|tserver)$'}
values:
- {name: part, from: [{label: app}, {label: app.kubernetes.io/name}]}
# A master must be added by hand (docs: Replace a failed YB-Master); tablets refill (docs: Recover failed YB-TServer and YB-Master).
unfilled: part is 'yb-master'
roles:
- members: part is 'yb-master'
  role:
    name: masters
    replication: {factor: <members>}
    survive: &goals [{lose: {zone: 1}, after: &after <if factor above 2 then 'Now' else 'Failover'>}, {lose: {node: 1}, after: *after}]
  read:
  - &whole
    assumed: This release is the whole universe.
    from:
    - when: members below 3
      says: fewer than 3 masters
      assumed: Other releases may belong to the same universe.
      role: {uncertain: {as: Guess, because: the release may be one zone of a larger universe}}
# The chart takes the number of masters as the replication factor. Its flags are in a Secret.
- assumed: Each tablet has as many copies as there are masters, and they may share a zone. With placement flags, add rack.
  members: part is 'yb-tserver'
  sizeOf: masters
  role:
    name: tablets
    replication: {by: Any, factor: <members>}
    survive: *goals
  read: [*whole]
