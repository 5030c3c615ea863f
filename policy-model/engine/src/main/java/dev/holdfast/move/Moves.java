package dev.holdfast.move;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.MemberDisks;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.members.Recreation;
import dev.holdfast.fit.Successor;
import dev.holdfast.move.StayReason.Cause;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.replica.RoleHealth;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies.Listed;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Schedulers;
import dev.holdfast.whatif.NextNodes;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which member of a policy should be evicted, so that its next pod improves a failing goal. Nobody
 * chooses that pod's node but kube-scheduler, so every node that it may choose must gain. For one
 * view and one thread. All questions to one instance share one limit of work.
 */
public final class Moves {
    private static final Set<ReasonCode> OF_VOLUMES =
            EnumSet.of(
                    ReasonCode.NO_CURRENT_COPY,
                    ReasonCode.COPY_NOT_CURRENT,
                    ReasonCode.COPIES_UNKNOWN,
                    ReasonCode.COPIES_OUTSIDE,
                    ReasonCode.STORAGE_DOWN);

    private final ClusterView view;
    private final PolicyMembers policy;
    private final BiPredicate<PodState, NodeState> fits;
    private final Schedulers schedulers;
    private final Instant now;
    private final MemberGroups.Work work = new MemberGroups.Work();
    private final MemberGroups groups;

    /** Where Holdfast's scheduler has its usual name. */
    public Moves(
            ClusterView view,
            PolicyMembers policy,
            BiPredicate<PodState, NodeState> fits,
            Instant now) {
        this(view, policy, fits, Schedulers.usualIn(view), now);
    }

    /**
     * @param fits whether Kubernetes has nothing against a member's next pod on a node: taints,
     *     room, podAntiAffinity and the spread constraints that were read
     */
    public Moves(
            ClusterView view,
            PolicyMembers policy,
            BiPredicate<PodState, NodeState> fits,
            Schedulers schedulers,
            Instant now) {
        this.view = view;
        this.policy = policy;
        this.fits = fits;
        this.schedulers = schedulers;
        this.now = now;
        this.groups = new MemberGroups(view, work);
    }

    /**
     * The move to make now; followers go before a leader. Without one, the member that is nearest
     * to a move. Empty if no member gains anywhere, not even with new volumes.
     */
    public Optional<MoveAnswer> next() {
        return next(Set.of());
    }

    /** The same without the members of these names. */
    public Optional<MoveAnswer> next(Set<String> except) {
        @Nullable StayReason nearest = null;
        for (PodState pod :
                members().stream().filter(one -> !except.contains(one.name())).toList()) {
            switch (of(pod)) {
                case Move move -> {
                    return Optional.of(move);
                }
                case StayReason stay -> {
                    if (nearest == null || stay.cause().compareTo(nearest.cause()) > 0) {
                        nearest = stay;
                    }
                }
            }
        }
        return nearest == null || nearest.cause().compareTo(Cause.NOT_RUNNING) <= 0
                ? Optional.empty()
                : Optional.of(nearest);
    }

    /**
     * The members of all roles, in the {@linkplain Primaries#restartOrder order} in which they are
     * tried.
     */
    public List<PodState> members() {
        Map<String, PodState> byName = new HashMap<>();
        policy.roles().forEach(role -> role.all().forEach(byName::put));
        Set<String> primaries =
                byName.values().stream()
                        .filter(pod -> Primaries.isNamed(view, pod) || Primaries.isLabelled(pod))
                        .map(PodState::name)
                        .collect(Collectors.toSet());
        return byName.values().stream()
                .sorted(Primaries.restartOrder(pod -> primaries.contains(pod.name())))
                .toList();
    }

    /** Whether this member should move now, or why not. */
    public MoveAnswer of(PodState pod) {
        @Nullable NodeState from = runsOn(pod);
        if (from == null) {
            return stay(pod, Cause.NOT_RUNNING, List.of());
        }
        if (work.isUsedUp()) {
            return stay(pod, Cause.TOO_MUCH_WORK, List.of());
        }
        MoveGain gain = new MoveGain(view, groups, pod);
        List<NodeState> better = gain.nodes(work);
        if (better.isEmpty() || work.isUsedUp()) {
            return withoutGain(pod, gain);
        }
        MemberData data = new MemberData(view, pod, gain.groups());
        if (data.isDeleted()) {
            return stay(pod, Cause.DELETES_DATA, better);
        }
        List<NodeState> inRack = better.stream().filter(to -> !data.changesRack(from, to)).toList();
        if (inRack.isEmpty()) {
            return stay(pod, Cause.CHANGES_RACK, better);
        }
        Recreation recreation = Recreation.of(view, pod);
        if (recreation != Recreation.AT_ONCE) {
            return stay(pod, causeOf(recreation), inRack);
        }
        if (!isSteered(pod)) {
            return stay(pod, Cause.NOT_ENFORCED, inRack);
        }
        return isModelled(pod) ? placed(pod, from, inRack) : stay(pod, Cause.NOT_MODELLED, inRack);
    }

    /** Whether kube-scheduler will give a member's next pod only a node that its policy allows. */
    boolean isSteered(PodState pod) {
        return policy.enforces(pod) && schedulers.wouldAskNowAbout(pod);
    }

    private StayReason withoutGain(PodState pod, MoveGain gain) {
        List<NodeState> better = List.of();
        if (gain.isNeeded() && !pod.claims().isEmpty() && !work.isUsedUp()) {
            ClusterView emptied = withNewVolumes(view, pod);
            better = new MoveGain(emptied, new MemberGroups(emptied, work), pod).nodes(work);
        }
        if (!better.isEmpty()) {
            return stay(pod, Cause.VOLUME_CANNOT_FOLLOW, better);
        }
        return stay(pod, work.isUsedUp() ? Cause.TOO_MUCH_WORK : Cause.NO_GAIN, better);
    }

    /** Whether Holdfast follows all that a pod asks of a node. */
    public static boolean isModelled(PodState pod) {
        PodNeeds needs = pod.needs();
        return needs.notModelled().stream()
                .allMatch(what ->
                        what.equals(PodNeeds.rulesOf(pod.scheduler()))
                                || (what.equals(PodNeeds.SPREAD) && !needs.spread().isEmpty()));
    }

    /** Asks where the next pod may run, as the extender will. */
    private MoveAnswer placed(PodState pod, NodeState from, List<NodeState> better) {
        if (!VolumeInUse.of(view, pod).isEmpty()) {
            return stay(pod, Cause.VOLUME_IN_USE, better);
        }
        NextNodes next = NextNodes.after(view, pod, now);
        List<NodeState> allowed =
                better.stream().filter(node -> next.refusal(node).isEmpty()).toList();
        if (allowed.isEmpty()) {
            boolean ofVolumes =
                    better.stream().allMatch(node -> OF_VOLUMES.contains(next.refusal(node).get()));
            return stay(pod, ofVolumes ? Cause.VOLUME_CANNOT_FOLLOW : Cause.MAY_NOT_GAIN, better);
        }
        if (allowsOthers(next, from, allowed)) {
            return stay(pod, Cause.MAY_NOT_GAIN, allowed);
        }
        MoveAnswer answer = evicted(pod, from, allowed);
        if (answer instanceof Move move) {
            return new Move(pod, move.from(), move.to().stream().sorted(next.bestFirst()).toList());
        }
        return answer;
    }

    private MoveAnswer evicted(PodState pod, NodeState from, List<NodeState> wanted) {
        // Also the roles that only warn: a move needs the yes that drain-check would give.
        EvictionAnswer eviction = Eviction.of(view, pod, PodAction.MOVE, now);
        if (!eviction.outages().isEmpty()) {
            return stay(pod, Cause.OUTAGE, wanted);
        }
        PodState next = Successor.of(view, pod);
        List<NodeState> to = wanted.stream().filter(node -> takes(next, node)).toList();
        if (to.isEmpty()) {
            return stay(pod, Cause.NO_ROOM, wanted);
        }
        return eviction.allowed()
                ? new Move(pod, from.name(), names(to))
                : new StayReason(pod, Cause.EVICTION_REFUSED, names(to), eviction.reasons());
    }

    /**
     * What stands against a member's return to one of these nodes, for who knows that it belongs
     * there. Neither the gain nor its rack is asked, nor whether kube-scheduler may choose others.
     */
    public Optional<StayReason> obstacle(PodState pod, List<String> nodes) {
        List<NodeState> wanted = nodes.stream().map(view::node).filter(Objects::nonNull).toList();
        @Nullable NodeState from = runsOn(pod);
        if (from == null) {
            return Optional.of(stay(pod, Cause.NOT_RUNNING, wanted));
        }
        List<DataVolume> required =
                MemberDisks.firstRoles(view, pod)
                        .flatMap(role -> PodLocality.required(view, role, pod).stream())
                        .toList();
        List<NodeState> attaching =
                wanted.stream()
                        .filter(node -> UsableNodes.attaches(view, pod, node))
                        .filter(node ->
                                required.stream()
                                        .allMatch(data ->
                                                !(data.copies() instanceof Listed listed)
                                                        || listed.isLocalTo(view, node.name())))
                        .toList();
        if (attaching.isEmpty() && !wanted.isEmpty()) {
            return Optional.of(stay(pod, Cause.VOLUME_CANNOT_FOLLOW, wanted));
        }
        if (new MemberData(view, pod, groups.of(pod)).isDeleted()) {
            return Optional.of(stay(pod, Cause.DELETES_DATA, attaching));
        }
        Recreation recreation = Recreation.of(view, pod);
        if (recreation != Recreation.AT_ONCE) {
            return Optional.of(stay(pod, causeOf(recreation), attaching));
        }
        return evicted(pod, from, attaching) instanceof StayReason stay
                ? Optional.of(stay)
                : Optional.empty();
    }

    /** Null for a member that is down. */
    private @Nullable NodeState runsOn(PodState pod) {
        @Nullable NodeState node = pod.node().map(view::node).orElse(null);
        return node != null && node.ready() && RoleHealth.isHealthy(view, pod) && !pod.terminating()
                ? node
                : null;
    }

    /** Its own node is taken to have room: the member leaves it. */
    private boolean allowsOthers(NextNodes next, NodeState from, List<NodeState> gaining) {
        Set<String> known = Set.copyOf(names(gaining));
        work.add(10L * view.nodeBound() + 100L * view.pods(next.pod().namespace()).size());
        return next.allowed()
                .anyMatch(node ->
                        !known.contains(node.name())
                                && (node.equals(from) || takes(next.pod(), node)));
    }

    private boolean takes(PodState next, NodeState node) {
        return isOpen(next, node) && fits.test(next, node);
    }

    /** Whether a node is Ready, is not cordoned, and has no taint that keeps the pod away. */
    public static boolean isOpen(PodState pod, NodeState node) {
        return node.ready() && node.schedulable() && pod.constraints().toleratesTaintsOf(node);
    }

    /** Whether the member on this node improves a failing goal, and makes none worse. */
    public boolean gains(PodState pod, String node) {
        return new MoveGain(view, groups, pod).isOn(node);
    }

    /** Whether the member on this node lowers no margin of any goal. */
    public boolean keepsMargins(PodState pod, String node) {
        return new MoveGain(view, groups, pod).keepsMarginsOn(node);
    }

    /** Whether the member on this node makes no goal worse, and so undoes no move for a goal. */
    boolean keepsGoals(PodState pod, String node) {
        return new MoveGain(view, groups, pod).keepsGoalsOn(node);
    }

    /** The nodes where it {@link #gains} that it and its volumes can use, by name. */
    public List<String> better(PodState pod) {
        return names(new MoveGain(view, groups, pod).nodes(work));
    }

    /** Whether its eviction deletes data, or leaves it behind. */
    public boolean deletesData(PodState pod) {
        return new MemberData(view, pod, groups.of(pod)).isDeleted();
    }

    /** Whether the database would find the member's data in another rack. */
    public boolean changesRack(PodState pod, NodeState from, NodeState to) {
        return new MemberData(view, pod, groups.of(pod)).changesRack(from, to);
    }

    /** The view in which the claims of a member wait for new volumes. */
    public static ClusterView withNewVolumes(ClusterView view, PodState pod) {
        ClusterView emptied = view;
        for (PodState.Mount mount : pod.claims()) {
            @Nullable ClaimState claim = view.claim(pod.namespace(), mount.claim());
            if (claim != null) {
                emptied = emptied.apply(new Change.ClaimPut(claim.madeAnew()));
            }
        }
        return emptied;
    }

    private static Cause causeOf(Recreation recreation) {
        return recreation.needsNode() ? Cause.OPERATOR_AWAY : Cause.NO_CONTROLLER;
    }

    private static StayReason stay(PodState pod, Cause cause, List<NodeState> better) {
        return new StayReason(pod, cause, names(better), List.of());
    }

    private static List<String> names(List<NodeState> nodes) {
        return nodes.stream().map(NodeState::name).toList();
    }
}
