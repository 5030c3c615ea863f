package dev.holdfast.dryrun.advice;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.dryrun.advice.AdviceStep.Action;
import dev.holdfast.dryrun.advice.AdviceTrial.Option;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.DataLoss;
import dev.holdfast.eviction.members.DataStep;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.MembersProof;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.members.ProvingMembers;
import dev.holdfast.eviction.members.Rebuild;
import dev.holdfast.eviction.scaledown.LeftClaims;
import dev.holdfast.fit.MisplacedDisk;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.DomainValue;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.FollowingCopy;
import dev.holdfast.replica.HostData;
import dev.holdfast.replica.RoleHealth;
import dev.holdfast.status.StartTrouble;
import dev.holdfast.status.Survival.GoalReport;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Topology;
import dev.holdfast.view.VolumeState;
import dev.holdfast.whatif.PodPlaces;
import dev.holdfast.whatif.Unparking;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Proposes changes to existing members for {@link AdviceSearch} to try: starting a member that is
 * down, bringing back or uncordoning a node, and moving a running member out of the zone or node
 * whose failure breaks a goal.
 *
 * <p>{@link #cheap}, {@link #includingCopies} and {@link #includingRebuilds} propose more and more
 * costly changes. A {@code goal} is an index into {@link AdviceTrial#goals}. All streams are lazy,
 * since the search ends with the first change that is enough.
 */
final class MemberChanges {
    /** The most members of one replica group that are tried at a time. */
    static final int MOST = 12;

    private final AdvicePlaces places;

    MemberChanges(AdvicePlaces places) {
        this.places = places;
    }

    /**
     * Proposes the cheap changes. First, each member of the failing group that is down or behind is
     * restored. Then each member inside the breaking failure gets another node, or a node to fail
     * over to.
     */
    Stream<Option> cheap(AdviceTrial trial, int goal) {
        List<PodState> members = trial.membersOfFailingGroup(goal);
        List<PodState> inFailure = membersInFailure(trial, goal);
        boolean failover = trial.goals().get(goal).goal().afterFailover();

        return Stream.of(
                        CatchingUp.options(trial, goal),
                        members.stream()
                                .flatMap(pod -> start(trial, pod))
                                .limit(MOST)
                                .map(start -> CatchingUp.after(trial, start)),
                        lazily(() -> startTogether(trial, members).stream())
                                .map(start -> CatchingUp.after(trial, start)),
                        nodesOfCopies(trial, members),
                        inFailure.stream()
                                .filter(_ -> failover)
                                .flatMap(pod -> spareNodes(trial, pod)),
                        inFailure.stream().flatMap(pod -> elsewhere(trial, pod)))
                .reduce(Stream::concat)
                .orElseThrow();
    }

    /**
     * Proposes the changes of {@link #cheap}, and then moves to a node that first gets a copy of
     * the member's volumes.
     */
    Stream<Option> includingCopies(AdviceTrial trial, int goal) {
        return Stream.concat(
                cheap(trial, goal),
                membersInFailure(trial, goal).stream()
                        .filter(_ -> !trial.goals().get(goal).goal().afterFailover())
                        .flatMap(pod -> withCopies(trial, pod, goal)));
    }

    /**
     * Proposes the changes of {@link #includingCopies}, and then the replacement of a member by an
     * empty one elsewhere. A primary is never emptied.
     */
    Stream<Option> includingRebuilds(AdviceTrial trial, int goal) {
        return Stream.concat(
                includingCopies(trial, goal),
                Stream.concat(
                                trial.membersOfFailingGroup(goal).stream()
                                        .filter(pod -> needsNewDisk(trial, pod))
                                        .limit(MOST),
                                membersInFailure(trial, goal).stream()
                                        .filter(pod -> mayBeEmptied(trial, pod, goal)))
                        .flatMap(pod -> rebuild(trial, pod).stream()));
    }

    /**
     * Whether a member is Pending because of its disk's place, and the others have all its data.
     */
    private boolean needsNewDisk(AdviceTrial trial, PodState pod) {
        return !trial.isPrimary(pod)
                && MisplacedDisk.besideWhom(trial.view(), pod).isPresent()
                && places.of(trial.view(), pod).best().isEmpty()
                && ProvingMembers.of(trial.view(), pod, new DataStep.NewClaims(), places.now())
                        .stream()
                        .allMatch(proof ->
                                proof instanceof MembersProof.Proven
                                        || proof instanceof MembersProof.Unconfirmed
                                        // holdfast move queries the database for these.
                                        || (proof instanceof MembersProof.Unproven unproven
                                                && !unproven.gaps()
                                                        .contains(MembersProof.Gap.RESYNC)));
    }

    /**
     * Returns the members that run where the breaking failure strikes; a primary costs a
     * switchover, so it comes last.
     */
    private static List<PodState> membersInFailure(AdviceTrial trial, int goal) {
        return trial.membersOfFailingGroup(goal).stream()
                .filter(pod ->
                        RoleHealth.isHealthy(trial.view(), pod)
                                && WhatIf.moves(pod)
                                && runsInFailure(trial, pod, goal))
                .sorted(Comparator.comparing(trial::isPrimary))
                .limit(MOST)
                .toList();
    }

    /** Proposes to bring back each NotReady node that has a copy of the members' volumes. */
    private static Stream<Option> nodesOfCopies(AdviceTrial trial, List<PodState> members) {
        if (trial.view().allReady()) {
            return Stream.empty();
        }
        // By node: the volumes once it is back. A copy with data catches up from a living one.
        Map<String, List<Change>> synced = new TreeMap<>();
        for (PodState pod : members) {
            for (DataVolume data : DataVolume.allOf(trial.view(), pod)) {
                @Nullable VolumeState volume = data.volume();
                // An annotation, unlike a storage system, does not tell the state of each copy.
                if (volume != null
                        && !data.isDeclared()
                        && volume.copies() instanceof Copies.Listed listed) {
                    for (Copy copy : listed.copies()) {
                        // An only copy has missed no write.
                        boolean catchesUp =
                                copy.hasData()
                                        && (listed.living(trial.view()) > 0
                                                || (listed.withData().count() == 1
                                                        && listed.wanted() == 1));
                        synced.computeIfAbsent(copy.node(), _ -> new ArrayList<>())
                                .add(
                                        new Change.VolumePut(
                                                catchesUp
                                                        ? volume.withCopies(
                                                                listed.withCurrent(copy.node()))
                                                        : volume));
                    }
                }
            }
        }
        return synced.keySet().stream()
                .flatMap(name -> Stream.ofNullable(trial.view().node(name)))
                .filter(node -> !node.ready() && !node.isOutOfService())
                .limit(MOST)
                .map(node ->
                        restored(trial, node.withStorageDown(List.of()))
                                .and(
                                        new Option(
                                                List.of(),
                                                synced.getOrDefault(node.name(), List.of()))));
    }

    /**
     * Proposes to copy a member's volumes to a node, and then to move the member. This helps if the
     * failure takes all its copies, or if it must run beside one.
     */
    private Stream<Option> withCopies(AdviceTrial trial, PodState pod, int goal) {
        Stream<Option> whereItIsWanted =
                lazily(() ->
                                NewCopies.canMove(trial.view(), pod)
                                        ? places.best(emptied(trial.view(), pod), pod).stream()
                                        : Stream.<NodeState>empty())
                        .filter(to -> !pod.isOn(to.name()))
                        .flatMap(to -> NewCopies.on(trial.view(), pod, to).stream());
        return Stream.concat(NewCopies.outside(trial, pod, goal), whereItIsWanted)
                .flatMap(copies -> {
                    AdviceTrial copied = trial.with(copies);
                    return onBest(copied, pod, places.of(copied.view(), pod))
                            .map(copies::and)
                            .stream();
                });
    }

    /** Proposes to move each running member to a better node that its volumes allow. */
    Stream<Option> moves(AdviceTrial trial, SearchBudget budget) {
        return trial.members().all().values().stream()
                .filter(pod -> RoleHealth.isHealthy(trial.view(), pod) && WhatIf.moves(pod))
                .sorted(Comparator.comparing(PodState::name))
                .limit(MOST)
                .takeWhile(_ -> budget.take())
                .flatMap(pod -> onBest(trial, pod, places.of(trial.view(), pod)).stream());
    }

    /**
     * Proposes to start all waiting members at once. If a whole zone is down, no single one may
     * help.
     */
    private Optional<Option> startTogether(AdviceTrial trial, List<PodState> members) {
        List<PodState> waiting =
                members.stream()
                        .filter(pod -> pod.isPending() || WhatIf.isOnDownNode(trial.view(), pod))
                        .limit(MOST)
                        .toList();
        if (waiting.size() < 2) {
            return Optional.empty();
        }
        List<AdviceStep> steps = new ArrayList<>();
        List<Change> changes = new ArrayList<>();
        AdviceTrial started = trial;
        for (PodState pod : waiting) {
            // An earlier step may have brought its node back.
            PodState current =
                    requireNonNullElse(started.view().pod(pod.namespace(), pod.name()), pod);
            Optional<Option> one = start(started, current).findFirst();
            if (one.isPresent()) {
                steps.addAll(one.get().steps());
                changes.addAll(one.get().changes());
                started = started.with(one.get());
            }
        }
        return steps.size() < 2 ? Optional.empty() : Optional.of(new Option(steps, changes));
    }

    /**
     * Proposes how a member that is down can run again: unpark it (undo {@code holdfast park},
     * which keeps a member from starting), replace it, give it a node, bring its node back, or
     * repair it in place.
     */
    private Stream<Option> start(AdviceTrial trial, PodState pod) {
        if (pod.isParked()) {
            Unparking unparking = Unparking.of(trial.view(), pod);
            AdviceStep plain = new AdviceStep(Action.Unpark, pod.name(), "", "", "");
            AdviceStep step = unparking.command().map(plain::by).orElse(plain);
            Option unpark = new Option(List.of(step), unparking.changes());
            return elsewhere(trial.with(unpark), unparking.pod()).map(unpark::and);
        }
        @Nullable NodeState node = pod.node().map(name -> trial.view().node(name)).orElse(null);
        if ((Rebuild.waitsForLostDisk(trial.view(), pod) || hasFaulted(trial, pod))
                && Rebuild.of(trial.view(), pod, new DataStep.NewClaims(), places.now())
                        .allowed()) {
            return rebuild(trial, pod).stream();
        }
        if (node == null) {
            return elsewhere(trial, pod.with(fields -> fields.node = Optional.empty()));
        }
        if (!node.ready()) {
            return Stream.of(restored(trial, node));
        }
        return RoleHealth.isHealthy(trial.view(), pod) && !pod.terminating()
                ? Stream.empty()
                : Stream.of(run(step(trial, Action.RestoreMember, pod, node), pod, node));
    }

    /** Proposes the best other schedulable node for a member, and the best cordoned one. */
    private Stream<Option> elsewhere(AdviceTrial trial, PodState pod) {
        // It starts nowhere before enough copies of its volumes are back.
        if (lacksCopies(trial, pod)) {
            return nodesOfCopies(trial, List.of(pod))
                    .limit(1)
                    .flatMap(back -> elsewhere(trial.with(back), pod).map(back::and));
        }
        PodPlaces where = places.of(trial.view(), pod);
        Stream<Option> opened =
                where.cordoned().stream()
                        .filter(one -> one.allowedByPolicy() && !pod.isOn(one.node().name()))
                        .limit(1)
                        .flatMap(one -> {
                            Option uncordon = uncordon(one.node());
                            AdviceTrial open = trial.with(uncordon);
                            return onBest(open, pod, places.of(open.view(), pod))
                                    .filter(option ->
                                            option.steps()
                                                    .getFirst()
                                                    .to()
                                                    .equals(one.node().name()))
                                    .map(uncordon::and)
                                    .stream();
                        });
        return Stream.concat(onBest(trial, pod, where).stream(), opened);
    }

    /** Adds a caution if a scale-down removed the member, because nothing will start it again. */
    private static AdviceStep withScaleDownCaution(
            AdviceTrial trial, AdviceStep move, PodState pod) {
        return LeftClaims.of(trial.view(), pod.namespace(), List.of(pod.name()))
                .map(remedy -> move.but("But " + remedy.action() + "."))
                .orElse(move);
    }

    /**
     * Proposes to run a member on the node that its policy likes best, unless it is there or cannot
     * start anywhere.
     */
    private Optional<Option> onBest(AdviceTrial trial, PodState pod, PodPlaces where) {
        // A dead node may hold its volume, for example.
        if (StartTrouble.of(trial.view(), pod, places.now())
                .flatMap(StartTrouble::obstacle)
                .isPresent()) {
            return Optional.empty();
        }
        // Such a member would start empty.
        if (pod.ready() && losesData(trial, pod) && !mayGo(trial.view(), pod)) {
            return Optional.empty();
        }
        return where.best()
                .filter(to -> !pod.isOn(to.name()))
                .map(to -> {
                    AdviceStep move = step(trial, Action.Move, pod, to);
                    return run(
                                    pod.node().isEmpty()
                                            ? withScaleDownCaution(trial, move, pod)
                                            : MoveAdvice.of(move, trial, pod, places),
                                    pod,
                                    to)
                            .and(followingCopies(trial.view(), pod, to));
                });
    }

    /** Returns what the storage system does by itself once a member runs on a node. */
    private static Option followingCopies(ClusterView view, PodState pod, NodeState to) {
        return new Option(
                List.of(),
                FollowingCopy.among(view, DataVolume.allOf(view, pod)).stream()
                        .flatMap(copy -> copy.after(to).stream())
                        .<Change>map(Change.VolumePut::new)
                        .toList());
    }

    private static <T> Stream<T> lazily(Supplier<Stream<T>> stream) {
        return Stream.of(stream).flatMap(Supplier::get);
    }

    /** Proposes to uncordon the nodes to which a member could fail over. */
    private Stream<Option> spareNodes(AdviceTrial trial, PodState pod) {
        return places.of(trial.view(), pod).cordoned().stream()
                .limit(MOST)
                .map(one -> uncordon(one.node()));
    }

    private static Option uncordon(NodeState node) {
        AdviceStep step =
                new AdviceStep(Action.Uncordon, node.name(), "", node.name(), "")
                        .by(Kubectl.uncordon(node.name()));
        return new Option(List.of(step), List.of(new Change.NodePut(WhatIf.uncordoned(node))));
    }

    /** Returns the change that makes a node Ready again, together with the role's members on it. */
    private static Option restored(AdviceTrial trial, NodeState node) {
        List<Change> changes = new ArrayList<>();
        changes.add(new Change.NodePut(ready(node)));
        trial.members()
                .all()
                .forEach((_, pod) -> {
                    if (pod.isOn(node.name())) {
                        changes.add(new Change.PodPut(running(pod, node)));
                    }
                });
        AdviceStep step = new AdviceStep(Action.RestoreNode, node.name(), "", node.name(), "");
        return new Option(List.of(step), changes);
    }

    private static AdviceStep step(AdviceTrial trial, Action action, PodState pod, NodeState to) {
        String zone = AdvicePlaces.zone(trial.policy().policy().spec().domains(), to);
        List<DataLoss> lost =
                pod.node().isEmpty() || pod.isOn(to.name())
                        ? List.of()
                        : DataLoss.of(trial.view(), pod, new DataStep.Move());
        List<String> notes = new ArrayList<>(zone.isEmpty() ? List.of() : List.of(zone));
        namesOf(lost, DataLoss.Kind.HOST_PATH)
                .ifPresent(paths ->
                        notes.add(
                                "the data in its hostPath %s stays on %s"
                                        .formatted(paths, pod.node().orElseThrow())));
        namesOf(lost, DataLoss.Kind.EMPTY_DIR)
                .ifPresent(names ->
                        notes.add("the data in its emptyDir %s is deleted".formatted(names)));
        String note = String.join("; ", notes);
        return new AdviceStep(action, pod.name(), pod.node().orElse(""), to.name(), note);
    }

    private static Optional<String> namesOf(List<DataLoss> lost, DataLoss.Kind kind) {
        List<String> names =
                lost.stream().filter(data -> data.kind() == kind).map(DataLoss::name).toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(Wording.names(names));
    }

    private static boolean losesData(AdviceTrial trial, PodState pod) {
        return DataLoss.of(trial.view(), pod, new DataStep.Move()).stream()
                .anyMatch(DataLoss::isInVolume);
    }

    private static Option run(AdviceStep step, PodState pod, NodeState to) {
        return new Option(List.of(step), List.of(new Change.PodPut(running(pod, to))));
    }

    private static PodState running(PodState pod, NodeState node) {
        return pod.runningOn(node.name()).with(fields -> fields.terminating = false);
    }

    private static NodeState ready(NodeState node) {
        return new NodeState(
                        node.name(),
                        node.labels(),
                        true,
                        0,
                        node.schedulable(),
                        node.taints(),
                        node.allocatable(),
                        node.storageDown())
                .with(node.missing())
                .withoutDisksOf(node.withoutCopies());
    }

    /** Whether a member runs where the breaking failure strikes. */
    private static boolean runsInFailure(AdviceTrial trial, PodState pod, int goal) {
        GoalReport report = trial.goals().get(goal);
        List<DomainValue> failure = report.breakingFailure().orElse(List.of());
        Topology topology = trial.view().topology(trial.policy().policy());
        int node = pod.node().map(trial.view()::nodeId).orElse(-1);
        if (node < 0) {
            return false;
        }
        for (int domain = 0; domain < topology.labelled(); domain++) {
            int value = topology.value(domain, node);
            String name = topology.domains().get(domain).name();
            if (value >= 0
                    && failure.contains(new DomainValue(name, topology.name(domain, value)))) {
                return true;
            }
        }
        return failure.contains(DomainValue.node(pod.node().orElse("")));
    }

    /** Only a member whose volumes cannot follow it out of the failure is worth emptying. */
    private boolean mayBeEmptied(AdviceTrial trial, PodState pod, int goal) {
        return !trial.isPrimary(pod)
                && (!pod.claims().isEmpty() || HostData.isOnlyStorage(trial.view(), pod))
                && elsewhere(trial, pod)
                        .allMatch(move ->
                                runsInFailure(
                                        trial, pod.runningOn(move.steps().getLast().to()), goal))
                && mayGo(trial.view(), pod);
    }

    /**
     * Returns whether the other members keep serving without this one, and so can fill it again.
     */
    private boolean mayGo(ClusterView view, PodState pod) {
        EvictionAnswer answer = Eviction.of(view, pod, PodAction.MOVE, places.now());
        return answer.allowed() && answer.outages().isEmpty();
    }

    /**
     * Whether a member is down because all copies of a volume have failed, or are gone with their
     * nodes. Its own node may be fine.
     */
    private boolean hasFaulted(AdviceTrial trial, PodState pod) {
        ClusterView view = trial.view();
        return !trial.isPrimary(pod)
                && (lacksCopies(trial, pod) || pod.isPending())
                && DataVolume.allOf(view, pod).stream().anyMatch(data -> data.hasNoCopyLeft(view))
                // To bring a node back costs no data.
                && nodesOfCopies(trial, List.of(pod)).findAny().isEmpty();
    }

    private boolean lacksCopies(AdviceTrial trial, PodState pod) {
        return StartTrouble.of(trial.view(), pod, places.now())
                .filter(trouble -> trouble.kind() == StartTrouble.Kind.NO_COPY)
                .isPresent();
    }

    private static List<Change> newClaims(ClusterView view, PodState pod) {
        return pod.claims().stream()
                .flatMap(mount -> Stream.ofNullable(view.claim(pod.namespace(), mount.claim())))
                .<Change>map(claim -> new Change.ClaimPut(claim.madeAnew()))
                .toList();
    }

    private static ClusterView emptied(ClusterView view, PodState pod) {
        return view.applyAll(newClaims(view, pod));
    }

    /** Proposes to replace a member by one with new, empty volumes on its best node. */
    private Optional<Option> rebuild(AdviceTrial trial, PodState pod) {
        // A new member is not pinned to the hostPath of the old one.
        PodState next =
                HostData.isOnlyStorage(trial.view(), pod) && !pod.constraints().affinity().isEmpty()
                        ? NodeConstraints.without(pod, Domain.NODE.key())
                        : pod;
        return places.best(emptied(trial.view(), pod).apply(new Change.PodPut(next)), next)
                .filter(to -> !pod.isOn(to.name()) || hasFaulted(trial, pod))
                .map(to -> {
                    AdviceStep step = step(trial, Action.Rebuild, pod, to);
                    // holdfast move cannot take a pinned pod elsewhere.
                    AdviceStep how =
                            next.equals(pod) ? MoveAdvice.of(step, trial, pod, places) : step;
                    return new Option(List.of(), newClaims(trial.view(), pod))
                            .and(run(withDiskCaution(how, trial, pod), next, to));
                });
    }

    /** A member that is down may have been the last to take a write. */
    private static AdviceStep withDiskCaution(AdviceStep step, AdviceTrial trial, PodState pod) {
        return MisplacedDisk.besideWhom(trial.view(), pod)
                .filter(_ -> !step.isDoneByCommand())
                .map(other ->
                        step.but(
                                "The disks of %s and %s are in one place. A new disk deletes the data of %1$s, so first check that the other members have its last writes."
                                                .formatted(pod.name(), other)
                                        + step.caution().map(" "::concat).orElse("")))
                .orElse(step);
    }
}
