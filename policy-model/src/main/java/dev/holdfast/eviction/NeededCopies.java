package dev.holdfast.eviction;

import dev.holdfast.policy.Role;
import dev.holdfast.policy.Volume;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies.Listed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An index for {@link StorageDrain}: which members cannot run without the copies on a node. */
final class NeededCopies {
    private final ClusterView view;

    /** By the node. Empty while all volumes have a copy to spare. */
    private final Map<String, List<PodState>> needing = new HashMap<>();

    /** By storage system, the nodes that its own quorum needs. */
    private final Map<String, List<String>> voters = new TreeMap<>();

    private final TreeMap<String, Unread> unread = new TreeMap<>();

    /** A member whose copies may be on any node, and why nobody knows. */
    record Unread(PolicyMembers policy, PodState pod, String cause) {}

    NeededCopies(ClusterView view, List<PolicyMembers> policies) {
        this.view = view;
        for (PolicyMembers policy : policies) {
            StorageDrain.members(policy).forEach(pod -> add(policy, pod));
        }
    }

    List<PodState> on(String node) {
        return needing.getOrDefault(node, List.of());
    }

    /** The storage system whose own quorum needs a node. */
    Optional<String> quorumNeeding(String node) {
        return voters.keySet().stream()
                .filter(name -> voters.getOrDefault(name, List.of()).contains(node))
                .findFirst();
    }

    private void addVoters(@Nullable StorageSystemState system, PodState pod) {
        if (system != null) {
            for (String node :
                    voters.computeIfAbsent(system.name(), _ -> system.neededVoters(view))) {
                needing.computeIfAbsent(node, _ -> new ArrayList<>()).add(pod);
            }
        }
    }

    /** The first by name for each cause. */
    List<Unread> unread() {
        Map<String, Unread> first = new LinkedHashMap<>();
        unread.values().forEach(one -> first.putIfAbsent(one.cause(), one));
        return List.copyOf(first.values());
    }

    private void add(PolicyMembers policy, PodState pod) {
        Role first = policy.roles().get(policy.rolesOf(pod).getFirst()).role();
        for (DataVolume data : DataVolume.of(view, first, pod)) {
            @Nullable VolumeState volume = data.volume();
            if (volume == null || first.volume().opaque() || data.isInUnknownZone()) {
                continue;
            }
            if (volume.copies() instanceof VolumeState.Copies.Unknown(String cause, var _)) {
                unread.putIfAbsent(pod.key(), new Unread(policy, pod, cause));
            } else if (volume.copies() instanceof Listed listed) {
                addVoters(view.storageSystemOf(volume), pod);
                for (VolumeState.Copy copy : listed.copies()) {
                    if (isNeeded(view, first.volume(), listed, copy.node())) {
                        needing.computeIfAbsent(copy.node(), _ -> new ArrayList<>()).add(pod);
                    }
                }
            }
        }
    }

    /** Whether a volume may be unusable without its copy on a node. */
    static boolean isNeeded(ClusterView view, Volume promise, Listed listed, String node) {
        List<String> votes =
                listed.copies().stream()
                        .filter(copy -> DataVolume.counts(promise, listed, copy))
                        .map(VolumeState.Copy::node)
                        .toList();
        long others =
                votes.stream()
                        .filter(on -> !on.equals(node) && isReady(view, on))
                        .distinct()
                        .count();
        return others < DataVolume.needed(promise, listed)
                && (votes.contains(node) || listed.mayHaveCurrent(node));
    }

    static boolean isReady(ClusterView view, String name) {
        @Nullable NodeState node = view.node(name);
        return node != null && node.ready();
    }
}
