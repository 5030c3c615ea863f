package dev.holdfast.reporters.databases.cassandra;

import static dev.holdfast.reporters.ask.ReplyFields.text;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** The nodes of a cluster with their pods. It has all that any node has named. */
final class Ring {
    /** States of gossip in which a node takes or gives away ranges, in either software. */
    private static final Set<String> MOVING =
            Set.of(
                    "BOOT",
                    "BOOT_REPLACE",
                    "BOOTSTRAPPING",
                    "REPLACING",
                    "LEAVING",
                    "DECOMMISSIONING",
                    "MOVING");

    /**
     * One node.
     *
     * @param rack empty for a node that joins, and that only gossip knows
     * @param owns whether it has tokens
     */
    record Node(String id, String address, String datacenter, String rack, boolean owns) {}

    private final DatabaseConnection database;
    private final SortedMap<String, Node> nodes = new TreeMap<>();
    private final Map<String, Pod> pods = new HashMap<>();
    private final Set<String> answered = new HashSet<>();
    private final Set<String> down = new HashSet<>();
    private final Set<String> moving = new HashSet<>();
    private final SortedSet<String> datacenters = new TreeSet<>();

    Ring(DatabaseConnection database) {
        this.database = database;
    }

    /** Adds a pod with its row of {@code system.local}. All of these come first. */
    void addOwn(Pod pod, JsonNode local) throws Unanswered {
        Node node = node(local, pod.name());
        if (nodes.put(node.id(), node) != null) {
            throw new Unanswered(Kind.NONSENSE, "two pods have the same host id");
        }
        pods.put(node.id(), pod);
        datacenters.add(node.datacenter());
        if (text(local, "bootstrapped").equals("COMPLETED")) {
            answered.add(node.id());
        }
    }

    private static Node node(JsonNode row, String address) throws Unanswered {
        JsonNode tokens = row.path("tokens");
        if (!tokens.isNull() && !tokens.isArray()) {
            throw new Unanswered(Kind.NONSENSE, "a row of a system table has no tokens");
        }
        return new Node(
                text(row, "host_id"),
                address,
                text(row, "data_center"),
                text(row, "rack"),
                !tokens.isEmpty());
    }

    /** Adds what one node knows about the others. */
    void addPeers(Cql cql) throws IOException {
        String columns = "peer, host_id, data_center, rack, tokens";
        Optional<List<JsonNode>> newer =
                cql.isScylla() ? Optional.empty() : cql.rowsIfAny(columns, "system.peers_v2");
        for (JsonNode row : newer.isPresent() ? newer.get() : cql.rows(columns, "system.peers")) {
            // Nodes that join or have left can leave a row without tokens.
            if (!row.path("tokens").isNull()) {
                add(node(row, text(row, "peer")));
            }
        }
    }

    private void add(Node node) {
        nodes.merge(
                node.id(), node, (known, other) -> known.owns() || !other.owns() ? known : other);
        // The address of a dead node may be another pod's by now.
        database.podAt(node.address())
                .filter(pod -> !pods.containsValue(pod))
                .ifPresent(pod -> pods.putIfAbsent(node.id(), pod));
    }

    /** Adds who is down or moving, as one node sees it. False if it does not tell. */
    boolean addGossip(Cql cql) throws IOException {
        Optional<List<JsonNode>> rows;
        try {
            rows =
                    cql.isScylla()
                            ? cql.rowsIfAny(
                                    "peer, host_id, dc, status, up", "system.cluster_status")
                            : cql.rowsIfAny(
                                    "address, host_id, dc, status, status_with_port",
                                    "system_views.gossip_info");
        } catch (Unanswered e) {
            if (e.kind() != Kind.LOGIN) {
                throw e;
            }
            return false;
        }
        for (JsonNode row : rows.orElse(List.of())) {
            String id = row.path("host_id").stringValue("");
            String status =
                    row.path(row.hasNonNull("status_with_port") ? "status_with_port" : "status")
                            .stringValue("");
            String state = status.split(",", 2)[0].toUpperCase(Locale.ROOT);
            if (state.equals("SHUTDOWN") || !row.path("up").booleanValue(true)) {
                down.add(id);
            }
            if (MOVING.contains(state) && !id.isEmpty()) {
                moving.add(id);
                String address = text(row, cql.isScylla() ? "peer" : "address");
                add(new Node(id, address, row.path("dc").stringValue(""), "", false));
            }
        }
        return rows.isPresent();
    }

    /** Those in which a pod has answered. */
    SortedSet<String> datacenters() {
        return datacenters;
    }

    /** By their ids. */
    List<Node> nodes() {
        return List.copyOf(nodes.values());
    }

    Optional<Node> node(String id) {
        return Optional.ofNullable(nodes.get(id));
    }

    /** Whether it has a pod, or is in the datacenter of one. */
    boolean isHere(Node node) {
        return pods.containsKey(node.id()) || datacenters.contains(node.datacenter());
    }

    boolean isDown(Node node) {
        return down.contains(node.id());
    }

    boolean isMoving(Node node) {
        return moving.contains(node.id());
    }

    /** The name of its pod, or else of the node. */
    String name(Node node) {
        Pod pod = pods.get(node.id());
        return pod == null ? "node " + node.address() : pod.name();
    }

    void addTo(GroupObservation group, Node node) {
        Optional.ofNullable(pods.get(node.id()))
                .ifPresentOrElse(group::member, () -> group.withoutPod(name(node)));
    }

    /** Tells which pods are current. */
    void members(Observation seen) throws Unanswered {
        boolean lacksPod =
                nodes().stream().anyMatch(it -> isHere(it) && !pods.containsKey(it.id()));
        for (Pod pod : database.pods()) {
            // It would pass for a pod without data, and could be evicted at any time.
            if (pod.ready() && lacksPod && !pods.containsValue(pod)) {
                throw new Unanswered(
                        Kind.UNREACHABLE,
                        pod.name() + " does not answer, and no node of the ring has its address");
            }
        }
        pods.forEach((id, pod) -> {
            Node node = nodes.get(id);
            if (down.contains(id)) {
                seen.member(pod).silent("is down for other nodes");
            } else if (node != null && moving.contains(id) && !node.owns()) {
                seen.member(pod).behind("is joining the ring");
            } else if (answered.contains(id)) {
                seen.member(pod).current();
            } else {
                seen.member(pod).silent("serves no clients");
            }
            if (node != null && !node.rack().isEmpty()) {
                seen.rack(pod, node.rack());
            }
        });
    }
}
