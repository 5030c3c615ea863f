package dev.holdfast.reporters.databases.cassandra;

import static dev.holdfast.reporters.ask.ReplyFields.text;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.databases.cassandra.Ring.Node;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Cassandra and ScyllaDB: a rule for each keyspace in each datacenter that has pods here.
 *
 * <p>Each node is asked for its identity. Two nodes, and one more for each further version of the
 * schema, are asked for the ring and the keyspaces. A keyspace's rule chooses over the racks with
 * NetworkTopologyStrategy, and over any nodes with SimpleStrategy. A node that joins or leaves
 * counts as one more member, in a rack of its own.
 */
public final class CassandraReporter implements Reporter {
    private static final int USUAL_PORT = 9042;

    /** One node alone may be cut off from the others. */
    private static final int WITNESSES = 2;

    /** A node that has answered, with its row of {@code system.local}. */
    private record Session(Cql cql, JsonNode local) {}

    @Override
    public void ask(DatabaseConnection database, Observation seen) throws IOException {
        Consistency consistency = Consistency.of(database);
        Map<Pod, Session> sessions = database.each(pod -> open(database, pod));
        Ring ring = new Ring(database);
        Set<String> clusters = new HashSet<>();
        Set<String> schemas = new HashSet<>();
        List<Cql> witnesses = new ArrayList<>();
        for (var answer : sessions.entrySet()) {
            Session session = answer.getValue();
            ring.addOwn(answer.getKey(), session.local());
            clusters.add(text(session.local(), "cluster_name"));
            // Any version of the schema may be the one that wins.
            if (schemas.add(text(session.local(), "schema_version"))
                    || witnesses.size() < WITNESSES) {
                witnesses.add(session.cql());
            }
        }
        if (clusters.size() > 1) {
            throw new Unanswered(Kind.NONSENSE, "the pods belong to different clusters");
        }
        boolean gossips = true;
        for (Cql witness : witnesses) {
            ring.addPeers(witness);
            gossips &= ring.addGossip(witness);
        }
        // Only ScyllaDB tells whom a node reaches.
        for (Session session : sessions.values()) {
            if (session.cql().isScylla() && !witnesses.contains(session.cql())) {
                gossips &= ring.addGossip(session.cql());
            }
        }
        ring.members(seen);

        Keyspaces keyspaces = new Keyspaces(ring, consistency, seen);
        for (JsonNode row : keyspaces(witnesses)) {
            keyspaces.add(text(row, "keyspace_name"), row.path("replication"));
        }
        Cql first = witnesses.getFirst();
        if (first.isScylla()) {
            for (JsonNode tablet :
                    first.rowsIfAny("keyspace_name, replicas, new_replicas", "system.tablets")
                            .orElse(List.of())) {
                keyspaces.addTablet(tablet);
            }
            groupZero(first, ring, seen);
        } else {
            seen.unseen(
                    "Cassandra does not tell whether a node that serves clients is cut off from the others.");
        }
        if (keyspaces.isEmpty()) {
            GroupObservation all = seen.group("the datacenter without keyspaces").needs(1, 1);
            database.pods().forEach(all::member);
        }
        unseen(seen, consistency, ring, gossips);
    }

    private static Session open(DatabaseConnection database, Pod pod) throws IOException {
        int port = database.port(pod, USUAL_PORT);
        Cql cql = new Cql(database.connect(pod, port, Optional.empty()), database::login);
        List<JsonNode> local =
                cql.rows(
                        "cluster_name, host_id, data_center, rack, tokens, bootstrapped, schema_version",
                        "system.local WHERE key = 'local'");
        if (local.size() != 1) {
            throw new Unanswered(Kind.NONSENSE, pod.name() + " does not tell which node it is");
        }
        return new Session(cql, local.getFirst());
    }

    /** Each setting that a witness has, with the users' keyspaces first. */
    private static List<JsonNode> keyspaces(List<Cql> witnesses) throws IOException {
        SortedMap<String, JsonNode> settings =
                new TreeMap<>(
                        Comparator.comparing((String key) -> key.startsWith("system"))
                                .thenComparing(Comparator.naturalOrder()));
        for (Cql witness : witnesses) {
            List<JsonNode> rows =
                    witness.rows("keyspace_name, replication", "system_schema.keyspaces");
            if (rows.isEmpty()) {
                throw new Unanswered(Kind.NONSENSE, "a node names not even its own keyspaces");
            }
            for (JsonNode row : rows) {
                String name = text(row, "keyspace_name");
                if (witness.isSignedIn() || !name.equals("system_auth")) {
                    settings.put(name + " " + row.path("replication"), row);
                }
            }
        }
        return List.copyOf(settings.values());
    }

    /** ScyllaDB keeps its schema, its topology and its logins in this Raft group. */
    private static void groupZero(Cql cql, Ring ring, Observation seen) throws IOException {
        SortedMap<String, List<Optional<Node>>> configurations = new TreeMap<>();
        for (JsonNode row :
                cql.rowsIfAny("group_id, disposition, server_id, can_vote", "system.raft_state")
                        .orElse(List.of())) {
            if (row.path("can_vote").booleanValue(true)) {
                configurations
                        .computeIfAbsent(
                                text(row, "group_id") + text(row, "disposition"),
                                _ -> new ArrayList<>())
                        .add(ring.node(text(row, "server_id")));
            }
        }
        for (List<Optional<Node>> voters : configurations.values()) {
            if (voters.stream().allMatch(voter -> voter.filter(ring::isHere).isPresent())) {
                GroupObservation group =
                        seen.group("Raft group 0")
                                .majorityOf(voters.size())
                                .because(
                                        "changes of the schema and the topology need Raft group 0");
                voters.forEach(voter -> ring.addTo(group, voter.orElseThrow()));
            } else {
                seen.unseen("Raft group 0 has voters elsewhere, and is not checked.");
            }
        }
    }

    private static void unseen(
            Observation seen, Consistency consistency, Ring ring, boolean gossips) {
        seen.unseen("A replica may lack data until it is repaired. The database does not tell.");
        if (consistency == Consistency.OF_POLICY) {
            seen.unseen(
                    "Clients choose their consistency level. The policy's quorum is taken for it.");
        }
        if (!ring.nodes().stream().allMatch(ring::isHere)) {
            seen.unseen("Datacenters without a pod in this report are not checked.");
        }
        if (!gossips) {
            seen.unseen(
                    "Nodes that join, leave or have stopped gossip are not seen: the table of gossip is absent, or the login may not read it.");
        }
    }
}
