package dev.holdfast.view;

import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a StatefulSet that Holdfast's rules read. With them, Holdfast can tell which pods
 * and claims should exist, also where they do not.
 *
 * @param replicas {@code spec.replicas}
 * @param firstOrdinal {@code spec.ordinals.start}
 * @param template the pod template. In the names of its claims, {@link #POD} stands for the pod's
 *     name
 * @param claims the {@code volumeClaimTemplates}, named in the same way
 * @param parked the ordinals that a user has parked: their pods are to stay Pending
 * @param deletesClaims {@code persistentVolumeClaimRetentionPolicy.whenScaled} is Delete
 * @param ownerKind the kind of its controlling owner, usually an operator's custom resource
 * @param parallel {@code podManagementPolicy} is Parallel
 * @param created when it was created, in seconds since the epoch; 0 when unknown
 */
public record StatefulSetState(
        String namespace,
        String name,
        int replicas,
        int firstOrdinal,
        PodState template,
        List<ClaimState> claims,
        Optional<Role.Members> parked,
        boolean deletesClaims,
        Optional<String> ownerKind,
        boolean parallel,
        long created) {
    /** The placeholder for a pod's name. No Kubernetes name has this character. */
    public static final String POD = "*";

    /**
     * Begins the template's annotations with the StatefulSet's own labels that opt out of restarts,
     * such as {@link WellKnown#MOVE_BACK}. No real annotation has a space in its key.
     */
    public static final String LABEL = "label ";

    public StatefulSetState {
        claims = List.copyOf(claims);
    }

    /**
     * Creates a StatefulSet that has no owner, keeps its claims, and starts its pods in parallel.
     */
    public StatefulSetState(
            String namespace,
            String name,
            int replicas,
            int firstOrdinal,
            PodState template,
            List<ClaimState> claims,
            Optional<Role.Members> parked) {
        this(
                namespace,
                name,
                replicas,
                firstOrdinal,
                template,
                claims,
                parked,
                false,
                Optional.empty(),
                true,
                0);
    }

    /** Returns the StatefulSet that controls a pod, if the view has it. */
    public static Optional<StatefulSetState> of(ClusterView view, PodState pod) {
        return pod.owner()
                .map(owner -> view.owner(pod.namespace(), owner.name()))
                .filter(set -> set.owns(pod));
    }

    /** Returns whether a pod's StatefulSet lists the pod's ordinal as parked. */
    public static boolean parks(ClusterView view, PodState pod) {
        if (pod.ordinal().isEmpty()) {
            return false;
        }
        @Nullable StatefulSetState owner =
                view.owner(pod.namespace(), pod.owner().map(PodState.Owner::name).orElse(""));
        return owner != null
                && owner.parked
                        .filter(members -> members.contains(pod.ordinal().get()))
                        .isPresent();
    }

    /**
     * Returns the name of the StatefulSet that created a pod which has no owner now. A restore from
     * a backup, or a deletion with {@code --cascade=orphan}, leaves such pods.
     */
    public static Optional<String> formerOwnerOf(PodState pod) {
        int dash = pod.name().lastIndexOf('-');
        return pod.owner().isEmpty()
                        && dash > 0
                        && pod.name().equals(pod.labels().get("statefulset.kubernetes.io/pod-name"))
                ? Optional.of(pod.name().substring(0, dash))
                : Optional.empty();
    }

    /** {@code namespace/name}. */
    public String key() {
        return namespace + "/" + name;
    }

    public Map<String, String> templateLabels() {
        return template.labels();
    }

    public StatefulSetState withReplicas(int count) {
        return scaled(firstOrdinal, count, deletesClaims);
    }

    /**
     * Returns a copy with another range of ordinals.
     *
     * @param deleting whether the claims of the pods outside that range are deleted
     */
    public StatefulSetState scaled(int first, int count, boolean deleting) {
        return new StatefulSetState(
                namespace, name, count, first, template, claims, parked, deleting, ownerKind,
                parallel, created);
    }

    /** Returns a copy whose pod template has some fields changed. */
    public StatefulSetState withTemplate(Consumer<PodState.Fields> change) {
        return new StatefulSetState(
                namespace,
                name,
                replicas,
                firstOrdinal,
                template.with(change),
                claims,
                parked,
                deletesClaims,
                ownerKind,
                parallel,
                created);
    }

    /**
     * Returns the name of an earlier pod that must be Ready before the controller creates a pod.
     */
    public Optional<String> awaitedBefore(ClusterView view, String wanted) {
        PodState next = pod(0).with(pod -> pod.name = wanted);
        if (parallel
                || !wanted.equals(name + "-" + next.ordinal().orElse(-1))
                || scalesAway(next)) {
            return Optional.empty();
        }
        return view.pods(namespace).stream()
                .filter(pod -> owns(pod) && !pod.ready())
                .filter(pod ->
                        pod.ordinal().orElse(Integer.MAX_VALUE) < next.ordinal().orElseThrow())
                .map(PodState::name)
                .min(Comparator.naturalOrder());
    }

    /** Returns a copy with other ordinals parked. */
    public StatefulSetState parking(Optional<Role.Members> members) {
        return new StatefulSetState(
                namespace,
                name,
                replicas,
                firstOrdinal,
                template,
                claims,
                members,
                deletesClaims,
                ownerKind,
                parallel,
                created);
    }

    /**
     * Whether another version of this StatefulSet plainly has another pod template. The view lacks
     * most fields of a template, so this may miss a difference.
     */
    public boolean differsInTemplate(StatefulSetState other) {
        return placesOtherwise(other)
                || !template.software().mayComeFrom(other.template.software())
                || !Set.copyOf(template.claims()).equals(Set.copyOf(other.template.claims()));
    }

    /** Whether the pods of another version of this StatefulSet may need other nodes. */
    public boolean placesOtherwise(StatefulSetState other) {
        return template.differsFrom(other.template) || other.template.differsFrom(template);
    }

    /** Returns the highest ordinal plus one. */
    public long endOrdinal() {
        return (long) firstOrdinal + replicas;
    }

    /** Returns whether this StatefulSet is the controlling owner of a pod. */
    public boolean owns(PodState pod) {
        return pod.namespace().equals(namespace)
                && pod.owner().equals(Optional.of(new PodState.Owner("StatefulSet", name)));
    }

    /**
     * Returns whether this StatefulSet will delete a pod, because the pod's ordinal is outside its
     * range.
     */
    public boolean scalesAway(PodState pod) {
        if (!owns(pod)) {
            return false;
        }
        int ordinal = pod.ordinal().orElse(firstOrdinal);
        return ordinal < firstOrdinal || ordinal >= endOrdinal();
    }

    /**
     * Returns a Pending pod as the StatefulSet controller would create it.
     *
     * @param index counts from 0, whatever the first ordinal is
     */
    public PodState pod(int index) {
        String called = name + "-" + (firstOrdinal + index);
        return template.with(pod -> {
            pod.name = called;
            pod.owner = Optional.of(new PodState.Owner("StatefulSet", name));
            List<PodState.Mount> mounts = new ArrayList<>();
            for (PodState.Mount mount : pod.claims) {
                mounts.add(new PodState.Mount(mount.volume(), mount.claim().replace(POD, called)));
            }
            pod.claims = mounts;
        });
    }

    /** Returns the claims that the StatefulSet controller creates for a pod. */
    public List<ClaimState> claimsOf(PodState pod) {
        return claims.stream()
                .map(claim ->
                        claim.madeAs(claim.name().replace(POD, pod.name()), claim.storageClass()))
                .toList();
    }

    /** Returns the {@code nodeName} of a pod's template. */
    public static Optional<String> namedNode(ClusterView view, PodState pod) {
        return pod.namedNode().or(() -> of(view, pod).flatMap(set -> set.template.namedNode()));
    }
}
