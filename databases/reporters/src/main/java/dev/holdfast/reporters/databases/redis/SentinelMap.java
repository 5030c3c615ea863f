package dev.holdfast.reporters.databases.redis;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The servers and the Sentinels that answer. A pod may run one of each. */
final class SentinelMap {
    private static final int SENTINEL_PORT = 26379;

    private final DatabaseConnection database;
    private final int sentinelPort;
    private final boolean asksForPromotion;
    private final Map<Pod, Promotion> promotions = new ConcurrentHashMap<>();
    private final Map<Pod, RedisServer> servers = new TreeMap<>(Comparator.comparing(Pod::name));
    private final Map<Pod, List<SentinelView>> sentinels =
            new TreeMap<>(Comparator.comparing(Pod::name));

    SentinelMap(DatabaseConnection database, boolean withSentinels) throws IOException {
        this.database = database;
        this.sentinelPort = (int) Math.min(database.number("sentinelPort", SENTINEL_PORT), 65536);
        if (sentinelPort < 1 || sentinelPort > 65535) {
            throw new Unanswered(
                    Unanswered.Kind.SETTINGS, "the option sentinelPort must be from 1 to 65535");
        }
        if (!database.option("sentinelCommands").orElse("renamed").equals("renamed")) {
            throw new Unanswered(
                    Unanswered.Kind.SETTINGS,
                    "the option sentinelCommands must be renamed, or be left out");
        }
        this.asksForPromotion = withSentinels && database.option("sentinelCommands").isEmpty();
        // First, so that its Secret is named whatever the servers do.
        Optional<DatabaseConnection.Login> own = withSentinels ? sentinelLogin() : Optional.empty();
        servers.putAll(database.each(this::askServer));
        if (withSentinels) {
            askSentinels(own);
        }
    }

    private RedisServer askServer(Pod pod) throws IOException {
        if (isOnlySentinel(pod)) {
            // As an answer, it would hide why the servers cannot be asked.
            throw new Unanswered(Unanswered.Kind.UNREACHABLE, "no server answers");
        }
        int port = database.port(pod, RedisServer.PORT);
        try (var connection = new RedisConnection(database.connect(pod, port, Optional.empty()))) {
            connection.signIn(database.login());
            RedisServer server = RedisServer.ask(connection);
            if (server.info().is("cluster_enabled", "1")) {
                throw new Unanswered(
                        Unanswered.Kind.SETTINGS,
                        "the server is a part of a Redis Cluster; use the reporter redis-cluster");
            }
            if (asksForPromotion && !server.isMaster()) {
                promotions.put(pod, Promotion.ask(connection, server));
            }
            return server;
        }
    }

    private Optional<DatabaseConnection.Login> sentinelLogin() throws IOException {
        return database.secret("sentinelPassword")
                .map(password ->
                        new DatabaseConnection.Login(
                                database.option("sentinelUser").orElse(""), password));
    }

    private void askSentinels(Optional<DatabaseConnection.Login> own) throws IOException {
        boolean named =
                database.pods().stream().anyMatch(it -> it.ports().containsValue(sentinelPort));
        Optional<DatabaseConnection.Login> login = own.isPresent() ? own : database.login();
        try {
            database.each(pod ->
                            named && !pod.ports().containsValue(sentinelPort)
                                    ? List.<SentinelView>of()
                                    : askSentinel(pod, login))
                    .forEach((pod, watches) -> {
                        if (!watches.isEmpty()) {
                            sentinels.put(pod, watches);
                        }
                    });
        } catch (Unanswered e) {
            // Where no Sentinel answers, nobody takes over. That is an answer.
            if (e.kind() != Unanswered.Kind.UNREACHABLE) {
                throw new Unanswered(e.kind(), "Sentinel: " + e.getMessage());
            }
        }
    }

    private List<SentinelView> askSentinel(Pod pod, Optional<DatabaseConnection.Login> login)
            throws IOException {
        try (var connection =
                new RedisConnection(database.connect(pod, sentinelPort, Optional.empty()))) {
            connection.signIn(login);
            return SentinelView.ask(pod, connection);
        }
    }

    /** Whether the ports of the pods say that this one runs a Sentinel and no server. */
    boolean isOnlySentinel(Pod pod) {
        return pod.ports().containsValue(sentinelPort)
                && !namesServer(pod)
                && database.pods().stream().anyMatch(this::namesServer);
    }

    /** Whether a container of the pod has the server's port. */
    boolean namesServer(Pod pod) {
        try {
            return pod.ports().containsValue(database.port(pod, RedisServer.PORT));
        } catch (Unanswered _) {
            return false;
        }
    }

    Map<Pod, RedisServer> servers() {
        return servers;
    }

    Optional<RedisServer> server(Pod pod) {
        return Optional.ofNullable(servers.get(pod));
    }

    Promotion promotion(Pod replica) {
        return promotions.getOrDefault(replica, new Promotion.Untold());
    }

    boolean hasSentinel(Pod pod) {
        return sentinels.containsKey(pod);
    }

    /** The pods that have the port of a Sentinel, and no Sentinel that monitors a master. */
    List<Pod> silentSentinels() {
        return database.pods().stream()
                .filter(pod -> pod.ports().containsValue(sentinelPort) && !hasSentinel(pod))
                .toList();
    }

    /** What the Sentinels know, by the name of the master. */
    Map<String, List<SentinelView>> byMaster() throws Unanswered {
        Map<String, List<SentinelView>> byName = new TreeMap<>();
        for (List<SentinelView> watches : sentinels.values()) {
            for (SentinelView watch : watches) {
                byName.computeIfAbsent(watch.master().text("name"), _ -> new ArrayList<>())
                        .add(watch);
            }
        }
        return byName;
    }

    /**
     * The pod of a server that a Sentinel lists. The id comes first: an address may be a Service's.
     */
    Optional<Pod> podOfServer(RedisFields listed) throws Unanswered {
        String id = listed.text("runid");
        for (Map.Entry<Pod, RedisServer> server : servers.entrySet()) {
            if (server.getValue().info().is("run_id", id)) {
                return Optional.of(server.getKey());
            }
        }
        return database.podAt(listed.text("ip"));
    }

    /** Whether a Sentinel that another one lists is this one. */
    boolean isSame(RedisFields listed, SentinelView watch) throws Unanswered {
        return watch.id().isPresent()
                ? listed.is("runid", watch.id().get())
                : !listed.is("port", "0") && podAt(listed).equals(Optional.of(watch.pod()));
    }

    Optional<Pod> podAt(RedisFields listed) throws Unanswered {
        return database.podAt(listed.text("ip"));
    }
}
