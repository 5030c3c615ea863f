package dev.holdfast.reporters.databases.zookeeper;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.target.Pod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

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

    /** From the word {@code conf}, or else from {@code mntr} and the modes of the pods. */
    static Voters ask(
            DatabaseConnection database,
            Pod leader,
            Map<Pod, ZooKeeperServer> servers,
            Observation seen)
            throws IOException {
        Optional<String> configuration =
                ZooKeeperServer.word(database, leader, "conf")
                        .filter(text -> ENTRY.matcher(text).find());
        if (configuration.isPresent()) {
            return of(configuration.get(), database, servers);
        }
        List<Pod> pods =
                database.pods().stream()
                        .filter(pod ->
                                !servers.containsKey(pod)
                                        || servers.get(pod).mode() != ZooKeeperServer.Mode.OBSERVER)
                        .toList();
        Optional<Integer> size =
                ZooKeeperServer.word(database, leader, "mntr")
                        .map(QUORUM_SIZE::matcher)
                        .filter(Matcher::find)
                        .map(it -> Integer.valueOf(it.group(1)));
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
            String configuration, DatabaseConnection database, Map<Pod, ZooKeeperServer> servers)
            throws IOException {
        if (configuration.contains("\ngroup.")) {
            throw new Unanswered(
                    Unanswered.Kind.NONSENSE, "a quorum with groups and weights cannot be judged");
        }
        // A server may list itself as 0.0.0.0, and the others by the names of Services.
        Map<String, Pod> byId = new HashMap<>();
        database.each(pod ->
                        servers.containsKey(pod)
                                ? ZooKeeperServer.word(database, pod, "conf")
                                : Optional.<String>empty())
                .forEach((pod, own) ->
                        own.map(OWN_ID::matcher)
                                .filter(Matcher::find)
                                .ifPresent(id -> byId.put(id.group(1), pod)));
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

    int majority() {
        return (pods.size() + withoutPod.size()) / 2 + 1;
    }
}
