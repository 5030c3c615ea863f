package dev.holdfast.reporters.databases.redis;

import static java.util.Objects.requireNonNull;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The nodes of a Redis Cluster, and their pods. A node that answers speaks for itself. For the
 * others, the line with the latest epoch counts.
 */
final class ClusterMap {
    private final Map<String, View> views = new HashMap<>();
    private final Map<String, ClusterNode> nodes = new TreeMap<>();
    private final Map<String, Pod> pods = new HashMap<>();

    /**
     * What one node says.
     *
     * @param serves whether its cluster_state is ok
     * @param nodes all that it knows, by id
     */
    record View(
            RedisServer server, boolean serves, ClusterNode self, Map<String, ClusterNode> nodes) {}

    ClusterMap(DatabaseConnection database) throws IOException {
        Map<Pod, View> answers = database.each(pod -> ask(database, pod));
        Set<Pod> silent = new HashSet<>(database.pods());
        for (Pod pod : database.pods()) {
            View view = answers.get(pod);
            if (view == null) {
                continue;
            }
            if (views.put(view.self().id(), view) != null) {
                throw new Unanswered(
                        Unanswered.Kind.NONSENSE, "two pods are the same node of the cluster");
            }
            silent.remove(pod);
            pods.put(view.self().id(), pod);
            view.nodes().forEach((id, node) -> nodes.merge(id, node, ClusterMap::later));
        }
        views.forEach((id, view) -> nodes.put(id, view.self()));
        for (ClusterNode node : nodes.values()) {
            if (!pods.containsKey(node.id())) {
                node.addresses().stream()
                        .flatMap(address -> database.podAt(address).stream())
                        .filter(silent::contains)
                        .findFirst()
                        .ifPresent(pod -> {
                            silent.remove(pod);
                            pods.put(node.id(), pod);
                        });
            }
        }
    }

    private static View ask(DatabaseConnection database, Pod pod) throws IOException {
        int port = database.port(pod, RedisServer.PORT);
        try (var connection = new RedisConnection(database.connect(pod, port, Optional.empty()))) {
            connection.signIn(database.login());
            RedisServer server = RedisServer.ask(connection);
            boolean serves = connection.lines("CLUSTER", "INFO").text("cluster_state").equals("ok");
            Map<String, ClusterNode> known = new HashMap<>();
            for (String line : connection.text("CLUSTER", "NODES").lines().toList()) {
                ClusterNode node = ClusterNode.of(line);
                if (!node.is("handshake")) {
                    known.put(node.id(), node);
                }
            }
            List<ClusterNode> self = known.values().stream().filter(it -> it.is("myself")).toList();
            if (self.size() != 1) {
                throw RedisConnection.unreadable();
            }
            return new View(server, serves, self.getFirst(), known);
        }
    }

    /** A master that loses its slots keeps its epoch, so the line with fewer slots is the later. */
    private static ClusterNode later(ClusterNode one, ClusterNode other) {
        Comparator<ClusterNode> age =
                Comparator.comparingLong(ClusterNode::epoch)
                        .thenComparingInt(it -> -it.slots().cardinality());
        return age.compare(one, other) >= 0 ? one : other;
    }

    /** Returns the servers that answer. */
    Map<Pod, RedisServer> servers() {
        Map<Pod, RedisServer> servers = new HashMap<>();
        views.forEach((id, view) -> servers.put(requireNonNull(pods.get(id)), view.server()));
        return servers;
    }

    Collection<ClusterNode> nodes() {
        return nodes.values();
    }

    Optional<View> view(ClusterNode node) {
        return Optional.ofNullable(views.get(node.id()));
    }

    Optional<Pod> pod(ClusterNode node) {
        return Optional.ofNullable(pods.get(node.id()));
    }
}
