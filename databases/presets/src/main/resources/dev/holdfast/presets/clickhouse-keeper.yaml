name: clickhouse-keeper
database: ClickHouse Keeper (Altinity)
each: [clickhouse-keeper.altinity.com/chk]
roles:
- assumed: A majority elects the leader.
  role:
    name: keeper
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
