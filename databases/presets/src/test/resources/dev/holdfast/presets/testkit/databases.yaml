# Databases as their operators label them: pods with the same labels, the nodes that they are on (the letter is the zone), and for each role
# whether it survives the loss of any zone and of any node.
- preset: cassandra
  pods:
  - {on: a1 a2, labels: {cassandra.datastax.com/cluster: Shop, cassandra.datastax.com/datacenter: dc1, cassandra.datastax.com/rack: r1}}
  - {on: b1 b2, labels: {cassandra.datastax.com/cluster: Shop, cassandra.datastax.com/datacenter: dc1, cassandra.datastax.com/rack: r2}}
  - {on: c1 c2, labels: {cassandra.datastax.com/cluster: Shop, cassandra.datastax.com/datacenter: dc1, cassandra.datastax.com/rack: r3}}
  survives: {cassandra: [HOLD, HOLD]}
- preset: scylla
  pods:
  - {on: a1 b1 c1, labels: {scylla/cluster: s, scylla/datacenter: dc, scylla/rack: r1, scylla-operator.scylladb.com/pod-type: scylladb-node}}
  survives: {scylla: [HOLD, HOLD]}
- preset: elasticsearch
  pods:
  - on: a1 b1 c1
    labels: {elasticsearch.k8s.elastic.co/cluster-name: logs, elasticsearch.k8s.elastic.co/node-master: "true", elasticsearch.k8s.elastic.co/node-data: "false"}
  - on: a1 a2 b1 b2
    labels:
      elasticsearch.k8s.elastic.co/cluster-name: logs
      elasticsearch.k8s.elastic.co/node-master: "false"
      elasticsearch.k8s.elastic.co/node-data: "false"
      elasticsearch.k8s.elastic.co/node-data_content: "true"
      elasticsearch.k8s.elastic.co/node-data_hot: "true"
  - on: a2 c2
    labels: {elasticsearch.k8s.elastic.co/cluster-name: logs, elasticsearch.k8s.elastic.co/node-master: "false", elasticsearch.k8s.elastic.co/node-data_warm: "true"}
  survives: {masters: [HOLD, HOLD], content: [FAIL, HOLD], warm: [HOLD, HOLD]}
  resource: {}
- preset: opensearch
  pods:
  - {on: a1 b1 c1, labels: {opensearch.org/opensearch-cluster: lg, opensearch.org/opensearch-nodepool: all, opensearch.role: cluster_manager}}
  survives: {managers: [HOLD, HOLD], data: [HOLD, HOLD], pools: [HOLD, HOLD]}
- preset: opensearch-opster
  pods:
  - {on: a1 b1, labels: {opster.io/opensearch-cluster: lg, opster.io/opensearch-nodepool: all, opensearch.role: cluster_manager}}
  survives: {managers: [FAIL, FAIL], data: [HOLD, HOLD], pools: [HOLD, HOLD]}
- preset: opensearch # the only data node
  pods:
  - {on: a1 b1 c1, labels: {opensearch.org/opensearch-cluster: lg, opensearch.org/opensearch-nodepool: managers, opensearch.role: cluster_manager}}
  - {on: a2, labels: {opensearch.org/opensearch-cluster: lg, opensearch.org/opensearch-nodepool: data}}
  survives: {managers: [HOLD, HOLD], data: [FAIL, HOLD], pools: [FAIL, FAIL]}
- preset: opensearch-opster # the only data node
  pods:
  - {on: a1 b1 c1, labels: {opster.io/opensearch-cluster: lg, opster.io/opensearch-nodepool: managers, opensearch.role: cluster_manager}}
  - {on: a2, labels: {opster.io/opensearch-cluster: lg, opster.io/opensearch-nodepool: data}}
  survives: {managers: [HOLD, HOLD], data: [FAIL, HOLD], pools: [FAIL, FAIL]}
- preset: kafka
  pods:
  - {on: a1 b1 c1, labels: {strimzi.io/cluster: bus, strimzi.io/name: bus-kafka, strimzi.io/controller-role: "true", strimzi.io/broker-role: "false"}}
  - {on: a1 a2 b1 b2 c1 c2, labels: {strimzi.io/cluster: bus, strimzi.io/name: bus-kafka, strimzi.io/controller-role: "false", strimzi.io/broker-role: "true"}}
  - {on: a1, labels: {strimzi.io/cluster: bus, strimzi.io/name: bus-entity-operator}}
  survives: {controllers: [HOLD, HOLD], brokers: [UNKNOWN, UNKNOWN]}
  resource: # for the page
    spec.kafka.config['default.replication.factor']: "3"
    spec.kafka.config['min.insync.replicas']: "2"
    spec.kafka.rack.topologyKey: topology.kubernetes.io/zone
- preset: redpanda
  pods:
  - {on: a1 b1 c1, labels: {app.kubernetes.io/name: redpanda, app.kubernetes.io/instance: rp}}
  survives: {brokers: [HOLD, HOLD]}
- preset: postgres
  pods:
  - {on: a1 b1 c1, labels: {cnpg.io/cluster: pay, cnpg.io/podRole: instance}}
  - {on: c1, labels: {cnpg.io/cluster: pay, cnpg.io/podRole: pooler}}
  survives: {postgres: [HOLD, HOLD]}
  resource: {metadata.name: pay, spec.instances: "3", spec.postgresql.synchronous.number: "1"}
- preset: postgres-zalando
  pods:
  - {on: a1 a2, labels: {application: spilo, cluster-name: acid-pay}}
  survives: {postgres: [FAIL, HOLD]}
- preset: postgres-percona
  pods:
  - {on: a1 b1, labels: {postgres-operator.crunchydata.com/cluster: hippo, postgres-operator.crunchydata.com/data: postgres, app.kubernetes.io/managed-by: percona-postgresql-operator}}
  survives: {postgres: [HOLD, HOLD]}
- preset: postgres-crunchy
  pods:
  - {on: a1 b1, labels: {postgres-operator.crunchydata.com/cluster: hippo, postgres-operator.crunchydata.com/data: postgres}}
  - {on: a1, labels: {postgres-operator.crunchydata.com/cluster: hippo, postgres-operator.crunchydata.com/data: pgbackrest}}
  survives: {postgres: [HOLD, HOLD]}
- preset: mongodb
  pods:
  - {on: a1 b1 c1, labels: {app.kubernetes.io/name: percona-server-mongodb, app.kubernetes.io/instance: docs, app.kubernetes.io/component: cfg, app.kubernetes.io/replset: cfg}}
  - {on: a1 b1 c1, labels: {app.kubernetes.io/name: percona-server-mongodb, app.kubernetes.io/instance: docs, app.kubernetes.io/component: mongod, app.kubernetes.io/replset: rs0}}
  - {on: a1 a2 b1, labels: {app.kubernetes.io/name: percona-server-mongodb, app.kubernetes.io/instance: docs, app.kubernetes.io/component: mongod, app.kubernetes.io/replset: rs1}}
  - {on: c1, labels: {app.kubernetes.io/name: percona-server-mongodb, app.kubernetes.io/instance: docs, app.kubernetes.io/component: mongos}}
  survives: {config: [HOLD, HOLD], shards: [FAIL, HOLD]}
  resource: {}
- preset: mongodb # a write waits for both members with data
  pods:
  - {on: a1 b1, labels: {app.kubernetes.io/name: percona-server-mongodb, app.kubernetes.io/instance: psa, app.kubernetes.io/component: mongod, app.kubernetes.io/replset: rs0}}
  - {on: c1, labels: {app.kubernetes.io/name: percona-server-mongodb, app.kubernetes.io/instance: psa, app.kubernetes.io/component: arbiter, app.kubernetes.io/replset: rs0}}
  survives: {shards: [FAIL, FAIL]}
- preset: mongodb # only seven members vote, and nobody knows which
  pods:
  - {on: a1 a2 a3 b1 b2 b3 c1 c2 c3, labels: {app.kubernetes.io/name: percona-server-mongodb, app.kubernetes.io/instance: nine, app.kubernetes.io/component: mongod, app.kubernetes.io/replset: rs0}}
  survives: {shards: [UNKNOWN, UNKNOWN]}
- preset: mongodb-community
  pods:
  - {on: a1 b1 c1, volumes: 1, labels: {app: docs-svc, controller: mongodb-enterprise-operator}}
  survives: {mongodb: [HOLD, HOLD]}
- preset: mysql
  pods:
  - {on: a1 b1 c1, labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: shop, app.kubernetes.io/component: pxc}}
  - {on: a1 b1, labels: {app.kubernetes.io/name: percona-xtradb-cluster, app.kubernetes.io/instance: shop, app.kubernetes.io/component: haproxy}}
  survives: {pxc: [HOLD, HOLD], haproxy: [HOLD, HOLD]}
- preset: cockroachdb-operator
  pods:
  - {on: a1 b1 c1, labels: {app.kubernetes.io/name: cockroachdb, app.kubernetes.io/instance: ledger, crdb.cockroachlabs.com/cluster: ledger-cockroachdb}}
  survives: {ranges: [HOLD, HOLD]}
- preset: cockroachdb
  pods:
  - {on: a1 b1 c1, labels: {app.kubernetes.io/name: cockroachdb, app.kubernetes.io/instance: ledger, app.kubernetes.io/component: database}}
  survives: {ranges: [HOLD, HOLD]}
- preset: tidb
  pods:
  - {on: a1 b1 c1, labels: {pingcap.com/cluster: tc, pingcap.com/component: pd}}
  - {on: a1 a2 b1, labels: {pingcap.com/cluster: tc, pingcap.com/component: tikv}}
  survives: {pd: [HOLD, HOLD], tikv: [FAIL, HOLD]}
- preset: tidb-v1
  pods:
  - {on: a1 b1 c1, labels: {app.kubernetes.io/name: tidb-cluster, app.kubernetes.io/managed-by: tidb-operator, app.kubernetes.io/instance: tc, app.kubernetes.io/component: pd}}
  - {on: a1 b1 c1, labels: {app.kubernetes.io/name: tidb-cluster, app.kubernetes.io/managed-by: tidb-operator, app.kubernetes.io/instance: tc, app.kubernetes.io/component: tikv}}
  survives: {pd: [HOLD, HOLD], tikv: [HOLD, HOLD]}
- preset: vitess
  pods:
  - {on: a1 b1 c1, labels: {planetscale.com/cluster: vt, planetscale.com/component: vttablet, planetscale.com/tablet-type: replica, planetscale.com/keyspace: shop, planetscale.com/shard: x-x}}
  survives: {shards: [HOLD, HOLD]}
- preset: vitess # the topology server has its majority in one zone
  pods:
  - {on: a1 b1 c1, labels: {planetscale.com/cluster: vt, planetscale.com/component: vttablet, planetscale.com/tablet-type: replica, planetscale.com/keyspace: shop, planetscale.com/shard: x-x}}
  - {on: a1 a2 b1, labels: {planetscale.com/cluster: vt, planetscale.com/component: etcd, etcd.planetscale.com/lockserver: vt-etcd}}
  survives: {shards: [HOLD, HOLD], topology: [FAIL, HOLD]}
- preset: minio
  pods:
  - {on: a1 a2 b1 b2, volumes: 4, labels: {v1.min.io/tenant: obj, v1.min.io/pool: pool-0}}
  survives: {servers: [FAIL, HOLD]}
  resource: {}
- preset: ceph
  pods:
  - {on: a1 b1 c1, labels: {rook_cluster: rook-ceph, app: rook-ceph-mon}}
  - {on: a1 a1, labels: {rook_cluster: rook-ceph, app: rook-ceph-osd, topology-location-host: a1}}
  - {on: b1 b1, labels: {rook_cluster: rook-ceph, app: rook-ceph-osd, topology-location-host: b1}}
  - {on: c1 c1, labels: {rook_cluster: rook-ceph, app: rook-ceph-osd, topology-location-host: c1}}
  survives: {mons: [HOLD, HOLD], osds: [HOLD, HOLD]}
- preset: hdfs
  pods:
  - {on: a1 b1 c1, labels: {app.kubernetes.io/name: hdfs, app.kubernetes.io/instance: lake, app.kubernetes.io/component: journalnode}}
  - {on: a1 b1, labels: {app.kubernetes.io/name: hdfs, app.kubernetes.io/instance: lake, app.kubernetes.io/component: namenode}}
  - {on: a1 a2 a3 b1 c1, labels: {app.kubernetes.io/name: hdfs, app.kubernetes.io/instance: lake, app.kubernetes.io/component: datanode}}
  survives: {journalnodes: [HOLD, HOLD], namenodes: [HOLD, HOLD], datanodes: [FAIL, HOLD]}
- preset: couchbase
  pods:
  - {on: a1 b1 c1, labels: {couchbase_cluster: cb, couchbase_service_data: enabled}}
  survives: {data: [HOLD, HOLD], failover: [HOLD, HOLD]}
- preset: redis-cluster
  pods:
  - {on: a1 b1 c1, prefix: rc-leader, labels: {app: rc-leader, redis_setup_type: cluster, role: leader}}
  - {on: b1 c1 a1, prefix: rc-follower, labels: {app: rc-follower, redis_setup_type: cluster, role: follower}}
  survives: {shards: [HOLD, HOLD], leaders: [HOLD, HOLD]}
- preset: redis-cluster # all masters have moved, two of them into one zone
  pods:
  - {on: a1 b1 c1, prefix: rc-leader, labels: {redis_setup_type: cluster, role: leader, redis-role: slave}}
  - {on: b2 a2 a3, prefix: rc-follower, labels: {redis_setup_type: cluster, role: follower, redis-role: master}}
  survives: {shards: [HOLD, HOLD], leaders: [HOLD, HOLD], masters: [FAIL, HOLD]}
- preset: redis-cluster # the fourth master is gone, and still counts for the majority
  pods:
  - {on: a1 b1 c1 c3, prefix: rc-leader, labels: {redis_setup_type: cluster, role: leader, redis-role: slave}}
  - {on: b2 c2 a2, prefix: rc-follower, labels: {redis_setup_type: cluster, role: follower, redis-role: master}}
  survives: {shards: [FAIL, FAIL], leaders: [FAIL, HOLD], masters: [FAIL, FAIL]}
- preset: redis-cluster # old masters still have their label
  pods:
  - {on: a1 b1 c1, prefix: rc-leader, labels: {redis_setup_type: cluster, role: leader, redis-role: master}}
  - {on: b2 c2 a2, prefix: rc-follower, labels: {redis_setup_type: cluster, role: follower, redis-role: master}}
  survives: {shards: [HOLD, HOLD], leaders: [HOLD, HOLD], masters: [UNKNOWN, UNKNOWN]}
- preset: clickhouse
  pods:
  - {on: a1 b1, labels: {clickhouse.altinity.com/chi: ev, clickhouse.altinity.com/cluster: main, clickhouse.altinity.com/shard: "0"}}
  - {on: c1 c2, labels: {clickhouse.altinity.com/chi: ev, clickhouse.altinity.com/cluster: main, clickhouse.altinity.com/shard: "1"}}
  survives: {shards: [FAIL, HOLD]}
- preset: clickhouse-keeper
  pods:
  - {on: a1 b1 c1, labels: {clickhouse-keeper.altinity.com/chk: ev}}
  survives: {keeper: [HOLD, HOLD]}
- preset: etcd
  pods:
  - {on: a1 b1 c1 a2 b2, labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: store}}
  survives: {etcd: [HOLD, HOLD]}
- preset: etcd-kubernetes
  pods:
  - {on: a1 b1 c1, labels: {component: etcd, tier: control-plane}}
  survives: {etcd: [HOLD, HOLD]}
- preset: etcd-operator
  pods:
  - {on: a1 a2 b1, labels: {app: store, controller: store}}
  survives: {etcd: [FAIL, HOLD]}
