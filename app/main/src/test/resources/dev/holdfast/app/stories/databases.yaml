# One or more databases for each preset, made of StatefulSets also where an operator makes the pods itself.
# "~" stands for "app.kubernetes.io/". A set has one of its sizes, by default 1 to 5.
# troubles: what may go wrong while its pods are Ready.
# standalone: a further pod of the set would be an empty database of its own. Model-labelled, from the charts.
- {preset: alertmanager, labels: ~name=alertmanager alertmanager=db}
- preset: cassandra
  labels: cassandra.datastax.com/cluster=c cassandra.datastax.com/datacenter=dc
  sets:
    r1: {labels: cassandra.datastax.com/rack=r1, sizes: [1, 2]}
    r2: {labels: cassandra.datastax.com/rack=r2, sizes: [1, 2]}
    r3: {labels: cassandra.datastax.com/rack=r3, sizes: [1, 2]}
- {preset: cassandra-bitnami, labels: ~name=cassandra ~instance=db}
- preset: ceph
  labels: rook_cluster=db
  sets: {mon: {labels: app=rook-ceph-mon, sizes: [3, 5]}, osd: {labels: app=rook-ceph-osd, sizes: [3, 4]}}
- preset: clickhouse
  labels: clickhouse.altinity.com/chi=db clickhouse.altinity.com/cluster=main
  sets: {s0: {labels: clickhouse.altinity.com/shard=0, sizes: [2, 3]}, s1: {labels: clickhouse.altinity.com/shard=1, sizes: [2, 3]}}
- preset: clickhouse-bitnami
  labels: ~name=clickhouse ~instance=db
  sets: {keeper: {labels: ~component=keeper, sizes: [1, 3, 5]}, shard0: {labels: ~component=clickhouse, sizes: [1, 2, 3]}}
- {preset: clickhouse-keeper, labels: clickhouse-keeper.altinity.com/chk=db}
- {preset: cockroachdb, labels: ~name=cockroachdb ~instance=db}
- {preset: cockroachdb-operator, labels: ~name=cockroachdb crdb.cockroachlabs.com/cluster=db}
- {preset: consul, labels: app=consul component=server release=db}
- {preset: couchbase, labels: couchbase_cluster=db couchbase_service_data=enabled}
- {preset: dragonfly, labels: app=db ~name=dragonfly ~part-of=dragonfly}
- preset: elasticsearch
  labels: elasticsearch.k8s.elastic.co/cluster-name=db
  sets:
    master: {labels: elasticsearch.k8s.elastic.co/node-master=true, sizes: [1, 3, 5]}
    data: {labels: elasticsearch.k8s.elastic.co/node-data=true, sizes: [1, 2, 3]}
- preset: elasticsearch-bitnami
  labels: ~name=elasticsearch ~instance=db
  sets: {master: {labels: ~component=master, sizes: [1, 3]}, data: {labels: ~component=data, sizes: [1, 2, 3]}}
- {preset: elasticsearch-chart, labels: chart=elasticsearch release=db}
- {preset: etcd, labels: ~name=etcd ~instance=db}
- {preset: etcd-image, labels: app=db, image: etcd, sets: {db: {sizes: [3, 4, 5]}}}
- {preset: etcd-operator, labels: app=db controller=db}
- preset: foundationdb
  labels: foundationdb.org/fdb-cluster-name=db
  sets:
    storage: {labels: foundationdb.org/fdb-process-class=storage, sizes: [2, 3, 4]}
    log: {labels: foundationdb.org/fdb-process-class=log, sizes: [2, 3]}
- preset: hdfs
  labels: ~name=hdfs ~instance=db
  sets:
    journal: {labels: ~component=journalnode, sizes: [3, 5]}
    name: {labels: ~component=namenode, sizes: [2]}
    data: {labels: ~component=datanode, sizes: [1, 3, 4]}
- preset: kafka
  labels: strimzi.io/cluster=db strimzi.io/name=db-kafka
  resource: {spec: {kafka: {config: {default.replication.factor: 3, min.insync.replicas: 2}}}}
  sets:
    controller: {labels: strimzi.io/controller-role=true, sizes: [1, 3]}
    broker: {labels: strimzi.io/broker-role=true, sizes: [3, 4, 5]}
- {preset: kafka-bitnami, troubles: ZOOKEEPER, labels: ~name=kafka ~instance=db ~component=controller-eligible}
- preset: kafka-bitnami
  troubles: ZOOKEEPER
  labels: ~name=kafka ~instance=db
  sets: {controller: {labels: ~component=controller-eligible, sizes: [1, 3]}, broker: {labels: ~component=broker, sizes: [1, 2, 3]}}
- {preset: kafka-zookeeper, labels: strimzi.io/cluster=db strimzi.io/name=db-zookeeper}
- {preset: kubeblocks, labels: ~managed-by=kubeblocks ~instance=db apps.kubeblocks.io/component-name=etcd, image: etcd}
- {preset: loki, labels: ~name=loki ~instance=db ~component=write}
- {preset: mariadb, labels: ~name=mariadb ~instance=db}
- {preset: mariadb-galera, labels: ~name=mariadb-galera ~instance=db}
- {preset: milvus, labels: ~name=milvus ~instance=db component=standalone, image: milvus, sets: {db: {sizes: [1], standalone: true}}}
- preset: mimir
  labels: ~name=mimir ~instance=db ~component=ingester rollout-group=ingester
  sets: {zone-a: {labels: zone=zone-a, sizes: [1, 2]}, zone-b: {labels: zone=zone-b, sizes: [1, 2]}, zone-c: {labels: zone=zone-c, sizes: [1, 2]}}
- {preset: minio, labels: v1.min.io/tenant=db v1.min.io/pool=pool-0, sets: {db: {sizes: [4], standalone: true}}}
- {preset: minio-bitnami, labels: ~name=minio ~instance=db, image: minio, sets: {db: {sizes: [6], standalone: true}}}
- {preset: minio-chart, labels: app=minio release=db, image: minio, sets: {db: {sizes: [4], standalone: true}}}
- preset: mongodb
  labels: ~name=percona-server-mongodb ~instance=db
  sets: {cfg: {labels: ~component=cfg ~replset=cfg, sizes: [3]}, rs0: {labels: ~component=mongod ~replset=rs0}}
- {preset: mongodb-bitnami, labels: ~name=mongodb ~instance=db ~component=mongodb}
- preset: mongodb-bitnami
  labels: ~name=mongodb ~instance=db
  sets: {db: {labels: ~component=mongodb, sizes: [2, 4]}, arbiter: {labels: ~component=arbiter, sizes: [1]}}
- {preset: mongodb-community, labels: app=db-svc controller=mongodb-enterprise-operator}
- {preset: mongodb-community-operator, labels: app=db-svc, image: mongodb-community-server}
- {preset: mysql, labels: ~name=percona-xtradb-cluster ~instance=db ~component=pxc}
- preset: mysql-bitnami
  labels: ~name=mysql ~instance=db
  sets: {primary: {labels: ~component=primary, sizes: [1], standalone: true}, secondary: {labels: ~component=secondary, sizes: [0, 1, 2]}}
- {preset: mysql-oracle, labels: mysql.oracle.com/cluster=db component=mysqld}
- {preset: nats, labels: ~name=nats ~instance=db, sets: {db: {sizes: [1, 3]}}}
- {preset: neo4j, labels: helm.neo4j.com/neo4j.name=db helm.neo4j.com/clustering=true helm.neo4j.com/pod_category=neo4j-instance}
- {preset: opensearch, labels: opensearch.org/opensearch-cluster=db opensearch.org/opensearch-nodepool=all opensearch.role=cluster_manager}
- {preset: opensearch-chart, labels: ~name=opensearch ~instance=db}
- {preset: opensearch-opster, labels: opster.io/opensearch-cluster=db opster.io/opensearch-nodepool=all opensearch.role=cluster_manager}
- {preset: postgres, labels: cnpg.io/cluster=db cnpg.io/podRole=instance}
- {preset: postgres-bitnami, labels: ~name=postgresql ~instance=db ~component=primary, sets: {db: {sizes: [1], standalone: true}}}
- preset: postgres-bitnami
  labels: ~name=postgresql ~instance=db
  sets: {primary: {labels: ~component=primary, sizes: [1], standalone: true}, read: {labels: ~component=read, sizes: [0, 1, 2]}}
- {preset: postgres-crunchy, labels: postgres-operator.crunchydata.com/cluster=db postgres-operator.crunchydata.com/data=postgres}
- preset: postgres-percona
  labels: postgres-operator.crunchydata.com/cluster=db postgres-operator.crunchydata.com/data=postgres ~managed-by=percona-postgresql-operator
- {preset: postgres-repmgr, labels: ~name=postgresql-ha ~instance=db ~component=postgresql}
- {preset: postgres-stackgres, labels: app=StackGresCluster stackgres.io/cluster=true stackgres.io/cluster-name=db}
- {preset: postgres-zalando, troubles: START_FAILED, labels: application=spilo cluster-name=db}
- {preset: postgres-zalando, troubles: START_FAILED, labels: application=spilo cluster-name=db, resource: {spec: {patroni: {synchronous_mode: true}}}}
- {preset: prometheus, labels: ~name=prometheus operator.prometheus.io/name=db operator.prometheus.io/shard=0}
- preset: pulsar
  labels: cluster=db
  image: pulsar
  sets: {zookeeper: {labels: component=zookeeper, sizes: [1, 3]}, bookie: {labels: component=bookie, sizes: [2, 3, 4]}}
- {preset: qdrant, labels: ~name=qdrant ~instance=db, sets: {db: {sizes: [1, 3]}}}
- {preset: rabbitmq, labels: ~name=rabbitmq ~instance=db, sets: {db: {sizes: [1, 3]}}}
- {preset: rabbitmq-operator, labels: ~name=db ~component=rabbitmq, sets: {db: {sizes: [1, 3]}}}
- {preset: redis-argocd, labels: ~name=argocd-redis-ha}
- preset: redis-bitnami
  labels: ~name=redis ~instance=db
  sets: {master: {labels: ~component=master, sizes: [1], standalone: true}, replicas: {labels: ~component=replica, sizes: [0, 1, 3]}}
- preset: redis-cluster
  labels: redis_setup_type=cluster
  sets: {db-leader: {labels: role=leader, sizes: [3]}, db-follower: {labels: role=follower, sizes: [3]}}
- {preset: redis-cluster-bitnami, labels: ~name=redis-cluster ~instance=db, sets: {db: {sizes: [6]}}}
- {preset: redis-ha, labels: app=redis-ha release=db}
- preset: redis-replication
  labels: app=db
  sets: {db: {labels: redis_setup_type=replication, sizes: [2, 3]}, db-sentinel: {labels: redis_setup_type=sentinel, sizes: [3, 5]}}
- {preset: redis-sentinel, labels: ~name=redis ~instance=db ~component=node}
- {preset: redpanda, labels: ~name=redpanda ~instance=db}
- {preset: scylla, labels: scylla/cluster=db scylla/datacenter=dc scylla/rack=r1 scylla-operator.scylladb.com/pod-type=scylladb-node}
- {preset: solr, labels: solr-cloud=db technology=solr-cloud, sets: {db: {sizes: [1, 3]}}}
- {preset: solr-bitnami, labels: ~name=solr ~instance=db ~component=solr, sets: {db: {sizes: [1, 3]}}}
- {preset: tempo, labels: ~name=tempo ~instance=db ~component=ingester}
- {preset: thanos-ruler, labels: ~name=thanos-ruler thanos-ruler=db}
- preset: tidb
  labels: pingcap.com/cluster=db
  sets: {pd: {labels: pingcap.com/component=pd, sizes: [1, 3]}, tikv: {labels: pingcap.com/component=tikv, sizes: [3, 4, 5]}}
- preset: tidb-v1
  labels: ~name=tidb-cluster ~managed-by=tidb-operator ~instance=db
  sets: {pd: {labels: ~component=pd, sizes: [3, 5]}, tikv: {labels: ~component=tikv, sizes: [1, 3, 4]}}
- {preset: vault, troubles: SEALED, labels: ~name=vault ~instance=db component=server}
- {preset: victoriametrics, labels: ~instance=db, image: vmstorage, sets: {db: {sizes: [1, 3]}}}
- preset: vitess
  labels: planetscale.com/cluster=db planetscale.com/component=vttablet planetscale.com/tablet-type=replica planetscale.com/keyspace=k planetscale.com/shard=x-x
- {preset: weaviate, labels: ~name=weaviate, sets: {db: {sizes: [1, 3]}}}
- preset: yugabyte
  labels: chart=yugabyte release=db
  sets: {yb-master: {labels: app=yb-master, sizes: [3]}, yb-tserver: {labels: app=yb-tserver, sizes: [3, 4, 5]}}
- {preset: zookeeper, labels: ~name=zookeeper ~instance=db}
- {preset: zookeeper-image, labels: app=db, image: zookeeper, sets: {db: {sizes: [3, 4, 5]}}}
- {preset: zookeeper-pravega, labels: app=db kind=ZookeeperMember}
