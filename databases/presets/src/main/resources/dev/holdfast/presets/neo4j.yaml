name: neo4j
database: Neo4j
each: [helm.neo4j.com/neo4j.name]
selector:
  matchLabels: {helm.neo4j.com/clustering: "true", helm.neo4j.com/pod_category: neo4j-instance}
# A new server hosts no database until somebody enables it (Neo4j Operations Manual: Managing servers in a cluster).
unfilled: 'true'
roles:
- role:
    name: primaries
    replication: {by: Any, factor: <members up to 3>}
    survive: [{lose: {zone: 1}, after: &after <if factor above 2 then 'Now' else 'Failover'>}, {lose: {node: 1}, after: *after}]
  read:
  - assumed: Each database has 3 primaries, on any servers. If SHOW DATABASES has another number, set factor.
    from:
    - file: 'initial\.dbms\.default_primaries_count'
      take: Least
      says: "primaries of a new database: <value>"
      assumed: No database has a topology of its own.
      role: {replication: {factor: <members up to value>}}
