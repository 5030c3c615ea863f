package dev.holdfast.reporters.databases.kafka;

import static java.util.concurrent.TimeUnit.SECONDS;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.holdfast.reporters.real.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.LoggerFactory;

/** Kafka's own clients: they make the states, and tell whether reads and writes work. */
public final class KafkaClient implements AutoCloseable {
    static {
        // They warn of every retry, and most tries here are meant to fail.
        ((Logger) LoggerFactory.getLogger("org.apache.kafka")).setLevel(Level.ERROR);
    }

    private final String servers;
    private final Admin admin;

    /** The keys that were acknowledged, for all partitions of the topics that were made here. */
    private final Map<TopicPartition, Set<String>> written = new ConcurrentHashMap<>();

    KafkaClient(String servers) {
        this.servers = servers;
        this.admin = Admin.create(settings(Map.of("request.timeout.ms", 5000)));
    }

    private Map<String, Object> settings(Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(more);
        all.put("bootstrap.servers", servers);
        all.put("reconnect.backoff.max.ms", 300);
        all.put("enable.metrics.push", false);
        return all;
    }

    /** Repeats a change until it is made. */
    void change(Function<Admin, KafkaFuture<?>> change) {
        Wait.until(
                "Kafka takes a change",
                () -> {
                    try {
                        change.apply(admin).get(20, SECONDS);
                    } catch (ExecutionException e) {
                        // An earlier try may have made it.
                        if (!(e.getCause() instanceof TopicExistsException
                                || e.getCause() instanceof UnknownTopicOrPartitionException)) {
                            throw e;
                        }
                    }
                    return true;
                });
    }

    List<Integer> brokers() throws Exception {
        return admin.describeCluster().nodes().get(5, SECONDS).stream().map(Node::id).toList();
    }

    /** Creates a topic, and writes to each partition. */
    public void create(NewTopic topic) {
        change(it -> it.createTopics(List.of(topic)).all());
        Wait.until(
                topic.name() + " exists",
                () -> {
                    partitions(topic.name())
                            .forEach(it ->
                                    written.putIfAbsent(
                                            new TopicPartition(topic.name(), it.partition()),
                                            ConcurrentHashMap.newKeySet()));
                    return true;
                });
        Wait.until("all partitions take writes", this::writes);
    }

    void delete(String topic) {
        written.keySet().removeIf(partition -> partition.topic().equals(topic));
        change(it -> it.deleteTopics(List.of(topic)).all());
    }

    List<TopicPartitionInfo> partitions(String topic) throws Exception {
        var described = admin.describeTopics(List.of(topic)).allTopicNames().get(5, SECONDS);
        return described.values().iterator().next().partitions();
    }

    /** Whether a broker is in the ISR of a topic's first partition. */
    public boolean isInSync(String topic, int broker) throws Exception {
        return partitions(topic).getFirst().isr().stream().anyMatch(it -> it.id() == broker);
    }

    /** Returns when all replicas of these topics are in sync. */
    public void awaitInSync(String... topics) {
        for (String topic : topics) {
            Wait.until(
                    topic + " is in sync",
                    () ->
                            partitions(topic).stream()
                                    .allMatch(it -> it.isr().size() == it.replicas().size()));
        }
    }

    /** Lets replicas of a topic that are out of sync copy next to nothing, or ends that. */
    public void throttle(String topic, int brokers, boolean on) {
        var type = on ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE;
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        var replicas = new ConfigEntry("leader.replication.throttled.replicas", "*");
        changes.put(
                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                List.of(new AlterConfigOp(replicas, type)));
        var rate = new ConfigEntry("leader.replication.throttled.rate", "1");
        for (int id = 0; id < brokers; id++) {
            changes.put(
                    new ConfigResource(ConfigResource.Type.BROKER, "" + id),
                    List.of(new AlterConfigOp(rate, type)));
        }
        change(it -> it.incrementalAlterConfigs(changes).all());
    }

    /** A producer that waits for all in-sync replicas, and gives a record up after this time. */
    public KafkaProducer<String, String> producer(Duration limit) {
        int millis = (int) limit.toMillis();
        return new KafkaProducer<>(
                settings(
                        Map.of(
                                "acks",
                                "all",
                                "enable.idempotence",
                                false,
                                "linger.ms",
                                0,
                                "max.block.ms",
                                millis,
                                "request.timeout.ms",
                                Math.min(5000, millis),
                                "delivery.timeout.ms",
                                millis)),
                new StringSerializer(),
                new StringSerializer());
    }

    /** Writes four megabytes to the first partition of a topic. */
    public void fill(String topic) throws Exception {
        try (var producer = producer(Wait.PATIENCE)) {
            var record = new ProducerRecord<>(topic, 0, "fill", "x".repeat(16_000));
            for (Future<?> sent :
                    IntStream.range(0, 250).mapToObj(_ -> producer.send(record)).toList()) {
                sent.get();
            }
        }
    }

    /** Whether every partition takes a write. */
    boolean writes() throws Exception {
        String key = UUID.randomUUID().toString();
        var producer = producer(Duration.ofSeconds(3));
        try {
            List<Future<?>> sent = new ArrayList<>();
            written.forEach((partition, keys) ->
                    sent.add(
                            producer.send(
                                    new ProducerRecord<>(
                                            partition.topic(), partition.partition(), key, ""),
                                    (_, failure) -> {
                                        if (failure == null) {
                                            keys.add(key);
                                        }
                                    })));
            producer.flush();
            for (Future<?> one : sent) {
                one.get();
            }
            return true;
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    /** Whether every acknowledged key can be read. */
    boolean reads() {
        Set<List<Object>> missing = new HashSet<>();
        written.forEach((part, keys) -> keys.forEach(key -> missing.add(List.of(part, key))));
        try (var consumer = consumer()) {
            consumer.assign(written.keySet());
            written.keySet().forEach(partition -> consumer.seek(partition, 0));
            return Wait.within(
                    Duration.ofSeconds(3),
                    () -> {
                        for (var record : consumer.poll(Duration.ofMillis(300))) {
                            var partition = new TopicPartition(record.topic(), record.partition());
                            missing.remove(List.of(partition, record.key()));
                        }
                        return missing.isEmpty();
                    });
        }
    }

    /** Reads a topic's first partition to its end, and returns the values that have one key. */
    List<String> values(String topic, String key) {
        TopicPartition partition = new TopicPartition(topic, 0);
        List<String> values = new ArrayList<>();
        try (var consumer = consumer()) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long end = Collections.max(consumer.endOffsets(List.of(partition)).values());
            Wait.until(
                    topic + " is read",
                    () -> {
                        for (var record : consumer.poll(Duration.ofMillis(300))) {
                            if (key.equals(record.key())) {
                                values.add(record.value());
                            }
                        }
                        return consumer.position(partition) >= end;
                    });
        }
        return values;
    }

    private KafkaConsumer<String, String> consumer() {
        Map<String, Object> own =
                Map.of("allow.auto.create.topics", false, "fetch.max.wait.ms", 50);
        return new KafkaConsumer<>(
                settings(own), new StringDeserializer(), new StringDeserializer());
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
