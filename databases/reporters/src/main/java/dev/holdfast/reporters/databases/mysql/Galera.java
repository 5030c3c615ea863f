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
import dev.holdfast.reporters.databases.mysql.MySql.Server;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Judges a Galera cluster. It goes on while it keeps more than half of the weight that its primary
 * component has now.
 */
record Galera(DatabaseConnection database, Observation seen, CatchUp catchUp) {

    private static final Pattern WEIGHT = Pattern.compile("pc\\.weight = (\\d{1,3})");
    private static final String POSITION = "wsrep_last_committed";
    private static final String FLOW_CONTROL = "wsrep_flow_control_active";
    private static final String PERCONA_FLOW_CONTROL = "wsrep_flow_control_status";
    private static final int SYNCED = 4;

    private record Node(Server server, MySqlVariables status) {
        boolean isPrimary() {
            return status.text("wsrep_cluster_status").equals("Primary");
        }

        boolean isReadOnly() {
            return server.settings().isOn("read_only");
        }

        int weight() {
            Matcher weight = WEIGHT.matcher(server.settings().text("wsrep_provider_options"));
            return weight.find() ? Integer.parseInt(weight.group(1)) : 1;
        }

        /** Equal for the nodes of one component. */
        List<String> component() {
            return List.of(
                    status.text("wsrep_cluster_state_uuid"), status.text("wsrep_cluster_conf_id"));
        }
    }

    void judge(Map<Pod, Server> servers) throws IOException {
        Map<Pod, Node> nodes =
                MySql.each(
                        database,
                        servers,
                        server ->
                                new Node(
                                        server,
                                        server.session()
                                                .variables(
                                                        "STATUS",
                                                        "wsrep_cluster_conf_id",
                                                        "wsrep_cluster_size",
                                                        "wsrep_cluster_state_uuid",
                                                        "wsrep_cluster_status",
                                                        "wsrep_cluster_weight",
                                                        FLOW_CONTROL,
                                                        PERCONA_FLOW_CONTROL,
                                                        "wsrep_local_state",
                                                        "wsrep_ready",
                                                        POSITION)));
        GroupObservation group = seen.group("the cluster").needs(1, 1);
        database.pods().forEach(group::member);
        nodes.keySet().forEach(pod -> seen.member(pod).silent("is not in the primary component"));
        nodes.values().removeIf(node -> !node.isPrimary());
        if (nodes.isEmpty()) {
            group.because("it has no primary component");
            return;
        }
        if (nodes.values().stream().map(Node::component).distinct().count() > 1) {
            throw new Unanswered(
                    Unanswered.Kind.NONSENSE, "the pods are in different primary components");
        }
        quorum(group, nodes);
        // A node that is away may be the one that takes writes.
        boolean standby =
                nodes.size() == database.pods().size()
                        && nodes.values().stream().allMatch(Node::isReadOnly);
        if (standby) {
            seen.standby();
        }
        long foremost = 0;
        for (Node node : nodes.values()) {
            foremost = Math.max(foremost, node.status.number(POSITION));
        }
        Map<Pod, Lag> lags = new HashMap<>();
        for (Map.Entry<Pod, Node> node : nodes.entrySet()) {
            MemberObservation member =
                    seen.member(node.getKey()).votes(node.getValue().weight()).current();
            Optional<String> fault = fault(node.getValue());
            if (fault.isPresent()) {
                member.behind(fault.get());
            } else {
                lags.put(node.getKey(), new Lag(foremost, node.getValue().status.number(POSITION)));
            }
            if (node.getValue().isReadOnly() && !standby) {
                member.unelectable("is read-only");
            }
        }
        catchUp.watchReplay(
                        database,
                        lags,
                        pod ->
                                requireNonNull(servers.get(pod))
                                        .session()
                                        .variables("STATUS", POSITION)
                                        .number(POSITION))
                .forEach((pod, lag) -> {
                    if (lag.isStalled()) {
                        seen.member(pod)
                                .behind(
                                        "has not applied %d transactions"
                                                .formatted(lag.distance()));
                    }
                });
        if (isStoppedByFlowControl(nodes)) {
            group.because(
                    "flow control has stopped all writes; end the lock or the backup on the node that is behind, or restart it");
            nodes.keySet().forEach(pod -> seen.member(pod).unelectable("waits for flow control"));
        }
        if (nodes.size() > 2) {
            seen.unseen(
                    "Galera does not tell whether two nodes reach each other only through a third.");
        }
    }

    /**
     * A node that does not answer keeps its weight until the others drop it. Another may be an
     * arbitrator.
     */
    private void quorum(GroupObservation group, Map<Pod, Node> nodes) throws Unanswered {
        MySqlVariables any = nodes.values().iterator().next().status;
        long size = any.number("wsrep_cluster_size");
        long others = size - nodes.size();
        long weight =
                any.all().containsKey("wsrep_cluster_weight")
                        ? any.number("wsrep_cluster_weight")
                        : nodes.values().stream().mapToInt(Node::weight).sum() + others;
        ReplyFields.require(size <= 1000 && weight >= 0 && weight < 2000, "size of the cluster");
        group.quorum((int) weight / 2 + 1).acked(1);
        long silent = database.pods().stream().filter(pod -> !nodes.containsKey(pod)).count();
        for (long i = silent; i < others; i++) {
            group.withoutPod("another node or an arbitrator");
        }
    }

    /**
     * Flow control comes and goes under load. It has stopped the cluster if it lasts, and no node
     * commits meanwhile.
     */
    private boolean isStoppedByFlowControl(Map<Pod, Node> nodes) throws IOException {
        Map<Pod, Lag> paused = new HashMap<>();
        for (Map.Entry<Pod, Node> node : nodes.entrySet()) {
            if (isPaused(node.getValue().status)) {
                paused.put(
                        node.getKey(),
                        new Lag(
                                Long.MAX_VALUE,
                                Math.max(0, node.getValue().status.number(POSITION))));
            }
        }
        return !paused.isEmpty()
                && catchUp
                        .watch(
                                database,
                                paused,
                                pod -> {
                                    MySqlVariables now =
                                            requireNonNull(nodes.get(pod))
                                                    .server
                                                    .session()
                                                    .variables(
                                                            "STATUS",
                                                            FLOW_CONTROL,
                                                            PERCONA_FLOW_CONTROL,
                                                            POSITION);
                                    return isPaused(now) ? now.number(POSITION) : Long.MAX_VALUE;
                                })
                        .values()
                        .stream()
                        .allMatch(Lag::isStalled);
    }

    private static boolean isPaused(MySqlVariables status) {
        return status.text(FLOW_CONTROL).equals("true") || status.isOn(PERCONA_FLOW_CONTROL);
    }

    private static Optional<String> fault(Node node) throws Unanswered {
        if (node.status.number("wsrep_local_state") != SYNCED || !node.status.isOn("wsrep_ready")) {
            return Optional.of("is not synced: it joins, is a donor, or is desynced");
        }
        if (Set.of("MAINTENANCE", "SHUTDOWN")
                .contains(node.server.settings().text("pxc_maint_mode"))) {
            return Optional.of("is in maintenance mode, so proxies send it no client");
        }
        return node.server.settings().text("wsrep_reject_queries").startsWith("ALL")
                ? Optional.of("rejects queries")
                : Optional.empty();
    }
}
