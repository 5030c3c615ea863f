package dev.holdfast.reporters.databases.rabbitmq;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.ReplyFields;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.databases.rabbitmq.ManagementApi.Name;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Reports the metadata store of RabbitMQ, and every queue and stream that outlives its clients. */
public final class RabbitMq {
    /** Each costs a request. */
    private static final int MOST_ASKED_FOR_LAG = 50;

    /** In entries of the Raft log. A leader has up to 4,096 on their way to a healthy follower. */
    private static final long MOST_LAG = 10_000;

    /** Until then, the statistics of a queue may tell of a mirror from before the restart. */
    private static final long SETTLED_MILLIS = 15_000;

    private final DatabaseConnection database;
    private final Observation seen;
    private final RabbitMqNodes nodes;
    private final List<QuorumQueue> quorumQueues = new ArrayList<>();
    private boolean hasStreams;

    private record QuorumQueue(Name name, Set<String> members) {}

    private RabbitMq(DatabaseConnection database, Observation seen) throws IOException {
        this.database = database;
        this.seen = seen;
        this.nodes = new RabbitMqNodes(database, seen);
    }

    /** The {@link dev.holdfast.reporters.ask.Reporter}. */
    public static void ask(DatabaseConnection database, Observation seen) throws IOException {
        RabbitMq rabbit = new RabbitMq(database, seen);
        rabbit.metadataStore();
        rabbit.queues();
    }

    /** The API does not tell how Mnesia handles partitions, so the strictest way is the default. */
    private void metadataStore() throws IOException {
        String handling = database.option("partitionHandling").orElse("pause_minority");
        if (!Set.of("pause_minority", "autoheal", "ignore").contains(handling)) {
            throw new Unanswered(
                    Unanswered.Kind.SETTINGS,
                    "the option partitionHandling must be pause_minority, autoheal or ignore");
        }
        GroupObservation group = seen.group("the metadata store");
        if (handling.equals("pause_minority") || nodes.api().usesKhepri()) {
            raft(group, Name.ofProcess("rabbitmq_metadata"), nodes.all());
        } else {
            group.needs(1, 1);
            nodes.all().forEach(node -> nodes.add(group, node, !nodes.isDiskless(node)));
        }
    }

    private void queues() throws IOException {
        DatabaseConnection.Reply queues = nodes.api().queues(nodes.mayMirror());
        Set<String> settled = nodes.mayMirror() ? settled() : Set.of();
        Set<String> withoutQueue = nodes.vhosts();
        queues.elements(queue -> {
            Name name = new Name(ReplyFields.text(queue, "vhost"), ReplyFields.text(queue, "name"));
            withoutQueue.remove(name.vhost());
            queue(name, queue, settled);
        });
        if (!withoutQueue.isEmpty() && !nodes.api().visibleVhosts().containsAll(withoutQueue)) {
            throw new Unanswered(
                    Unanswered.Kind.LOGIN,
                    "the login does not see the queues of all virtual hosts. Give it permissions"
                            + " in each; empty patterns are enough");
        }
        quorumQueues();
        if (hasStreams) {
            Name coordinator = Name.ofProcess("rabbit_stream_coordinator");
            raft(seen.group("the stream coordinator"), coordinator, nodes.all());
            seen.unseen(
                    "RabbitMQ's API does not tell how far the replicas of a stream are behind.");
        }
    }

    private void queue(Name name, JsonNode queue, Set<String> settled) throws Unanswered {
        if (!ReplyFields.flag(queue, "durable")
                || ReplyFields.flag(queue, "exclusive")
                || ReplyFields.flag(queue, "auto_delete")) {
            return;
        }
        String type = ReplyFields.text(queue, "type");
        if (type.equals("quorum")) {
            quorumQueues.add(new QuorumQueue(name, members(queue)));
        } else if (type.equals("stream")) {
            hasStreams = true;
            raft(group("stream", name), name, members(queue));
        } else if (type.equals("classic")) {
            classic(group("classic queue", name), queue, settled);
        } else {
            // A plugin's type may need all its members, and may have its data on any of them.
            Set<String> members = members(queue);
            members.add(ReplyFields.text(queue, "node"));
            members.forEach(node -> nodes.add(group("queue", name).needs(1, 1), node, true));
        }
    }

    /** A stream without a leader is listed without members. */
    private static Set<String> members(JsonNode queue) throws Unanswered {
        return new TreeSet<>(
                queue.has("members") ? ReplyFields.texts(queue, "members") : List.of());
    }

    private GroupObservation group(String kind, Name name) {
        String vhost = name.vhost().equals("/") ? "" : " in virtual host " + name.vhost();
        return seen.group(kind + " " + name.name() + vhost);
    }

    private Set<String> settled() throws IOException {
        Set<String> settled = new HashSet<>();
        for (JsonNode node : nodes.api().uptimes()) {
            if (node.path("uptime").asLong(0) >= SETTLED_MILLIS) {
                settled.add(ReplyFields.text(node, "name"));
            }
        }
        return settled;
    }

    /** A publisher's confirm waits for all mirrors. */
    private void classic(GroupObservation group, JsonNode queue, Set<String> settled)
            throws Unanswered {
        String leader = ReplyFields.text(queue, "node");
        nodes.add(group.needs(1, 1), leader, true);
        if (queue.path("slave_nodes").isArray()) {
            List<String> synchronised = ReplyFields.texts(queue, "synchronised_slave_nodes");
            int copies = 1;
            for (String mirror : new TreeSet<>(ReplyFields.texts(queue, "slave_nodes"))) {
                if (!mirror.equals(leader)) {
                    boolean inSync = synchronised.contains(mirror) && settled.contains(mirror);
                    nodes.add(group, mirror, inSync);
                    copies += inSync && nodes.isCurrent(mirror) ? 1 : 0;
                }
            }
            group.acked(copies);
        }
    }

    /** Those that the quorum check doubts are asked first, then those that it tells least about. */
    private void quorumQueues() throws IOException {
        quorumQueues.sort(
                Comparator.comparing((QuorumQueue it) -> !isDoubted(it.name, it.members))
                        .thenComparingInt(it -> -it.members.size()));
        int asked = 0;
        for (QuorumQueue queue : quorumQueues) {
            GroupObservation group = group("quorum queue", queue.name);
            int current = current(queue.members);
            // The request waits for a node that is down, and then fails.
            boolean canAsk = current > 1 && current == queue.members.size();
            Optional<JsonNode> replicas =
                    canAsk && asked++ < MOST_ASKED_FOR_LAG
                            ? nodes.api().replicas(queue.name)
                            : Optional.empty();
            if (replicas.isPresent()) {
                replicas(group, queue.members, replicas.get());
                continue;
            }
            raft(group, queue.name, queue.members);
            if (current > majority(queue.members.size())) {
                seen.unseen(
                        "For some quorum queues RabbitMQ told only whether one more replica may"
                                + " stop, and not which replicas are behind.");
            }
        }
    }

    private void replicas(GroupObservation group, Set<String> members, JsonNode replicas)
            throws Unanswered {
        Map<String, JsonNode> byNode = new HashMap<>();
        long committed = 0;
        for (JsonNode replica : replicas) {
            byNode.put(ReplyFields.text(replica, "Node Name"), replica);
            if (isInRaft(replica)) {
                committed = Math.max(committed, ReplyFields.number(replica, "Commit Index"));
            }
        }
        int voters = members.size();
        for (String node : members) {
            JsonNode replica = byNode.getOrDefault(node, MissingNode.getInstance());
            String membership = replica.path("Membership").asString("");
            String fault = "";
            if (membership.equals("promotable") || membership.equals("non_voter")) {
                voters--;
                fault = "is no voter yet";
            } else if (!isInRaft(replica)) {
                fault = "follows no leader";
            } else if (committed - ReplyFields.number(replica, "Last Written") > MOST_LAG) {
                fault = "is more than 10,000 entries behind";
            }
            nodes.add(group, node, fault.isEmpty());
            if (!fault.isEmpty()) {
                group.because("its replica on " + node + " " + fault);
            }
        }
        group.quorum(majority(voters)).needs(majority(voters), majority(voters));
    }

    private static boolean isInRaft(JsonNode replica) {
        return Set.of("leader", "follower").contains(replica.path("Raft State").asString(""));
    }

    /** Consumers need a majority, too: a delivery is an entry of the log. */
    private void raft(GroupObservation group, Name name, Set<String> members) {
        members.forEach(node -> nodes.add(group, node, true));
        int majority = majority(members.size());
        group.quorum(majority).needs(majority, majority);
        if (members.isEmpty()) {
            group.lacks(1).because("it has no leader");
        } else if (isDoubted(name, members)) {
            // The check does not name the replica that is out, so each may be needed.
            int current = current(members);
            group.needs(current, current).acked(majority).lacks(current - majority);
            group.because("RabbitMQ says that no further replica may fail");
        }
    }

    /** Whether it is worse off than the state of its nodes explains. */
    private boolean isDoubted(Name name, Set<String> members) {
        return nodes.isCritical(name) && current(members) > majority(members.size());
    }

    private int current(Collection<String> members) {
        return (int) members.stream().filter(nodes::isCurrent).count();
    }

    private static int majority(int voters) {
        return voters / 2 + 1;
    }
}
