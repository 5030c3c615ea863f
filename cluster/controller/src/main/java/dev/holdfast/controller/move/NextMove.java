package dev.holdfast.controller.move;

import dev.holdfast.controller.move.MoveStep.Wait;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.members.MemberLag;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.move.Move;
import dev.holdfast.move.MoveAnswer;
import dev.holdfast.move.Moves;
import dev.holdfast.move.MovesToCopies;
import dev.holdfast.move.Primaries;
import dev.holdfast.move.ReplacementPod;
import dev.holdfast.move.StayReason;
import dev.holdfast.move.check.MoveCheck;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.policy.MoveBack;
import dev.holdfast.policy.MoveBackStatus.MoveStatus;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.facts.MoveWish;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.status.DataDistance;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Schedulers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers from the view whether a member of one policy should move now, and which one. It makes no
 * request to the API server; {@link MoveProbes} does that.
 */
final class NextMove {
    /**
     * An operator restarts members one after the other, and no field shows that. So all must have
     * been Ready for this long before a move, or for {@code after} if that is less.
     */
    static final Duration QUIET = Duration.ofSeconds(30);

    /** How soon to ask again, because reports age and members settle without a watch event. */
    private static final Duration SOON = Duration.ofSeconds(5);

    private final ClusterView view;
    private final PolicyMembers policy;
    private final MoveBack wanted;
    private final Instant now;
    private final Moves moves;
    private final DefaultMoves defaults;
    private final MoveWish wish;
    private final Set<String> passedOver = new HashSet<>();
    private final Map<Set<String>, Optional<MoveAnswer>> answers = new HashMap<>();
    private @Nullable NodeFit room;
    private @Nullable Result result;

    NextMove(
            ClusterView view,
            PolicyMembers policy,
            MoveBack wanted,
            Schedulers schedulers,
            DefaultMoves defaults,
            Instant now) {
        this.defaults = defaults;
        this.wish = defaults.wish(view, policy);
        this.view = view.at(now);
        this.policy = policy;
        this.wanted = wanted;
        this.now = now;
        this.moves =
                new Moves(
                        this.view, policy, (pod, node) -> room().takes(pod, node), schedulers, now);
    }

    /** It looks at all pods of the view, so it is made only for a member that would move. */
    private NodeFit room() {
        if (room == null) {
            room = new NodeFit(view);
        }
        return room;
    }

    ClusterView view() {
        return view;
    }

    PolicyMembers policy() {
        return policy;
    }

    MoveBack wanted() {
        return wanted;
    }

    Instant now() {
        return now;
    }

    MoveWish wish() {
        return wish;
    }

    /** Whether nobody has asked for the moves of this policy. */
    boolean isByDefault() {
        return wish != MoveWish.ASKED;
    }

    /** Whether a goal fails, or a member that is to be local is remote. */
    boolean isNeeded() {
        return result() == Result.FAIL || hasRemoteMember();
    }

    /** A policy that a person wrote asks only for the moves that improve its goals. */
    private boolean hasRemoteMember() {
        return DefaultMoves.isGenerated(policy.policy())
                && policy.members().size() > 1
                && policy.members().stream().anyMatch(pod -> MovesToCopies.isWanted(view, pod));
    }

    /** The worst result of all goals. */
    Result result() {
        if (result == null) {
            result =
                    IntStream.range(0, policy.roles().size())
                            .mapToObj(role -> Survival.ownGoals(view, policy, role))
                            .flatMap(List::stream)
                            .map(Survival.GoalReport::result)
                            .reduce(Result.HOLD, Result::worse);
        }
        return result;
    }

    /** The first member that is not back and current. Goals may fail only because it is away. */
    Optional<Wait> lag() {
        return IntStream.range(0, policy.roles().size())
                .mapToObj(role -> MemberLag.of(view, policy, role, now))
                .flatMap(List::stream)
                .min(Comparator.comparing(MemberLag::kind).thenComparing(MemberLag::member))
                .map(lag -> {
                    boolean parked = pod(lag.member()).filter(PodState::isParked).isPresent();
                    String text = lag.member() + " " + (parked ? "is parked" : lag.text());
                    return lag.kind() == MemberLag.Kind.DOWN
                            ? new Wait(MoveState.WaitingForMembers, text)
                            : new Wait(MoveState.WaitingForMembers, text, SOON);
                });
    }

    private Optional<PodState> pod(String name) {
        return Optional.ofNullable(view.pod(policy.policy().namespace(), name));
    }

    /** The pod that a move is to evict, while nothing has happened to it. */
    Optional<PodState> untouched(MoveStatus move) {
        return pod(move.pod()).filter(pod -> pod.uid().equals(move.uid()) && !pod.terminating());
    }

    /** The pod that was made in the place of an evicted one. */
    Optional<ReplacementPod> successor(MoveStatus move) {
        return ReplacementPod.of(view, move.pod(), move.uid(), policy.members().stream());
    }

    /** Whether a member has come to its copies, or else lacks nothing that a move could bring. */
    boolean isAtHome(ReplacementPod next, String from) {
        return (next.local()
                        && Optional.ofNullable(view.node(from))
                                .filter(node -> DataDistance.isBeside(view, next.pod(), node))
                                .isEmpty())
                || (result() == Result.HOLD && !MovesToCopies.isWanted(view, next.pod()));
    }

    /** Whether a member improves a goal that would fail with it on the node that it left. */
    boolean hasGained(PodState successor, String from) {
        PodState before = successor.runningOn(from);
        ClusterView unmoved = view.apply(new Change.PodPut(before));
        PolicyMembers members =
                Objects.requireNonNull(
                        unmoved.policy(policy.policy().namespace(), policy.policy().name()));
        Moves then = new Moves(unmoved, members, (_, _) -> true, now);
        return successor.node().filter(node -> then.gains(before, node)).isPresent();
    }

    /** The engine's next move of a member that was not {@link #passOver passed over}. */
    Optional<MoveAnswer> answer() {
        return answers.computeIfAbsent(Set.copyOf(passedOver), this::answer);
    }

    /** Goals come first. */
    private Optional<MoveAnswer> answer(Set<String> except) {
        Optional<MoveAnswer> forGoal =
                result() == Result.FAIL ? moves.next(except) : Optional.empty();
        if (forGoal.filter(Move.class::isInstance).isPresent() || !hasRemoteMember()) {
            return forGoal;
        }
        Optional<MoveAnswer> toCopies =
                new MovesToCopies(
                                view, moves, move -> defaults.caution(this, move).isPresent(), now)
                        .next(except);
        return toCopies.filter(Move.class::isInstance).or(() -> forGoal).or(() -> toCopies);
    }

    /** Returns what keeps one member from a move. Another member may still move. */
    Optional<Wait> hold(Move move, MoveHistory history) {
        return defaults.caution(this, move)
                .map(why -> needsPerson(move, why))
                .or(() -> isByDefault() ? defaults.limit(this, history, move) : Optional.empty());
    }

    private Wait needsPerson(Move move, String why) {
        PodState pod = move.pod();
        boolean forGoal = move.aim() == Move.Aim.GOAL;
        String fact =
                "%s would be %s on %s, but is not restarted: %s. "
                        .formatted(
                                pod.name(),
                                forGoal ? "safer" : "local",
                                Wording.names(move.to()),
                                why);
        Duration again = MoveProbes.RETRY_DELAY.multipliedBy(4);
        if (Primaries.isPrimary(view, pod)) {
            return new Wait(
                    MoveState.NeedsPerson, fact + "First hand its role to another member", again);
        }
        String command =
                forGoal
                        ? HoldfastCommand.move(pod.namespace(), pod.name())
                        : HoldfastCommand.moveToCopies(pod.namespace(), pod.name());
        String unless =
                !Primaries.isNamed(view, pod) && Primaries.doubtAbout(view, pod).isPresent()
                        ? ", unless it is the primary"
                        : "";
        return new Wait(
                        MoveState.NeedsPerson,
                        fact + "To move it yourself%s: %s".formatted(unless, command),
                        again)
                .with(command);
    }

    void passOver(Move move) {
        passedOver.add(move.pod().name());
    }

    /** Passes over all members but one. */
    void askOnlyAbout(String member) {
        moves.members().forEach(pod -> passedOver.add(pod.name()));
        passedOver.remove(member);
    }

    /** Why no member moves, and what a person can do. */
    Wait of(StayReason stay) {
        MoveState state = MoveState.of(stay.cause());
        // Pods of other namespaces come and go without an event for this policy.
        Optional<Duration> again =
                Optional.of(MoveProbes.RETRY_DELAY)
                        .filter(_ ->
                                state == MoveState.NoRoom
                                        || state == MoveState.EvictionRefused
                                        || state == MoveState.MayNotGain);
        PodState pod = stay.pod();
        if ((state == MoveState.VolumeCannotFollow || state == MoveState.DeletesData)
                && mayBeRebuilt(pod)) {
            String command = HoldfastCommand.move(pod.namespace(), pod.name());
            return new Wait(
                            state,
                            "%s. \"%s\" rebuilds it there, and asks before it deletes data"
                                    .formatted(stay.text(), command))
                    .with(command);
        }
        return state == MoveState.NoRoom || state == MoveState.EvictionRefused
                ? new Wait(state, stay.text(), again)
                : new Wait(
                        state,
                        "%s. \"%s\" says what helps"
                                .formatted(
                                        stay.text(),
                                        result() == Result.FAIL
                                                ? HoldfastCommand.advise(pod.namespace())
                                                : HoldfastCommand.locality(pod.namespace())),
                        again);
    }

    /**
     * Whether to suggest {@code holdfast move}. That may still refuse because of new volumes, and
     * then says what to do.
     */
    private boolean mayBeRebuilt(PodState pod) {
        return !Primaries.isPrimary(view, pod)
                && new MoveCheck(view, room(), DisruptionBudgets.NONE, now).ifOthersAreFilled(pod)
                        instanceof MoveDecision.Go;
    }

    /** Returns the wait until the nodes and the members have been stable for long enough. */
    Optional<Wait> tooEarly(Move move, StableNodes nodes) {
        Duration after = defaults.times().of(Duration.ofSeconds(wanted.afterSeconds()));
        Instant stable =
                nodes.stableAt(move.to(), policy.policy().spec().domains().getFirst(), after);
        if (stable.isAfter(now)) {
            return until(
                    MoveState.WaitingForNodes,
                    "%s moves to %s when those nodes have been stable for %s"
                            .formatted(move.pod().name(), Wording.names(move.to()), wanted.after()),
                    stable);
        }
        PodState youngest =
                moves.members().stream()
                        .max(Comparator.comparingLong(PodState::readySince))
                        .orElseThrow();
        Instant quiet =
                Instant.ofEpochSecond(youngest.readySince())
                        .plus(after.compareTo(QUIET) < 0 ? after : QUIET);
        return quiet.isAfter(now)
                ? until(
                        MoveState.WaitingForMembers,
                        youngest.name() + " has only just turned Ready",
                        quiet)
                : Optional.empty();
    }

    private Optional<Wait> until(MoveState state, String why, Instant end) {
        return Optional.of(
                new Wait(
                        state,
                        why + "; the move waits until " + end.truncatedTo(ChronoUnit.SECONDS),
                        Duration.between(now, end)));
    }

    /** The names of the StatefulSets of the members, that of this one first. */
    List<String> statefulSets(PodState first) {
        return Stream.concat(Stream.of(first), moves.members().stream())
                .flatMap(pod -> pod.owner().stream())
                .filter(owner -> owner.kind().equals("StatefulSet"))
                .map(PodState.Owner::name)
                .distinct()
                .toList();
    }
}
