package dev.holdfast.reporters.databases.kafka;

import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Members;
import dev.holdfast.reporters.real.PresetFacts;
import dev.holdfast.reporters.real.Processes;
import dev.holdfast.view.Durability;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;

/**
 * Three brokers that are controllers too, and one partition with three replicas, of which a write
 * needs two. The leader is that of the partition. A broker is Ready while its port is open.
 */
final class KafkaMembers implements Members {
    private static final String TOPIC = "main";

    private final Layout layout;
    private final KafkaServers servers;

    KafkaMembers(Layout layout) {
        this.layout = layout;
        this.servers = new KafkaServers("kafka", "kafka-disks", layout);
    }

    @Override
    public void start() throws Exception {
        // Kafka's default, which leaves time for a question before the election.
        servers.startKraft(layout.pods(), layout.pods(), _ -> "broker.session.timeout.ms=9000");
        try (KafkaClient client = servers.client()) {
            client.create(new NewTopic(TOPIC, 1, (short) 3));
            client.fill(TOPIC);
            // Only a broker that runs takes its rate, so the rates are set now, and stay.
            client.throttle(TOPIC, layout.pods().size(), true);
        }
        throttle(false);
    }

    @Override
    public Processes processes() {
        return servers.processes();
    }

    @Override
    public Layout layout() {
        return layout;
    }

    @Override
    public PresetFacts preset() {
        return new PresetFacts(
                "{name: controllers, replication: {factor: 3}},"
                        + " {name: brokers, replication: {by: Any, factor: 3}, quorum: {read: 2, write: 2}}",
                Durability.Writes.BY_QUORUM,
                PresetFacts.Leader.NOTHING);
    }

    @Override
    public Asked ask(Layout pods) {
        return Asked.by("kafka", pods);
    }

    private KafkaClient client(String pod) {
        return new KafkaClient(layout.address(pod) + ":" + KafkaServers.PORT);
    }

    @Override
    public boolean leads(String pod) {
        // A producer keeps to the broker that it was given for its first metadata.
        try (KafkaClient client = client(pod);
                var producer = client.producer(Duration.ofSeconds(2))) {
            Node leader = producer.partitionsFor(TOPIC).getFirst().leader();
            return leader != null && leader.id() == servers.id(pod);
        }
    }

    @Override
    public boolean passesProbe(String pod) throws IOException {
        try (var _ = new Socket(InetAddress.ofLiteral(layout.address(pod)), KafkaServers.PORT)) {
            return true;
        }
    }

    @Override
    public void write(String leader, List<Integer> keys)
            throws InterruptedException, ExecutionException {
        try (KafkaClient client = client(leader);
                var producer = client.producer(Duration.ofSeconds(5))) {
            // Without the topic's metadata, each record would wait for it.
            producer.partitionsFor(TOPIC);
            for (Future<?> sent :
                    keys.stream()
                            .map(key ->
                                    producer.send(new ProducerRecord<>(TOPIC, 0, "key", "" + key)))
                            .toList()) {
                sent.get();
            }
        }
    }

    @Override
    public Set<Integer> read(String leader) {
        try (KafkaClient client = client(leader)) {
            return client.values(TOPIC, "key").stream()
                    .map(Integer::valueOf)
                    .collect(Collectors.toSet());
        }
    }

    /** A throttle holds back only a replica that has left the ISR, and has much to fetch. */
    @Override
    public Fault lag(String pod, String leader) throws Exception {
        throttle(true);
        processes().terminate(pod);
        try (KafkaClient client = client(leader)) {
            client.fill(TOPIC);
        }
        servers.restart(List.of(pod));
        return () -> throttle(false);
    }

    /** Switches the topic's throttle, and leaves the rates of the brokers alone. */
    private void throttle(boolean on) {
        try (KafkaClient client = servers.client()) {
            client.throttle(TOPIC, 0, on);
        }
    }

    @Override
    public Fault startEmpty(String pod, String leader) {
        throttle(true);
        servers.format(pod);
        servers.restart(List.of(pod));
        return () -> throttle(false);
    }

    @Override
    public void close() {
        servers.close();
    }
}
