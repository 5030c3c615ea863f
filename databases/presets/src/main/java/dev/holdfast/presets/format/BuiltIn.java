package dev.holdfast.presets.format;

import java.util.List;

/**
 * The list of the presets that Holdfast comes with. Each is a YAML file among this module's
 * resources, and describes the databases of one operator or chart.
 */
public final class BuiltIn {
    /**
     * The names of the presets' files. The order matters: a pod belongs to the first preset that
     * recognises it.
     */
    public static final List<String> NAMES =
            List.of(
                    "kubeblocks",
                    "cassandra",
                    "scylla",
                    "elasticsearch",
                    "opensearch",
                    "opensearch-opster",
                    "kafka",
                    "kafka-zookeeper",
                    "redpanda",
                    "postgres",
                    "postgres-zalando",
                    "postgres-percona",
                    "postgres-crunchy",
                    "mongodb",
                    "mongodb-community",
                    "mysql",
                    "cockroachdb-operator",
                    "cockroachdb",
                    "tidb",
                    "tidb-v1",
                    "vitess",
                    "minio",
                    "ceph",
                    "ceph-daemons",
                    "hdfs",
                    "couchbase",
                    "redis-cluster",
                    "redis-replication",
                    "clickhouse",
                    "clickhouse-keeper",
                    "kafka-bitnami",
                    "rabbitmq-operator",
                    "rabbitmq",
                    "nats",
                    "nats-core",
                    "pulsar",
                    "elasticsearch-chart",
                    "elasticsearch-bitnami",
                    "opensearch-chart",
                    "solr",
                    "solr-bitnami",
                    "minio-chart",
                    "minio-bitnami",
                    "clickhouse-bitnami",
                    "qdrant",
                    "weaviate",
                    "milvus",
                    "memcached",
                    "grafana-services",
                    "loki",
                    "tempo",
                    "mimir",
                    "victoriametrics",
                    "victoriametrics-select",
                    "prometheus",
                    "alertmanager",
                    "thanos-ruler",
                    "etcd",
                    "etcd-kubernetes",
                    "etcd-embedded",
                    "etcd-assumed",
                    "etcd-static",
                    "etcd-operator",
                    "postgres-bitnami",
                    "mysql-bitnami",
                    "redis-bitnami",
                    "redis-sentinel",
                    "redis-ha",
                    "redis-argocd",
                    "redis-cluster-bitnami",
                    "dragonfly",
                    "postgres-repmgr",
                    "postgres-stackgres",
                    "mariadb-galera",
                    "mariadb",
                    "mysql-oracle",
                    "mongodb-bitnami",
                    "mongodb-community-operator",
                    "vault",
                    "consul",
                    "zookeeper",
                    "zookeeper-pravega",
                    "cassandra-bitnami",
                    "yugabyte",
                    "neo4j",
                    "foundationdb",
                    "argocd",
                    "controllers",
                    "kafka-connect",
                    "zookeeper-image",
                    "etcd-image",
                    "rabbitmq-image",
                    "images");

    private BuiltIn() {}

    /** Whether a preset has the name of a built-in one. */
    public static boolean isOne(Preset preset) {
        return NAMES.contains(preset.name());
    }
}
