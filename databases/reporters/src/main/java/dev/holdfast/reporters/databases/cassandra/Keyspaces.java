package dev.holdfast.reporters.databases.cassandra;

import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.ReplyFields;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.databases.cassandra.Ring.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Makes groups of the replication of keyspaces: rules for token ranges, and lists for tablets. */
final class Keyspaces {
    /** No read or write of a client waits for these. */
    private static final Set<String> INTERNAL =
            Set.of(
                    "system_traces",
                    "system_distributed",
                    "system_distributed_everywhere",
                    "system_cluster_metadata");

    private final Ring ring;
    private final Consistency consistency;
    private final Observation seen;
    private boolean empty = true;

    Keyspaces(Ring ring, Consistency consistency, Observation seen) {
        this.ring = ring;
        this.consistency = consistency;
        this.seen = seen;
    }

    /** Whether no group was made. */
    boolean isEmpty() {
        return empty;
    }

    /** Adds a row of {@code system_schema.keyspaces}. */
    void add(String keyspace, JsonNode replication) throws Unanswered {
        if (INTERNAL.contains(keyspace)) {
            return;
        }
        String strategy = ReplyFields.text(replication, "class");
        List<Node> all = ring.nodes();
        switch (strategy.substring(strategy.lastIndexOf('.') + 1)) {
            case "LocalStrategy" -> {}
            case "NetworkTopologyStrategy" -> {
                for (String datacenter : ring.datacenters()) {
                    JsonNode factor = replication.path(datacenter);
                    if (!factor.isMissingNode()) {
                        List<Node> its =
                                all.stream()
                                        .filter(it -> it.datacenter().equals(datacenter))
                                        .toList();
                        rules(name(keyspace, datacenter), its, factor(factor), true);
                    }
                }
            }
            case "SimpleStrategy" ->
                    overRing(keyspace, factor(replication.path("replication_factor")));
            case "EverywhereStrategy" ->
                    overRing(keyspace, (int) all.stream().filter(Node::owns).count());
            default ->
                    throw new Unanswered(
                            Kind.NONSENSE,
                            "a keyspace has a replication strategy that is not known");
        }
    }

    private String name(String keyspace, String datacenter) {
        return "keyspace " + keyspace + (ring.datacenters().size() > 1 ? " in " + datacenter : "");
    }

    private static int factor(JsonNode factor) throws Unanswered {
        String text = factor.stringValue("");
        if (!text.matches("[0-9]{1,3}")) {
            throw new Unanswered(
                    Kind.NONSENSE,
                    "a replication factor is no number; transient replication is not supported");
        }
        return Integer.parseInt(text);
    }

    /**
     * A rule takes every member without a pod as down. So the nodes of other datacenters are left
     * out unless they are down, and as many copies as possible are taken to be on the rest.
     */
    private void overRing(String keyspace, int factor) {
        List<Node> kept =
                ring.nodes().stream().filter(it -> ring.isHere(it) || ring.isDown(it)).toList();
        boolean elsewhere = ring.nodes().stream().anyMatch(it -> it.owns() && !kept.contains(it));
        int owners = (int) kept.stream().filter(Node::owns).count();
        rules("keyspace " + keyspace, kept, elsewhere ? Math.min(factor, owners) : factor, false);
    }

    /**
     * While a range moves, a write waits for one more copy: it may be beside another in its rack.
     */
    private void rules(String name, List<Node> nodes, int factor, boolean racks) {
        if (factor == 0) {
            return;
        }
        rule(name, nodes.stream().filter(Node::owns).toList(), factor, racks, false);
        if (nodes.stream().anyMatch(ring::isMoving)) {
            List<Node> involved =
                    nodes.stream().filter(it -> it.owns() || ring.isMoving(it)).toList();
            rule(name, involved, factor, racks, true)
                    .because("a node is joining or leaving, so a write waits for one more copy");
        }
    }

    private GroupObservation rule(
            String name, List<Node> nodes, int factor, boolean racks, boolean moves) {
        int copies = Math.min(factor, nodes.size());
        GroupObservation group = group(name, factor).choose(copies).lacks(factor - copies);
        for (Node node : nodes) {
            ring.addTo(group, node);
            if (racks) {
                group.rack(ring.name(node), moves && ring.isMoving(node) ? node.id() : node.rack());
            }
        }
        return group;
    }

    /** Adds a row of ScyllaDB's {@code system.tablets}. Its replicas need not follow the racks. */
    void addTablet(JsonNode tablet) throws Unanswered {
        // A table that shares the tablets of another has a row without replicas.
        if (tablet.path("replicas").isNull()) {
            return;
        }
        List<Node> now = nodes(tablet.path("replicas"));
        List<Node> next = nodes(tablet.path("new_replicas"));
        for (String datacenter : ring.datacenters()) {
            String name =
                    "a tablet of " + name(ReplyFields.text(tablet, "keyspace_name"), datacenter);
            List<Node> old = now.stream().filter(it -> it.datacenter().equals(datacenter)).toList();
            List<Node> coming =
                    next.stream()
                            .filter(it -> it.datacenter().equals(datacenter) && !old.contains(it))
                            .toList();
            if (!old.isEmpty()) {
                GroupObservation group = group(name, old.size());
                old.forEach(node -> ring.addTo(group, node));
            }
            if (!old.isEmpty() && !coming.isEmpty()) {
                moving(name, old, coming);
            }
        }
    }

    /**
     * A write waits for each new copy besides its usual ones. So no more of all these copies may
     * fail than of the old ones, and any so many of them must do.
     */
    private void moving(String name, List<Node> old, List<Node> coming) {
        GroupObservation group =
                group(name, old.size())
                        .choose(old.size())
                        .because(
                                "it is moving to another node, so a write waits for one more copy");
        Stream.concat(old.stream(), coming.stream()).forEach(node -> ring.addTo(group, node));
    }

    private List<Node> nodes(JsonNode replicas) throws Unanswered {
        List<Node> nodes = new ArrayList<>();
        for (JsonNode replica : replicas) {
            nodes.add(
                    ring.node(replica.path(0).stringValue(""))
                            .orElseThrow(() ->
                                    new Unanswered(
                                            Kind.NONSENSE,
                                            "a tablet is on a node that is not in the ring")));
        }
        return nodes;
    }

    private GroupObservation group(String name, int copies) {
        empty = false;
        GroupObservation group = seen.group(name);
        consistency.apply(group, copies);
        return group;
    }
}
