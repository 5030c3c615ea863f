package dev.holdfast.reporters.databases.rabbitmq;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.ReplyFields;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.databases.rabbitmq.ManagementApi.Name;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** The nodes of a RabbitMQ cluster, as all of them see it, and their pods. */
final class RabbitMqNodes {
    private final DatabaseConnection database;
    private final Map<String, View> views = new HashMap<>();
    private final Map<String, Pod> pods = new HashMap<>();
    private final Set<Name> critical = new HashSet<>();
    private final Set<String> current = new HashSet<>();

    /** That of a node on the larger side of a partition. */
    private final View best;

    private final JsonNode vhosts;

    /** What one node says. */
    private record View(
            ManagementApi api,
            String node,
            String version,
            Set<String> members,
            Set<String> running,
            Set<String> drained,
            Set<String> diskless,
            Optional<Set<Name>> critical) {}

    /** Asks every node, and notes which members are current. */
    RabbitMqNodes(DatabaseConnection database, Observation seen) throws IOException {
        this.database = database;
        Collection<View> all =
                database.each(pod -> view(new ManagementApi(database, pod))).values();
        best =
                all.stream()
                        .max(
                                Comparator.comparingInt((View view) -> view.running.size())
                                        .thenComparing(View::node, Comparator.reverseOrder()))
                        .orElseThrow();
        for (View view : all) {
            if (!view.members.equals(best.members) || views.put(view.node, view) != null) {
                throw new Unanswered(
                        Unanswered.Kind.NONSENSE,
                        "%s and %s do not agree on the nodes of the cluster"
                                .formatted(best.api.pod().name(), view.api.pod().name()));
            }
            pods.put(view.node, view.api.pod());
            view.critical.ifPresent(critical::addAll);
        }
        for (String node : best.members) {
            database.podAt(node.substring(node.indexOf('@') + 1))
                    .filter(pod -> !pods.containsValue(pod))
                    .ifPresent(pod -> pods.putIfAbsent(node, pod));
        }
        vhosts = best.api.vhosts();
        judge(seen);
    }

    private static View view(ManagementApi api) throws IOException {
        JsonNode overview = api.overview();
        String own = ReplyFields.text(overview, "node");
        Set<String> members = new TreeSet<>();
        Set<String> running = new HashSet<>();
        Set<String> drained = new HashSet<>();
        Set<String> diskless = new HashSet<>();
        for (JsonNode node : api.nodes()) {
            String name = ReplyFields.text(node, "name");
            members.add(name);
            if (ReplyFields.flag(node, "running")) {
                running.add(name);
            }
            if (node.path("being_drained").asBoolean(false)) {
                drained.add(name);
            }
            if (node.path("type").asString("").equals("ram")) {
                diskless.add(name);
            }
        }
        ReplyFields.require(members.contains(own), "list of nodes");
        String version = ReplyFields.text(overview, "rabbitmq_version");
        return new View(api, own, version, members, running, drained, diskless, api.critical());
    }

    private void judge(Observation seen) throws Unanswered {
        for (Pod pod : database.pods()) {
            if (pod.ready() && !pods.containsValue(pod)) {
                throw new Unanswered(
                        Unanswered.Kind.UNREACHABLE,
                        pod.name() + " does not answer, and is no node of the others' cluster");
            }
            if (!pods.containsValue(pod)) {
                seen.member(pod).behind("is not in the cluster");
            }
        }
        pods.forEach((node, pod) ->
                fault(node)
                        .ifPresentOrElse(
                                seen.member(pod)::behind,
                                () -> {
                                    current.add(node);
                                    seen.member(pod).current();
                                }));
    }

    private Optional<String> fault(String node) {
        View own = views.get(node);
        if (own == null) {
            return Optional.of(best.running.contains(node) ? "does not answer" : "is down");
        }
        if (!best.running.contains(node) || !own.running.containsAll(best.running)) {
            return Optional.of("is in a network partition");
        }
        if (best.drained.contains(node)) {
            return Optional.of("is in maintenance mode");
        }
        if (own.critical.isEmpty()) {
            return Optional.of("cannot check the quorum of its queues");
        }
        return vhosts.valueStream()
                .filter(vhost ->
                        !vhost.path("cluster_state")
                                .path(node)
                                .asString("running")
                                .equals("running"))
                .findFirst()
                .map(vhost -> "does not run virtual host " + vhost.path("name").asString(""));
    }

    /** The node that is asked for the rest. */
    ManagementApi api() {
        return best.api;
    }

    Set<String> all() {
        return best.members;
    }

    boolean isDiskless(String node) {
        return best.diskless.contains(node);
    }

    boolean isCurrent(String node) {
        return current.contains(node);
    }

    /** Version 4 has no mirrored queues. */
    boolean mayMirror() {
        return best.version.startsWith("3.");
    }

    /** Whether a node says that this has no voter to spare. */
    boolean isCritical(Name name) {
        return critical.contains(name);
    }

    /** The names of all virtual hosts, also of those that the login may not use. */
    Set<String> vhosts() throws Unanswered {
        Set<String> names = new HashSet<>();
        for (JsonNode vhost : vhosts) {
            names.add(ReplyFields.text(vhost, "name"));
        }
        return names;
    }

    /** Adds the pod of a node to a group. */
    void add(GroupObservation group, String node, boolean inSync) {
        Pod pod = pods.get(node);
        if (pod == null) {
            group.withoutPod(node);
        } else if (inSync) {
            group.member(pod);
        } else {
            group.behind(pod);
        }
    }
}
