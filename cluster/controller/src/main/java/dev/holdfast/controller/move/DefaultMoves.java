package dev.holdfast.controller.move;

import dev.holdfast.controller.move.MoveStep.Wait;
import dev.holdfast.move.Move;
import dev.holdfast.move.ReplacementPod;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.presets.facts.MoveWish;
import dev.holdfast.presets.facts.RestartCautions;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The rules for moves that concern several policies, or only the default moves. Those are the moves
 * of a generated policy, which nobody asked for. One instance serves all policies, because only one
 * such move runs in the cluster at a time.
 */
final class DefaultMoves {
    /** A member that is not back after this long no longer keeps other databases waiting. */
    static final Duration LONGEST_TURN = Duration.ofHours(1);

    private static final int MOST_PER_DAY = 2;

    private final PresetResources resources;
    private final MoveTimes times;

    /** The moves that have not ended, by the keys of their policies. */
    private final Map<String, Running> running = new TreeMap<>();

    /** A move that has not ended, with the member's next pod while that is not Ready. */
    private record Running(Instant began, boolean byDefault, Optional<PodState> unready) {
        boolean isLate(Instant now) {
            return !began.plus(LONGEST_TURN).isAfter(now);
        }
    }

    /**
     * @param resources has the Deployments, whose annotations can opt out
     */
    DefaultMoves(PresetResources resources, MoveTimes times) {
        this.resources = resources;
        this.times = times;
    }

    MoveTimes times() {
        return times;
    }

    /** Whether a policy is a generated one, or a person's copy of that. */
    static boolean isGenerated(DataPlacementPolicy policy) {
        return policy.generated() || policy.takenOver();
    }

    /**
     * Returns what was said about the moves of a policy. Whoever writes moveBack asks for them, but
     * not who has only copied it with a generated policy.
     */
    MoveWish wish(ClusterView view, PolicyMembers policy) {
        return isGenerated(policy.policy())
                ? MoveWish.of(view, resources, policy.policy().namespace(), policy.members())
                : MoveWish.ASKED;
    }

    /** Records whether a policy has a move that has not ended. */
    void note(NextMove next, MoveHistory history) {
        String key = next.policy().policy().key();
        history.open()
                .ifPresentOrElse(
                        move ->
                                running.put(
                                        key,
                                        new Running(
                                                MoveHistory.time(move),
                                                next.isByDefault(),
                                                next.successor(move)
                                                        .map(ReplacementPod::pod)
                                                        .filter(pod -> !pod.ready()))),
                        () -> forget(key));
    }

    void forget(String policy) {
        running.remove(policy);
    }

    /** Returns why only a person should make a move, as a clause about the member. */
    Optional<String> caution(NextMove next, Move move) {
        List<PodState> unready =
                running.values().stream()
                        .filter(each ->
                                each.isLate(next.now())
                                        && each.began
                                                .plus(RestartCautions.CLOSED)
                                                .isAfter(next.now()))
                        .flatMap(each -> each.unready.stream())
                        .toList();
        RestartCautions cautions =
                new RestartCautions(next.view(), resources, unready, /* namesOthers= */ false);
        Predicate<String> mayGoTo = doubtedNodes(move, unready);
        return (next.isByDefault() || move.aim() == Move.Aim.COPIES
                        ? cautions.of(move.pod(), mayGoTo)
                        : cautions.ofAsked(move.pod(), mayGoTo))
                .stream().findFirst();
    }

    /**
     * One broken pod must not close a whole zone, so its node counts only if the move has no other.
     * Two on one node point to the node, which kube-scheduler may choose again.
     */
    private static Predicate<String> doubtedNodes(Move move, List<PodState> unready) {
        List<String> closed = unready.stream().flatMap(pod -> pod.node().stream()).toList();
        return node ->
                move.to().contains(node)
                        && (closed.containsAll(move.to())
                                || Collections.frequency(closed, node) > 1);
    }

    /**
     * Returns the wait until a member may move again. The pods of a ReplicaSet share their moves.
     */
    Optional<Wait> limit(NextMove next, MoveHistory history, Move move) {
        PodState pod = move.pod();
        Optional<String> set =
                pod.owner()
                        .filter(owner -> owner.kind().equals("ReplicaSet"))
                        .map(owner -> owner.name() + "-");
        Predicate<String> isSame =
                name -> set.map(name::startsWith).orElse(name.equals(pod.name()));
        int most =
                MOST_PER_DAY
                        * (int)
                                next.policy().members().stream()
                                        .map(PodState::name)
                                        .filter(isSame)
                                        .distinct()
                                        .count();
        Duration day = times.of(MoveHistory.DAY);
        List<Instant> moved =
                history.ofLast(day, next.now()).stream()
                        .filter(earlier -> isSame.test(earlier.pod()))
                        .map(MoveHistory::time)
                        .toList();
        return moved.size() < most
                ? Optional.empty()
                : MoveHistory.until(
                        MoveState.DailyLimit,
                        pod.name() + " has moved twice in a day",
                        moved.get(moved.size() - most).plus(day),
                        next.now());
    }

    /** Returns the wait until the default move of another policy has ended. */
    Optional<Wait> turn(NextMove next) {
        // The message names no policy, since its reader may not see other namespaces.
        return running.entrySet().stream()
                        .anyMatch(each ->
                                !each.getKey().equals(next.policy().policy().key())
                                        && each.getValue().byDefault
                                        && !each.getValue().isLate(next.now()))
                ? Optional.of(
                        new Wait(
                                MoveState.WaitingForTurn,
                                "a member of another database is being moved; this one waits for its turn",
                                times.of(MoveProbes.RETRY_DELAY)))
                : Optional.empty();
    }
}
