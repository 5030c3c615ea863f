package dev.holdfast.view;

import dev.holdfast.policy.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What rules read of a StatefulSet.
 *
 * @param replicas how many pods it is to have
 * @param firstOrdinal {@code spec.ordinals.start}
 * @param template its pods as they are made; {@link #POD} stands for the name in those of claims
 * @param claims the claims that are made for each pod, named in the same way
 * @param parked the members that are to stay away
 * @param deletesClaims {@code persistentVolumeClaimRetentionPolicy.whenScaled} is Delete
 * @param ownerKind of its controlling owner, an operator's resource
 * @param parallel {@code podManagementPolicy} is Parallel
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
        boolean parallel) {
    /** Stands for the name of a pod; no name has this character. */
    public static final String POD = "*";

    public StatefulSetState {
        claims = List.copyOf(claims);
    }

    /** One without an owner that keeps its claims, and starts its pods in parallel. */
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
                true);
    }

    /** Returns the StatefulSet that controls a pod, if the view has it. */
    public static Optional<StatefulSetState> of(ClusterView view, PodState pod) {
        return pod.owner()
                .map(owner -> view.owner(pod.namespace(), owner.name()))
                .filter(set -> set.owns(pod));
    }

    /** Whether the StatefulSet of a pod says that this member is to stay away. */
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
     * The name of the StatefulSet that a pod without an owner had. A restore, or a deletion with
     * --cascade=orphan, leaves such pods.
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

    /** The labels of its pods. */
    public Map<String, String> templateLabels() {
        return template.labels();
    }

    /** This StatefulSet with another number of pods. */
    public StatefulSetState withReplicas(int count) {
        return scaled(firstOrdinal, count, deletesClaims);
    }

    /** This StatefulSet with other ordinals, and what becomes of the claims of the rest. */
    public StatefulSetState scaled(int first, int count, boolean deleting) {
        return new StatefulSetState(
                namespace, name, count, first, template, claims, parked, deleting, ownerKind,
                parallel);
    }

    /** This StatefulSet with some fields of its pods changed. */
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
                parallel);
    }

    /** This StatefulSet with other members parked. */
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
                parallel);
    }

    /** The ordinal behind its last one. */
    public long endOrdinal() {
        return (long) firstOrdinal + replicas;
    }

    /** Whether a pod is one of its own. */
    public boolean owns(PodState pod) {
        return pod.namespace().equals(namespace)
                && pod.owner().equals(Optional.of(new PodState.Owner("StatefulSet", name)));
    }

    /** Whether a pod is one of its own, with an ordinal that it is not to have. */
    public boolean scalesAway(PodState pod) {
        if (!owns(pod)) {
            return false;
        }
        int ordinal = pod.ordinal().orElse(firstOrdinal);
        return ordinal < firstOrdinal || ordinal >= endOrdinal();
    }

    /**
     * A pod as the StatefulSet would make it, which waits for a node.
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

    /** The claims that are made for a pod of this StatefulSet. */
    public List<ClaimState> claimsOf(PodState pod) {
        return claims.stream()
                .map(claim ->
                        claim.madeAs(claim.name().replace(POD, pod.name()), claim.storageClass()))
                .toList();
    }
}
