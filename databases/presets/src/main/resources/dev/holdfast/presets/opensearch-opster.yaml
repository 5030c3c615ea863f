name: opensearch-opster
database: OpenSearch (OpenSearch Operator)
each: [opster.io/opensearch-cluster]
selector: {matchExpressions: [{key: opster.io/opensearch-nodepool, operator: Exists}]}
resource: {group: opensearch.opster.io, kind: OpenSearchCluster, plural: opensearchclusters, name: <opster.io/opensearch-cluster>}
values:
- {name: health, from: [{path: status.health}]}
doubts:
- {when: health is 'unknown', because: its operator does not know its health}
- {when: health is 'red', because: "its health is red, so some shards have no copy now"}
- {when: health is 'yellow' and members above 1, because: "its health is yellow, so some shards have no replica now"}
# A replica is filled from its primary shard by itself (OpenSearch, docs: Recovery API).
unfilled: 'false'
# A primary shard waits for all its replicas that are in sync, as in Elasticsearch.
writes: {synchronous: 'true'}
roles:
- assumed: A majority of the cluster managers elects the leader.
  role:
    name: managers
    selector: {matchExpressions: [{key: opensearch.role, operator: Exists}]}
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
# No label tells which nodes hold data. A manager may, and another node may only coordinate.
- assumed: Each index has one replica, and any two nodes may hold its copies. If only some node pools hold data, add a selector on opster.io/opensearch-nodepool; if nodes know their zones, add rack.
  role:
    name: data
    replication: {by: Any, factor: <members up to 2>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - &dedicated
    assumed: The cluster managers may hold data.
    from:
    - path: spec.nodePools[roles=cluster_manager].component
      is: .+
      says: no data in node pool <value>
      role: &others
        selector: {matchExpressions: [{key: opster.io/opensearch-nodepool, operator: NotIn, values: [<value>]}]}
    - path: spec.nodePools[roles=master].component
      is: .+
      says: no data in node pool <value>
      role: *others
- assumed: Any node pool may be the only one with data, so each must keep a node. Remove the role pools when the role data selects only nodes with data.
  role:
    name: pools
    replication: {by: Labels, labels: [opster.io/opensearch-nodepool], factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read: [*dedicated]
report:
  reporter: elasticsearch
  values:
  - {name: port, from: [{path: spec.general.httpPort}]}
  - {name: section, from: [{path: spec.security.tls.http, take: Count}]}
  - {name: secure, from: [{path: spec.security.tls.http.enabled}, {when: section is 0, value: "'false'"}]}
  - {name: open, from: [{env: DISABLE_SECURITY_PLUGIN}]}
  port: <port>
  tls:
    when: (secure otherwise 'true') is 'true' and (open otherwise 'false') is not 'true'
    authority:
    - file: /usr/share/opensearch/config/tls-http-ca/ca.crt
    - file: /usr/share/opensearch/config/tls-http/ca.crt
    serverName: <opster.io/opensearch-cluster>.<namespace>.svc
  user: [{file: /mnt/admin-credentials/username}]
  password: [{file: /mnt/admin-credentials/password}]
