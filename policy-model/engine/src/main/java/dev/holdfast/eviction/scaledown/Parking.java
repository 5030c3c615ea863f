package dev.holdfast.eviction.scaledown;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionFindings;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.Remedy;
import dev.holdfast.reason.StorageRemedy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether pods of a StatefulSet may be parked. Kubernetes cannot stop one ordinal in the
 * middle of a StatefulSet. Holdfast can: an annotation on the StatefulSet names the ordinals, and
 * their pods stay unscheduled until it is removed.
 *
 * <p>For example, db-1 of three is parked while its disk is repaired. That is allowed only if the
 * other members keep the database working.
 */
public final class Parking {
    private Parking() {}

    /**
     * The annotation {@link WellKnown#PARKED} as somebody wants to write it on a StatefulSet.
     *
     * @param ordinals the value of the annotation
     * @param mayPark {@code podManagementPolicy} is Parallel, or {@code holdfast move} holds one
     *     member while it deletes its claims
     */
    public record Request(String namespace, String statefulSet, String ordinals, boolean mayPark) {
        /** Why the annotation cannot work, whatever the state of the members. */
        public Optional<Reason> problem() {
            if (!mayPark) {
                return Optional.of(
                        Reason.of(
                                ReasonCode.PARKING,
                                statefulSet
                                        + " starts its pods in order: without this member all"
                                        + " after it would stay down, too",
                                "recreate the StatefulSet with podManagementPolicy: Parallel"));
            }
            if (Role.Members.of(ordinals).isEmpty()) {
                return Optional.of(
                        Reason.of(
                                ReasonCode.PARKING,
                                "\"" + ordinals + "\" names no members of " + statefulSet,
                                "write their ordinals, for example 1 or 0,3-4"));
            }
            return Optional.empty();
        }

        /** Returns the running pods that the annotation would stop, sorted by ordinal. */
        public List<PodState> stops(ClusterView view) {
            @Nullable StatefulSetState owner = view.owner(namespace, statefulSet);
            Optional<Role.Members> named = Role.Members.of(ordinals);
            if (owner == null || named.isEmpty()) {
                return List.of();
            }
            return ScaleDown.leaving(view, owner, 0).stream()
                    .filter(pod -> !pod.isParked())
                    .filter(pod -> pod.ordinal().filter(named.get()::contains).isPresent())
                    .sorted(Comparator.comparing(pod -> pod.ordinal().orElseThrow()))
                    .toList();
        }

        /** Whether a {@link #problem} is a refusal. Where all policies warn, nothing is refused. */
        public boolean mayBeRefused(ClusterView view) {
            return !isOnlyWarned(view)
                    && (!view.pending(namespace).isEmpty()
                            || view.policies(namespace).stream()
                                    .anyMatch(PolicyMembers::isEnforced));
        }

        private boolean isOnlyWarned(ClusterView view) {
            List<PolicyMembers> policies = policies(view);
            return !policies.isEmpty() && policies.stream().noneMatch(PolicyMembers::isEnforced);
        }

        /** Returns warnings where the annotation is accepted but will not do all that it says. */
        public List<String> warnings(ClusterView view) {
            @Nullable StatefulSetState owner = view.owner(namespace, statefulSet);
            Optional<Role.Members> named = Role.Members.of(ordinals);
            if (owner == null || named.isEmpty()) {
                return List.of();
            }
            List<String> warnings = new ArrayList<>();
            if (namesOthers(owner)) {
                warnings.add(
                        "%s names ordinals that %s does not have: it has %d replicas, from ordinal %d"
                                .formatted(
                                        WellKnown.PARKED,
                                        statefulSet,
                                        owner.replicas(),
                                        owner.firstOrdinal()));
            }
            if (isOnlyWarned(view)) {
                warnings.add(
                        "the policy of %s only warns: Holdfast stops no member that the others need, and refuses nothing; %s"
                                .formatted(
                                        statefulSet,
                                        PolicyRemedy.toEnforce(
                                                policies(view).stream().map(PolicyMembers::policy),
                                                "set enforcement: Enforce")));
            } else if (policies(view).isEmpty() && view.pending(namespace).isEmpty()) {
                warnings.add("no policy covers " + statefulSet + ", so no member is parked");
            }
            return warnings;
        }

        /** Each range lies within the StatefulSet's ordinals if both its ends do. */
        private boolean namesOthers(StatefulSetState owner) {
            return Stream.of(ordinals.split("[,-]", -1))
                    .mapToInt(Integer::parseInt)
                    .anyMatch(end -> end < owner.firstOrdinal() || end >= owner.endOrdinal());
        }

        private List<PolicyMembers> policies(ClusterView view) {
            @Nullable StatefulSetState owner = view.owner(namespace, statefulSet);
            return owner == null ? List.of() : view.policiesOf(owner.pod(0));
        }
    }

    /**
     * Whether these members may stay away together. Unlike an eviction, it allows no outage: that
     * would last until the members run again.
     */
    public static EvictionAnswer of(ClusterView view, List<PodState> pods, Instant now) {
        EvictionAnswer evicted = Eviction.of(view, pods, PodAction.STOP, now);
        if (evicted.allowed() && evicted.outages().isEmpty()) {
            return evicted;
        }
        PodState last = pods.getLast();
        Remedy fewer = parkFewer(view, last, pods.subList(0, pods.size() - 1));
        if (evicted.allowed()) {
            List<Remedy> remedies =
                    List.of(fewer, new Remedy.Exempt(last.namespace(), last.name()));
            Optional<Uncertainty> doubt = uncertaintyOf(view, pods);
            if (doubt.isPresent()) {
                return EvictionAnswer.unknown(
                        EvictionFindings.perhaps(String.join("; ", evicted.outages()), doubt.get()),
                        remedies);
            }
            return new EvictionAnswer(
                    EvictionResult.REFUSED,
                    evicted.outages().stream()
                            .map(outage -> Reason.of(ReasonCode.PARKING, outage, remedies))
                            .toList(),
                    List.of());
        }
        return evicted.withReasons(reason ->
                reason.remedies().stream().allMatch(Parking::helpsParking)
                        ? reason
                        : Reason.of(reason.code(), reason.message(), List.of(fewer)));
    }

    private static Optional<Uncertainty> uncertaintyOf(ClusterView view, List<PodState> pods) {
        return pods.stream()
                .flatMap(pod ->
                        view.policiesOf(pod).stream()
                                .flatMap(policy ->
                                        policy.rolesOf(pod).stream().map(policy.roles()::get)))
                .flatMap(members -> members.role().doubtOf(Result.FAIL).stream())
                .findFirst();
    }

    /**
     * Whether advice for an eviction applies. Advice about another node does not, because a parked
     * pod starts nowhere.
     */
    private static boolean helpsParking(Remedy remedy) {
        return !(remedy instanceof Remedy.OneAtATime
                || remedy instanceof Remedy.Uncordon
                || remedy instanceof Remedy.AddNode
                || remedy instanceof Remedy.MoveVolume
                || remedy instanceof StorageRemedy.Unpin
                || remedy instanceof Remedy.CopyVolumes
                || remedy instanceof StorageRemedy.AwaitMove
                || remedy instanceof StorageRemedy.CordonToMove
                || remedy instanceof Remedy.KeepDataOnClaim);
    }

    /** Advises an annotation that parks the accepted members, but not this pod. */
    private static Remedy parkFewer(ClusterView view, PodState pod, List<PodState> accepted) {
        String statefulSet = pod.owner().map(PodState.Owner::name).orElse("");
        List<PodState> parked = new ArrayList<>(accepted);
        parked.addAll(parked(view, pod.namespace(), statefulSet));
        parked.removeIf(other -> !other.owner().equals(pod.owner()) || other.equals(pod));
        return new Remedy.ParkOnly(
                pod.namespace(), statefulSet, ordinals(parked), List.of(pod.name()));
    }

    private static List<PodState> parked(ClusterView view, String namespace, String statefulSet) {
        @Nullable StatefulSetState owner = view.owner(namespace, statefulSet);
        return owner == null
                ? List.of()
                : view.pods(namespace).stream()
                        .filter(pod -> owner.owns(pod) && StatefulSetState.parks(view, pod))
                        .toList();
    }

    private static List<Integer> ordinals(List<PodState> pods) {
        return pods.stream().flatMap(pod -> pod.ordinal().stream()).distinct().sorted().toList();
    }
}
