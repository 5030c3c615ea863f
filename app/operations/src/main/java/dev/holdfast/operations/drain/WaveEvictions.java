package dev.holdfast.operations.drain;

import static dev.holdfast.operations.drain.NodeSteps.names;

import dev.holdfast.dryrun.waves.StatelessWorkloads;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.operations.drain.DrainProgress.Event;
import dev.holdfast.operations.drain.NodeStep.Stage;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Evicts the pods from the nodes of a {@link Wave}. Each round asks {@link WaveApproval} first, and
 * refused evictions are retried later. A storage system's pod goes last, an operator's after the
 * pods that it creates, and the last Ready pod of a workload waits for a replacement.
 *
 * <p>A pod that tolerates the cordon stays once it has returned three times. The pods of a virtual
 * machine's hot-plugged disks are left to KubeVirt.
 */
final class WaveEvictions {

    /**
     * Limits the wait for a switchover, since a pod may keep its label after a failover until
     * somebody repairs it.
     */
    private static final Duration LONGEST_SWITCHOVER = Duration.ofSeconds(30);

    private final DrainContext context;
    private final DrainCluster cluster;
    private final DrainOptions options;
    private final WaveApproval approval;
    private final LastPods lastPods;
    private final NodeSteps steps;
    private final AwaitedCopies awaitedCopies;

    /** When pods were first seen in a switchover, by uid. */
    private final Map<String, Instant> switchovers = new HashMap<>();

    WaveEvictions(
            DrainContext context,
            WaveApproval approval,
            StatelessWorkloads workloads,
            NodeSteps steps) {
        this.context = context;
        this.cluster = context.cluster();
        this.options = context.options();
        this.approval = approval;
        this.lastPods = new LastPods(cluster, workloads);
        this.steps = steps;
        this.awaitedCopies = new AwaitedCopies(context);
    }

    /** One round: evicts what is due, and marks the nodes that are empty. */
    void advance() throws CommandFailed {
        List<PodState> due = new ArrayList<>();
        List<NodeStep> empty = new ArrayList<>();
        List<NodeStep> nodesDue = new ArrayList<>();
        List<NodeStep> evicting = steps.in(Stage.EVICTING);
        Map<String, List<PodState>> pods;
        try {
            pods = leaving(evicting);
        } catch (CommandFailed e) {
            if (e.exitCode() != ExitCode.CANNOT_TELL) {
                throw e;
            }
            steps.fail(e);
            return;
        }
        for (NodeStep step : evicting) {
            List<PodState> left = pods.getOrDefault(step.name, List.of());
            List<PodState> notEvicted =
                    left.stream()
                            .filter(pod ->
                                    !pod.terminating()
                                            && !step.evicted.contains(pod.uid())
                                            && !servesOthers(step, pod, left))
                            .toList();
            List<String> missingFlags =
                    KubectlFlags.lacking(context.cluster().view(), notEvicted, options);
            if (left.isEmpty() || (notEvicted.isEmpty() && step.isDeadAndReplaced())) {
                step.markEmpty();
                empty.add(step);
            } else if (!missingFlags.isEmpty()) {
                steps.fail(missingFlags.getFirst());
            } else if (notEvicted.isEmpty()) {
                step.obstacle = Optional.empty();
                steps.tell(
                        step,
                        "these pods are terminating: "
                                + Wording.names(
                                        left.stream()
                                                .filter(pod -> !servesOthers(step, pod, left))
                                                .map(PodState::key)
                                                .sorted()
                                                .toList())
                                + (cluster.nodes().getOrDefault(step.name, step.node).ready()
                                        ? ""
                                        : ". The node is not Ready, so no kubelet ends them. Repair it, leave it out, or give --replace"));
            } else if (!cluster.now().isBefore(step.nextEviction)) {
                due.addAll(notEvicted);
                nodesDue.add(step);
            }
        }
        context.progress().about(Event.evicted, names(empty), "Evicted the pods of %s");
        if (!due.isEmpty() && !steps.haveFailed()) {
            evict(nodesDue, due);
        }
    }

    /** Whether a pod must stay until others have left its node. */
    private boolean servesOthers(NodeStep step, PodState pod, List<PodState> left) {
        return cluster.nodes().getOrDefault(step.name, step.node).ready()
                && (servesVolumes(pod, left) || operates(pod, left));
    }

    /** An operator that is evicted during its switchover leaves the clients without a primary. */
    private boolean operates(PodState pod, List<PodState> left) {
        ClusterView known = approval.seen().databases().view();
        return pod.ready()
                && left.stream()
                        .filter(other -> !other.terminating())
                        .flatMap(other -> Recreation.operator(known, other).stream())
                        .anyMatch(operator ->
                                pod.labels().entrySet().containsAll(operator.labels().entrySet()));
    }

    /** A storage system's pod goes last: the others need their volumes until they have ended. */
    private boolean servesVolumes(PodState pod, List<PodState> left) {
        return isOfStorage(pod)
                && left.stream()
                        .anyMatch(other ->
                                !other.claims().isEmpty()
                                        && !other.finished()
                                        && !isOfStorage(other));
    }

    private boolean isOfStorage(PodState pod) {
        return cluster.view().storageSystems().stream()
                .flatMap(system -> system.hosts().stream())
                .anyMatch(hosts -> hosts.has(pod));
    }

    /**
     * Returns, by node, the pods that must still go. A node that the watch shows as empty is listed
     * again, because the watch may lag behind.
     */
    private Map<String, List<PodState>> leaving(List<NodeStep> some) throws CommandFailed {
        Map<String, List<PodState>> pods = new HashMap<>();
        some.forEach(step -> pods.put(step.name, step.leaving(cluster.pods(step.name))));
        List<NodeStep> unsure =
                some.stream()
                        .filter(step -> pods.getOrDefault(step.name, List.of()).isEmpty())
                        .toList();
        ParallelRequests.each(
                        unsure,
                        step -> Map.entry(step.name, step.leaving(cluster.readPods(step.name))))
                .forEach(each -> pods.put(each.getKey(), each.getValue()));
        return pods;
    }

    /** Evicts those of the due pods that may go now, and records for each node what holds it up. */
    private void evict(List<NodeStep> nodesDue, List<PodState> all) throws CommandFailed {
        Instant start = cluster.now();
        List<PodState> lastReady =
                lastPods.among(
                        all,
                        steps.all().stream()
                                .flatMap(step -> step.evicted.stream())
                                .collect(Collectors.toSet()));
        List<PodState> due =
                all.stream()
                        .filter(pod -> !lastReady.contains(pod) && !awaitsSwitchover(pod))
                        .toList();
        EvictionGate.Decision decision =
                due.isEmpty()
                        ? EvictionGate.Decision.NOT_ASKED
                        : approval.decide(steps.goingDown(), due);
        Optional<String> refusal = due.isEmpty() ? Optional.empty() : decision.refusal();
        EvictionGate.Part allowed = approval.allowed(decision, steps.goingDown(), due);
        due = allowed.pods();
        awaitedCopies.note(approval.seen(), steps.goingDown());
        Map<String, String> awaited = new HashMap<>();
        due.stream()
                .filter(this::isOfStorage)
                .flatMap(pod -> pod.node().stream())
                .forEach(node -> awaitedCopies.of(node).ifPresent(why -> awaited.put(node, why)));
        due =
                due.stream()
                        .filter(pod ->
                                !(isOfStorage(pod)
                                        && awaited.containsKey(pod.node().orElseThrow())))
                        .toList();
        Map<String, NodeStep> byName = new HashMap<>();
        for (NodeStep step : nodesDue) {
            byName.put(step.name, step);
            step.obstacle =
                    (due.isEmpty() ? refusal : Optional.<String>empty())
                            .or(() -> Optional.ofNullable(awaited.get(step.name)))
                            .or(() ->
                                    lastReady.stream()
                                            .filter(pod ->
                                                    pod.node().orElseThrow().equals(step.name))
                                            .findFirst()
                                            .map(LastPods::why));
        }
        if (!due.isEmpty()) {
            List<Optional<String>> answers;
            try {
                answers = ParallelRequests.each(due, pod -> allowed.decision().evict(cluster, pod));
            } catch (CommandFailed e) {
                // The commands of other nodes must not be left behind half done.
                steps.fail(e);
                return;
            }
            for (int i = 0; i < due.size(); i++) {
                PodState pod = due.get(i);
                NodeStep step = Objects.requireNonNull(byName.get(pod.node().orElseThrow()));
                if (answers.get(i).isEmpty()) {
                    step.evicted.add(pod.uid());
                } else if (step.obstacle.isEmpty()) {
                    Optional<String> refused =
                            answers.get(i).map(why -> pod.key() + " may not be evicted: " + why);
                    step.obstacle = approval.heldOnDeadNode(pod).or(() -> refused);
                }
            }
        }
        for (NodeStep step : nodesDue) {
            // Back off as the wait grows, and pause at least as long as this round has taken.
            step.nextEviction =
                    cluster.now()
                            .plus(
                                    Collections.max(
                                            List.of(
                                                    context.retry(step.since),
                                                    context.since(start))));
            step.obstacle.ifPresent(why -> steps.tell(step, why));
            if (step.obstacle.isPresent() && context.isOver(step.since, context.grace())) {
                clearZoneHold(step);
            }
        }
    }

    /**
     * No budget covers the old primary of CloudNativePG in the middle of a switchover. If it goes
     * then, the operator waits for its status before it sends clients to the new one, and writes
     * pause for longer.
     */
    private boolean awaitsSwitchover(PodState pod) {
        return "unhealthy".equals(pod.labels().get("cnpg.io/instanceRole"))
                && cluster.now()
                        .isBefore(
                                switchovers
                                        .computeIfAbsent(pod.uid(), _ -> cluster.now())
                                        .plus(LONGEST_SWITCHOVER));
    }

    /**
     * Lets a node's evicted members start in any zone. Until now, an annotation on the node kept
     * them in its zone and rack, so that they could come back to it. But the next eviction may be
     * waiting for a pod that waits for this very node. So this is called once a refused eviction
     * has blocked the node for {@link DrainContext#grace}.
     */
    private void clearZoneHold(NodeStep step) throws CommandFailed {
        if (!step.node.hold().members().isEmpty()) {
            step.node = context.marks().hold(step.name, List.of()).orElse(step.node);
        }
    }
}
