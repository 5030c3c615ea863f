package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.advice.AdviceStep.Action;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.members.Rebuild;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.move.Moves;
import dev.holdfast.move.Primaries;
import dev.holdfast.move.check.MoveCheck;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.RiskRemedy.TrustDatabase;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.replica.CopyPlaces;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import java.time.Instant;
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
        Optional<Remedy> closed =
                replacesWithEmptyMember
                        ? toPlaceOnlyCopy(before.view(), pod, step.to())
                        : Optional.empty();
        if (closed.isPresent()) {
            return step.after(
                    closed.get(),
                    "%s takes no copy now, so the new volume would be on another node. First %s, and check again."
                            .formatted(step.to(), closed.get().action()));
        }
        if (Primaries.isPrimary(before.view(), pod) && pod.ready()) {
            return step.but("It is the primary. First hand that role to another member.");
        }
        // Without an enforced policy, the step itself says how: by the database's manual.
        boolean saysWhyNot = !replacesWithEmptyMember || before.policy().isEnforced();
        if (before.steps().stream().anyMatch(earlier -> earlier.action() != Action.Uncordon)) {
            return saysWhyNot
                    ? step.but("Do the steps in turn, and check again before each move.")
                    : step;
        }
        if (before.policy().rolesOf(pod).stream()
                .anyMatch(role -> before.policy().roles().get(role).role().onlyWarns())) {
            return step.but(
                    "Its policy has a role with enforcement: Warn, so kube-scheduler may choose a node that is worse for that role.");
        }
        // PodDisruptionBudgets are left to the command, which checks them when it runs.
        NodeFit room = new NodeFit(places.start()).in(before.view(), pod.namespace());
        MoveCheck check = new MoveCheck(before.view(), room, DisruptionBudgets.NONE, places.now());
        return switch (check.of(pod)) {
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
            case MoveDecision.Refused refused ->
                    saysWhyNot
                            ? step.but(
                                    Optional.of(refused)
                                            .filter(it ->
                                                    it.cause() == MoveDecision.Cause.CANNOT_REBUILD)
                                            .flatMap(_ ->
                                                    afterCheck(
                                                            check,
                                                            before.view(),
                                                            pod,
                                                            places.now()))
                                            .orElseGet(() -> sentence(refused)))
                            : step;
        };
    }

    private static boolean deletesClaims(MoveDecision.Go go) {
        return !go.claims().isEmpty();
    }

    /** Adds the command to a step, with the warnings that the command would print. */
    private static AdviceStep with(AdviceStep step, MoveDecision.Go go, ClusterView view) {
        PodState pod = go.pod();
        List<String> cautions = new ArrayList<>();
        if (go.deletesData()) {
            cautions.add(
                    pod.name()
                            + " starts empty, and must resync from the other members. That cannot be undone.");
        }
        cautions.addAll(go.cautions());
        go.beforeNewClaims(view)
                .map(first -> "First %s.".formatted(first.action()))
                .ifPresent(cautions::add);
        ofClosedNodes(go, view).ifPresent(cautions::add);
        if (!go.deletesData()
                && view.policiesOf(pod).stream()
                        .anyMatch(policy -> policy.policy().spec().moveBack().isPresent())) {
            cautions.add(
                    "Its policy has moveBack, so first see in holdfast status whether Holdfast will move it.");
        }
        AdviceStep done = step.by(HoldfastCommand.move(pod.namespace(), pod.name()));
        return cautions.isEmpty() ? done : done.but(String.join(" ", cautions));
    }

    /**
     * Returns a caution if kube-scheduler may prefer another node than the step's, which takes no
     * copy.
     */
    private static Optional<String> ofClosedNodes(MoveDecision.Go go, ClusterView view) {
        List<String> closed =
                go.to().stream()
                        .filter(node ->
                                deletesClaims(go)
                                        && toPlaceOnlyCopy(view, go.pod(), node).isPresent())
                        .toList();
        return closed.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "kube-scheduler may also choose %s, where the new volume gets no copy. To rule that out, cordon %s during the move."
                                .formatted(
                                        Wording.names(closed),
                                        closed.size() == 1 ? "that node" : "these nodes"));
    }

    /**
     * Returns what to do before a node takes the only copy of a new volume like the pod's.
     * Otherwise that copy goes to another node, and the data is deleted for no gain.
     */
    private static Optional<Remedy> toPlaceOnlyCopy(ClusterView view, PodState pod, String name) {
        return Optional.ofNullable(view.node(name))
                .flatMap(node ->
                        DataVolume.allOf(view, pod).stream()
                                .flatMap(data -> Stream.ofNullable(data.volume()))
                                .filter(volume ->
                                        volume.copies() instanceof Copies.Listed listed
                                                && listed.wanted() == 1)
                                .flatMap(volume ->
                                        CopyPlaces.of(view, volume)
                                                .toOpen(List.of(node.name()))
                                                .stream())
                                .findFirst());
    }

    /**
     * Returns the check and then the command, if a move lacks nothing but the word of the database
     * or of its user.
     */
    private static Optional<String> afterCheck(
            MoveCheck check, ClusterView view, PodState pod, Instant now) {
        List<Reason> reasons = Rebuild.ofDisk(view, pod, new DataStep.NewClaims(), now).reasons();
        if (reasons.isEmpty()
                || reasons.stream()
                        .anyMatch(reason ->
                                TrustDatabase.among(reason.remedies()).findAny().isEmpty())
                || !(check.ifOthersAreFilled(pod) instanceof MoveDecision.Go)) {
            return Optional.empty();
        }
        TrustDatabase trust =
                TrustDatabase.among(reasons.getFirst().remedies()).findFirst().orElseThrow();
        String move = HoldfastCommand.move(pod.namespace(), pod.name());
        return Optional.of(
                Durability.of(view, pod).query() == Durability.Query.POSSIBLE
                        ? "This command first queries the database whether the other members have its data: "
                                + move
                        : "%s may have data that no other member has. First check in the database that %s. Then run: %s %s"
                                .formatted(
                                        pod.key(),
                                        trust.check(),
                                        move,
                                        ShellCommand.of("--trust", trust.database())));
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
        EvictionAnswer eviction = Eviction.of(before.view(), pod, PodAction.MOVE, places.now());
        return !before.policy().isEnforced()
                && (!before.policy().policy().generated()
                        || before.policy().policy().generatedState().isPresent())
                && Schedulers.usualIn(before.view()).wouldAskNowAbout(pod)
                && Moves.isModelled(pod)
                && Recreation.of(before.view(), pod) == Recreation.AT_ONCE
                && !pod.claims().isEmpty()
                && eviction.allowed()
                && eviction.warnings().isEmpty();
    }
}
