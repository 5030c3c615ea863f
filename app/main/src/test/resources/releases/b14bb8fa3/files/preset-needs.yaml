name: solr
database: SolrCloud (Solr Operator)
each: [solr-cloud]
selector:
  matchLabels: {technology: solr-cloud}
values:
- name: zookeeper
  from: [{env: ZK_HOST}, {env: SOLR_ZK_HOSTS}]
# Replicas on a lost disk stay down until somebody deletes them and adds new ones (apache/solr-operator issue 787).
unfilled: 'true'
# Each collection has its own number of replicas.
writes: {fixedCopies: 'false'}
roles:
- role:
    name: nodes
    replication: {factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - assumed: At best, each shard has a replica on every member. If it has, set the annotation holdfast.dev/data to one-copy.
    otherwise:
      uncertain: {as: BestCase, because: "each collection has its own number of replicas, and the default is 1"}
    from: [{when: members is 1, says: one member}]
needs:
- {what: ZooKeeper, like: zookeeper, at: zookeeper, same: [solr-cloud]}
