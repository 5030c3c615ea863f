package dev.holdfast.controller.move;

import dev.holdfast.controller.move.MoveStep.Wait;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.members.MemberLag;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.move.Move;
import dev.holdfast.move.MoveAnswer;
import dev.holdfast.move.Moves;
import dev.holdfast.move.StayReason;
import dev.holdfast.move.check.MoveCheck;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.policy.MoveBack;
import dev.holdfast.policy.MoveBackStatus.MoveStatus;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.facts.MoveWish;
import dev.holdfast.reason.HoldfastCommand;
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

    /** The worst result of all goals. */
    Result result() {
        return IntStream.range(0, policy.roles().size())
                .mapToObj(role -> Survival.ownGoals(view, policy, role))
                .flatMap(List::stream)
                .map(Survival.GoalReport::result)
                .reduce(Result.HOLD, Result::worse);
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

    /** The pod that was made in the place of an evicted one: of its name, or else the youngest. */
    Optional<PodState> successor(MoveStatus move) {
        return pod(move.pod())
                .or(() -> moves.members().stream().max(Comparator.comparingLong(PodState::created)))
                .filter(pod -> !pod.uid().equals(move.uid()));
    }

    /** Whether a member is better placed than on the node that it left. */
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
        return answers.computeIfAbsent(Set.copyOf(passedOver), moves::next);
    }

    /**
     * Returns what keeps one member from a move that nobody asked for. Another member may still
     * move.
     */
    Optional<Wait> hold(Move move, MoveHistory history) {
        if (wish == MoveWish.ASKED) {
            return Optional.empty();
        }
        PodState pod = move.pod();
        return defaults.caution(view, policy.policy(), move)
                .map(why ->
                        new Wait(
                                MoveState.NeedsPerson,
                                "%s would be safer on %s, but is not restarted: %s. To move it yourself: %s"
                                        .formatted(
                                                pod.name(),
                                                Wording.names(move.to()),
                                                why,
                                                HoldfastCommand.move(pod.namespace(), pod.name())),
                                MoveProbes.RETRY_DELAY.multipliedBy(4)))
                .or(() -> defaults.limit(this, history, move));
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
        String help =
                switch (stay.cause()) {
                    case VOLUME_CANNOT_FOLLOW, DELETES_DATA ->
                            suggestMoveCommand(stay.pod()).orElseGet(this::advice);
                    case NO_ROOM, EVICTION_REFUSED -> "";
                    default -> advice();
                };
        MoveState state = MoveState.of(stay.cause());
        // Pods of other namespaces come and go without an event for this policy.
        return state == MoveState.NoRoom
                        || state == MoveState.EvictionRefused
                        || state == MoveState.MayNotGain
                ? new Wait(state, stay.text() + help, MoveProbes.RETRY_DELAY)
                : new Wait(state, stay.text() + help);
    }

    /**
     * Suggests {@code holdfast move}, unless that would refuse. It may still refuse because of new
     * volumes, and then says what to do.
     */
    private Optional<String> suggestMoveCommand(PodState pod) {
        MoveCheck check = new MoveCheck(view, room(), DisruptionBudgets.NONE, now);
        return check.ifOthersAreFilled(pod) instanceof MoveDecision.Go
                ? Optional.of(
                        ". \"%s\" rebuilds it there, and asks before it deletes data"
                                .formatted(HoldfastCommand.move(pod.namespace(), pod.name())))
                : Optional.empty();
    }

    private String advice() {
        return ". \"holdfast advise -n %s\" says what helps".formatted(policy.policy().namespace());
    }

    /** Returns the wait until the nodes and the members have been stable for long enough. */
    Optional<Wait> tooEarly(Move move, StableNodes nodes) {
        Duration after = Duration.ofSeconds(wanted.afterSeconds());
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
