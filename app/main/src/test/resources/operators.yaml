# Databases with the resource of their operator, in the shape that its documentation shows: the labels of the pods and the nodes that they are on (the letter
# is the zone), then what is read of the resource for a role, and whether that role survives the loss of any zone and of any node.
- on: a1 a2 b1 b2 c1 c2
  labels: {strimzi.io/cluster: my-cluster, strimzi.io/name: my-cluster-kafka, strimzi.io/broker-role: "true", strimzi.io/controller-role: "false"}
  resource:
    apiVersion: kafka.strimzi.io/v1
    kind: Kafka
    metadata: {name: my-cluster, namespace: db}
    spec:
      kafka:
        version: 4.3.1
        rack: {topologyKey: topology.kubernetes.io/zone}
        config:
          offsets.topic.replication.factor: 3
          transaction.state.log.replication.factor: 3
          transaction.state.log.min.isr: 2
          default.replication.factor: 3
          min.insync.replicas: 2
  role: brokers
  read: "Read from Kafka db/my-cluster: replication factor 3, min.insync.replicas 2, copies spread over the zones."
  survives: [HOLD, HOLD]
- on: a1 b1 c1
  labels: {strimzi.io/cluster: one, strimzi.io/name: one-kafka, strimzi.io/broker-role: "true", strimzi.io/controller-role: "true"}
  resource:
    apiVersion: kafka.strimzi.io/v1beta2
    kind: Kafka
    metadata: {name: one, namespace: db}
    spec: {kafka: {config: {default.replication.factor: 1, min.insync.replicas: 1}}}
  role: brokers
  read: "Read from Kafka db/one: replication factor 1, min.insync.replicas 1."
  survives: [FAIL, FAIL]
- on: a1 b1 c1 # Kafka makes one copy where nothing is set
  labels: {strimzi.io/cluster: bare, strimzi.io/name: bare-kafka, strimzi.io/broker-role: "true", strimzi.io/controller-role: "true"}
  resource:
    apiVersion: kafka.strimzi.io/v1
    kind: Kafka
    metadata: {name: bare, namespace: db}
    spec: {kafka: {version: 4.3.1}}
  role: brokers
  read: "Read from Kafka db/bare: replication factor 1, min.insync.replicas 1."
  survives: [FAIL, FAIL]
- on: a1 b1 c1
  labels: {cnpg.io/cluster: cluster-example, cnpg.io/podRole: instance}
  resource:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata: {name: cluster-example, namespace: db}
    spec: {instances: 3, postgresql: {synchronous: {method: any, number: 1, failoverQuorum: true}}, minSyncReplicas: 0, maxSyncReplicas: 0}
  role: postgres
  read: "Read from Cluster db/cluster-example: instances: 3, standbys that a write waits for: 1, a failover needs a quorum."
  survives: [HOLD, HOLD]
- on: a1 b1 # an instance is missing, and a write waits for the other
  labels: {cnpg.io/cluster: two, cnpg.io/podRole: instance}
  resource:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata: {name: two, namespace: db}
    spec: {instances: 3, postgresql: {synchronous: {method: any, number: 1, dataDurability: required}}}
  role: postgres
  read: "Read from Cluster db/two: instances: 3, standbys that a write waits for: 1."
  survives: [FAIL, FAIL]
- on: a1 b1
  labels: {cnpg.io/cluster: bar, cnpg.io/podRole: instance}
  resource:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata: {name: bar, namespace: db}
    spec: {instances: 2, postgresql: {synchronous: {method: any, number: 1, dataDurability: preferred}}}
  role: postgres
  read: "Read from Cluster db/bar: instances: 2, standbys that a write waits for while they are up: 1."
  survives: [HOLD, HOLD]
- on: a1 b1 c1
  labels: {cnpg.io/cluster: angus, cnpg.io/podRole: instance}
  resource:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata: {name: angus, namespace: db}
    spec: {instances: 3, minSyncReplicas: 1, maxSyncReplicas: 1}
  role: postgres
  read: "Read from Cluster db/angus: instances: 3, standbys that a write waits for while they are up: 1."
  survives: [HOLD, HOLD]
- on: a1 b1 c1
  labels: {cnpg.io/cluster: plain, cnpg.io/podRole: instance}
  resource:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata: {name: plain, namespace: db}
    spec: {instances: 3, storage: {size: 1Gi}}
  role: postgres
  read: "Read from Cluster db/plain: instances: 3, asynchronous replication, so the last writes can be lost."
  survives: [HOLD, HOLD]
- on: a1 a2 b1 b2 c1 # the two in a zone may be the only ones with the last writes
  labels: {cnpg.io/cluster: five, cnpg.io/podRole: instance}
  resource:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata: {name: five, namespace: db}
    spec: {instances: 5, postgresql: {synchronous: {method: any, number: 1, failoverQuorum: true}}}
  role: postgres
  read: "Read from Cluster db/five: instances: 5, standbys that a write waits for: 1, a failover needs a quorum."
  survives: [FAIL, HOLD]
- on: a1 a2 b1 b2 c1
  labels: {cnpg.io/cluster: more, cnpg.io/podRole: instance}
  resource:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata: {name: more, namespace: db}
    spec: {instances: 5, postgresql: {synchronous: {method: any, number: 2, failoverQuorum: true}}}
  role: postgres
  read: "Read from Cluster db/more: instances: 5, standbys that a write waits for: 2, a failover needs a quorum."
  survives: [HOLD, HOLD]
- on: a1 b1
  labels: {application: spilo, cluster-name: acid-test-cluster}
  resource:
    apiVersion: acid.zalan.do/v1
    kind: postgresql
    metadata: {name: acid-test-cluster, namespace: db}
    spec: {teamId: acid, numberOfInstances: 2, patroni: {ttl: 30, synchronous_mode: true, synchronous_mode_strict: true, synchronous_node_count: 1}}
  role: postgres
  read: "Read from postgresql db/acid-test-cluster: synchronous standbys: 1, a write waits for a standby."
  survives: [FAIL, FAIL]
- on: a1 b1
  labels: {application: spilo, cluster-name: acid-pair}
  resource:
    apiVersion: acid.zalan.do/v1
    kind: postgresql
    metadata: {name: acid-pair, namespace: db}
    spec: {numberOfInstances: 2, patroni: {synchronous_mode: true}}
  role: postgres
  read: "Read from postgresql db/acid-pair: synchronous standbys: 1."
  survives: [HOLD, HOLD]
- on: a1 a2 b1 # where the primary and its synchronous standby fail, the third may not take over
  labels: {application: spilo, cluster-name: acid-three}
  resource:
    apiVersion: acid.zalan.do/v1
    kind: postgresql
    metadata: {name: acid-three, namespace: db}
    spec: {numberOfInstances: 3, patroni: {synchronous_mode: true}}
  role: postgres
  read: "Read from postgresql db/acid-three: synchronous standbys: 1."
  survives: [FAIL, HOLD]
- on: a1 a2 b1 b2 c1
  labels: {application: spilo, cluster-name: acid-five}
  resource:
    apiVersion: acid.zalan.do/v1
    kind: postgresql
    metadata: {name: acid-five, namespace: db}
    spec: {numberOfInstances: 5, patroni: {synchronous_mode: true, synchronous_mode_strict: true, synchronous_node_count: 2}}
  role: postgres
  read: "Read from postgresql db/acid-five: synchronous standbys: 2, a write waits for a standby."
  survives: [HOLD, HOLD]
- on: a1 b1 # strict says nothing alone
  labels: {application: spilo, cluster-name: acid-loose}
  resource:
    apiVersion: acid.zalan.do/v1
    kind: postgresql
    metadata: {name: acid-loose, namespace: db}
    spec: {numberOfInstances: 2, patroni: {synchronous_mode: false, synchronous_mode_strict: true}}
  role: postgres
  read: "Read from postgresql db/acid-loose: asynchronous replication, so the last writes can be lost."
  survives: [HOLD, HOLD]
- on: a1 b1
  labels: {application: spilo, cluster-name: acid-minimal}
  resource:
    apiVersion: acid.zalan.do/v1
    kind: postgresql
    metadata: {name: acid-minimal, namespace: db}
    spec: {numberOfInstances: 2, patroni: {synchronous_mode: false, synchronous_mode_strict: false}}
  role: postgres
  read: "Read from postgresql db/acid-minimal: asynchronous replication, so the last writes can be lost."
  survives: [HOLD, HOLD]
- on: a1 b1
  labels: {postgres-operator.crunchydata.com/cluster: hippo, postgres-operator.crunchydata.com/data: postgres}
  resource:
    apiVersion: postgres-operator.crunchydata.com/v1beta1
    kind: PostgresCluster
    metadata: {name: hippo, namespace: db}
    spec: {postgresVersion: 17, patroni: {dynamicConfiguration: {synchronous_mode: true, postgresql: {parameters: {synchronous_commit: "on"}}}}}
  role: postgres
  read: "Read from PostgresCluster db/hippo: synchronous standbys: 1."
  survives: [HOLD, HOLD]
- on: a1 b1
  labels: {postgres-operator.crunchydata.com/cluster: strict, postgres-operator.crunchydata.com/data: postgres}
  resource:
    apiVersion: postgres-operator.crunchydata.com/v1beta1
    kind: PostgresCluster
    metadata: {name: strict, namespace: db}
    spec: {patroni: {dynamicConfiguration: {synchronous_mode: quorum, synchronous_mode_strict: true}}}
  role: postgres
  read: "Read from PostgresCluster db/strict: synchronous standbys: 1, a write waits for a standby."
  survives: [FAIL, FAIL]
- on: a1 a2 b1
  labels: {postgres-operator.crunchydata.com/cluster: rhino, postgres-operator.crunchydata.com/data: postgres}
  resource:
    apiVersion: postgres-operator.crunchydata.com/v1beta1
    kind: PostgresCluster
    metadata: {name: rhino, namespace: db}
    spec: {patroni: {dynamicConfiguration: {synchronous_mode: quorum}}}
  role: postgres
  read: "Read from PostgresCluster db/rhino: synchronous standbys: 1."
  survives: [FAIL, HOLD]
- on: a1 a2 b1 b2
  volumes: 4
  labels: {v1.min.io/tenant: myminio, v1.min.io/pool: pool-0}
  resource:
    apiVersion: minio.min.io/v2
    kind: Tenant
    metadata: {name: myminio, namespace: db}
    spec:
      configuration: {name: storage-configuration}
      env: [{name: MINIO_BROWSER, value: "on"}, {name: MINIO_STORAGE_CLASS_STANDARD, value: "EC:2"}]
      pools: [{servers: 4, name: pool-0, volumesPerServer: 4}]
  role: servers
  read: "Read from Tenant db/myminio: parity EC:2."
  survives: [FAIL, FAIL]
# The operator's own example: EC:2 stands in a Secret.
- on: a1 a2 b1 b2
  volumes: 4
  labels: {v1.min.io/tenant: myminio, v1.min.io/pool: pool-0}
  resource:
    apiVersion: minio.min.io/v2
    kind: Tenant
    metadata: {name: myminio, namespace: db}
    spec:
      configuration: {name: storage-configuration}
      pools: [{servers: 4, name: pool-0, volumesPerServer: 4}]
    status: {writeQuorum: 14}
  role: servers
  read: "Read from Tenant db/myminio: write quorum 14 drives."
  survives: [FAIL, FAIL]
- on: a1 b1
  labels: {postgres-operator.crunchydata.com/cluster: pay, postgres-operator.crunchydata.com/data: postgres, app.kubernetes.io/managed-by: percona-postgresql-operator}
  resource:
    apiVersion: pgv2.percona.com/v2
    kind: PerconaPGCluster
    metadata: {name: pay, namespace: db}
    spec: {patroni: {dynamicConfiguration: {synchronous_mode: true, synchronous_mode_strict: true}}}
  role: postgres
  read: "Read from PerconaPGCluster db/pay: synchronous standbys: 1, a write waits for a standby."
  survives: [FAIL, FAIL]
- on: a1 b1 c1
  labels: {app.kubernetes.io/managed-by: tidb-operator, app.kubernetes.io/instance: basic, app.kubernetes.io/component: tikv}
  resource:
    apiVersion: pingcap.com/v1alpha1
    kind: TidbCluster
    metadata: {name: basic, namespace: db}
    spec:
      pd:
        replicas: 3
        config: |
          [dashboard]
            internal-proxy = true
          [replication]
            location-labels = ["topology.kubernetes.io/zone", "kubernetes.io/hostname"]
            max-replicas = 3
      tikv: {replicas: 3, config: {}}
  role: tikv
  read: "Read from TidbCluster db/basic: max-replicas 3, copies spread over the zones."
  survives: [HOLD, HOLD]
- on: a1 b1 c1
  labels: {app.kubernetes.io/name: hdfs, app.kubernetes.io/instance: simple-hdfs, app.kubernetes.io/component: datanode}
  resource:
    apiVersion: hdfs.stackable.tech/v1alpha1
    kind: HdfsCluster
    metadata: {name: simple-hdfs, namespace: db}
    spec: {clusterConfig: {zookeeperConfigMapName: simple-hdfs-znode, dfsReplication: 1}}
  role: datanodes
  read: "Read from HdfsCluster db/simple-hdfs: replication factor 1."
  survives: [FAIL, FAIL]
- on: a1 a2 b1 b2 c1 c2
  labels: {elasticsearch.k8s.elastic.co/cluster-name: sample, elasticsearch.k8s.elastic.co/node-master: "false", elasticsearch.k8s.elastic.co/node-data_hot: "true"}
  resource:
    apiVersion: elasticsearch.k8s.elastic.co/v1
    kind: Elasticsearch
    metadata: {name: sample, namespace: db}
    spec:
      version: 9.5.1
      nodeSets:
      - {name: masters, count: 3, config: {node.roles: [master]}}
      - {name: hot, count: 6, config: {node.roles: [data_hot]}, zoneAwareness: {}}
  role: hot
  read: "Read from Elasticsearch db/sample: copies spread over the zones."
  survives: [HOLD, HOLD]
- on: a1 a2 b1 b2 c1 c2
  labels: {elasticsearch.k8s.elastic.co/cluster-name: rows, elasticsearch.k8s.elastic.co/node-master: "false", elasticsearch.k8s.elastic.co/node-data_hot: "true"}
  resource:
    apiVersion: elasticsearch.k8s.elastic.co/v1
    kind: Elasticsearch
    metadata: {name: rows, namespace: db}
    spec: {version: 9.5.1, nodeSets: [{name: hot, count: 6, zoneAwareness: {topologyKey: acme.example/row}}]}
  role: hot
  read: "Read from Elasticsearch db/rows: copies spread over acme.example/row, and perhaps in one zone."
  survives: [FAIL, HOLD]
- on: a1 a2 b1 b2 c1 c2
  labels: {pingcap.com/managed-by: tidb-operator, pingcap.com/cluster: basic, pingcap.com/component: tikv, pingcap.com/group: tikv}
  resource:
    apiVersion: core.pingcap.com/v1alpha1
    kind: PDGroup
    metadata: {name: pdg, namespace: db, labels: {pingcap.com/group: pd, pingcap.com/component: pd, pingcap.com/cluster: basic}}
    spec:
      cluster: {name: basic}
      replicas: 3
      template:
        spec:
          version: v8.5.2
          config: |
            [replication]
            location-labels = ["region", "zone", "host"]
          volumes: [{name: data, mounts: [{type: data}], storage: 20Gi}]
  role: tikv
  read: "Read from PDGroup db/pdg: copies spread over the zones."
  survives: [HOLD, HOLD]
- on: a1 a2 b1 b2 c1 c2
  labels: {pingcap.com/managed-by: tidb-operator, pingcap.com/cluster: single, pingcap.com/component: tikv, pingcap.com/group: tikv}
  resource:
    apiVersion: core.pingcap.com/v1alpha1
    kind: PDGroup
    metadata: {name: pd, namespace: db}
    spec: {cluster: {name: single}, replicas: 1, template: {spec: {version: v8.5.2, config: "[replication]\nmax-replicas = 1\n"}}}
  role: tikv
  read: "Read from PDGroup db/pd: max-replicas 1."
  survives: [FAIL, FAIL]
- on: a1 a2 b1 b2 c1 c2 # the PDGroup of another cluster
  labels: {pingcap.com/managed-by: tidb-operator, pingcap.com/cluster: mine, pingcap.com/component: tikv, pingcap.com/group: tikv}
  resource:
    apiVersion: core.pingcap.com/v1alpha1
    kind: PDGroup
    metadata: {name: mine, namespace: db}
    spec: {cluster: {name: other}, template: {spec: {config: "[replication]\nlocation-labels = [\"zone\"]\n"}}}
  role: tikv
  read: ""
  survives: [FAIL, HOLD]
- on: a1 a2 b1 b2 c1 c2
  labels: {app.kubernetes.io/name: cockroachdb, app.kubernetes.io/instance: ledger, crdb.cockroachlabs.com/cluster: ledger-cockroachdb}
  resource:
    apiVersion: crdb.cockroachlabs.com/v1beta1
    kind: CrdbCluster
    metadata: {name: ledger-cockroachdb, namespace: db}
    spec:
      regions: [{code: us-central1, nodes: 6, cloudProvider: gcp}]
      template:
        spec:
          localityMappings:
          - {nodeLabel: topology.kubernetes.io/region, localityLabel: region}
          - {nodeLabel: topology.kubernetes.io/zone, localityLabel: zone}
  role: ranges
  read: "Read from CrdbCluster db/ledger-cockroachdb: copies spread over the zones."
  survives: [HOLD, HOLD]
- on: a1 a2 b1 b2 c1 c2
  labels: {app.kubernetes.io/name: cockroachdb, app.kubernetes.io/instance: halls, crdb.cockroachlabs.com/cluster: halls-cockroachdb}
  resource:
    apiVersion: crdb.cockroachlabs.com/v1beta1
    kind: CrdbCluster
    metadata: {name: halls-cockroachdb, namespace: db}
    spec: {template: {spec: {localityMappings: [{nodeLabel: example.datacenter.locality, localityLabel: dc}]}}}
  role: ranges
  read: ""
  survives: [FAIL, HOLD]
- on: a1 b1 c1
  labels: {app.kubernetes.io/name: percona-server-mongodb, app.kubernetes.io/instance: my-cluster-name, app.kubernetes.io/component: mongod, app.kubernetes.io/replset: rs0}
  resource:
    apiVersion: psmdb.percona.com/v1
    kind: PerconaServerMongoDB
    metadata: {name: my-cluster-name, namespace: db}
    spec: {crVersion: 1.23.0, replsets: [{name: rs0, size: 3}], sharding: {enabled: true}}
  role: shards
  read: "Read from PerconaServerMongoDB db/my-cluster-name: write concern majority."
  survives: [HOLD, HOLD]
- on: a1 b1 c1 # a write waits for all members
  labels: {app.kubernetes.io/name: percona-server-mongodb, app.kubernetes.io/instance: strict, app.kubernetes.io/component: mongod, app.kubernetes.io/replset: rs0}
  resource:
    apiVersion: psmdb.percona.com/v1
    kind: PerconaServerMongoDB
    metadata: {name: strict, namespace: db}
    spec: {replsets: [{name: rs0, size: 3}], defaultRWConcern: {readConcern: majority, writeConcern: "3"}}
  role: shards
  read: "Read from PerconaServerMongoDB db/strict: write concern 3."
  survives: [FAIL, FAIL]
