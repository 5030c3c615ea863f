package dev.holdfast.dryrun.plan;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.policy.Domain;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.VolumeState;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Chooses the best places that their StorageClasses allow for the copies of a plan's new volumes.
 */
record BestCopies(PlannedCopies copies) {
    /**
     * Returns the view in which each volume has a copy beside its pod, and the others far from it
     * and from the nodes that are to be lost.
     */
    ClusterView in(ClusterView placed, List<NodeState> lost) {
        return in(placed, copies.volumes(), lost);
    }

    /** Returns the view with the best places for the new copies of one policy's volumes. */
    ClusterView in(ClusterView placed, PolicyMembers policy, List<NodeState> lost) {
        return in(
                placed, copies.volumesOf(ManifestAccounts.members(placed, policy.policy())), lost);
    }

    private ClusterView in(ClusterView placed, Collection<NewVolume> some, List<NodeState> lost) {
        ClusterView after = placed;
        for (ClaimState claim : copies.withoutClass()) {
            after = NewClaimVolumes.bound(after, claim, VolumeState.unchosen(claim));
        }
        Map<String, Map<String, Set<String>>> byPolicy = new HashMap<>();
        for (NewVolume volume : some) {
            Map<String, Set<String>> users =
                    volume.hosts().isEmpty()
                            ? new HashMap<>()
                            : usersOfNodes(placed, volume.pod(), byPolicy);
            after =
                    volume.boundIn(
                            after,
                            copies.stepLimit(),
                            true,
                            bestZones(placed, volume.pod(), lost),
                            (hosts, home) ->
                                    spreadOut(
                                            leastUsed(hosts.possible(), home, volume.pod(), users),
                                            home,
                                            lost));
            PlannedCopies.copiesOf(after, volume.pod())
                    .forEach(node ->
                            users.computeIfAbsent(node, _ -> new HashSet<>())
                                    .add(volume.pod().name()));
        }
        return after;
    }

    /** A second copy helps most in a zone that is not lost, and in which the pod can run. */
    private static Comparator<String> bestZones(
            ClusterView view, PodState pod, List<NodeState> lost) {
        return Comparator.comparing(zone ->
                view.nodes().stream()
                        .noneMatch(node ->
                                zone.equals(node.labels().get(Domain.ZONE.key()))
                                        && !lost.contains(node)
                                        && NodeFit.admits(view, pod, node)));
    }

    /** Returns by node which members of a pod's policy have a copy there, or else run there. */
    private static Map<String, Set<String>> usersOfNodes(
            ClusterView view, PodState pod, Map<String, Map<String, Set<String>>> byPolicy) {
        List<PolicyMembers> policies =
                view.policiesOf(
                        Objects.requireNonNullElse(view.pod(pod.namespace(), pod.name()), pod));
        if (policies.isEmpty()) {
            return new HashMap<>();
        }
        return byPolicy.computeIfAbsent(
                policies.getFirst().policy().key(),
                _ -> {
                    Map<String, Set<String>> users = new HashMap<>();
                    for (PodState member :
                            ManifestAccounts.members(view, policies.getFirst().policy())) {
                        Set<String> nodes = PlannedCopies.copiesOf(view, member);
                        (nodes.isEmpty() ? member.node().stream() : nodes.stream())
                                .forEach(node ->
                                        users.computeIfAbsent(node, _ -> new HashSet<>())
                                                .add(member.name()));
                    }
                    return users;
                });
    }

    /**
     * Orders the hosts for a pod whose own node takes no copy: beside its other volumes, and apart
     * from those of the other members.
     */
    private static List<NodeState> leastUsed(
            List<NodeState> hosts, NodeState home, PodState pod, Map<String, Set<String>> users) {
        if (hosts.contains(home)) {
            return hosts;
        }
        Function<NodeState, Set<String>> on = node -> users.getOrDefault(node.name(), Set.of());
        Function<NodeState, String> zone =
                node -> node.labels().getOrDefault(Domain.ZONE.key(), "");
        Map<String, Integer> inZone =
                hosts.stream()
                        .collect(
                                Collectors.groupingBy(
                                        zone,
                                        Collectors.summingInt(node -> on.apply(node).size())));
        return hosts.stream()
                .sorted(
                        Comparator.comparing(
                                        (NodeState node) -> !on.apply(node).contains(pod.name()))
                                .thenComparingInt(node -> inZone.getOrDefault(zone.apply(node), 0))
                                .thenComparing(node -> !zone.apply(node).equals(zone.apply(home)))
                                .thenComparingInt(node -> on.apply(node).size()))
                .toList();
    }

    /**
     * Orders nodes for the best choice of copies: the pod's node, then one node of each zone in
     * turn, and the lost nodes last.
     */
    private static List<NodeState> spreadOut(
            List<NodeState> nodes, NodeState home, List<NodeState> lost) {
        Map<String, Integer> perZone = new HashMap<>();
        Map<String, Integer> rank = new HashMap<>();
        List<NodeState> homeFirst =
                nodes.stream()
                        .sorted(Comparator.comparing(node -> !node.name().equals(home.name())))
                        .toList();
        homeFirst.forEach(node ->
                rank.put(
                        node.name(),
                        perZone.merge(
                                node.labels().getOrDefault(Domain.ZONE.key(), ""),
                                1,
                                Integer::sum)));
        lost.forEach(node -> rank.put(node.name(), Integer.MAX_VALUE));
        return homeFirst.stream()
                .sorted(Comparator.comparingInt(node -> rank.getOrDefault(node.name(), 0)))
                .toList();
    }
}
