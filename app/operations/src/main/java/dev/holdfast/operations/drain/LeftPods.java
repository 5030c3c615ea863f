package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.move.check.MoveCheck;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.replica.FollowingCopy;
import dev.holdfast.status.DataDistance;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.whatif.PodPlaces;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Names the pods that a drain has restarted and left in a poor place, each with the command that
 * helps. The last node of a round ends up empty, so some pods are often remote or share a node.
 *
 * @param since when the drain began
 */
record LeftPods(Questions state, Instant since) {
    /** More commands than this help nobody. */
    private static final int MOST_COMMANDS = 5;

    /** Returns the lines for the end of the drain; none if all pods are well placed. */
    List<String> lines() {
        List<PodState> restarted = new ArrayList<>();
        state.databases()
                .view()
                .forEachPod(pod -> {
                    if (pod.created() >= since.getEpochSecond()
                            && pod.ready()
                            && !pod.terminating()) {
                        restarted.add(pod);
                    }
                });
        restarted.sort(Comparator.comparing(PodState::key));
        return Stream.concat(remote(restarted).stream(), crowded(restarted)).toList();
    }

    private Optional<String> remote(List<PodState> restarted) {
        ClusterView view = state.situation().view();
        List<PodState> away =
                restarted.stream()
                        .filter(pod ->
                                pod.node().map(view::node).isPresent()
                                        && DataDistance.of(view, pod)
                                                .filter(distance -> distance != DataDistance.BESIDE)
                                                .isPresent()
                                        && FollowingCopy.awaitedOn(
                                                        view, pod, pod.node().orElseThrow())
                                                .isEmpty())
                        .toList();
        List<String> namespaces = away.stream().map(PodState::namespace).distinct().toList();
        return away.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Left on a node without a copy of its volume: %s. To restart those that a restart brings to their data: holdfast move --to-copies %s"
                                .formatted(
                                        Wording.names(away.stream().map(PodState::key).toList()),
                                        namespaces.size() > 1
                                                ? "-A"
                                                : ShellCommand.of("-n", namespaces.getFirst())));
    }

    /** One line for each database, because its first restart changes what the next would gain. */
    private Stream<String> crowded(List<PodState> restarted) {
        Set<String> named = new HashSet<>();
        List<String> lines = new ArrayList<>();
        ClusterView view = state.databases().view();
        for (PodState pod : restarted) {
            for (PolicyMembers policy : view.policiesOf(pod)) {
                List<PodState> mates = policy.groupMatesOf(pod);
                List<String> beside =
                        mates.stream()
                                .filter(other -> other.node().equals(pod.node()))
                                .map(PodState::name)
                                .sorted()
                                .toList();
                if (!beside.isEmpty()
                        && lines.size() < MOST_COMMANDS
                        && !named.contains(policy.policy().key())) {
                    toSpread(pod, mates)
                            .ifPresent(command -> {
                                named.add(policy.policy().key());
                                lines.add(
                                        "Left on one node with %s: %s. To give it a node of its own: %s"
                                                .formatted(
                                                        Wording.names(beside), pod.key(), command));
                            });
                }
            }
        }
        return lines.stream();
    }

    /**
     * Empty if no node without a member of its group would take it, so that the drain is not to
     * blame.
     */
    private Optional<String> toSpread(PodState pod, List<PodState> mates) {
        ClusterView view = state.databases().view();
        NodeFit room = new NodeFit(view);
        Set<String> taken = PodState.nodesOf(mates);
        PodPlaces places = PodPlaces.of(view, room, pod, view.time());
        if (places.possible()
                .map(PodPlaces.OfNode::node)
                .allMatch(node -> taken.contains(node.name()) || !room.takes(pod, node))) {
            return Optional.empty();
        }
        if (new MoveCheck(view, room, state.situation().budgets(), view.time()).of(pod)
                instanceof MoveDecision.Go) {
            return Optional.of(HoldfastCommand.move(pod.namespace(), pod.name()));
        }
        boolean restartHelps =
                Recreation.of(view, pod) == Recreation.AT_ONCE
                        && !pod.claims().isEmpty()
                        && Eviction.of(view, pod, PodAction.MOVE, view.time()).losses().isEmpty()
                        && places.bestPossible(node -> room.takes(pod, node)).stream()
                                .noneMatch(node -> taken.contains(node.name()));
        return Optional.of(
                restartHelps
                        ? ShellCommand.of("holdfast", "drain-check", pod.key())
                                + " && "
                                + Kubectl.of(pod.namespace(), "delete", "pod", pod.name())
                        : ShellCommand.of("holdfast", "advise", "-n", pod.namespace()));
    }
}
