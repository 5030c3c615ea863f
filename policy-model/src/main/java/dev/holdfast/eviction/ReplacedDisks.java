package dev.holdfast.eviction;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.Role;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is lost with the disks of nodes that never come back. {@link DeletedData} judges what that
 * does to a database. Making one looks at every volume and pod.
 */
final class ReplacedDisks {

    private final ClusterView view;
    private final VolumesByNode volumes;

    /** By node, the names of the volumes on its disks. */
    private final Map<String, List<String>> local = new HashMap<>();

    /**
     * The volumes without a pod whose storage system does not say where they are, by their claims.
     */
    private final TreeMap<String, VolumeState> unlisted = new TreeMap<>();

    /** By their {@link #awaitedNode}. */
    private final Map<String, List<PodState>> waiting = new HashMap<>();

    ReplacedDisks(ClusterView view, VolumesByNode volumes) {
        this.view = view;
        this.volumes = volumes;
        view.forEachVolume(volume -> {
            @Nullable String claim = view.claimOf(volume.name());
            if (claim != null
                    && volume.isUnlisted()
                    && !volume.isUnused()
                    && view.usersOf(volume.name()).isEmpty()) {
                unlisted.put(claim, volume);
            }
            for (NodeState node : DataVolume.nodesWithDisk(view, DataVolume.placed(view, volume))) {
                local.computeIfAbsent(node.name(), _ -> new ArrayList<>()).add(volume.name());
            }
        });
        view.forEachPod(pod ->
                awaitedNode(view, pod)
                        .filter(_ -> firstRoles(pod).findAny().isPresent())
                        .ifPresent(node ->
                                waiting.computeIfAbsent(node, _ -> new ArrayList<>()).add(pod)));
    }

    /** The only node of a pending pod with a hostPath. The pod before it left its data there. */
    static Optional<String> awaitedNode(ClusterView view, PodState pod) {
        if (pod.node().isPresent() || !pod.needs().storesOnNode()) {
            return Optional.empty();
        }
        int[] nodes = view.matching(pod.constraints().affinity());
        return nodes.length == 1
                ? Optional.of(requireNonNull(view.node(nodes[0])).name())
                : Optional.empty();
    }

    /**
     * Unknown if a claim is lost with one more node, and is not the data of a database.
     *
     * @param left the view without the copies on the nodes before
     * @param replaced tests the names of all nodes that go
     * @param emptied gets the members that lose their data, wherever they run
     */
    EvictionAnswer lose(
            ClusterView left, String node, Predicate<String> replaced, Consumer<PodState> emptied) {
        waiting.getOrDefault(node, List.of()).forEach(emptied);
        List<String> names = new ArrayList<>(local.getOrDefault(node, List.of()));
        names.addAll(volumes.withCopyOn(node));
        EvictionFindings findings = new EvictionFindings();
        if (!volumes.withCopyOn(node).isEmpty()) {
            findings.lose(
                    "copies of volumes are lost, and the storage system must rebuild them before other nodes go");
        }
        Optional.ofNullable(unlisted.firstEntry())
                .ifPresent(first ->
                        findings.unknown(
                                "the storage system does not say where the copies of claim %s are, so its data may be lost with %s"
                                        .formatted(first.getKey(), node),
                                List.of(UnknownRemedies.readStorage(first.getValue()))));
        for (String name : names) {
            VolumeState volume = DataVolume.placed(left, requireNonNull(left.volume(name)));
            @Nullable String claim = left.claimOf(name);
            if (claim != null
                    && volume.copies() instanceof VolumeState.Copies.Listed listed
                    && listed.mayHaveCurrent(node)) {
                findings.lose(
                        "the copy of claim %s on %s has an unknown state, and may have writes that no other copy has"
                                .formatted(claim, node));
            }
            if (claim == null) {
                continue;
            }
            if (!DataVolume.liesOnlyOn(left, volume, replaced)) {
                if (volume.copies() instanceof VolumeState.Copies.Listed listed
                        && listed.withData().anyMatch(node::equals)) {
                    findings.add(WipedCopies.doubt(left));
                }
                continue;
            }
            List<PodState> users = view.usersOf(name);
            users.stream().filter(pod -> isData(name, pod)).forEach(emptied);
            if (users.isEmpty()
                    || !users.stream().allMatch(pod -> isData(name, pod) || goesWith(name, pod))) {
                findings.unknown(
                        "the data of claim %s would be lost with %s, and nothing says that it exists elsewhere"
                                .formatted(claim, node),
                        List.of(
                                VolumeRepair.of(view, view.volume(name))
                                        .flatMap(repair -> repair.remedy(node))
                                        .orElse(
                                                new Remedy.InWords(
                                                        "copy the data, or delete the claim if nobody needs it"))));
            }
        }
        return findings.answer();
    }

    /** Unknown if a claim of a member may lie on its node, and nothing tells. */
    EvictionAnswer ofUnknownPlaces(PodState member) {
        EvictionFindings findings = new EvictionFindings();
        for (DataVolume data : DataVolume.allOf(view, member)) {
            @Nullable VolumeState volume = data.volume();
            @Nullable String cause = data.unknownCause();
            if (cause != null
                    && !data.goesWith(member)
                    && (volume == null || VolumeState.isOnANode(volume.driver()))) {
                findings.unknown(
                        "whether the data of %s would be lost with its node is unknown: %s"
                                .formatted(member.key(), cause),
                        List.of());
            }
        }
        return findings.answer();
    }

    private Stream<Role> firstRoles(PodState pod) {
        return view.policiesOf(pod).stream()
                .flatMap(policy ->
                        policy.rolesOf(pod).stream()
                                .limit(1)
                                .map(role -> policy.roles().get(role).role()));
    }

    private boolean isData(String volume, PodState pod) {
        return firstRoles(pod)
                .flatMap(role -> DataVolume.of(view, role, pod).stream())
                .anyMatch(data -> is(volume, data));
    }

    /** Any eviction deletes an ephemeral volume. */
    private boolean goesWith(String volume, PodState pod) {
        return DataVolume.allOf(view, pod).stream()
                .anyMatch(data -> is(volume, data) && data.goesWith(pod));
    }

    private static boolean is(String name, DataVolume data) {
        @Nullable VolumeState volume = data.volume();
        return volume != null && volume.name().equals(name);
    }
}
