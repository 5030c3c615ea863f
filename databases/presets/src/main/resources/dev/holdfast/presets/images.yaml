name: images
database: A database that its image tells
each: []
# An image does not tell how it is set up. It tells that a pod without a volume may have data to lose.
match:
  image: (redis|valkey|keydb|dragonfly|rabbitmq|zookeeper|cp-zookeeper|kafka|cp-kafka|redpanda|nats|etcd|postgres|postgresql|timescaledb|postgis|mysql|mariadb|mongo|mongodb|cassandra|scylla|elasticsearch|opensearch|clickhouse|clickhouse-server|clickhouse-keeper|minio|loki|influxdb|couchdb|neo4j|qdrant|hazelcast|ignite|aerospike|redis-stack|redis-stack-server|prometheus|victoria-metrics)
  when: ordinal is unknown or mayBeEmpty is unknown
# NATS may run without JetStream, and a ZooKeeper may hold only locks. The general rules find their StatefulSets anyway.
values:
- {name: mayBeEmpty, from: [{image: '(?:^|/|cp-)(nats|zookeeper)(?:[:@]|$)'}]}
- {name: isMetricsStore, from: [{image: '(?:^|/)(prometheus|victoria-metrics)(?:[:@]|$)'}]}
- {name: keeps, from: [{argument: '--storage\.tsdb\.retention\.time[= ](\S+)'}]}
# Each replica has only what it has scraped (Prometheus docs/storage.md).
writes: {independent: isMetricsStore is known}
retention: keeps
keepsData: true
dataDirectories: [/var/lib/postgresql/data, /var/lib/mysql, /data/db, /var/lib/cassandra, /usr/share/elasticsearch/data]
