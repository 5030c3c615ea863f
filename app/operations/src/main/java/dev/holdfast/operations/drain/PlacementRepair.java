package dev.holdfast.operations.drain;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.AcceptedPauses;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.move.Moves;
import dev.holdfast.move.StayReason;
import dev.holdfast.operations.drain.DrainProgress.Event;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.replica.CopyPlaces;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Restores a database's spread after a wave. While zone {@code a} was drained, its member may have
 * restarted in zone {@code b}, so that two of three are now there. This class evicts such members
 * one at a time, until the database is placed no worse than before the wave.
 *
 * <p>It skips a member that the database needs, that would lose its data, or whose volume copies
 * keep it in place. Without an enforced policy, kube-scheduler may choose a bad node again, so each
 * member gets three tries. A database whose pods are all named in {@code --accept-data-loss} is
 * ignored.
 */
final class PlacementRepair {
    /**
     * Without {@code enforcement: Enforce}, kube-scheduler alone chooses the node, and may choose
     * the wrong zone again.
     */
    private static final int MAX_TRIES_PER_MEMBER = 3;

    private final DrainContext context;
    private final DrainCluster cluster;
    private final EvictionGate gate;
    private final RoleBaseline before;
    private final Predicate<PodState> about;

    PlacementRepair(DrainContext context, RoleBaseline before, Predicate<PodState> about) {
        this.context = context;
        this.cluster = context.cluster();
        this.gate = new EvictionGate(cluster);
        this.before = before;
        this.about = about;
    }

    /**
     * A member that is misplaced.
     *
     * @param to the nodes where it belongs
     */
    private record Candidate(PodState pod, List<String> to) {}

    /**
     * Returns the state after the last move.
     *
     * @throws CommandFailed when the database stays worse placed, and that is not allowed
     */
    Questions run(Questions first) throws CommandFailed {
        Questions state = first;
        Instant start = cluster.now();
        Map<String, Integer> tries = new HashMap<>();
        int left = MAX_TRIES_PER_MEMBER * before.places().size();
        while (true) {
            ClusterView view = state.databases().view();
            Optional<RoleBaseline> now = before.now(view);
            Optional<String> worse = now.flatMap(before::worse);
            if (worse.isEmpty()) {
                return state;
            }
            PolicyMembers policy = view.policy(before.policy()).orElseThrow();
            if (isGivenUp(policy)) {
                return state;
            }
            Moves moves = new Moves(view, policy, new NodeFit(view)::takes, view.time());
            List<Candidate> candidates = candidates(view, policy, moves, now.orElseThrow());
            Optional<Candidate> chosen = Optional.empty();
            Optional<String> obstacle = Optional.empty();
            for (Candidate each : candidates) {
                Optional<String> against =
                        left == 0 || tries.getOrDefault(each.pod.name(), 0) >= MAX_TRIES_PER_MEMBER
                                ? Optional.of(
                                        "kube-scheduler keeps placing "
                                                + each.pod.name()
                                                + " elsewhere"
                                                + (policy.enforces(each.pod)
                                                        ? ""
                                                        : "; a policy with enforcement: Enforce prevents that"))
                                : obstacle(state, moves, each);
                if (against.isEmpty()) {
                    chosen = Optional.of(each);
                    break;
                }
                obstacle = obstacle.or(() -> against);
            }
            if (chosen.isEmpty()) {
                giveUp(
                        worse.get(),
                        obstacle.orElse("no move of one member helps"),
                        fix(view, moves, candidates));
                return state;
            }
            Optional<String> refusal = evict(state, chosen.get(), worse.get());
            if (refusal.isEmpty()) {
                tries.merge(chosen.get().pod.name(), 1, Integer::sum);
                left--;
                state =
                        new WaveRecovery(
                                        context,
                                        List.of(now.get().taking(chosen.get().pod.name())),
                                        VolumeBaseline.NONE,
                                        about)
                                .await(chosen.get().to.subList(0, 1));
                start = cluster.now();
            } else if (context.isOver(start, context.options().patience())) {
                giveUp(worse.get(), refusal.get(), fix(view, moves, List.of(chosen.get())));
                return state;
            } else {
                context.progress()
                        .waiting(
                                List.of(),
                                "Waiting to move " + chosen.get().pod.key() + ": " + refusal.get());
                cluster.pause(context.retry(start));
                state = context.look(about);
            }
        }
    }

    /** Members that left their zone or rack come first, then those that a goal wants elsewhere. */
    private List<Candidate> candidates(
            ClusterView view, PolicyMembers policy, Moves moves, RoleBaseline now) {
        List<Candidate> surplus = new ArrayList<>();
        List<Candidate> gaining = new ArrayList<>();
        for (PodState pod : moves.members()) {
            RoleBaseline.@Nullable Place placeNow = now.places().get(pod.name());
            RoleBaseline.@Nullable Place placeBefore = before.places().get(pod.name());
            if (placeNow == null || placeNow.equals(placeBefore)) {
                continue;
            }
            Predicate<String> lacks = cell -> now.in(cell) < before.in(cell);
            if (now.in(placeNow.cell()) > before.in(placeNow.cell())
                    && (placeBefore == null || !placeBefore.cell().equals(placeNow.cell()))) {
                Predicate<String> home =
                        placeBefore != null && lacks.test(placeBefore.cell())
                                ? placeBefore.cell()::equals
                                : lacks;
                surplus.add(new Candidate(pod, nodes(view, policy, pod, home)));
            } else {
                List<String> better = moves.better(pod);
                if (!better.isEmpty()) {
                    gaining.add(new Candidate(pod, better));
                }
            }
        }
        surplus.addAll(gaining);
        return surplus;
    }

    private static List<String> nodes(
            ClusterView view, PolicyMembers policy, PodState pod, Predicate<String> cells) {
        return view.nodes().stream()
                .filter(node -> Moves.isOpen(pod, node))
                .map(NodeState::name)
                .filter(node -> cells.test(RoleBaseline.place(view, policy, node).cell()))
                .toList();
    }

    private static Optional<String> obstacle(Questions state, Moves moves, Candidate candidate) {
        PodState pod = candidate.pod;
        if (candidate.to.isEmpty()) {
            return Optional.of("no node is Ready and uncordoned where " + pod.name() + " was");
        }
        return moves.obstacle(pod, candidate.to)
                .map(StayReason::text)
                .or(() -> refusal(state, pod));
    }

    /** Returns why a member may not be evicted to move it. */
    private static Optional<String> refusal(Questions state, PodState pod) {
        PodState member =
                requireNonNullElse(state.databases().view().pod(pod.namespace(), pod.name()), pod);
        EvictionAnswer answer = state.evictToMove(member).answer();
        return answer.allowed()
                ? Optional.empty()
                : Optional.of(Reason.withFixes(answer.reasons()));
    }

    /**
     * Evicts a member, or returns why it may not go now. Under {@code Enforce}, an annotation on
     * the target node keeps the new pod in that node's zone.
     */
    private Optional<String> evict(Questions state, Candidate move, String worse)
            throws CommandFailed {
        PodState pod = move.pod;
        context.journal().confirm();
        cluster.confirm(AffectedData.of(state, pod));
        Questions now = context.look(about);
        Optional<PodState> found =
                Optional.ofNullable(now.situation().view().pod(pod.namespace(), pod.name()))
                        .filter(each -> each.uid().equals(pod.uid()));
        if (found.isEmpty()) {
            return Optional.of(pod.name() + " has just changed");
        }
        Optional<String> lackingFlag =
                KubectlFlags.lacking(cluster.view(), List.of(found.get()), context.options())
                        .stream()
                        .findFirst();
        EvictionGate.Decision decision =
                gate.check(
                        now,
                        AffectedData.of(now, pod),
                        then -> lackingFlag.or(() -> refusal(then, pod)));
        if (decision.refusal().isPresent()) {
            return decision.refusal();
        }
        context.marks().hold(move.to.getFirst(), List.of(pod.key()));
        Optional<String> refusal = decision.evict(cluster, found.get());
        if (refusal.isPresent()) {
            context.marks().hold(move.to.getFirst(), List.of());
        } else {
            context.progress()
                    .say(
                            Event.moved,
                            List.of(pod.node().orElseThrow()),
                            "Evicted %s to move it back. %s: %s"
                                    .formatted(pod.key(), before.policy(), worse));
        }
        return refusal;
    }

    /**
     * Returns the steps that a person can take. {@code holdfast move} moves no copy of a storage
     * system.
     */
    private List<String> fix(ClusterView view, Moves moves, List<Candidate> candidates) {
        if (candidates.isEmpty()) {
            return Stream.concat(
                            toOpen(
                                    view,
                                    moves.members(),
                                    before.places().values().stream()
                                            .map(RoleBaseline.Place::node)
                                            .toList()),
                            Stream.of(
                                    "To fix it, run: "
                                            + ShellCommand.of(
                                                    "holdfast",
                                                    "advise",
                                                    "-n",
                                                    before.namespace())))
                    .toList();
        }
        Candidate first = candidates.getFirst();
        String fix =
                needsAnotherCopy(view, moves, first)
                        ? "To fix it, have the storage system move a copy of the volumes of %s to one of these nodes, and then restart the pod: %s"
                                .formatted(first.pod.key(), Wording.names(first.to))
                        : "To fix it, run: "
                                + context.options().move(view, first.pod, /* destroyed= */ false);
        return Stream.concat(toOpen(view, List.of(first.pod), first.to), Stream.of(fix)).toList();
    }

    /**
     * Whether a member's listed copies keep it from a node, or would leave it no better off there.
     */
    private static boolean needsAnotherCopy(ClusterView view, Moves moves, Candidate member) {
        return DataVolume.allOf(view, member.pod).stream().anyMatch(DataVolume::isListed)
                && !member.to.isEmpty()
                && (member.to.stream().noneMatch(node -> moves.gains(member.pod, node))
                        || moves.obstacle(member.pod, member.to)
                                .filter(stay ->
                                        stay.cause() == StayReason.Cause.VOLUME_CANNOT_FOLLOW)
                                .isPresent());
    }

    /** Returns the step, if there is one, before some nodes take copies of the members' volumes. */
    private static Stream<String> toOpen(
            ClusterView view, List<PodState> members, List<String> nodes) {
        return members.stream()
                .flatMap(pod -> DataVolume.allOf(view, pod).stream())
                .filter(DataVolume::isListed)
                .flatMap(data -> Stream.ofNullable(data.volume()))
                .flatMap(volume -> CopyPlaces.of(view, volume).toOpen(nodes).stream())
                .limit(1)
                .map(remedy -> "First " + remedy.text());
    }

    /**
     * Stops the drain because a database stays worse placed, or only says so with {@code
     * --allow-worse-placement}.
     */
    private void giveUp(String worse, String obstacle, List<String> fix) throws CommandFailed {
        String fact =
                "%s is placed worse than before: %s. The drain cannot fix that: %s"
                        .formatted(before.policy(), worse, obstacle);
        if (!context.options().has(DrainOptions.Flag.ALLOW_WORSE_PLACEMENT)) {
            List<String> lines = new ArrayList<>(List.of(fact));
            lines.addAll(fix);
            lines.add("With --allow-worse-placement the drain goes on all the same.");
            throw CommandFailed.ofLines(ExitCode.NO, lines);
        }
        context.progress().say(Event.note, List.of(), fact + ". " + fix.getFirst());
        fix.stream().skip(1).forEach(step -> context.progress().say(Event.note, List.of(), step));
    }

    /**
     * Whether the user accepts the loss of all the database's data, so that its goals do not
     * matter.
     */
    private boolean isGivenUp(PolicyMembers policy) {
        return policy.roles().stream()
                .flatMap(role -> role.all().values().stream())
                .map(AcceptedPauses::nameForLoss)
                .allMatch(context.options().lossOf()::contains);
    }
}
