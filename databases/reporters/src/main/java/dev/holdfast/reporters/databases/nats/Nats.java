package dev.holdfast.reporters.databases.nats;

import static java.util.Objects.requireNonNull;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.MemberObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.ReplyFields;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.databases.mesh.Mesh;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Reports the meta group of JetStream, and every stream and durable consumer. A server tells only
 * of its own streams, so one that does not answer may have the only copy of some.
 */
public final class Nats {
    private final DatabaseConnection database;
    private final Observation seen;
    private final Map<String, NatsServer> servers = new TreeMap<>();
    private final RaftGroup meta = new RaftGroup();

    /** Sorted, since servers list them in no order, and a quiet database keeps its report. */
    private final Map<Asset, RaftGroup> assets =
            new TreeMap<>(
                    Comparator.comparing(Asset::consumer)
                            .thenComparing(Asset::account)
                            .thenComparing(Asset::stream)
                            .thenComparing(Asset::only));

    /**
     * A stream or a consumer.
     *
     * @param consumer empty for a stream
     * @param only its server, if it has one copy: servers in no cluster may use the same names
     */
    private record Asset(String account, String stream, String consumer, String only) {
        String words() {
            return (consumer.isEmpty() ? "" : "consumer " + consumer + " of ")
                    + ("stream " + stream)
                    + (account.equals("$G") ? "" : " in account " + account);
        }
    }

    private Nats(DatabaseConnection database, Observation seen) {
        this.database = database;
        this.seen = seen;
    }

    /** The {@link dev.holdfast.reporters.ask.Reporter}. */
    public static void ask(DatabaseConnection database, Observation seen) throws IOException {
        Nats nats = new Nats(database, seen);
        Map<Pod, NatsServer> answers = database.each(pod -> NatsServer.ask(database, pod));
        for (Pod pod : database.pods()) {
            NatsServer server = answers.get(pod);
            if (server != null) {
                nats.read(server);
            }
        }
        nats.members(answers);
        nats.groups();
    }

    private void read(NatsServer server) throws Unanswered {
        if (servers.put(server.name(), server) != null) {
            throw new Unanswered(
                    Unanswered.Kind.NONSENSE,
                    server.pod().name() + " has the server_name of another member");
        }
        JsonNode view = server.jetStream().path("meta_cluster");
        if (view.isObject()) {
            meta.add(server.name(), view, ReplyFields.number(view, "cluster_size"), false);
        }
        for (JsonNode account : server.jetStream().path("account_details")) {
            // With an operator, names are labels that two accounts may share.
            String id = ReplyFields.text(account, "id");
            for (JsonNode stream : account.path("stream_detail")) {
                read(server, id, stream);
            }
        }
    }

    private void read(NatsServer server, String account, JsonNode stream) throws Unanswered {
        String name = ReplyFields.text(stream, "name");
        long replicas = ReplyFields.number(stream.path("config"), "num_replicas");
        boolean memory = ReplyFields.text(stream.path("config"), "storage").equals("memory");
        String only = only(server, stream, replicas);
        assets.computeIfAbsent(new Asset(account, name, "", only), _ -> new RaftGroup())
                .add(server.name(), stream.path("cluster"), replicas, memory);
        for (JsonNode consumer : stream.path("consumer_detail")) {
            JsonNode config = consumer.path("config");
            ReplyFields.require(config.isObject(), "config of a consumer");
            // The server deletes any other consumer soon after its client.
            if (config.has("durable_name") || config.path("inactive_threshold").asLong(0) == 0) {
                long own = config.path("num_replicas").asLong(0);
                long copies = own == 0 && consumer.path("cluster").has("replicas") ? replicas : own;
                Asset asset =
                        new Asset(
                                account,
                                name,
                                ReplyFields.text(consumer, "name"),
                                only(server, consumer, copies));
                assets.computeIfAbsent(asset, _ -> new RaftGroup())
                        .add(
                                server.name(),
                                consumer.path("cluster"),
                                copies,
                                memory || config.path("mem_storage").asBoolean(false));
            }
        }
    }

    private static String only(NatsServer server, JsonNode asset, long replicas) {
        return replicas <= 1 && !asset.path("cluster").has("replicas") ? server.name() : "";
    }

    private void members(Map<Pod, NatsServer> answers) throws Unanswered {
        Set<String> peers = meta.replicas(servers.keySet()).keySet();
        boolean hasLeader = meta.leader().isPresent();
        boolean allPeersAnswer =
                hasLeader && peers.size() >= meta.size() && servers.keySet().containsAll(peers);
        for (Pod pod : database.pods()) {
            NatsServer server = answers.get(pod);
            MemberObservation member = seen.member(pod);
            if (server == null) {
                member.silent();
                if (!allPeersAnswer) {
                    hides(pod);
                }
            } else if (!server.hasJetStream() && peers.contains(server.name())) {
                member.silent("has turned JetStream off");
                hides(pod);
            } else if (!server.recovered() && (hasLeader || peers.isEmpty())) {
                member.behind("is not healthy");
                hides(pod);
            } else if (!server.recovered()) {
                // Without a meta leader no server is healthy, and the meta group gives the no.
                member.behind("has no meta leader");
            } else {
                member.current();
            }
        }
        mesh(answers)
                .cutOff(answers.keySet())
                .forEach(pod -> seen.member(pod).behind("has no route to some servers"));
        if (peers.stream().anyMatch(peer -> podOf(peer).isEmpty())) {
            seen.unseen(
                    "Some servers have no pod. NATS does not tell which streams only they have, nor how far replicas are behind a leader among them.");
        }
    }

    /**
     * A server tells only how many others it has a route to. Two that lack one may lack each other.
     */
    private static Mesh mesh(Map<Pod, NatsServer> answers) {
        Map<String, Long> sizes =
                answers.values().stream()
                        .collect(Collectors.groupingBy(NatsServer::cluster, Collectors.counting()));
        Predicate<Pod> lacks =
                pod -> {
                    NatsServer server = requireNonNull(answers.get(pod));
                    return !server.cluster().isEmpty()
                            && server.remotes() < sizes.getOrDefault(server.cluster(), 0L) - 1;
                };
        return new Mesh((one, other) -> !lacks.test(one) || !lacks.test(other));
    }

    /** A server that does not answer is found by its name, which is its pod's in most charts. */
    private Optional<Pod> podOf(String name) {
        return Optional.ofNullable(servers.get(name))
                .map(NatsServer::pod)
                .or(() ->
                        database.podAt(name)
                                .filter(pod ->
                                        servers.values().stream()
                                                .noneMatch(it -> it.pod().equals(pod))));
    }

    private void hides(Pod pod) {
        seen.group("the streams that only %s may have".formatted(pod.name()))
                .member(pod)
                .needs(1, 1)
                .because("only a server itself knows its streams of one replica");
    }

    private void groups() throws Unanswered {
        if (meta.size() > 0) {
            add("the meta group", meta);
            meta.leader().map(servers::get).ifPresent(server -> seen.member(server.pod()).leader());
        } else {
            GroupObservation any = seen.group("the servers").needs(1, 1).withoutData();
            servers.values().forEach(server -> any.member(server.pod()));
        }
        for (Map.Entry<Asset, RaftGroup> asset : assets.entrySet()) {
            add(asset.getKey().words(), asset.getValue());
        }
    }

    private void add(String name, RaftGroup raft) throws Unanswered {
        Map<String, Boolean> replicas = raft.replicas(servers.keySet());
        int size = Math.max(raft.size(), replicas.size());
        GroupObservation group = seen.group(name).majorityOf(size).lacks(size - replicas.size());
        replicas.forEach((replica, isCurrent) -> {
            Optional<Pod> pod = podOf(replica);
            if (pod.isEmpty()) {
                group.withoutPod(replica);
            } else if (isCurrent) {
                group.member(pod.get());
            } else {
                group.behind(pod.get());
            }
        });
        if (raft.isInMemory()) {
            group.inMemory().because("it is kept in memory");
        }
        if (raft.leader().isEmpty()) {
            group.because("it has no leader");
        }
    }
}
