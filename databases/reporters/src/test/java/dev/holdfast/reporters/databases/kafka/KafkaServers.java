package dev.holdfast.reporters.databases.kafka;

import static java.util.stream.Collectors.joining;

import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Processes;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.real.Wires;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Real Kafka servers for the pods of a layout. A pod's id is its position in the layout. */
public final class KafkaServers implements AutoCloseable {
    /** For clients, without TLS and without a login. */
    public static final int PORT = 9092;

    private static final String SETTINGS =
            """
            auto.create.topics.enable=true
            auto.leader.rebalance.enable=false
            min.insync.replicas=2
            broker.session.timeout.ms=5000
            broker.heartbeat.interval.ms=500
            zookeeper.session.timeout.ms=6000
            zookeeper.connection.timeout.ms=120000
            initial.broker.registration.timeout.ms=240000
            replica.lag.time.max.ms=10000
            replica.fetch.wait.max.ms=3000
            replica.fetch.max.bytes=32768
            log.cleaner.enable=false
            log.index.size.max.bytes=65536
            num.network.threads=1
            num.io.threads=2
            background.threads=2
            inter.broker.listener.name=PLAINTEXT
            listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL,SASL_SSL:SASL_SSL
            """;

    private final Layout layout;
    private final Path installed;
    private final Processes processes;
    private final Wires wires;
    private int controllerPort = 9093;
    private final List<String> brokers = new ArrayList<>();

    /**
     * @param recipe in {@code testing/harness/servers}
     */
    public KafkaServers(String recipe, String name, Layout layout) {
        this.layout = layout;
        this.installed = Installed.server(recipe);
        this.processes = new Processes(name);
        this.wires = new Wires(processes);
    }

    public Processes processes() {
        return processes;
    }

    /** Starts all pods as brokers, and the first three as controllers, too. */
    public KafkaServers start() {
        return startKraft(layout.pods().subList(0, 3), layout.pods(), _ -> "");
    }

    /** The same with links between the controllers that can be cut. */
    Wires startWired() {
        controllerPort = 9193;
        layout.pods().forEach(pod -> wires.forward(pod, layout.address(pod), 9093, controllerPort));
        startKraft(
                layout.pods(),
                layout.pods(),
                pod ->
                        "advertised.listeners=PLAINTEXT://%s:9092,CONTROLLER://%<s:9093"
                                .formatted(layout.address(pod)));
        return wires;
    }

    /**
     * @param more further settings of a broker, which overrule the usual ones
     */
    KafkaServers startKraft(
            List<String> controllers, List<String> withBroker, UnaryOperator<String> more) {
        brokers.addAll(withBroker);
        String voters =
                controllers.stream()
                        .map(pod -> id(pod) + "@" + layout.address(pod) + ":9093")
                        .collect(joining(","));
        for (String pod : layout.pods()) {
            List<String> roles = new ArrayList<>();
            List<String> listeners = new ArrayList<>();
            if (brokers.contains(pod)) {
                roles.add("broker");
                listeners.add("PLAINTEXT://" + layout.address(pod) + ":" + PORT);
            }
            if (controllers.contains(pod)) {
                roles.add("controller");
                listeners.add("CONTROLLER://" + layout.address(pod) + ":" + controllerPort);
            }
            String own =
                    """
                    node.id=%d
                    process.roles=%s
                    listeners=%s
                    controller.listener.names=CONTROLLER
                    controller.quorum.voters=%s
                    """
                            .formatted(
                                    id(pod),
                                    String.join(",", roles),
                                    String.join(",", listeners),
                                    voters);
            configure(pod, own + more.apply(pod));
            format(pod);
        }
        layout.pods().forEach(pod -> processes.start(pod, java("kafka.Kafka", pod + ".conf")));
        awaitBrokers();
        return this;
    }

    /** Prepares the empty disk of a pod for KRaft. */
    void format(String pod) {
        String cluster = "aG9sZGZhc3QtdGVzdGluZw";
        processes.run(
                pod + "-format",
                java("kafka.tools.StorageTool", "format", "-t", cluster, "-c", pod + ".conf"),
                Map.of());
    }

    /** Starts one ZooKeeper, and all pods as brokers. */
    KafkaServers startWithZooKeeper() {
        brokers.addAll(layout.pods());
        String address = layout.address(brokers.getFirst());
        processes.write(
                "zoo.cfg",
                "dataDir=zookeeper\nclientPortAddress=%s\nclientPort=2181\nadmin.enableServer=false\ntickTime=1000\n"
                        .formatted(address));
        processes.start(
                "zookeeper", java("org.apache.zookeeper.server.ZooKeeperServerMain", "zoo.cfg"));
        for (String pod : brokers) {
            String own =
                    "broker.id=%d\nlisteners=PLAINTEXT://%s:%d\nzookeeper.connect=%s:2181\n"
                            .formatted(id(pod), layout.address(pod), PORT, address);
            processes.start(pod, java("kafka.Kafka", configure(pod, own)));
        }
        awaitBrokers();
        return this;
    }

    private String configure(String pod, String own) {
        String place = "log.dirs=%s\nbroker.rack=%s\n".formatted(pod, layout.zone(pod));
        return processes.write(pod + ".conf", SETTINGS + place + own).toString();
    }

    private List<String> java(String... main) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                                "-Xmx256m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:-UsePerfData",
                                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                                "-cp",
                                installed + "/lib/*"));
        command.addAll(List.of(main));
        return command;
    }

    public int id(String pod) {
        return layout.pods().indexOf(pod);
    }

    /** A client of all brokers. */
    public KafkaClient client() {
        return new KafkaClient(
                brokers.stream()
                        .map(pod -> layout.address(pod) + ":" + PORT)
                        .collect(joining(",")));
    }

    /** Starts those again that were killed. Returns when all brokers serve. */
    public void restart(Collection<String> pods) {
        pods.stream().filter(pod -> !processes.isRunning(pod)).forEach(processes::restart);
        awaitBrokers();
    }

    private void awaitBrokers() {
        for (String pod : brokers) {
            if (processes.isRunning(pod)) {
                try (KafkaClient one = new KafkaClient(layout.address(pod) + ":" + PORT)) {
                    Wait.until(pod + " serves", () -> one.brokers().contains(id(pod)));
                }
            }
        }
    }

    @Override
    public void close() {
        try (wires) {
            processes.close();
        }
    }
}
