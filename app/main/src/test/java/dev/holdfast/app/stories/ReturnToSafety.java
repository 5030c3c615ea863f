package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.World.NAMESPACE;

import dev.holdfast.app.stories.Harm.Promise;
import dev.holdfast.controller.move.MovingLeader;
import dev.holdfast.controller.status.MoveNotes;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.guard.Verdict;
import dev.holdfast.move.Moves;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.Survival;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Leaves a whole cluster to the leader's moves, with default settings, and checks where they end.
 */
final class ReturnToSafety {
    /**
     * The seconds after each round. Members must have been Ready for half an hour. Then a move is
     * announced, and five minutes later it is planned, stored and made.
     */
    private static final int[] ROUNDS = {31 * 60, 20, 20, 20, 5 * 60, 20, 20, 20};

    private final World world;
    private final List<String> log;
    private final Habits habits;
    private final MovingLeader leader;
    private int moves;

    ReturnToSafety(World world, List<String> log) {
        this.world = world;
        this.log = log;
        this.habits = new Habits(world.setting.database().preset().name());
        this.leader = new MovingLeader(world::now, this::evict);
    }

    void check() throws IOException {
        if (failing().isEmpty() || !world.pods().stream().allMatch(PodState::ready)) {
            return;
        }
        log.add("the cluster stays whole");
        // No member moves beside a disk that is younger.
        world.pass((int) DataVolume.TIME_TO_FILL.toSeconds());
        for (int quiet = 0; quiet < 2; quiet++) {
            int before = moves;
            for (int seconds : ROUNDS) {
                leader.round(world.view(), NAMESPACE);
                if (moves > before || seconds > 20) {
                    world.settle();
                    world.findFacts();
                }
                world.pass(seconds);
            }
            quiet = moves > before ? -1 : quiet;
            world.check(moves <= 2 * world.pods().size(), Promise.MOVES_END, "%d moves", moves);
        }
        failing().forEach(this::checkNoMoveIsLeft);
    }

    private List<PolicyMembers> failing() {
        return world.view().policies(NAMESPACE).stream()
                .filter(policy ->
                        policy.isEnforced()
                                && results(world.view(), policy.policy().key())
                                        .contains(Result.FAIL))
                .toList();
    }

    private Set<Result> results(ClusterView view, String key) {
        PolicyMembers policy = view.policy(key).orElseThrow();
        return IntStream.range(0, policy.roles().size())
                .boxed()
                .flatMap(role -> Survival.ownGoals(view.at(world.now()), policy, role).stream())
                .map(Survival.GoalReport::result)
                .collect(Collectors.toSet());
    }

    private Optional<String> evict(PodState pod, boolean dryRun) {
        try {
            if (World.decided(world.guard.evict(world.view(), NAMESPACE, pod.name(), "", dryRun))
                    instanceof Verdict.Refused refused) {
                return Optional.of(refused.reasons().toString());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!dryRun) {
            log.add("  " + pod.name() + " is moved from " + pod.node().orElseThrow());
            Count count = new Count(world.view().policies(NAMESPACE), world.members.values());
            Predicate<PodState> up =
                    member ->
                            world.pods().stream()
                                    .anyMatch(other ->
                                            other.name().equals(member.name()) && other.ready());
            world.check(
                    count.failing(up)
                                    .containsAll(
                                            count.failing(
                                                    up.and(member ->
                                                            !member.name().equals(pod.name()))))
                            && !habits.isPrimary(pod),
                    Promise.MOVES_KEEP_QUORUM,
                    "%s is needed, or is the primary",
                    pod.name());
            moves++;
            world.delete(pod);
        }
        return Optional.empty();
    }

    /**
     * Tries each member on each node. Only a caution about a primary excuses a move that is left,
     * and a plain quorum has none. No member takes its data to another rack.
     */
    private void checkNoMoveIsLeft(PolicyMembers policy) {
        String key = policy.policy().key();
        Optional<MoveNotes.Note> note = leader.note(key);
        boolean excused =
                !habits.isPlainQuorum()
                        && note.filter(said ->
                                        said.reason().equals("NeedsPerson")
                                                && said.message().contains("the primary"))
                                .isPresent();
        Moves rules = new Moves(world.view(), policy, (_, _) -> true, world.now());
        for (PodState pod : excused ? List.<PodState>of() : policy.members()) {
            NodeState from = pod.node().map(world.view()::node).orElseThrow();
            EvictionAnswer eviction = Eviction.of(world.view(), pod, PodAction.MOVE, world.now());
            for (NodeState node : world.scheduler.usable(pod)) {
                world.check(
                        !eviction.allowed()
                                || !eviction.outages().isEmpty()
                                || rules.changesRack(pod, from, node)
                                || !results(
                                                world.view()
                                                        .apply(
                                                                new Change.PodPut(
                                                                        pod.runningOn(
                                                                                node.name()))),
                                                key)
                                        .equals(Set.of(Result.HOLD)),
                        Promise.RETURNS_TO_SAFETY,
                        "%s would meet all goals on %s, and the leader says: %s",
                        pod.name(),
                        node.name(),
                        note);
            }
        }
    }
}
