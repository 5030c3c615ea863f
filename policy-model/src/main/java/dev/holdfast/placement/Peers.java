package dev.holdfast.placement;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pods that one pod stays apart from: those of its replica group, or of its controller.
 *
 * @param placed the nodes of those that have one
 * @param pending the others
 * @param belongs tests a pod that the StatefulSet has still to create
 */
record Peers(
        ClusterView view,
        NodeSites sites,
        PodState pod,
        List<Integer> placed,
        List<PodState> pending,
        Predicate<PodState> belongs,
        Function<PodState, CurrentCopies> copies) {
    /** So many pods without a node share out their copies. */
    private static final int MOST_TOGETHER = 64;

    /** So many are looked at for a pod that the others will see. */
    private static final int MOST_AHEAD = 16;

    /** A pod that is so much older, and has found no node, is not about to start. */
    private static final long STUCK_SECONDS = 60;

    private static final Comparator<PodState> IN_TURN =
            Comparator.comparingInt((PodState each) -> each.ordinal().orElse(0))
                    .thenComparing(PodState::name);

    /**
     * Pods that are scheduled together may not see each other, so each takes the others as placed
     * already. A pod that the others will see only prefers the copy that leaves them most.
     *
     * @param crowd those of {@link #placed} that the scores do not count yet
     * @param ledger whether a ledger keeps pods apart that are scheduled together
     */
    NodeRanking ranking(List<Integer> crowd, boolean ledger) {
        CurrentCopies own = copies.apply(pod);
        List<PodState> unplaced =
                Stream.concat(pending.stream().filter(this::mayStart), toCome())
                        .sorted(IN_TURN)
                        .toList();
        if (unplaced.isEmpty() || own.isEmpty()) {
            return new NodeRanking(sites, own, crowd, Set.of());
        }
        boolean together = !ledger && !unplaced.stream().allMatch(this::comesAfterIt);
        CopyAssignment assignment =
                new CopyAssignment(
                        view,
                        sites,
                        placed,
                        Stream.concat(Stream.of(pod), unplaced.stream())
                                .map(each -> new CopyAssignment.Waiting(each, copies.apply(each)))
                                .filter(each -> !each.copies().isEmpty())
                                .limit(together ? MOST_TOGETHER : MOST_AHEAD)
                                .toList());
        if (!together) {
            return new NodeRanking(sites, own, crowd, assignment.leavingRoom());
        }
        CopyAssignment.Result best = assignment.best();
        return new NodeRanking(
                sites,
                own,
                Stream.concat(crowd.stream(), best.others().stream()).toList(),
                best.copy().map(Set::of).orElse(Set.of()));
    }

    private boolean mayStart(PodState other) {
        boolean stuck =
                !other.unschedulable().isEmpty()
                        && (pod.created() == 0 || pod.created() - other.created() > STUCK_SECONDS);
        return other.isPending() && !other.isParked() && !other.needs().isGated() && !stuck;
    }

    /** An ordered set creates a pod when those before it are Ready. Only a plan has it sooner. */
    private boolean comesAfterIt(PodState other) {
        return statefulSet().filter(set -> !set.parallel() && set.owns(other)).isPresent()
                && other.created() == 0
                && (other.terminating() || IN_TURN.compare(other, pod) > 0);
    }

    private Optional<StatefulSetState> statefulSet() {
        return pod.owner()
                .map(owner -> view.owner(pod.namespace(), owner.name()))
                .filter(set -> set.owns(pod));
    }

    /** The first of the other pods that its StatefulSet has still to create, or to recreate. */
    private Stream<PodState> toCome() {
        return statefulSet().stream()
                .flatMap(set ->
                        IntStream.range(0, set.replicas())
                                .mapToObj(index -> toCome(set, index))
                                .flatMap(Optional::stream)
                                .limit(MOST_TOGETHER))
                .filter(other ->
                        !other.name().equals(pod.name())
                                && !StatefulSetState.parks(view, other)
                                && belongs.test(other));
    }

    private Optional<PodState> toCome(StatefulSetState set, int index) {
        @Nullable PodState old =
                view.pod(pod.namespace(), set.name() + "-" + (set.firstOrdinal() + index));
        return old == null || old.terminating()
                ? Optional.of(set.pod(index).with(next -> next.terminating = old != null))
                : Optional.empty();
    }
}
