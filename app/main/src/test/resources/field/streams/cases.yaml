- name: kafka-three-copies
  command: [survive, nodes.yaml, kafka-three-copies.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: Each partition needs 2 of 3 brokers, and each zone has one.
- name: kafka-defaults
  command: [survive, nodes.yaml, kafka-defaults.yaml]
  survives: {zone: 'no', node: restart}
  why: The chart sets no factor, so a partition has one copy.
- name: kafka-offsets-one-copy
  command: [survive, nodes.yaml, kafka-offsets-one-copy.yaml]
  survives: {zone: 'no', node: 'no'}
  why: One broker takes consumer groups with it.
- name: kafka-transactions-need-all
  command: [survive, nodes.yaml, kafka-transactions-need-all.yaml]
  survives: {zone: 'no', node: restart}
  why: Transactions stop with one broker.
- name: kafka-controller-only
  command: [survive, nodes.yaml, kafka-controller-only.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: The controllers hold no partitions, so each zone has one copy.
- name: kafka-broker-missing
  command: [survive, nodes.yaml, kafka-broker-missing.yaml]
  survives: {zone: 'no', node: 'no'}
  why: With one of 3 gone, both others are needed.
- name: kafka-old-chart
  command: [survive, nodes.yaml, kafka-zookeeper.yaml]
  exit: [0]
  contains: ['replication factor 3, min.insync.replicas 1']
  lacks: [not found]
  why: Charts before version 24 set variables.
- name: kafka-zookeeper-drain
  command: [drain-check, a2, --state, nodes.yaml, --state, kafka-zookeeper.yaml]
  exit: [1]
  why: The node has 2 of 3 ZooKeepers.
- name: rabbitmq-single
  command: [survive, nodes.yaml, rabbitmq-single.yaml]
  survives: {zone: 'no', node: restart}
  why: One member leaves nothing in doubt.
- name: rabbitmq-in-memory-drain
  command: [drain-check, a1, --state, nodes.yaml, --state, rabbitmq-in-memory.yaml]
  exit: [1]
  why: The drain takes 2 of 3 members and their data.
- name: nats-in-memory
  command: [survive, nodes.yaml, nats-in-memory.yaml]
  survives: {zone: 'no', node: unknown}
  why: JetStream needs a majority, also without claims.
- name: nats-core-drain
  command: [drain-check, a1, --state, nodes.yaml, --state, nats-core.yaml]
  exit: [0]
  why: Without JetStream NATS keeps no data.
- name: elastic-groups
  command: [survive, nodes.yaml, elastic-groups.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: Three releases make one cluster with 3 voters. The clients hold nothing.
- name: elastic-voting-only
  command: [survive, nodes.yaml, elastic-voting-only.yaml]
  survives: {zone: 'no', node: 'no'}
  why: Only one node can be elected.
- name: elastic-three-clusters
  command: [survive, nodes.yaml, elastic-three-clusters.yaml]
  survives: {zone: 'no', node: 'no'}
  why: Three clusters of one node are no cluster of three.
- name: elastic-warm-tier
  command: [survive, nodes.yaml, elastic-warm-tier.yaml]
  survives: {zone: 'no', node: 'yes'}
  why: Both warm nodes are in zone a.
- name: elastic-7
  command: [survive, nodes.yaml, elastic-7.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: Version 7 has a variable for each role.
- name: opensearch
  command: [survive, nodes.yaml, opensearch.yaml]
  survives: {zone: 'no', node: 'yes'}
  why: Zone a has 2 of 3 cluster managers.
- name: opensearch-bitnami
  command: [survive, nodes.yaml, opensearch-bitnami.yaml]
  survives: {zone: 'no', node: 'yes'}
  why: The masters hold data too, so both copies of a shard may be in zone a.
- name: minio-three-by-four
  command: [survive, nodes.yaml, minio-three-by-four.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: A set of 12 drives has parity 4, and a server has 4 drives.
- name: minio-low-parity
  command: [survive, nodes.yaml, minio-low-parity.yaml]
  survives: {zone: 'no', node: 'no'}
  why: A server has 4 drives, and the parity is 2.
- name: minio-two-pools
  command: [survive, nodes.yaml, minio-two-pools.yaml]
  survives: {zone: 'no', node: 'yes'}
  why: The second pool has 2 of 3 servers in zone a.
- name: minio-server-missing
  command: [survive, nodes.yaml, minio-server-missing.yaml]
  survives: {zone: 'no', node: 'no'}
  why: A write needs 3 of 4 drives, and one is gone.
- name: minio-bitnami-drives
  command: [survive, nodes.yaml, minio-bitnami-drives.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: A set of 6 drives needs 4 for a write, and a server has 2.
- name: minio-standalone
  command: [survive, nodes.yaml, minio-standalone.yaml]
  survives: {zone: 'no', node: restart}
  why: One server with one disk.
- name: clickhouse-embedded-keeper
  command: [survive, nodes.yaml, clickhouse-embedded-keeper.yaml]
  survives: {zone: 'no', node: 'yes'}
  why: Zone a has 2 of the 3 Keepers inside the servers.
- name: clickhouse-shard-in-one-zone
  command: [survive, nodes.yaml, clickhouse-shard-in-one-zone.yaml]
  survives: {zone: 'no', node: 'yes'}
  why: Both replicas of the second shard are in zone c.
- name: clickhouse-insert-quorum
  command: [survive, nodes.yaml, clickhouse-insert-quorum.yaml]
  survives: {zone: 'no', node: 'yes'}
  why: An insert needs 2 replicas, and zone a has 2 of 3.
- name: weaviate
  command: [survive, nodes.yaml, weaviate.yaml]
  survives: {zone: unknown, node: unknown}
  why: No object shows the copies of a collection.
- name: weaviate-voters-packed
  command: [survive, nodes.yaml, weaviate-voters-packed.yaml]
  survives: {zone: 'no', node: unknown}
  why: Zone a has 2 of the 3 voters.
- name: solr-bitnami
  command: [survive, nodes.yaml, solr-bitnami.yaml]
  survives: {zone: unknown, node: unknown}
  why: No object shows the replicas of a collection.
- name: pulsar-three-bookies
  command: [survive, nodes.yaml, pulsar-three-bookies.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: A ledger keeps one copy, and 2 bookies are left for new ones.
- name: pulsar-broker-drain
  command: [drain-check, c3, --state, nodes.yaml, --state, pulsar-three-bookies.yaml]
  exit: [0]
  why: A broker keeps no data.
- name: pulsar-one-copy
  command: [survive, nodes.yaml, pulsar-one-copy.yaml]
  survives: {zone: 'no', node: 'no'}
  why: A ledger is on one bookie.
- name: pulsar-ensemble-of-all
  command: [survive, nodes.yaml, pulsar-ensemble-of-all.yaml]
  survives: {zone: 'no', node: 'no'}
  why: A new ledger needs all 3 bookies, and these have no claims.
- name: milvus-standalone
  command: [survive, nodes.yaml, milvus-standalone.yaml]
  survives: {zone: 'no', node: restart}
  why: Its one pod has a disk in zone a.
- name: milvus-cluster
  command: [survive, nodes.yaml, milvus-cluster.yaml]
  survives: {zone: restart, node: restart}
  why: Its etcd and its MinIO survive, and its own pods start elsewhere.
- name: milvus-drain
  command: [drain-check, a3, --state, nodes.yaml, --state, milvus-cluster.yaml]
  exit: [0]
  lacks: [deletes]
  why: The pods of Milvus keep no data.
- name: loki-in-memory
  command: [survive, nodes.yaml, loki-in-memory.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: A write needs 2 of 3. Readers and the compactor keep no data.
- name: loki-reader-drain
  command: [drain-check, a3, --state, nodes.yaml, --state, loki-in-memory.yaml]
  exit: [0]
  why: Readers and the compactor keep no data.
- name: loki-one-copy
  command: [survive, nodes.yaml, loki-one-copy.yaml]
  survives: {zone: 'no', node: 'no'}
  why: Each stream is on one ingester.
- name: loki-single-binary
  command: [survive, nodes.yaml, loki-single-binary.yaml]
  survives: {zone: 'no', node: restart}
  why: One pod with one disk.
- name: loki-zones
  command: [survive, nodes.yaml, loki-zones.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: Each logical zone is in a zone of its own.
- name: loki-zones-mixed
  command: [survive, nodes.yaml, loki-zones-mixed.yaml]
  survives: {zone: 'no', node: 'yes'}
  why: Each zone has ingesters of two logical zones.
- name: tempo
  command: [survive, nodes.yaml, tempo.yaml]
  survives: {zone: 'no', node: 'yes'}
  why: Zone a has 2 of 3 ingesters.
- name: mimir-store-gateways
  command: [survive, nodes.yaml, mimir-store-gateways.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: Each logical zone is in a zone of its own, and one store gateway is enough.
- name: mimir-through-kafka
  command: [survive, nodes.yaml, mimir-through-kafka.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: Kafka has the writes, so one ingester of a partition is enough.
- name: victoriametrics-two-copies
  command: [survive, nodes.yaml, victoriametrics-two-copies.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: vminsert writes 2 copies, and each zone has one vmstorage.
- name: victoriametrics-packed
  command: [survive, nodes.yaml, victoriametrics-packed.yaml]
  survives: {zone: 'no', node: 'yes'}
  why: Both copies of some series are in zone a.
- name: victoriametrics-defaults
  command: [survive, nodes.yaml, victoriametrics-defaults.yaml]
  survives: {zone: 'no', node: 'no'}
  why: The series are only sharded.
- name: prometheus-shards
  command: [survive, nodes.yaml, prometheus-shards.yaml]
  survives: {zone: 'no', node: 'yes'}
  why: Both replicas of the second shard are in zone c.
- name: prometheus-defaults
  command: [survive, nodes.yaml, prometheus-defaults.yaml]
  survives: {zone: 'no', node: 'no'}
  why: The metrics and the silences are on one node each.
- name: prometheus-drain
  command: [drain-check, a1, --state, nodes.yaml, --state, prometheus-defaults.yaml]
  exit: [1]
  contains: [metrics, holdfast.dev/data=none, spec.storage]
  why: The eviction deletes the metrics.
- name: alertmanager-drain
  command: [drain-check, b1, --state, nodes.yaml, --state, prometheus-defaults.yaml]
  exit: [1]
  contains: [silences, holdfast.dev/data=none, spec.storage]
  why: The eviction deletes the silences.
- name: thanos-ruler
  command: [survive, nodes.yaml, thanos-ruler.yaml]
  survives: {zone: 'yes', node: 'yes'}
  why: Each ruler evaluates all rules.
