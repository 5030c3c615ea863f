package dev.holdfast.dryrun.plan;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.Domain;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Searches for the places of a plan's new copies that are worst for a policy's goals. */
record WorstCopies(PlannedCopies copies) {
    /** Limits the choices that are tried for one policy. */
    private static final int MAX_CHOICES = 2_000;

    /**
     * Returns one view for each failure that a policy's goals name, with as many copies inside that
     * failure as the storage system allows. The stream is empty if nothing depends on a choice.
     *
     * @param lost the nodes that the question loses besides
     * @return empty if there are too many failures to try
     */
    Optional<Stream<ClusterView>> in(
            ClusterView placed, PolicyMembers policy, List<NodeState> lost) {
        List<PodState> members = ManifestAccounts.members(placed, policy.policy());
        List<NewVolume> ofPolicy = copies.volumesOf(members);
        if (ofPolicy.stream()
                .noneMatch(volume ->
                        volume.hosts().isPresent()
                                || volume.kind() == NewClaimVolumes.Kind.TWO_ZONES
                                || volume.kind() == NewClaimVolumes.Kind.UNKNOWN)) {
            return Optional.of(Stream.empty());
        }
        List<String> domains = PlannedCopies.domainKeys(policy);
        int losses =
                ofPolicy.stream().allMatch(volume -> volume.hosts().isEmpty())
                        ? 0
                        : policy.roles().stream()
                                .flatMap(role -> role.role().survive().stream())
                                .mapToInt(goal ->
                                        goal.lose().values().stream()
                                                .mapToInt(Integer::intValue)
                                                .sum())
                                .max()
                                .orElse(1);
        copies.stepLimit().spend(placed.nodeCount());
        List<NodeState> candidates = distinctNodes(placed, policy, placed.nodes(), losses, _ -> "");
        if (Math.pow(candidates.size(), losses) > MAX_CHOICES) {
            return Optional.empty();
        }
        Stream<List<NodeState>> failures = Stream.of(List.of());
        for (int i = 0; i < losses; i++) {
            failures =
                    failures.flatMap(some ->
                            candidates.stream()
                                    .map(node ->
                                            Stream.concat(some.stream(), Stream.of(node))
                                                    .toList()));
        }
        Set<String> gone = lost.stream().map(NodeState::name).collect(Collectors.toSet());
        List<Boolean> ways =
                ofPolicy.stream()
                                .filter(volume ->
                                        volume.needsPodNear()
                                                || isLocalByRule(placed, policy, volume.pod()))
                                .collect(
                                        Collectors.groupingBy(
                                                volume -> volume.pod().name(),
                                                Collectors.counting()))
                                .values()
                                .stream()
                                .anyMatch(count -> count > 1)
                        ? List.of(false, true)
                        : List.of(false);
        // Each zone may get the second copy of the regional disks.
        Set<String> zones =
                ofPolicy.stream()
                                .anyMatch(volume -> volume.kind() == NewClaimVolumes.Kind.TWO_ZONES)
                        ? WhatIf.valuesOf(placed, Domain.ZONE.name())
                        : Set.of("");
        return Optional.of(
                failures.flatMap(failure ->
                        ways.stream()
                                .flatMap(apart ->
                                        zones.stream()
                                                .map(zone ->
                                                        packed(
                                                                placed,
                                                                ofPolicy,
                                                                node ->
                                                                        distance(
                                                                                node, gone, failure,
                                                                                domains),
                                                                apart,
                                                                zone)))));
    }

    private static boolean isLocalByRule(ClusterView view, PolicyMembers policy, PodState pod) {
        return PodLocality.isRequired(view, pod)
                || policy.rolesOf(pod).stream()
                        .anyMatch(role ->
                                policy.roles().get(role).role().dataLocality().mode()
                                        == DataLocality.Mode.Required);
    }

    /**
     * Returns at most {@code each} of the nodes that are alike for a policy: in their domains,
     * their members and the copies that they have or can take.
     *
     * @param further returns what else tells nodes apart
     */
    List<NodeState> distinctNodes(
            ClusterView view,
            PolicyMembers policy,
            List<NodeState> nodes,
            int each,
            Function<NodeState, Object> further) {
        List<PodState> members = ManifestAccounts.members(view, policy.policy());
        List<NewVolume> ofPolicy = copies.volumesOf(members);
        List<String> domains = PlannedCopies.domainKeys(policy);
        Map<String, List<String>> contents = new HashMap<>();
        for (PodState pod : members) {
            pod.node()
                    .ifPresent(node ->
                            contents.computeIfAbsent(node, _ -> new ArrayList<>())
                                    .add(pod.simulated() ? pod.owner().toString() : pod.name()));
            DataVolume.allOf(view, pod)
                    .forEach(data ->
                            data.listedOn(view)
                                    .forEach(id ->
                                            contents.computeIfAbsent(
                                                            requireNonNull(view.node(id)).name(),
                                                            _ -> new ArrayList<>())
                                                    .add(data.mount().claim())));
        }
        Set<CopyHosts> hosts = Collections.newSetFromMap(new IdentityHashMap<>());
        ofPolicy.forEach(volume ->
                volume.hosts()
                        .filter(hosts::add)
                        .ifPresent(its ->
                                its.possible()
                                        .forEach(node ->
                                                contents.computeIfAbsent(
                                                                node.name(), _ -> new ArrayList<>())
                                                        .add(volume.claim().key()))));
        Map<List<Object>, Integer> seen = new HashMap<>();
        return nodes.stream()
                .filter(node ->
                        seen.merge(
                                        List.of(
                                                domains.stream()
                                                        .map(key ->
                                                                node.labels().getOrDefault(key, ""))
                                                        .toList(),
                                                contents.getOrDefault(node.name(), List.of()),
                                                further.apply(node)),
                                        1,
                                        Integer::sum)
                                <= each)
                .toList();
    }

    /**
     * Ranks the nodes that are lost first, then those of a failure, then those that share its
     * domains.
     */
    private static double distance(
            NodeState node, Set<String> gone, List<NodeState> failure, List<String> domains) {
        double distance = gone.contains(node.name()) ? 0 : 4;
        double weight = 1;
        boolean fails = false;
        for (NodeState lost : failure) {
            fails |= lost.name().equals(node.name());
            weight /= domains.size() + 1;
            for (String key : domains) {
                distance +=
                        Objects.equals(node.labels().get(key), lost.labels().get(key)) ? 0 : weight;
            }
        }
        return fails ? distance : distance + 2;
    }

    /**
     * Binds volumes with their copies as close to a failure as the storage system allows.
     *
     * @param distance ranks the nodes; the lowest gets a copy first
     * @param apart whether the volumes of one pod avoid each other. The pod then finds few nodes
     *     with all of them
     * @param zone gets the second copy of each regional disk
     */
    private ClusterView packed(
            ClusterView placed,
            List<NewVolume> ofPolicy,
            ToDoubleFunction<NodeState> distance,
            boolean apart,
            String zone) {
        IdentityHashMap<CopyHosts, List<NodeState>> sorted = new IdentityHashMap<>();
        ClusterView after = placed;
        for (NewVolume volume : ofPolicy) {
            Set<String> avoided = apart ? PlannedCopies.copiesOf(after, volume.pod()) : Set.of();
            after =
                    volume.boundIn(
                            after,
                            copies.stepLimit(),
                            false,
                            Comparator.comparing(other -> !other.equals(zone)),
                            (hosts, home) ->
                                    last(
                                            avoided,
                                            home,
                                            sorted.computeIfAbsent(
                                                    hosts, _ -> worstOrder(hosts, distance))));
        }
        return after;
    }

    /** Moves some nodes to the end of an order, but not the pod's own. */
    private static List<NodeState> last(Set<String> names, NodeState home, List<NodeState> order) {
        return names.isEmpty()
                ? order
                : order.stream()
                        .sorted(
                                Comparator.comparing(node ->
                                        names.contains(node.name())
                                                && !node.name().equals(home.name())))
                        .toList();
    }

    /** A host whose room is not certain takes a copy only if it is the first to fail. */
    private static List<NodeState> worstOrder(
            CopyHosts hosts, ToDoubleFunction<NodeState> distance) {
        Map<Double, List<NodeState>> ranked =
                hosts.certain().stream()
                        .collect(
                                Collectors.groupingBy(
                                        distance::applyAsDouble,
                                        TreeMap::new,
                                        Collectors.toList()));
        return Stream.concat(
                        hosts.possible().stream()
                                .min(Comparator.comparingDouble(distance))
                                .stream(),
                        ranked.values().stream().flatMap(List::stream))
                .toList();
    }
}
