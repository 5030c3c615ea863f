package dev.holdfast.controller.move;

import dev.holdfast.controller.move.MoveStep.Wait;
import dev.holdfast.move.Move;
import dev.holdfast.move.Primaries;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.presets.facts.MoveWish;
import dev.holdfast.presets.facts.RestartCautions;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The further rules for the moves that nobody asked for: those of a generated policy, which has
 * {@code moveBack} by default. One instance serves all policies, because only one such move runs in
 * the cluster at a time.
 */
final class DefaultMoves {
    /** Between two moves of a database that does not report whether its members have caught up. */
    static final Duration APART = Duration.ofMinutes(30);

    /** A member that is not back after this long no longer keeps other databases waiting. */
    static final Duration LONGEST_TURN = Duration.ofHours(1);

    private static final int MOST_PER_DAY = 2;

    private final PresetResources resources;

    /** The moves that have not ended, by the keys of their policies. */
    private final Map<String, Running> running = new TreeMap<>();

    /** A move that has not ended, with the member's next pod while that is not Ready. */
    private record Running(Instant began, Optional<PodState> unready) {}

    /**
     * @param resources has the Deployments, whose annotations can opt out
     */
    DefaultMoves(PresetResources resources) {
        this.resources = resources;
    }

    /**
     * Returns what was said about the moves of a policy. Whoever writes moveBack asks for them, but
     * not who has only copied it with a generated policy.
     */
    MoveWish wish(ClusterView view, PolicyMembers policy) {
        return policy.policy().generated() || policy.policy().takenOver()
                ? MoveWish.of(view, resources, policy.policy().namespace(), policy.members())
                : MoveWish.ASKED;
    }

    /** Records whether a policy has a move that has not ended. */
    void note(NextMove next, MoveHistory history) {
        String key = next.policy().policy().key();
        history.open()
                .filter(_ -> next.wish() != MoveWish.ASKED)
                .ifPresentOrElse(
                        move ->
                                running.put(
                                        key,
                                        new Running(
                                                MoveHistory.time(move),
                                                next.successor(move).filter(pod -> !pod.ready()))),
                        () -> forget(key));
    }

    void forget(String policy) {
        running.remove(policy);
    }

    /** Returns why only a person should make a move, as a clause about the member. */
    Optional<String> caution(ClusterView view, DataPlacementPolicy policy, Move move) {
        PodState pod = move.pod();
        List<PodState> unready =
                running.values().stream().flatMap(each -> each.unready.stream()).toList();
        return Stream.of(
                        Primaries.doubtAbout(view, pod).stream(),
                        new RestartCautions(view, resources, unready, /* namesOthers= */ false)
                                .of(pod, move.to()::contains).stream(),
                        Stream.of("its Deployment was not read, and may opt out")
                                .filter(_ ->
                                        pod.deployment().isPresent()
                                                && Workload.deployment(resources, pod).isEmpty()),
                        policy.generatedState().stream()
                                .flatMap(state -> state.unread().stream())
                                .filter(resource -> resource.contains("."))
                                .map("Holdfast may not read %s, which may opt out"::formatted))
                .flatMap(clauses -> clauses)
                .findFirst();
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
        List<Instant> times =
                history.ofLast(MoveHistory.DAY, next.now()).stream()
                        .filter(earlier -> isSame.test(earlier.pod()))
                        .map(MoveHistory::time)
                        .toList();
        return times.size() < most
                ? Optional.empty()
                : MoveHistory.until(
                        MoveState.DailyLimit,
                        pod.name() + " has moved twice in a day",
                        times.get(times.size() - most).plus(MoveHistory.DAY),
                        next.now());
    }

    /** Returns the wait until a policy may make any move. */
    Optional<Wait> turn(NextMove next, MoveHistory history) {
        Instant now = next.now();
        boolean reported =
                next.policy().members().stream()
                        .noneMatch(pod -> next.view().reportsOf(pod).isEmpty());
        Optional<Instant> caughtUp =
                history.last()
                        .filter(_ -> !reported)
                        .map(move -> MoveHistory.time(move).plus(APART))
                        .filter(now::isBefore);
        if (caughtUp.isPresent()) {
            return MoveHistory.until(
                    MoveState.WaitingForMembers,
                    "no report says that the member which moved last has caught up",
                    caughtUp.get(),
                    now);
        }
        // The message names no policy, since its reader may not see other namespaces.
        return running.entrySet().stream()
                        .anyMatch(each ->
                                !each.getKey().equals(next.policy().policy().key())
                                        && each.getValue().began.plus(LONGEST_TURN).isAfter(now))
                ? Optional.of(
                        new Wait(
                                MoveState.WaitingForTurn,
                                "a member of another database is being moved; this one waits for its turn",
                                MoveProbes.RETRY_DELAY))
                : Optional.empty();
    }
}
