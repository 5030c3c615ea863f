name: couchbase
database: Couchbase (Couchbase Operator)
each: [couchbase_cluster]
resources:
  buckets: {group: couchbase.com, kind: CouchbaseBucket, plural: couchbasebuckets}
pools:
- resource: {group: couchbase.com, kind: CouchbaseCluster, plural: couchbaseclusters}
  parts: spec.servers
  values: {cluster: metadata.name, class: name, count: size, services: services}
  replicas: count
  selector: {couchbase_cluster: <cluster>, couchbase_node_conf: <class>}
  labels: {couchbase_service_data: <if 'data' is one of services then 'enabled' else 'disabled'>}
# The operator replaces a pod that has no data with a new one, and rebalances (Couchbase Operator, docs: Couchbase Sizing).
unfilled: 'false'
roles:
- assumed: A replica may be in the zone of the active copy. With server groups, add rack.
  role:
    name: data
    selector: {matchLabels: {couchbase_service_data: enabled}}
    replication: {by: Any, factor: <members up to 2>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - assumed: Each bucket has one replica.
    from:
    - {resource: buckets, path: spec.replicas, unset: 1, take: Least, is: "[0-3]", says: "fewest replicas of a bucket in the namespace: <value>", role: {replication: {factor: <members up to value + 1>}}}
- assumed: A replica takes over only while a majority of the servers is up.
  role:
    name: failover
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
