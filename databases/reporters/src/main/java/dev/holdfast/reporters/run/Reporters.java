package dev.holdfast.reporters.run;

import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.databases.cassandra.CassandraReporter;
import dev.holdfast.reporters.databases.elasticsearch.Elasticsearch;
import dev.holdfast.reporters.databases.etcd.Etcd;
import dev.holdfast.reporters.databases.kafka.KafkaReporter;
import dev.holdfast.reporters.databases.minio.MinIo;
import dev.holdfast.reporters.databases.mongodb.MongoDb;
import dev.holdfast.reporters.databases.mysql.MySql;
import dev.holdfast.reporters.databases.nats.Nats;
import dev.holdfast.reporters.databases.postgres.CloudNativePg;
import dev.holdfast.reporters.databases.postgres.Patroni;
import dev.holdfast.reporters.databases.rabbitmq.RabbitMq;
import dev.holdfast.reporters.databases.redis.RedisCluster;
import dev.holdfast.reporters.databases.redis.RedisSentinel;
import dev.holdfast.reporters.databases.zookeeper.ZooKeeper;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** The reporters by name. */
public final class Reporters {
    private static final SortedMap<String, Supplier<Reporter>> ALL = all();

    private Reporters() {}

    /** Lambdas, because a reference to a constructor would load the class, and maybe its driver. */
    private static SortedMap<String, Supplier<Reporter>> all() {
        SortedMap<String, Supplier<Reporter>> all = new TreeMap<>();
        // etcd
        all.put("etcd", () -> new Etcd());

        // Redis and Valkey
        all.put("redis-cluster", () -> new RedisCluster());
        all.put("redis-sentinel", () -> new RedisSentinel());

        // PostgreSQL
        all.put("patroni", () -> new Patroni());
        all.put("cloudnative-pg", () -> new CloudNativePg());

        // MongoDB
        all.put("mongodb", () -> new MongoDb());

        // MySQL and Galera
        all.put("mysql", () -> new MySql());

        // ZooKeeper
        all.put("zookeeper", () -> new ZooKeeper());

        // MinIO
        all.put("minio", () -> new MinIo());

        // Kafka
        all.put("kafka", () -> new KafkaReporter());

        // Cassandra and ScyllaDB
        all.put("cassandra", () -> new CassandraReporter());

        // Elasticsearch and OpenSearch
        all.put("elasticsearch", () -> Elasticsearch::ask);

        // RabbitMQ
        all.put("rabbitmq", () -> RabbitMq::ask);

        // NATS
        all.put("nats", () -> Nats::ask);

        return all;
    }

    /** All names, sorted. */
    public static SortedSet<String> names() {
        return Collections.unmodifiableSortedSet(new TreeSet<>(ALL.keySet()));
    }

    /** The reporter of this name. */
    public static Optional<Reporter> named(String name) {
        return Optional.ofNullable(ALL.get(name)).map(Supplier::get);
    }
}
