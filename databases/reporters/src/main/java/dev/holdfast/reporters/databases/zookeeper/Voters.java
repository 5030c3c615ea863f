package dev.holdfast.reporters.databases.zookeeper;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The servers that vote. One that is down counts, with or without a pod.
 *
 * @param withoutPod names for the others
 */
record Voters(List<Pod> pods, List<String> withoutPod) {

    /**
     * {@code server.ID=HOST:PORT:PORT[:observer][;CLIENT]}, perhaps with more addresses after a
     * bar.
     */
    private static final Pattern ENTRY =
            Pattern.compile("(?m)^server\\.(\\d{1,18})=(\\[[^]]*]|[^:\\n]*):([^;\\n]*)");

    private static final Pattern OWN_ID = Pattern.compile("(?m)^serverId=(\\d{1,18})$");
    private static final Pattern QUORUM_SIZE = Pattern.compile("(?m)^zk_quorum_size\\s(\\d{1,3})$");

    /**
     * Each serving server's own list: from the word {@code conf}, or else from {@code mntr} and the
     * modes of the pods.
     */
    static Map<Pod, Voters> ask(
            DatabaseConnection database, Map<Pod, ZooKeeperServer> servers, Observation seen)
            throws IOException {
        Map<Pod, String> replies =
                database.each(pod -> servers.containsKey(pod) ? reply(database, pod) : "");
        // A server may list itself as 0.0.0.0, and the others by the names of Services.
        Map<String, Pod> byId = new HashMap<>();
        replies.forEach((pod, reply) ->
                OWN_ID.matcher(reply).results().limit(1).forEach(id -> byId.put(id.group(1), pod)));
        Map<Pod, Voters> all = new LinkedHashMap<>();
        for (Map.Entry<Pod, ZooKeeperServer> server : servers.entrySet()) {
            ZooKeeperServer.Mode mode = server.getValue().mode();
            @Nullable String reply = replies.get(server.getKey());
            if (reply != null
                    && (mode == ZooKeeperServer.Mode.LEADER
                            || mode == ZooKeeperServer.Mode.FOLLOWER)) {
                Optional<Integer> size =
                        QUORUM_SIZE
                                .matcher(reply)
                                .results()
                                .findFirst()
                                .map(it -> Integer.valueOf(it.group(1)));
                if (ENTRY.matcher(reply).find()) {
                    all.put(server.getKey(), of(reply, database, byId));
                } else if (size.isPresent() || mode == ZooKeeperServer.Mode.LEADER) {
                    all.put(server.getKey(), counted(size, database, servers, seen));
                }
            }
        }
        return all;
    }

    private static String reply(DatabaseConnection database, Pod pod) throws IOException {
        String configuration = ZooKeeperServer.word(database, pod, "conf").orElse("");
        return ENTRY.matcher(configuration).find()
                ? configuration
                : ZooKeeperServer.word(database, pod, "mntr").orElse("");
    }

    private static Voters counted(
            Optional<Integer> size,
            DatabaseConnection database,
            Map<Pod, ZooKeeperServer> servers,
            Observation seen) {
        List<Pod> pods =
                database.pods().stream()
                        .filter(pod ->
                                !servers.containsKey(pod)
                                        || servers.get(pod).mode() != ZooKeeperServer.Mode.OBSERVER)
                        .toList();
        seen.unseen(
                size.isPresent()
                        ? "Without the word conf, ZooKeeper does not tell of groups and weights. Each voter is taken to have one vote."
                        : "Without the word conf, ZooKeeper does not tell its voters. They are taken to be these pods, but for observers.");
        // A pod that does not serve may be an observer, or no server of the ensemble yet.
        List<Pod> voting =
                pods.stream()
                        .sorted(
                                Comparator.comparing(pod ->
                                        !servers.containsKey(pod)
                                                || servers.get(pod).mode()
                                                        == ZooKeeperServer.Mode.LOOKING))
                        .limit(size.orElse(pods.size()))
                        .toList();
        return new Voters(
                voting,
                IntStream.range(voting.size(), size.orElse(0)).mapToObj(_ -> "a voter").toList());
    }

    private static Voters of(
            String configuration, DatabaseConnection database, Map<String, Pod> byId)
            throws IOException {
        if (configuration.contains("\ngroup.")) {
            throw new Unanswered(
                    Unanswered.Kind.NONSENSE,
                    "a quorum with groups and weights cannot be evaluated");
        }
        List<Pod> pods = new ArrayList<>();
        List<String> withoutPod = new ArrayList<>();
        for (MatchResult entry : ENTRY.matcher(configuration).results().toList()) {
            if (!entry.group(3).endsWith(":observer")) {
                Optional.ofNullable(byId.get(entry.group(1)))
                        .or(() ->
                                database.podAt(entry.group(2))
                                        .filter(pod ->
                                                !byId.containsValue(pod) && !pods.contains(pod)))
                        .ifPresentOrElse(
                                pods::add, () -> withoutPod.add("server " + entry.group(1)));
            }
        }
        return new Voters(pods, withoutPod);
    }

    int size() {
        return pods.size() + withoutPod.size();
    }

    int majority() {
        return size() / 2 + 1;
    }
}
