package dev.holdfast.reporters.databases.redis;

import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Real servers with Sentinels. The pod {@code m0} is the master, and {@code r0} and so on are its
 * replicas. The Sentinels are {@code s0} and so on; without such pods, each server has one beside
 * it.
 */
final class SentinelServers extends RedisServers {
    static final int PORT = 26379;

    /** Of the Sentinels, if they are {@link #secured}. */
    static final String SENTINEL_PASSWORD = "sesame-3";

    private List<String> sentinels = List.of();
    private Map<String, String> options = Map.of();
    private int quorum = 2;
    private List<String> ofSentinels = List.of();

    SentinelServers(Path installed, String pods) {
        super(installed, "127.13.", pods);
    }

    private List<String> named(String letter) {
        return layout.pods().stream().filter(pod -> pod.startsWith(letter)).toList();
    }

    /** Starts the servers alone. */
    void startServers() {
        startServer("m0");
        named("r")
                .forEach(pod ->
                        startServer(
                                pod,
                                "replicaof %s %d"
                                        .formatted(layout.address("m0"), RedisServer.PORT)));
        fill(named("r"));
    }

    /** The same, and tells the reporter that there is no Sentinel. */
    void startWithoutSentinels() {
        startServers();
        options = Map.of("sentinels", "none");
    }

    /** The replicas alone are pods. Their master takes the writes, in another cluster. */
    void startAsStandby() {
        startWithoutSentinels();
        layout = layout.without("m0");
    }

    void start() {
        start(quorum);
    }

    /** The same where the Sentinels sign in to the servers. */
    void startAs(String user, String secret) {
        ofSentinels =
                List.of("sentinel auth-user shop " + user, "sentinel auth-pass shop " + secret);
        start();
    }

    /**
     * Changes the password of the servers for the Sentinels and the clients, and not for the
     * replicas.
     */
    void changePassword(String fresh) throws IOException {
        set(layout.pods(), "requirepass " + fresh);
        password = Optional.of(fresh);
        for (String pod : sentinels) {
            send(pod, PORT, "SENTINEL SET shop auth-pass " + fresh);
        }
    }

    void start(int withQuorum) {
        quorum = withQuorum;
        startServers();
        sentinels = named("s").isEmpty() ? layout.pods() : named("s");
        sentinels.forEach(this::startSentinel);
        settle(sentinels.size());
    }

    private void startSentinel(String pod) {
        List<String> settings = new ArrayList<>();
        settings.add(
                "sentinel monitor shop %s %d %d"
                        .formatted(layout.address("m0"), RedisServer.PORT, quorum));
        settings.add("sentinel failover-timeout shop 3000");
        settings.add("sentinel announce-ip " + layout.address(pod));
        if (isSecured()) {
            settings.add("requirepass " + SENTINEL_PASSWORD);
            settings.add("sentinel auth-pass shop " + PASSWORD);
        }
        settings.addAll(ofSentinels);
        launch(pod + "-sentinel", pod, PORT, settings, List.of("--sentinel"));
    }

    private void settle(int known) {
        String counts = "slaves=%d,sentinels=%d".formatted(named("r").size(), known);
        for (String pod : sentinels) {
            Wait.until(
                    pod + " has " + counts,
                    () -> send(pod, PORT, "INFO sentinel").contains(counts));
        }
    }

    /** A Sentinel goes for good, and a new one starts in a new pod on the same node. */
    void replace(String old, String fresh) {
        processes.kill(old + "-sentinel");
        layout = layout.with(fresh + "@" + layout.node(old)).without(old);
        sentinels = named("s");
        startSentinel(fresh);
    }

    /** Waits until a Sentinel counts so many. */
    void awaitKnown(String pod, int known) {
        Wait.until(
                pod + " counts " + known,
                () -> send(pod, PORT, "INFO sentinel").contains("sentinels=" + known));
    }

    /** Sets something on all servers. */
    void set(List<String> pods, String setting) throws IOException {
        for (String pod : pods) {
            send(pod, "CONFIG SET " + setting);
        }
    }

    @Override
    public void down(String pod) {
        processes.kill(processesOf(pod));
        layout = layout.down(pod);
    }

    @Override
    String password(int port) {
        return port == PORT ? SENTINEL_PASSWORD : PASSWORD;
    }

    @Override
    protected List<String> processesOf(String pod) {
        return List.of(pod, pod + "-sentinel");
    }

    @Override
    protected void beforeLoss() throws IOException {
        for (String pod : sentinels) {
            if (layout.isUp(pod)) {
                send(pod, PORT, "SENTINEL SET shop down-after-milliseconds 1500");
            }
        }
    }

    /** Clients read and write on the master. */
    @Override
    List<String> entrances() throws IOException {
        if (!layout.pods().contains("m0")) {
            return send("m0", "INFO replication").contains("state=online")
                    ? List.of("m0")
                    : List.of();
        }
        List<String> masters = new ArrayList<>();
        for (String pod : layout.pods()) {
            if (layout.isUp(pod) && !pod.startsWith("s") && send(pod, "ROLE").contains("master")) {
                masters.add(pod);
            }
        }
        return masters;
    }

    @Override
    public Asked ask() {
        DatabaseAccess access =
                new DatabaseAccess(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        password.map(DatabaseAccess.Literal::new),
                        options);
        return Asked.by("redis-sentinel", layout, access);
    }
}
