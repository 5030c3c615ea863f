package dev.holdfast.reporters.databases.nats;

import dev.holdfast.reporters.ask.ReplyFields;
import dev.holdfast.reporters.ask.Unanswered;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/** The meta group, a stream or a consumer, put together from the views of its servers. */
final class RaftGroup {
    /** In entries of the Raft log. Under load the slower follower is seldom quite current. */
    private static final long MOST_LAG = 1_000;

    /** The leader sends a heartbeat every second. */
    private static final long MOST_SILENCE = TimeUnit.SECONDS.toNanos(5);

    private final Map<String, JsonNode> views = new HashMap<>();
    private int size;
    private boolean inMemory;

    /** Adds what a server says of it. */
    void add(String server, JsonNode cluster, long replicas, boolean memory) throws Unanswered {
        ReplyFields.require(replicas >= 0 && replicas <= 1000, "number of replicas");
        views.put(server, cluster);
        size = Math.max(size, (int) replicas);
        inMemory |= memory;
    }

    /** How many replicas it should have. */
    int size() {
        return size;
    }

    boolean isInMemory() {
        return inMemory;
    }

    /** The server that most of its servers follow. A deposed leader may still name itself. */
    Optional<String> leader() {
        Map<String, Integer> followers = new TreeMap<>();
        views.keySet().forEach(server -> followers.merge(leaderOf(server), 1, Integer::sum));
        followers.remove("");
        return followers.keySet().stream().max(Comparator.comparing(followers::get));
    }

    private String leaderOf(String server) {
        JsonNode view = views.get(server);
        if (view == null) {
            return "";
        }
        // A server that is in no cluster has no view.
        return view.isMissingNode() && size <= 1 ? server : view.path("leader").asString("");
    }

    /**
     * Its servers, and whether each is current.
     *
     * @param answering the names of the servers that were asked
     */
    SortedMap<String, Boolean> replicas(Set<String> answering) throws Unanswered {
        SortedMap<String, Boolean> replicas = new TreeMap<>();
        String leader = leader().orElse("");
        JsonNode exact = views.get(leader);
        if (exact != null && leaderOf(leader).equals(leader)) {
            for (JsonNode peer : exact.path("replicas")) {
                String name = ReplyFields.text(peer, "name");
                boolean hasLostIt = answering.contains(name) && !views.containsKey(name);
                replicas.put(name, isCurrent(peer) && !hasLostIt);
            }
            replicas.put(leader, true);
            return replicas;
        }
        // Followers know nothing of each other. The leader may be outside, in a supercluster.
        boolean isOutside = !leader.isEmpty() && !answering.contains(leader);
        for (Map.Entry<String, JsonNode> view : views.entrySet()) {
            for (JsonNode peer : view.getValue().path("replicas")) {
                replicas.putIfAbsent(ReplyFields.text(peer, "name"), false);
            }
            replicas.put(view.getKey(), isOutside && leaderOf(view.getKey()).equals(leader));
        }
        return replicas;
    }

    private static boolean isCurrent(JsonNode peer) throws Unanswered {
        long silence = ReplyFields.number(peer, "active");
        long lag = peer.path("lag").asLong(0);
        // A peer that was never heard has a silence of 0.
        boolean isClose = silence > 0 && lag > 0 && lag <= MOST_LAG;
        return (ReplyFields.flag(peer, "current") || isClose)
                && silence <= MOST_SILENCE
                && !peer.path("offline").asBoolean(false)
                && !peer.path("pending").asBoolean(false);
    }
}
