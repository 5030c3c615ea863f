package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.advice.AdviceStep.Action;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.volume.ClosedNodes;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.move.Moves;
import dev.holdfast.move.check.MoveCheck;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.VolumeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells a user how to do a step that moves a member. The step gets the command {@code holdfast
 * move} only if that command would accept it now. Otherwise it gets the reason why not.
 */
final class MoveAdvice {
    private MoveAdvice() {}

    /**
     * Returns a move, or the replacement of a member by an empty one, with its command or with the
     * reason why it has none.
     *
     * @param before the simulated cluster after the suggestion's earlier steps
     */
    static AdviceStep of(AdviceStep step, AdviceTrial before, PodState pod, AdvicePlaces places) {
        boolean replacesWithEmptyMember = step.action() == Action.Rebuild;
        Optional<String> noCopy = whyNoCopy(step, before.view(), pod, List.of(step.to()));
        if (noCopy.isPresent()) {
            return step.but(noCopy.get());
        }
        // Without an enforced policy, the step itself says how: by the database's manual.
        boolean saysWhyNot = !replacesWithEmptyMember || before.policy().isEnforced();
        if (before.steps().stream().anyMatch(earlier -> earlier.action() != Action.Uncordon)) {
            return saysWhyNot
                    ? step.but("Do the steps in turn, and ask again before each move.")
                    : step;
        }
        if (before.policy().rolesOf(pod).stream()
                .anyMatch(role -> before.policy().roles().get(role).role().onlyWarns())) {
            return step.but(
                    "Its policy has a role with enforcement: Warn, so kube-scheduler may choose a node that is worse for that role.");
        }
        // PodDisruptionBudgets are left to the command, which checks them when it runs.
        NodeFit room = new NodeFit(places.start()).in(before.view(), pod.namespace());
        return switch (new MoveCheck(before.view(), room, DisruptionBudgets.NONE, places.now())
                .of(pod)) {
            case MoveDecision.Go go when deletesClaims(go) == replacesWithEmptyMember ->
                    with(step, go, before.view());
            // The command would do something else than this step, so it is not offered.
            case MoveDecision.Go _ -> step;
            // UNSTEERED: no policy is enforced, so the command cannot choose the new node.

            case MoveDecision.Refused refused
                    when refused.cause() == MoveDecision.Cause.UNSTEERED
                            && !replacesWithEmptyMember
                            && isLedByScores(before, pod, places) ->
                    step.but(
                            "Delete the pod, if holdfast drain-check %s still allows that. Its policy only warns, so the new node is likely, and not certain."
                                    .formatted(pod.key()));
            case MoveDecision.Refused refused -> saysWhyNot ? step.but(sentence(refused)) : step;
        };
    }

    private static boolean deletesClaims(MoveDecision.Go go) {
        return !go.claims().isEmpty();
    }

    /** Adds the command to a step, with the warnings that the command would print. */
    private static AdviceStep with(AdviceStep step, MoveDecision.Go go, ClusterView view) {
        PodState pod = go.pod();
        // kube-scheduler may choose any of these nodes, not only that of the step.
        Optional<String> noCopy = whyNoCopy(step, view, pod, go.to());
        if (noCopy.isPresent()) {
            return step.but(noCopy.get());
        }
        List<String> cautions = new ArrayList<>();
        if (go.deletesData()) {
            cautions.add(
                    pod.name()
                            + " starts empty, and the other members must fill it. That cannot be undone.");
        }
        cautions.addAll(go.cautions());
        go.beforeNewClaims(view)
                .ifPresent(first -> cautions.add("First %s.".formatted(first.action())));
        AdviceStep done = step.by(HoldfastCommand.move(pod.namespace(), pod.name()));
        return cautions.isEmpty() ? done : done.but(String.join(" ", cautions));
    }

    /**
     * Returns a caution if a step starts a member empty, and one of some nodes would not take the
     * only copy of its new volume. The member's data would then be deleted for no gain.
     */
    private static Optional<String> whyNoCopy(
            AdviceStep step, ClusterView view, PodState pod, List<String> nodes) {
        if (step.action() != Action.Rebuild) {
            return Optional.empty();
        }
        return DataVolume.allOf(view, pod).stream()
                .flatMap(data -> Stream.ofNullable(data.volume()))
                .filter(volume ->
                        volume.copies() instanceof VolumeState.Copies.Listed listed
                                && listed.wanted() == 1)
                .flatMap(volume ->
                        nodes.stream()
                                .flatMap(name -> Stream.ofNullable(view.node(name)))
                                .flatMap(node -> whyNoCopy(view, volume, node).stream()))
                .findFirst();
    }

    private static Optional<String> whyNoCopy(
            ClusterView view, VolumeState volume, NodeState node) {
        return ClosedNodes.beforeCopy(view, volume, node)
                .map(first ->
                        "%s takes no copy now, so the new volume would be on another node. First %s, and ask again."
                                .formatted(node.name(), first.action()));
    }

    private static String sentence(MoveDecision.Refused refused) {
        return "No command does that yet: %s.%s"
                .formatted(
                        refused.why().getFirst(),
                        refused.toDo().isEmpty()
                                ? ""
                                : " To do: " + refused.toDo().getFirst().text() + ".");
    }

    /**
     * Returns whether deleting the pod is safe, and likely to move it. The extender scores the
     * nodes for its replacement by any policy that is stored in the cluster, even one that only
     * warns. A policy that a preset assumes for this answer alone steers nothing.
     */
    private static boolean isLedByScores(AdviceTrial before, PodState pod, AdvicePlaces places) {
        EvictionAnswer eviction = Eviction.of(before.view(), pod, places.now());
        return !before.policy().isEnforced()
                && (!before.policy().policy().generated()
                        || before.policy().policy().generatedState().isPresent())
                && Schedulers.usualIn(before.view()).wouldAskNowAbout(pod)
                && Moves.isModelled(pod)
                && pod.owner().isPresent()
                && !pod.claims().isEmpty()
                && eviction.allowed()
                && eviction.warnings().isEmpty();
    }
}
