package dev.holdfast.guard;

import dev.holdfast.eviction.Eviction;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.EvictionResult;
import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.policy.PolicySpec;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies.FromAffinity;
import dev.holdfast.view.VolumeState.Copies.Listed;
import dev.holdfast.view.VolumeState.Copy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node whose storage system's pod is to go. Without the pod the copies there are down, and so are
 * the members that run there on volumes of that system.
 *
 * @param drivers of these volumes
 */
record StorageNode(String name, Set<String> drivers) {
    /** The node of a storage system's pod; empty for any other pod. */
    static Optional<StorageNode> of(CurrentPod pod) {
        return pod.drivers().isEmpty()
                ? Optional.empty()
                : pod.pod().node().map(node -> new StorageNode(node, pod.drivers()));
    }

    /**
     * The enforced policies whose members have copies here, current or not: one that is built now
     * may be the last one soon.
     */
    List<PolicyMembers> policies(ClusterView view) {
        List<PolicyMembers> policies = new ArrayList<>();
        view.forEachPolicy(policy -> {
            if (policy.isEnforced()
                    && (members(policy).stream().anyMatch(member -> needs(view, member))
                            || idleVolumes(view, policy).stream().anyMatch(this::hasCopies))) {
                policies.add(policy);
            }
        });
        return policies;
    }

    static List<PodState> members(PolicyMembers policy) {
        List<PodState> members = new ArrayList<>();
        policy.roles().forEach(role -> role.all().forEach((_, pod) -> members.add(pod)));
        return members;
    }

    /** The volumes of the policy's namespace that no pod mounts now: a member may be made anew. */
    private static List<VolumeState> idleVolumes(ClusterView view, PolicyMembers policy) {
        List<VolumeState> volumes = new ArrayList<>();
        view.idleClaims(policy.policy().namespace())
                .forEach(claim -> claim.volume().map(view::volume).ifPresent(volumes::add));
        return volumes;
    }

    /** Also where nobody knows the volume of a member that runs, or where its copies are. */
    private boolean needs(ClusterView view, PodState member) {
        for (DataVolume data : DataVolume.allOf(view, member)) {
            @Nullable VolumeState volume = data.volume();
            if (volume == null
                    ? member.node().isPresent()
                    : hasCopies(volume)
                            || (drivers.contains(volume.driver())
                                    && member.node().filter(name::equals).isPresent())) {
                return true;
            }
        }
        return false;
    }

    private boolean hasCopies(VolumeState volume) {
        return drivers.contains(volume.driver())
                && (!(volume.copies() instanceof Listed listed) || isIn(listed, name));
    }

    private static boolean isIn(Listed listed, String node) {
        return listed.copies().stream().anyMatch(copy -> copy.node().equals(node));
    }

    /** Whether the pod may be evicted, as far as {@link #policies} go. */
    EvictionAnswer mayGo(ClusterView view, Instant now) {
        List<Reason> pending = new ArrayList<>();
        view.forEachPending(policy -> {
            if (policy.policy()
                    .map(known -> known.spec().enforcement() == PolicySpec.Enforcement.Enforce)
                    .orElse(true)) {
                pending.add(
                        Reason.of(
                                ReasonCode.POLICY_PENDING,
                                "policy "
                                        + policy.namespace()
                                        + "/"
                                        + policy.name()
                                        + " is not known well enough yet",
                                "try again"));
            }
        });
        List<PolicyMembers> policies = policies(view);
        for (PolicyMembers policy : policies) {
            for (PodState member : members(policy)) {
                if (DataVolume.allOf(view, member).stream().anyMatch(this::isForgotten)) {
                    pending.add(
                            Reason.of(
                                    ReasonCode.EVICTION_UNKNOWN,
                                    "the storage system does not say where the copies of "
                                            + member.key()
                                            + " are",
                                    "make it known, then ask again"));
                }
            }
        }
        return pending.isEmpty()
                ? Eviction.ofStorage(view, policies, name, now)
                : new EvictionAnswer(EvictionResult.UNKNOWN, pending, List.of());
    }

    /** Whether only the node affinity is left of what was known about a volume's copies. */
    private boolean isForgotten(DataVolume data) {
        return data.volume() != null
                && drivers.contains(data.volume().driver())
                && data.volume().copies() instanceof FromAffinity;
    }

    /** Whether a storage system of a policy's members says nothing new about its copies. */
    static boolean isSilent(ClusterView view, PolicyMembers policy) {
        return members(policy).stream()
                .flatMap(member -> DataVolume.allOf(view, member).stream())
                .anyMatch(data ->
                        data.volume() != null
                                && data.volume().copies() instanceof Listed listed
                                && listed.stale());
    }

    /** The view once the storage system's pod on a node is gone, as far as one policy goes. */
    static ClusterView without(ClusterView view, PolicyMembers policy, String node) {
        ClusterView then = view;
        for (PodState member : members(policy)) {
            for (DataVolume data : DataVolume.allOf(view, member)) {
                @Nullable VolumeState volume = data.volume();
                if (volume != null && volume.copies() instanceof Listed listed) {
                    then = without(then, volume, listed, node);
                }
                if (data.keptByStorage() && member.node().filter(node::equals).isPresent()) {
                    then =
                            then.apply(
                                    new Change.PodPut(member.with(pod -> pod.terminating = true)));
                }
            }
        }
        for (VolumeState volume : idleVolumes(view, policy)) {
            if (volume.copies() instanceof Listed listed) {
                then = without(then, volume, listed, node);
            }
        }
        return then;
    }

    private static ClusterView without(
            ClusterView view, VolumeState volume, Listed listed, String node) {
        if (!isIn(listed, node)) {
            return view;
        }
        List<Copy> copies =
                listed.copies().stream()
                        .map(copy ->
                                copy.node().equals(node) ? new Copy(node, Copy.State.Stale) : copy)
                        .toList();
        return view.apply(
                new Change.VolumePut(
                        new VolumeState(
                                volume.name(),
                                volume.affinity(),
                                new Listed(
                                        copies, listed.wanted(), listed.usable(), listed.source()),
                                volume.driver())));
    }
}
