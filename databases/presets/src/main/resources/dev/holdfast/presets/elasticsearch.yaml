name: elasticsearch
database: Elasticsearch (ECK)
each: [elasticsearch.k8s.elastic.co/cluster-name]
resource:
  group: elasticsearch.k8s.elastic.co
  kind: Elasticsearch
  plural: elasticsearches
  name: <elasticsearch.k8s.elastic.co/cluster-name>
values:
- {name: health, from: [{path: status.health}]}
- {name: master, from: [{label: elasticsearch.k8s.elastic.co/node-master}]}
- name: holdsShards
  from:
  - {label: elasticsearch.k8s.elastic.co/node-data, is: "true"}
  - {label: elasticsearch.k8s.elastic.co/node-data_content, is: "true"}
  - {label: elasticsearch.k8s.elastic.co/node-data_hot, is: "true"}
  - {label: elasticsearch.k8s.elastic.co/node-data_warm, is: "true"}
  - {label: elasticsearch.k8s.elastic.co/node-data_cold, is: "true"}
  - {label: elasticsearch.k8s.elastic.co/node-data_frozen, is: "true"}
- {name: dataNodes, from: [{value: holdsShards, take: Count}]}
- name: votingOnly
  from: [{label: elasticsearch.k8s.elastic.co/node-voting_only, find: (true), take: Count, of: {elasticsearch.k8s.elastic.co/cluster-name: <elasticsearch.k8s.elastic.co/cluster-name>}}]
- name: attributes
  from:
  - {path: "spec.nodeSets[name].config['cluster.routing.allocation.awareness.attributes']", take: All}
  - {path: "spec.nodeSets[name].config.cluster.routing.allocation.awareness.attributes", take: All}
- name: zoneBlind
  from: [{path: "spec.nodeSets[name].config['cluster.routing.allocation.awareness.attributes']", find: '^(?!.*zone)(.+)', take: Count}]
unneeded: master is 'false' and holdsShards is unknown # ECK gives a claim to coordinating nodes, too
doubts:
- {when: health is 'unknown', because: its operator does not know its health}
- {when: health is 'red', because: "its health is red, so some shards have no copy now"}
- {when: health is 'yellow' and dataNodes above 1, members: holdsShards is known, because: "its health is yellow, so some shards have no replica now"}
budgets:
  off: set spec.podDisruptionBudget of the Elasticsearch to {}
  lifts:
  - {name: '.+-es-default(-.+)?', when: health is not 'green', needs: [Recovery]}
# The master has missing replicas built again (Elasticsearch, docs: Delaying allocation when a node leaves).
unfilled: 'false'
dataDirectories: [/usr/share/elasticsearch/data]
# A primary shard waits for all its replicas that are in sync (Elasticsearch, docs: Reading and writing documents).
writes: {synchronous: 'true', ignoredRoles: [electable]}
roles:
- assumed: A majority of the master-eligible nodes elects the master.
  role:
    name: masters
    selector: {matchLabels: {elasticsearch.k8s.elastic.co/node-master: "true"}}
    replication: {factor: <members>}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
- when: {holds: votingOnly above 0}
  role:
    name: electable
    selector:
      matchLabels: {elasticsearch.k8s.elastic.co/node-master: "true"}
      matchExpressions: [{key: elasticsearch.k8s.elastic.co/node-voting_only, operator: NotIn, values: ["true"]}]
    replication: {factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read: [{from: [{value: votingOnly, says: "masters that only vote and are never elected: <value>"}]}]
# ECK never puts a shard and its replica on one Kubernetes node (allocation awareness of k8s_node_name).
# Shards stay in their tier. Where the same nodes serve several tiers, only the first is kept.
- assumed: Each index has one replica.
  role:
    name: data
    selector: {matchLabels: {elasticsearch.k8s.elastic.co/node-data: "true"}}
    replication: {by: Any, factor: <members up to 2>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read:
  - &zones
    assumed: It may be in the zone of its shard. If nodes know their zones (shard allocation awareness), add rack.
    otherwise: &nodes {replication: {rack: {domain: node}}}
    from:
    # What config says replaces what ECK sets.
    - when: not attributes matches 'zone|k8s_node_name'
      says: copies spread over <attributes>, and perhaps on one node
    - when: zoneBlind above 0 or not attributes matches 'zone'
      says: awareness attributes without the zone
      role: *nodes
    - path: spec.nodeSets[zoneAwareness].zoneAwareness.topologyKey
      is: (?!topology.kubernetes.io/zone$).+
      says: copies spread over <value>, and perhaps in one zone
      role: *nodes
    - path: spec.nodeSets[zoneAwareness].name
      is: .+
      says: copies spread over the zones
      role: &spread {replication: {rack: {domain: zone}}}
    - when: attributes matches 'zone'
      says: copies spread over the zones
      assumed: The masters have these awareness attributes, and the attribute of the zone holds the zone of the node.
      role: *spread
- assumed: Each index has one replica.
  role:
    name: content
    selector: {matchLabels: {elasticsearch.k8s.elastic.co/node-data_content: "true"}}
    replication: {by: Any, factor: <members up to 2>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read: [*zones]
- assumed: Each index has one replica.
  role:
    name: hot
    selector: {matchLabels: {elasticsearch.k8s.elastic.co/node-data_hot: "true"}}
    replication: {by: Any, factor: <members up to 2>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read: [*zones]
- assumed: Each index has one replica.
  role:
    name: warm
    selector: {matchLabels: {elasticsearch.k8s.elastic.co/node-data_warm: "true"}}
    replication: {by: Any, factor: <members up to 2>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read: [*zones]
- assumed: Each index has one replica.
  role:
    name: cold
    selector: {matchLabels: {elasticsearch.k8s.elastic.co/node-data_cold: "true"}}
    replication: {by: Any, factor: <members up to 2>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
  read: [*zones]
- assumed: The shards of a lost frozen node are mounted on another one from their snapshots.
  role:
    name: frozen
    selector: # the role data gives a node the labels of all tiers
      matchLabels: {elasticsearch.k8s.elastic.co/node-data_frozen: "true"}
      matchExpressions: [{key: elasticsearch.k8s.elastic.co/node-data, operator: NotIn, values: ["true"]}]
    replication: {factor: <members>}
    quorum: {read: One, write: One}
    survive: [{lose: {zone: 1}}, {lose: {node: 1}}]
report:
  reporter: elasticsearch
  values:
  - {name: scheme, from: [{label: elasticsearch.k8s.elastic.co/http-scheme}]}
  tls:
    when: (scheme otherwise 'https') is 'https'
    authority: [{secret: <elasticsearch.k8s.elastic.co/cluster-name>-es-http-certs-public, key: tls.crt}]
    serverName: <elasticsearch.k8s.elastic.co/cluster-name>-es-http.<namespace>.svc
  user: [{text: elastic}]
  password: [{secret: <elasticsearch.k8s.elastic.co/cluster-name>-es-elastic-user, key: elastic}]
