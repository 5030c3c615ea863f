package dev.holdfast.eviction;

import dev.holdfast.policy.Role;
import dev.holdfast.policy.Volume;
import dev.holdfast.replica.Contradiction;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies.Listed;
import dev.holdfast.view.VolumeState.Copy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
    record Unread(PolicyMembers policy, PodState pod, VolumeState volume, String cause) {}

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

    /** The first by name for each driver and cause. */
    List<Unread> unread() {
        Map<List<String>, Unread> first = new LinkedHashMap<>();
        unread.values()
                .forEach(
                        one -> first.putIfAbsent(List.of(one.volume().driver(), one.cause()), one));
        return List.copyOf(first.values());
    }

    private void add(PolicyMembers policy, PodState pod) {
        Role first = policy.roles().get(policy.rolesOf(pod).getFirst()).role();
        for (DataVolume data : DataVolume.of(view, first, pod)) {
            @Nullable VolumeState volume = data.volume();
            if (volume == null
                    || first.volume().opaque()
                    || data.isInUnknownZone()
                    || DataVolume.isEmpty(view, volume)) {
                continue;
            }
            if (volume.copies() instanceof VolumeState.Copies.Unknown(String cause, _, _)) {
                unread.putIfAbsent(
                        pod.key() + " " + volume.driver(), new Unread(policy, pod, volume, cause));
            } else if (volume.copies() instanceof Listed listed) {
                addVoters(view.storageSystemOf(volume), pod);
                for (String node : needed(view, first.volume(), listed, () -> List.of(pod))) {
                    needing.computeIfAbsent(node, _ -> new ArrayList<>()).add(pod);
                }
            }
        }
    }

    /** The nodes without whose copy a volume may be unusable. */
    static List<String> needed(
            ClusterView view, Volume promise, Listed listed, Supplier<List<PodState>> users) {
        if (isContradicted(view, promise, listed, users)) {
            Stream<String> voting =
                    listed.withData()
                            .filter(node ->
                                    listed.has(node, Copy.State.Rebuilding)
                                            && DataVolume.needed(promise, listed) > 1);
            return Stream.concat(Contradiction.unrefuted(view, promise, listed).stream(), voting)
                    .toList();
        }
        return listed.copies().stream()
                .filter(copy ->
                        copy.state() == Copy.State.Unknown
                                || DataVolume.counts(promise, listed, copy))
                .map(Copy::node)
                .distinct()
                .filter(node -> lacksWithout(view, promise, listed, node))
                .toList();
    }

    static boolean isContradicted(
            ClusterView view, Volume promise, Listed listed, Supplier<List<PodState>> users) {
        return Contradiction.inCopies(view, promise, listed)
                && users.get().stream().anyMatch(pod -> Contradiction.isSeenReady(view, pod));
    }

    /** Whether too few copies are known to stay on other hosts. */
    static boolean lacksWithout(ClusterView view, Volume promise, Listed listed, String node) {
        long others =
                listed.copies().stream()
                        .filter(copy ->
                                copy.state() != Copy.State.Moving
                                        && DataVolume.counts(promise, listed, copy))
                        .map(Copy::node)
                        .filter(host -> !host.equals(node) && listed.runs(view, host))
                        .distinct()
                        .count();
        return others < DataVolume.needed(promise, listed)
                || listed.current()
                        .noneMatch(host -> !host.equals(node) && listed.runs(view, host));
    }
}
