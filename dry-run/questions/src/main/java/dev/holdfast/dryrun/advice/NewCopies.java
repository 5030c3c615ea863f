package dev.holdfast.dryrun.advice;

import dev.holdfast.dryrun.advice.AdviceTrial.Option;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Successor;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.DomainValue;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.CopyPlaces;
import dev.holdfast.replica.CopyVerdict;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.FollowingCopy;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies.Listed;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Topology;
import dev.holdfast.view.VolumeState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Proposes further copies of a member's replicated volumes, for {@link AdviceSearch} to try. If all
 * Longhorn replicas of a volume are in zone {@code a}, for example, the pod cannot survive that
 * zone wherever it runs. One more replica in zone {@code b} mends that.
 */
final class NewCopies {
    private static final int MAX_COPIES = 6;

    private NewCopies() {}

    /**
     * Adds one copy after the other until a goal holds. A single copy may not bring it closer, so
     * the greedy search would miss this.
     */
    static Optional<AdviceTrial> until(AdviceTrial start, int goal, SearchBudget budget) {
        AdviceTrial trial = start;
        for (int i = 0; i < MAX_COPIES && budget.take(); i++) {
            Optional<Option> next = next(trial, goal);
            if (next.isEmpty()) {
                break;
            }
            trial = trial.with(next.get());
            if (trial.holds(goal)) {
                return Optional.of(trial);
            }
        }
        return Optional.empty();
    }

    /**
     * Proposes a copy of the first volume that the goal's breaking failure takes, among the members
     * that could outlast that failure.
     */
    private static Optional<Option> next(AdviceTrial trial, int goal) {
        ClusterView view = trial.view();
        GoalReport report = trial.goals().get(goal);
        Predicate<String> lost = lost(trial, goal);
        for (PodState pod : trial.membersOfFailingGroup(goal)) {
            if (!report.goal().afterFailover() && pod.node().filter(lost).isPresent()) {
                continue;
            }
            Role role = trial.policy().firstRoleOf(pod, trial.members().role());
            for (DataVolume data : DataVolume.of(view, role, pod)) {
                @Nullable VolumeState volume = data.volume();
                if (volume != null
                        && !volume.isPlanned()
                        && !data.isDeclared()
                        && volume.copies() instanceof Listed listed
                        && listed.living(view) > 0
                        && listed.copies().stream()
                                        .filter(copy ->
                                                DataVolume.counts(role.volume(), listed, copy)
                                                        && listed.runs(view, copy.node())
                                                        && !lost.test(copy.node()))
                                        .count()
                                < DataVolume.needed(role.volume(), listed)) {
                    // On the member's own node, a copy is lost with no other member.
                    Predicate<String> other = node -> !pod.isOn(node);
                    return target(trial, goal, volume, listed, lost.or(other))
                            .filter(_ -> !report.goal().afterFailover())
                            .or(() -> target(trial, goal, volume, listed, lost))
                            .map(node ->
                                    option(
                                            view,
                                            data,
                                            volume.withCopies(listed.withCurrent(node.name())),
                                            node))
                            .map(copy -> withSetting(copy, trial, goal, pod, volume));
                }
            }
        }
        return Optional.empty();
    }

    private static Predicate<String> lost(AdviceTrial trial, int goal) {
        return node ->
                trial.goals().get(goal).breakingFailure().orElse(List.of()).stream()
                        .anyMatch(value -> isIn(trial, node, value));
    }

    /**
     * Proposes a copy outside the goal's breaking failure for each volume of a member that has none
     * there, away from the other members.
     */
    static Stream<Option> outside(AdviceTrial trial, PodState pod, int goal) {
        ClusterView view = trial.view();
        Predicate<String> lost = lost(trial, goal);
        List<NodeState> taken =
                trial.membersOfFailingGroup(goal).stream()
                        .flatMap(member -> member.node().map(view::node).stream())
                        .toList();
        Predicate<String> hasMember =
                name -> taken.stream().anyMatch(node -> node.name().equals(name));
        Predicate<String> nearMember =
                name ->
                        taken.stream()
                                .anyMatch(node ->
                                        zone(node)
                                                .equals(
                                                        zone(
                                                                Objects.requireNonNull(
                                                                        view.node(name)))));
        List<Option> copies = new ArrayList<>();
        for (DataVolume data : DataVolume.allOf(view, pod)) {
            @Nullable VolumeState volume = data.volume();
            if (volume != null
                    && canCopy(view, data)
                    && volume.copies() instanceof Listed listed
                    && listed.serving().allMatch(lost)) {
                target(trial, goal, volume, listed, lost.or(nearMember))
                        .or(() -> target(trial, goal, volume, listed, lost.or(hasMember)))
                        .map(node ->
                                option(
                                        view,
                                        data,
                                        volume.withCopies(listed.withCurrent(node.name())),
                                        node))
                        .ifPresent(copy -> copies.add(withSetting(copy, trial, goal, pod, volume)));
            }
        }
        return copies.stream().reduce(Option::and).stream();
    }

    /**
     * Whether a storage system can put a further copy of each volume of a member on another node.
     */
    static boolean canMove(ClusterView view, PodState pod) {
        List<DataVolume> volumes = DataVolume.allOf(view, pod);
        return !volumes.isEmpty() && volumes.stream().allMatch(data -> canCopy(view, data));
    }

    private static boolean canCopy(ClusterView view, DataVolume data) {
        @Nullable VolumeState volume = data.volume();
        return volume != null
                && !volume.isPlanned()
                && !data.isDeclared()
                && !data.isPinned()
                && volume.copies() instanceof Listed listed
                && listed.living(view) > 0;
    }

    /**
     * Proposes a copy on a node for each volume of a member that has none there. Empty if the node
     * cannot take one.
     */
    static Optional<Option> on(ClusterView view, PodState pod, NodeState node) {
        List<Option> copies = new ArrayList<>();
        for (DataVolume data : DataVolume.allOf(view, pod)) {
            @Nullable VolumeState volume = data.volume();
            if (volume == null
                    || !(volume.copies() instanceof Listed listed)
                    || !volume.affinity().matches(node)
                    || !takesCopy(CopyPlaces.of(view, volume), node)) {
                return Optional.empty();
            }
            if (listed.serving().noneMatch(node.name()::equals)) {
                copies.add(
                        option(
                                view,
                                data,
                                volume.withCopies(listed.withCurrent(node.name())),
                                node));
            }
        }
        return copies.stream().reduce(Option::and);
    }

    /** A closed node counts, too: the step then says how to open it first. */
    private static boolean takesCopy(CopyPlaces places, NodeState node) {
        CopyVerdict verdict = places.on(node);
        return node.schedulable()
                && (!verdict.isNo()
                        || verdict == CopyVerdict.CLOSED
                        || verdict == CopyVerdict.NOT_SERVED);
    }

    /** Adds to a copy's step the setting that keeps single copies apart, where that applies. */
    private static Option withSetting(
            Option copy, AdviceTrial trial, int goal, PodState pod, VolumeState volume) {
        AdviceStep step = copy.steps().getFirst();
        return SingleCopies.advice(trial.view(), trial.membersOfFailingGroup(goal), pod, volume)
                .map(setting ->
                        step.but(step.caution().map(first -> first + " ").orElse("") + setting))
                .map(told -> new Option(List.of(told), copy.changes()))
                .orElse(copy);
    }

    /** Returns whether a node lies in a zone or rack, or is the named node. */
    private static boolean isIn(AdviceTrial trial, String node, DomainValue value) {
        Topology topology = trial.view().topology(trial.policy().policy());
        int domain =
                trial.policy()
                        .policy()
                        .spec()
                        .domainIndex(value.domain())
                        .orElse(topology.labelled());
        int id = trial.view().nodeId(node);
        if (id < 0 || domain == topology.labelled()) {
            return node.equals(value.value());
        }
        return topology.value(domain, id) >= 0
                && topology.name(domain, topology.value(domain, id)).equals(value.value());
    }

    /**
     * Chooses the node for a new copy, in the zone with the fewest copies. A node that takes copies
     * now is preferred, and then one with a failed copy, because it is known to have a disk.
     */
    private static Optional<NodeState> target(
            AdviceTrial trial,
            int goal,
            VolumeState volume,
            Listed listed,
            Predicate<String> lost) {
        ClusterView view = trial.view();
        CopyPlaces places = CopyPlaces.of(view, volume);
        Set<Integer> withCopies =
                trial.membersOfFailingGroup(goal).stream()
                        .flatMap(member -> DataVolume.allOf(view, member).stream())
                        .flatMap(data -> data.listedOn(view).boxed())
                        .collect(Collectors.toSet());
        List<String> zones =
                listed.serving()
                        .map(view::node)
                        .filter(Objects::nonNull)
                        .map(NewCopies::zone)
                        .toList();
        return IntStream.of(view.matching(volume.affinity()))
                .mapToObj(id -> Objects.requireNonNull(view.node(id)))
                .filter(node -> takesCopy(places, node))
                .filter(node ->
                        !lost.test(node.name()) && listed.serving().noneMatch(node.name()::equals))
                .min(
                        Comparator.comparingInt((NodeState node) ->
                                        Collections.frequency(zones, zone(node)))
                                .thenComparing(node -> places.on(node).isNo())
                                .thenComparing(
                                        node -> listed.withData().noneMatch(node.name()::equals))
                                // The loss of a node with another member's copy would hit both.
                                .thenComparing(
                                        node -> withCopies.contains(view.nodeId(node.name())))
                                .thenComparingInt(node -> node.taints().size())
                                .thenComparing(NodeState::name));
    }

    private static String zone(NodeState node) {
        return node.labels().getOrDefault(Domain.ZONE.key(), "");
    }

    private static Option option(
            ClusterView view, DataVolume data, VolumeState after, NodeState node) {
        String note = zone(node).isEmpty() ? "" : "zone " + zone(node);
        Optional<Remedy> first =
                CopyPlaces.of(view, Objects.requireNonNull(data.volume()))
                        .toOpen(List.of(node.name()));
        if (data.copies() instanceof Listed listed
                && listed.has(node.name(), Copy.State.Rebuilding)) {
            note = "it is being rebuilt, so wait for it";
            first = Optional.empty();
        }
        AdviceStep step =
                new AdviceStep(
                        AdviceStep.Action.AddCopy, data.mount().claim(), "", node.name(), note);
        return new Option(
                List.of(
                        first.map(remedy ->
                                        step.after(
                                                remedy,
                                                "%s takes no copy now. First %s."
                                                        .formatted(node.name(), remedy.action())))
                                .orElseGet(() -> withCommand(step, view, data, node))),
                List.of(new Change.VolumePut(after)));
    }

    /** A storage system takes no order for a node, but brings a copy to the pod. */
    private static AdviceStep withCommand(
            AdviceStep step, ClusterView view, DataVolume data, NodeState node) {
        List<PodState> users = view.usersOf(Objects.requireNonNull(data.volume()).name());
        boolean there = users.stream().anyMatch(pod -> pod.isOn(node.name()));
        return FollowingCopy.commandToFollow(view, data, 1)
                .filter(_ ->
                        there
                                || users.stream()
                                        .anyMatch(pod ->
                                                NodeFit.admits(
                                                        view, Successor.of(view, pod), node)))
                .map(line ->
                        step.preparedBy(line)
                                .but(
                                        "The command adds a copy, and lets one follow the pod%s. Check again afterwards: the storage system chooses where the others are."
                                                .formatted(
                                                        there
                                                                ? ""
                                                                : ". Then run the pod on "
                                                                        + step.to()
                                                                        + " until the copy is there")))
                .orElse(step);
    }
}
