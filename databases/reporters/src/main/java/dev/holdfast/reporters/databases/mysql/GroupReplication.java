package dev.holdfast.reporters.databases.mysql;

import static java.util.Objects.requireNonNull;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.MemberObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.ReplyFields;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.databases.lag.CatchUp;
import dev.holdfast.reporters.databases.lag.CatchUp.Lag;
import dev.holdfast.reporters.databases.mesh.Mesh;
import dev.holdfast.reporters.databases.mysql.MySql.Server;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges a group of MySQL. It goes on while it keeps a majority of the members that it has now. */
record GroupReplication(DatabaseConnection database, Observation seen, CatchUp catchUp) {

    static final String MEMBERS =
            "SELECT MEMBER_ID, MEMBER_HOST, MEMBER_STATE, MEMBER_ROLE, MEMBER_VERSION FROM performance_schema.replication_group_members";

    /** A busy primary applies nothing, so its own transactions count as progress. */
    static final String PROGRESS =
            "SELECT COUNT_TRANSACTIONS_REMOTE_APPLIED + COUNT_TRANSACTIONS_LOCAL_PROPOSED, COUNT_TRANSACTIONS_IN_QUEUE + COUNT_TRANSACTIONS_REMOTE_IN_APPLIER_QUEUE FROM performance_schema.replication_group_member_stats WHERE MEMBER_ID = @@server_uuid";

    /** A stopped channel may be left from a migration, unless it is that of a ClusterSet. */
    static final String SOURCES =
            "SELECT CHANNEL_NAME FROM performance_schema.replication_connection_status WHERE CHANNEL_NAME NOT LIKE 'group_replication_%' AND (SERVICE_STATE <> 'OFF' OR CHANNEL_NAME = 'clusterset_replication')";

    /** FLUSH TABLES WITH READ LOCK holds this one. */
    static final String READ_LOCKS =
            "SELECT LOCK_TYPE FROM performance_schema.metadata_locks WHERE OBJECT_TYPE = 'GLOBAL' AND LOCK_TYPE = 'SHARED' AND LOCK_STATUS = 'GRANTED'";

    /** A member as one server sees it. */
    private record Entry(String id, String host, String state, String role, String version) {
        boolean isPrimary() {
            return role.equals("PRIMARY") && votes();
        }

        boolean votes() {
            return state.equals("ONLINE") || state.equals("RECOVERING");
        }
    }

    /**
     * What one server sees, by the ids of the members.
     *
     * @param follows whether it replicates a server outside the group
     */
    private record View(
            Server server, Map<String, Entry> entries, boolean follows, boolean locked) {
        String id() {
            return server.settings().text("server_uuid");
        }

        Entry own() {
            return entries.getOrDefault(id(), new Entry(id(), "", "OFFLINE", "", ""));
        }

        boolean hasMajority() {
            return own().votes()
                    && 2 * entries.values().stream().filter(Entry::votes).count() > entries.size();
        }
    }

    void judge(Map<Pod, Server> servers) throws IOException {
        Map<Pod, View> views = MySql.each(database, servers, GroupReplication::view);
        GroupObservation group = seen.group("the group").needs(1, 1);
        database.pods().forEach(group::member);
        views.forEach((pod, view) ->
                seen.member(pod)
                        .silent(
                                view.own().votes()
                                        ? "does not reach a majority of the group"
                                        : "is not in the group"));
        views.values().removeIf(view -> !view.hasMajority());
        if (views.isEmpty()) {
            group.because("no member has a majority");
            return;
        }
        if (views.values().stream().map(view -> view.entries.keySet()).distinct().count() > 1) {
            throw new Unanswered(
                    Unanswered.Kind.NONSENSE, "the members do not agree on who is in the group");
        }
        Map<String, Entry> members = views.values().iterator().next().entries;
        int majority = members.size() / 2 + 1;
        group.quorum(majority).acked(majority);
        Set<String> answering = views.values().stream().map(View::id).collect(Collectors.toSet());
        members.values().stream()
                .filter(it ->
                        !answering.contains(it.id)
                                && database.podAt(it.host)
                                        .filter(pod -> !views.containsKey(pod))
                                        .isEmpty())
                .forEach(it -> group.withoutPod(it.host));

        Set<Pod> stalled = members(views);
        List<Pod> primaries =
                views.keySet().stream()
                        .filter(pod -> requireNonNull(views.get(pod)).own().isPrimary())
                        .toList();
        Mesh mesh =
                new Mesh((from, to) ->
                        requireNonNull(
                                        requireNonNull(views.get(from))
                                                .entries
                                                .get(requireNonNull(views.get(to)).id()))
                                .votes());
        mesh.cutOff(views.keySet())
                .forEach(pod -> seen.member(pod).silent("does not reach all members"));
        if (primaries.size() == 1) {
            seen.member(primaries.getFirst()).leader();
        }
        // The group replaces no primary that it reaches, whether that serves clients or not.
        boolean onePrimary = members.values().stream().filter(Entry::isPrimary).count() == 1;
        if (onePrimary && stalled.containsAll(primaries)) {
            views.keySet().stream()
                    .filter(pod -> !primaries.contains(pod))
                    .forEach(pod ->
                            seen.member(pod)
                                    .unelectable(
                                            "is not elected while the primary is in the group"));
        } else if (primaries.size() <= 1) {
            succession(views, stalled);
        }
    }

    private static View view(Server server) throws IOException {
        Map<String, Entry> entries = new TreeMap<>();
        for (List<String> row : server.session().rows(MEMBERS)) {
            entries.put(
                    row.get(0),
                    new Entry(row.get(0), row.get(1), row.get(2), row.get(3), row.get(4)));
        }
        ReplyFields.require(entries.size() <= 1000, "list of members");
        return new View(
                server,
                entries,
                !server.session().rows(SOURCES).isEmpty(),
                !server.session().rows(READ_LOCKS).isEmpty());
    }

    /** Says which members are current. Returns those that are online, and still of no use. */
    private Set<Pod> members(Map<Pod, View> views) throws IOException {
        Set<Pod> useless = new HashSet<>();
        Map<Pod, Server> online = new HashMap<>();
        views.forEach((pod, view) -> {
            MemberObservation member = seen.member(pod).current();
            if (!view.own().state.equals("ONLINE")) {
                member.behind("is recovering");
            } else if (view.server.settings().isOn("offline_mode")) {
                member.behind("is in offline mode");
                useless.add(pod);
            } else if (view.locked) {
                member.behind("holds a global read lock, as a backup does");
                useless.add(pod);
            } else if (view.own().isPrimary()
                    && view.server.settings().isOn("read_only")
                    && view.follows) {
                seen.standby();
                online.put(pod, view.server);
            } else if (view.own().isPrimary() && view.server.settings().isOn("read_only")) {
                member.behind("is the primary, and read-only");
                useless.add(pod);
            } else {
                online.put(pod, view.server);
            }
        });
        Map<Pod, Lag> lags = MySql.each(database, online, GroupReplication::progress);
        online.keySet().stream()
                .filter(pod -> !lags.containsKey(pod))
                .forEach(pod -> seen.member(pod).silent());
        catchUp.watchReplay(
                        database, lags, pod -> progress(requireNonNull(online.get(pod))).follower())
                .forEach((pod, lag) -> {
                    if (lag.isStalled()) {
                        seen.member(pod)
                                .behind(
                                        "has not applied %d transactions"
                                                .formatted(lag.distance()));
                        useless.add(pod);
                    }
                });
        return useless;
    }

    private static Lag progress(Server server) throws IOException {
        List<List<String>> rows = server.session().rows(PROGRESS);
        ReplyFields.require(rows.size() == 1, "row of statistics");
        long applied = MySqlVariables.numberOf(rows.getFirst().get(0), "count of transactions");
        return new Lag(
                applied + MySqlVariables.numberOf(rows.getFirst().get(1), "count of transactions"),
                applied);
    }

    /**
     * The group elects by version, weight and id. It does not look at what a member has applied.
     */
    private void succession(Map<Pod, View> views, Set<Pod> useless) throws Unanswered {
        Map<View, Long> weights = new HashMap<>();
        for (View view : views.values()) {
            weights.put(view, view.server.settings().number("group_replication_member_weight"));
        }
        Comparator<View> order =
                Comparator.comparing((View view) ->
                                Stream.of(view.own().version.split("\\.", -1))
                                        .map("%5s"::formatted)
                                        .collect(Collectors.joining()))
                        .thenComparing(weights::get, Comparator.reverseOrder())
                        .thenComparing(View::id);
        List<Pod> line =
                views.entrySet().stream()
                        .filter(it -> !it.getValue().own().isPrimary())
                        .sorted(Map.Entry.comparingByValue(order))
                        .map(Map.Entry::getKey)
                        .dropWhile(pod -> !useless.contains(pod))
                        .toList();
        line.stream()
                .skip(1)
                .forEach(pod ->
                        seen.member(pod)
                                .unelectable("is elected only after " + line.getFirst().name()));
    }
}
