package dev.holdfast.placement.member;

import dev.holdfast.policy.Replication;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.RoleMembers;
import dev.holdfast.view.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Where the other members of a replica group are taken to run while one member is placed.
 *
 * <p>A bound member counts on its node, unless that node is lost. A pending member counts in a zone
 * or on a node if its volumes or its affinity leave it no other choice.
 *
 * @param placed the members whose node or zone is known
 * @param waiting the pending members that could still run in several zones
 */
public record OtherMembers(String group, List<Placed> placed, List<PodState> waiting) {
    /** Where another member runs, or must run. */
    public sealed interface Spot {
        /** A node of the view. */
        record OnNode(int node) implements Spot {}

        /**
         * Any free node of a cell, which is a combination of failure domains such as a zone and a
         * rack.
         */
        record InCell(int cell) implements Spot {}

        /** A zone without a node at the moment. */
        record InEmptyZone(String zone) implements Spot {}
    }

    /**
     * A member with its location. With {@code waits}, it has no node yet, but can run only there.
     */
    public record Placed(PodState pod, Spot spot, boolean waits) {}

    /**
     * Returns the other members for each replica group of the pod. If its groups are unknown, there
     * is one empty group.
     */
    static List<OtherMembers> of(RoleContext role, PodNodes nodes, PodState pod) {
        List<OtherMembers> all = new ArrayList<>();
        for (String group : role.members().groupsOf(pod)) {
            all.add(of(role, nodes, pod, group));
        }
        return all.isEmpty()
                ? List.of(new OtherMembers(RoleMembers.ONE_GROUP, List.of(), List.of()))
                : all;
    }

    private static OtherMembers of(RoleContext role, PodNodes nodes, PodState pod, String group) {
        List<PodState> others = role.members().membersOf(group);
        InitializedMember.ofOtherInitializers(role, pod).stream()
                .filter(monitor -> role.members().groupsOf(monitor).contains(group))
                .forEach(others::add);
        others.removeIf(other -> other.name().equals(pod.name()));
        others.sort(Comparator.comparing(PodState::name));
        List<PodState> sameData =
                VolumeInUse.sharers(role.view(), pod).stream()
                        .filter(other -> haveSameData(pod, other))
                        .toList();
        others.removeAll(sameData);
        Set<Integer> taken = new HashSet<>();
        others.forEach(other -> taken.add(nodeOf(role, other)));
        OtherMembers found = new OtherMembers(group, new ArrayList<>(), new ArrayList<>());
        for (PodState other : others) {
            int node = nodeOf(role, other);
            @Nullable Spot spot =
                    node >= 0 ? new Spot.OnNode(node) : onlyPlace(role, nodes, other, taken);
            if (spot == null) {
                found.waiting.add(other);
            } else {
                found.placed.add(new Placed(other, spot, node < 0));
            }
        }
        for (PodState absent : AbsentMembers.withPlace(role, pod, group, others)) {
            @Nullable Spot spot = onlyPlace(role, nodes, absent, taken);
            if (spot != null) {
                found.placed.add(new Placed(absent, spot, true));
            }
        }
        return found;
    }

    /** Two pods that share a volume are still two copies if each also has a volume of its own. */
    private static boolean haveSameData(PodState pod, PodState other) {
        List<String> own = pod.claims().stream().map(PodState.Mount::claim).toList();
        List<String> others = other.claims().stream().map(PodState.Mount::claim).toList();
        return own.containsAll(others)
                || others.containsAll(own)
                || (pod.rolledBy().isPresent() && pod.rolledBy().equals(other.rolledBy()));
    }

    /**
     * Returns the node that a member is bound to or nominated for, or -1 if it has none or that
     * node is lost.
     */
    private static int nodeOf(RoleContext role, PodState pod) {
        @Nullable NodeState node = pod.place().map(role.view()::node).orElse(null);
        // A nomination counts for nothing once the volumes are elsewhere.
        if (node == null
                || (pod.node().isEmpty() && !UsableNodes.attaches(role.view(), pod, node))) {
            return -1;
        }
        int id = role.view().nodeId(node.name());
        return role.isAlive(id) ? id : -1;
    }

    /** Returns the only zone or node where a pending member can run, or null if it has a choice. */
    static @Nullable Spot onlyPlace(
            RoleContext role, PodNodes nodes, PodState pod, Set<Integer> taken) {
        Topology topology = role.topology();
        Optional<String> emptyZone =
                UsableNodes.emptyZone(topology, UsableNodes.volumeAffinities(role.view(), pod));
        if (emptyZone.isPresent()) {
            return new Spot.InEmptyZone(emptyZone.get());
        }
        boolean severalZones = topology.labelled() > 0 && topology.existing(0) > 1;
        if (severalZones) {
            int[] cells = nodes.cellsOf(pod);
            IntStream zones = Arrays.stream(cells).map(cell -> topology.valueOfCell(0, cell));
            if (zones.distinct().count() == 1) {
                return inZone(nodes.nodesOf(pod), cells[0], taken);
            }
        }
        return onlyCopy(role, pod);
    }

    /**
     * A member that is tied to a zone counts on some free node there. If each usable node has a
     * member already, it must share one, and the first stands for them.
     */
    private static Spot inZone(int[] usable, int cell, Set<Integer> taken) {
        boolean free = Arrays.stream(usable).anyMatch(node -> !taken.contains(node));
        return usable.length == 1 || !free ? new Spot.OnNode(usable[0]) : new Spot.InCell(cell);
    }

    /** Returns the node with a member's only current copy, such as a local volume, or null. */
    private static @Nullable Spot onlyCopy(RoleContext role, PodState pod) {
        Set<Integer> copies = new HashSet<>();
        for (DataVolume data : DataVolume.allOf(role.view(), pod)) {
            data.listedOn(role.view()).forEach(copies::add);
            if (data.claim() != null
                    && data.claim().hasPlace()
                    && !data.isListed()
                    && !data.affinity().isEmpty()) {
                int[] matched = role.view().matching(data.affinity());
                if (matched.length == 1) {
                    copies.add(matched[0]);
                }
            }
        }
        copies.removeIf(node -> !role.isAlive(node));
        return copies.size() == 1 ? new Spot.OnNode(copies.iterator().next()) : null;
    }

    /**
     * Returns these members without the {@link OutgoingPods}, or empty if there are none.
     *
     * @param pod the member that is being placed
     * @param now seconds since the epoch
     */
    Optional<OtherMembers> afterRollout(PodState pod, long now) {
        List<PodState> all = new ArrayList<>(waiting);
        placed.forEach(other -> all.add(other.pod));
        Set<String> outgoing = OutgoingPods.among(all, pod, now);
        return outgoing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new OtherMembers(
                                group,
                                placed.stream()
                                        .filter(other -> !outgoing.contains(other.pod.name()))
                                        .toList(),
                                waiting.stream()
                                        .filter(other -> !outgoing.contains(other.name()))
                                        .toList()));
    }

    /**
     * Returns the placed members that have the pod's rack label, such as that of a Cassandra rack.
     */
    public List<Placed> rackMates(Replication replication, PodState pod) {
        Optional<String> rack = replication.rackOf(pod.labels());
        return rack.isEmpty()
                ? List.of()
                : placed.stream()
                        .filter(other -> rack.equals(replication.rackOf(other.pod.labels())))
                        .toList();
    }
}
