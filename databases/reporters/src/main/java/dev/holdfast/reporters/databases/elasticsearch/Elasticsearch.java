package dev.holdfast.reporters.databases.elasticsearch;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.ReplyFields;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Reports the voting configuration and every shard of Elasticsearch or OpenSearch.
 *
 * <p>Each member is asked for its name, and one member for the cluster's state, its health and the
 * roles of its nodes. The report fails if the state has fewer shards than the health counts.
 * Without a master, the report has no groups.
 */
public final class Elasticsearch {
    /** What a node gives as its cluster's id before it has joined one. */
    private static final String NO_CLUSTER = "_na_";

    private static final Set<String> SNAPSHOT_STORES = Set.of("snapshot", "remote_snapshot");

    private final Observation seen;
    private final ElasticsearchNodes nodes;
    private long activePrimaries;

    private record Snapshot(ElasticsearchApi rest, long primaries, JsonNode state) {}

    private Elasticsearch(Observation seen, ElasticsearchNodes nodes) {
        this.seen = seen;
        this.nodes = nodes;
    }

    /** The {@link dev.holdfast.reporters.ask.Reporter}. */
    public static void ask(DatabaseConnection database, Observation seen) throws IOException {
        Map<Pod, JsonNode> answering =
                database.each(pod -> new ElasticsearchApi(database, pod).identity());
        Set<String> clusters = new TreeSet<>();
        for (JsonNode identity : answering.values()) {
            clusters.add(ReplyFields.text(identity, "cluster_uuid"));
        }
        clusters.remove(NO_CLUSTER);
        if (clusters.size() > 1) {
            throw new Unanswered(
                    Unanswered.Kind.NONSENSE,
                    "the pods have formed %d separate clusters".formatted(clusters.size()));
        }
        Snapshot snapshot =
                database.any(pod -> snapshot(new ElasticsearchApi(database, pod), answering));
        JsonNode state = snapshot.state;
        ElasticsearchNodes nodes =
                new ElasticsearchNodes(database, seen, answering, state, snapshot.rest.roles());
        ReplyFields.require(
                !nodes.rolesOf(ReplyFields.text(state, "master_node")).isEmpty(), "roles");
        Elasticsearch cluster = new Elasticsearch(seen, nodes);
        cluster.masters(state.path("metadata").path("cluster_coordination"));
        cluster.indices(state);
        if (database.pods().size() > 2) {
            seen.unseen(
                    "The cluster state does not tell whether the nodes reach each other, which a failover needs.");
        }
        // Security does not filter the state by index, but a plugin or a proxy may.
        if (cluster.activePrimaries < snapshot.primaries
                && cluster.activePrimaries < snapshot.rest.activePrimaries()) {
            throw new Unanswered(
                    Unanswered.Kind.LOGIN,
                    "the cluster state lacks shards that the health counts. Let the login see all"
                            + " indices");
        }
    }

    private static Snapshot snapshot(ElasticsearchApi rest, Map<Pod, JsonNode> answering)
            throws IOException {
        if (!answering.containsKey(rest.pod())) {
            throw ElasticsearchApi.noMaster();
        }
        long primaries = rest.activePrimaries();
        JsonNode state = rest.state();
        if (!state.path("nodes").has(state.path("master_node").asString(""))) {
            throw ElasticsearchApi.noMaster();
        }
        return new Snapshot(rest, primaries, state);
    }

    /** While the configuration changes, an election needs a majority of the old and the new one. */
    private void masters(JsonNode coordination) throws Unanswered {
        Set<String> committed =
                new TreeSet<>(ReplyFields.texts(coordination, "last_committed_config"));
        Set<String> accepted =
                new TreeSet<>(ReplyFields.texts(coordination, "last_accepted_config"));
        for (Set<String> voters :
                committed.equals(accepted) ? List.of(committed) : List.of(committed, accepted)) {
            ReplyFields.require(!voters.isEmpty(), "voting configuration");
            GroupObservation group = seen.group("the voting configuration").role("masters");
            group.majorityOf(voters.size());
            voters.forEach(id -> nodes.add(group, id, true));
        }
        // A group of its own, since a node that only votes may well have primary shards.
        if (!nodes.with(roles -> roles.contains("voting_only")).isEmpty()) {
            List<String> electable =
                    nodes.with(roles -> roles.contains("master") && !roles.contains("voting_only"));
            ReplyFields.require(!electable.isEmpty(), "master-eligible node");
            GroupObservation group = seen.group("the nodes that can be master").role("electable");
            group.needs(1, 1).withoutData();
            electable.forEach(id -> nodes.add(group, id, true));
        }
    }

    private void indices(JsonNode state) throws Unanswered {
        JsonNode metadata = state.path("metadata").path("indices");
        JsonNode routing = state.path("routing_table").path("indices");
        Set<String> names = new TreeSet<>(metadata.propertyNames());
        names.addAll(routing.propertyNames());
        for (String name : names) {
            JsonNode index = metadata.path(name);
            JsonNode settings = index.path("settings").path("index");
            JsonNode shards = routing.path(name).path("shards");
            boolean isOpen = ReplyFields.text(index, "state").equals("open");
            if (!isOpen && shards.isEmpty()) {
                seen.unseen(
                        "The cluster does not tell where indices are that were closed before 7.2.");
                continue;
            }
            String count = Integer.toString(shards.size());
            ReplyFields.require(
                    ReplyFields.text(settings, "number_of_shards").equals(count), "routing table");
            for (int shard = 0; shard < shards.size(); shard++) {
                JsonNode copies = ReplyFields.list(shards, Integer.toString(shard));
                String words =
                        (shards.size() == 1 ? "" : "shard " + shard + " of ") + "index " + name;
                shard(words, copies, settings, isOpen);
            }
        }
    }

    private void shard(String name, JsonNode copies, JsonNode settings, boolean isOpen)
            throws Unanswered {
        Map<String, Boolean> holders = new TreeMap<>();
        int wanted = 0;
        for (JsonNode copy : copies) {
            String state = ReplyFields.text(copy, "state");
            boolean isActive = state.equals("STARTED") || state.equals("RELOCATING");
            if (ReplyFields.flag(copy, "primary")) {
                activePrimaries += isActive ? 1 : 0;
                // A shard that was never started has no data to lose.
                if (copy.path("recovery_source").path("type").asString("").equals("EMPTY_STORE")) {
                    return;
                }
            }
            // A search replica of OpenSearch is never promoted.
            if (!copy.path("searchOnly").asBoolean(false)) {
                wanted++;
                if (!state.equals("UNASSIGNED")) {
                    holders.put(ReplyFields.text(copy, "node"), isActive);
                }
            }
        }
        GroupObservation group = seen.group(name);
        int active = (int) holders.values().stream().filter(it -> it).count();
        if (active > 0
                && SNAPSHOT_STORES.contains(settings.path("store").path("type").asString(""))) {
            mounted(group, holders);
            return;
        }
        holders.forEach((id, isActive) -> nodes.add(group, id, isActive));
        // A write goes to all copies that are in sync.
        group.needs(1, isOpen ? waitsFor(settings, wanted) : 1).acked(active);
        group.lacks(Math.max(active == 0 ? 1 : 0, wanted - holders.size()));
        if (active == 0) {
            // Any of them may have the last copy on its disk.
            nodes.outside().forEach(group::behind);
            group.because("its primary is not active");
        }
    }

    /** The repository has the data of a searchable snapshot, and a node of its tier takes over. */
    private void mounted(GroupObservation group, Map<String, Boolean> holders) {
        Set<String> tier = new TreeSet<>(holders.keySet());
        for (String holder : holders.keySet()) {
            Set<String> its = nodes.rolesOf(holder);
            tier.addAll(nodes.with(roles -> !its.isEmpty() && roles.equals(its)));
        }
        tier.forEach(id -> nodes.add(group, id, true));
        group.needs(1, 1).withoutData().because("it is mounted from a snapshot");
        seen.unseen(
                "A searchable snapshot cannot be read until another node has mounted it, and only"
                        + " while its repository is there.");
    }

    private static int waitsFor(JsonNode settings, int copies) throws Unanswered {
        String value = settings.path("write").path("wait_for_active_shards").asString("1");
        if (value.equals("all")) {
            return Math.max(1, copies);
        }
        ReplyFields.require(value.matches("[0-9]{1,3}"), "wait_for_active_shards");
        return Math.max(1, Integer.parseInt(value));
    }
}
