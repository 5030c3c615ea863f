name: clickhouse-keeper
database: ClickHouse Keeper (Altinity)
each: [clickhouse-keeper.altinity.com/chk]
# A replaced Keeper fetches its data from the others (ClickHouse, answer in issue 35353).
unfilled: 'false'
roles:
- assumed: A majority elects the leader.
  role:
    name: keeper
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
