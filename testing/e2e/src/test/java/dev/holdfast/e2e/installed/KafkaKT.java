package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.fixture.Holdfast.ONE_EACH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Main;
import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.CommandResult;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.reporters.databases.kafka.KafkaClient;
import dev.holdfast.reporters.databases.kafka.KafkaServers;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Wait;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three real Kafka brokers are the processes of three Ready pods. One is out of the ISR, and the
 * node of another is drained. The test does the kubelet's part: it stops an evicted pod's process.
 *
 * <p>The drain must wait, and no write may fail.
 */
@Tag("full")
@ControlPlane
class KafkaKT {
    private static final Layout LAYOUT =
            Layout.of("127.32.1", "kafka-0@a1", "kafka-1@b1", "kafka-2@c1");
    private static final String TOPIC = "orders";
    private static final String DRAINED = "kafka-1";
    private static final String FOLLOWER = "kafka-2";
    private static final String ALL_NODES = "--selector=topology.kubernetes.io/zone";

    private final Cluster cluster;
    private final String namespace;

    KafkaKT(Cluster cluster) {
        this.cluster = cluster;
        this.namespace = cluster.namespace();
    }

    @Test
    void aDrainWaitsForAFollowerThatABudgetDoesNotSee() throws Exception {
        try (var servers = new KafkaServers("kafka", "kafka-drain", LAYOUT);
                var client = servers.start().client()) {
            client.create(new NewTopic(TOPIC, Map.of(0, List.of(0, 1, 2))));
            List.of("a", "b", "c").forEach(zone -> cluster.addNodes(zone, 1));
            cluster.createStatefulSet(
                    StatefulSetSpec.of(namespace, "kafka", 3).labelled("db", "kafka"));
            kubectl("create", "pdb", "kafka", "--selector=db=kafka", "--max-unavailable=1");
            giveThePodsTheirBrokers();

            withABudgetAlone(servers, client);

            servers.restart(LAYOUT.pods());
            client.throttle(TOPIC, 3, false);
            client.awaitInSync(TOPIC);
            giveThePodsTheirBrokers();

            withHoldfast(servers, client);
        }
    }

    private void withABudgetAlone(KafkaServers servers, KafkaClient client) throws Exception {
        try (Writer writer = new Writer(client)) {
            letTheFollowerFallBehind(servers, client);
            writer.awaitMore();
            assertThat(writer.failed).hasValue(0);

            drain("60s").orThrow();
            servers.processes().kill(DRAINED);

            Wait.until("a write fails", () -> writer.failed.get() > 0);
        }
    }

    private void withHoldfast(KafkaServers servers, KafkaClient client) throws Exception {
        startHoldfast(servers);
        Writer writer = new Writer(client);
        try (writer) {
            letTheFollowerFallBehind(servers, client);
            Wait.until(
                    "a drain is refused for the ISR",
                    () -> refusal().contains("kafka-2 is behind in topic orders"));
            // The answer is the ISR at the moment when the drain ends.
            var drain =
                    CompletableFuture.supplyAsync(() -> {
                        drain("120s").orThrow();
                        return Wait.within(Duration.ZERO, () -> isInSync(servers, client));
                    });
            Wait.pause(Duration.ofSeconds(6));
            assertThat(drain).isNotDone();

            client.throttle(TOPIC, 3, false);
            Wait.until("the follower is in the ISR", () -> isInSync(servers, client));
            Instant changed = Instant.now();
            Wait.until("the guard knows", this::mayEvict);
            Duration took = Duration.between(changed, Instant.now());

            assertThat(drain.get()).as("the follower is in the ISR when the drain ends").isTrue();
            servers.processes().kill(DRAINED);
            writer.awaitMore();
            System.out.printf(
                    "The change of the ISR reached the guard in %d ms.%n", took.toMillis());
        }
        System.out.printf("%s writes were acknowledged, %s failed.%n", writer.acked, writer.failed);
        assertThat(writer.failed).hasValue(0);
    }

    /** The nodes stay cordoned, so that no later pod gets an address at which no broker is. */
    private void giveThePodsTheirBrokers() {
        kubectl("uncordon", ALL_NODES);
        kubectl(
                "wait",
                "statefulset/kafka",
                "--for=jsonpath={.status.readyReplicas}=3",
                "--timeout=120s");
        kubectl("cordon", ALL_NODES);
        for (String pod : LAYOUT.pods()) {
            String status =
                    "{\"status\": {\"podIP\": \"%1$s\", \"podIPs\": [{\"ip\": \"%1$s\"}]}}"
                            .formatted(LAYOUT.address(pod));
            kubectl("patch", "pod", pod, "--subresource=status", "--type=merge", "-p", status);
        }
        assertThat(kubectl("get", "pods", "-o=jsonpath={.items[*].status.podIPs[*].ip}").split(" "))
                .containsExactlyElementsOf(LAYOUT.pods().stream().map(LAYOUT::address).toList());
    }

    /** It restarts, and has megabytes to copy through a throttle. Its pod stays Ready. */
    private void letTheFollowerFallBehind(KafkaServers servers, KafkaClient client)
            throws Exception {
        client.throttle(TOPIC, 3, true);
        servers.processes().kill(FOLLOWER);
        client.fill(TOPIC);
        servers.restart(List.of(FOLLOWER));
        assertThat(isInSync(servers, client)).isFalse();
        kubectl("wait", "pod/" + FOLLOWER, "--for=condition=Ready", "--timeout=0");
    }

    private static boolean isInSync(KafkaServers servers, KafkaClient client) throws Exception {
        return client.isInSync(TOPIC, servers.id(FOLLOWER));
    }

    private void startHoldfast(KafkaServers servers) {
        cluster.kubectl("uncordon", ALL_NODES).orThrow();
        Installed.into(cluster, Installed.Variant.AS_SHIPPED)
                .apply(namespace, Holdfast.policy("kafka", "roles: [{" + ONE_EACH + "}]"));
        cluster.kubectl("cordon", ALL_NODES).orThrow();
        kubectl("annotate", "statefulset", "kafka", "holdfast.dev/reporter=kafka");
        servers.processes()
                .start(
                        "reporter",
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx256m",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Main.class.getName(),
                                "report",
                                "--namespace=" + namespace,
                                "--kubeconfig=" + cluster.kubeconfig().toAbsolutePath(),
                                "--host=127.0.0.1",
                                "--probes-port=0"));
        cluster.await(
                () -> kubectl("get", "datareports", "-o=yaml").contains("topic " + TOPIC),
                "there is a report");
        cluster.await(this::mayEvict, "a broker of a healthy cluster may go");
    }

    private CommandResult drain(String timeout) {
        String node = kubectl("get", "pod", DRAINED, "-o=jsonpath={.spec.nodeName}");
        String only = "--pod-selector=statefulset.kubernetes.io/pod-name=" + DRAINED;
        return cluster.kubectl("drain", node, only, "--timeout=" + timeout);
    }

    private String refusal() {
        return mayEvict() ? "" : drain("2s").errors();
    }

    /** A dry run. */
    private boolean mayEvict() {
        var eviction =
                new EvictionBuilder()
                        .withNewMetadata()
                        .withName(DRAINED)
                        .withNamespace(namespace)
                        .endMetadata()
                        .withDeleteOptions(new DeleteOptionsBuilder().withDryRun("All").build())
                        .build();
        return cluster.client().pods().inNamespace(namespace).withName(DRAINED).evict(eviction);
    }

    private String kubectl(String... arguments) {
        var all = new ArrayList<>(List.of("-n", namespace));
        all.addAll(List.of(arguments));
        CommandResult result = cluster.kubectl(all.toArray(String[]::new));
        result.orThrow();
        return result.output().strip();
    }

    /** Writes ten records a second with acks=all. A write fails if it is not through in 30 s. */
    private static final class Writer implements AutoCloseable {
        final AtomicInteger acked = new AtomicInteger();
        final AtomicInteger failed = new AtomicInteger();
        private final AtomicInteger sent = new AtomicInteger();
        private final KafkaProducer<String, String> producer;
        private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

        Writer(KafkaClient client) {
            producer = client.producer(Duration.ofSeconds(30));
            var _ = timer.scheduleWithFixedDelay(this::write, 0, 100, TimeUnit.MILLISECONDS);
        }

        private void write() {
            var _ =
                    producer.send(
                            new ProducerRecord<>(TOPIC, 0, "key", "" + sent.incrementAndGet()),
                            (_, failure) -> (failure == null ? acked : failed).incrementAndGet());
        }

        /** Returns when records that were sent after now are acknowledged. */
        void awaitMore() {
            int before = sent.get();
            Wait.until("more writes", () -> acked.get() + failed.get() > before + 20);
        }

        /** Waits for the fate of all records, unless one has failed already. */
        @Override
        public void close() {
            timer.close();
            producer.close(failed.get() > 0 ? Duration.ZERO : Wait.PATIENCE);
        }
    }
}
