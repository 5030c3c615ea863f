package dev.holdfast.dryrun.plan;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.Domain;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodResources;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.VolumeLayout;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the new volumes of placed pods the copies of their StorageClass. Nobody knows which nodes a
 * storage system will choose. So a plan judges the {@link #best} choice, and calls a goal unknown
 * that fails in one of the {@link #worst}. For one thread.
 */
final class PlannedCopies {
    /** Limits the choices that are tried for one policy. */
    private static final int MAX_CHOICES = 2_000;

    private final List<NewVolume> volumes = new ArrayList<>();

    /** An unbound claim and its first pod. Only a replicated volume has hosts. */
    private record NewVolume(
            PodState pod,
            ClaimState claim,
            StorageClassState made,
            NewClaimVolumes.Kind kind,
            Optional<CopyHosts> hosts) {
        Optional<NodeState> home(ClusterView view) {
            return Optional.ofNullable(view.pod(pod.namespace(), pod.name()))
                    .flatMap(PodState::node)
                    .map(view::node);
        }
    }

    /**
     * @param view in which the plan's new pods are pending, and no node is lost yet
     */
    PlannedCopies(ClusterView view, List<PodState> pods, NewClaimVolumes classes) {
        Map<ClaimState, PodState> claims = new LinkedHashMap<>();
        Map<String, Long> totals = new HashMap<>();
        for (PodState pod : pods) {
            DataVolume.allOf(view, pod).stream()
                    .filter(DataVolume::unbound)
                    .map(data -> requireNonNull(data.claim()))
                    .filter(claim -> !claim.request().chooses())
                    .forEach(claim -> claims.putIfAbsent(claim, pod));
        }
        claims.keySet()
                .forEach(claim ->
                        classOf(view, claim)
                                .ifPresent(made ->
                                        PodResources.add(
                                                totals,
                                                Map.of(
                                                        made.layout().system(),
                                                        claim.request().size()))));
        Map<List<Object>, CopyHosts> known = new HashMap<>();
        claims.forEach((claim, pod) ->
                classOf(view, claim)
                        .ifPresent(made -> {
                            NewClaimVolumes.Kind kind = classes.kindOf(made);
                            long size = claim.request().size();
                            Optional<CopyHosts> hosts =
                                    kind != NewClaimVolumes.Kind.REPLICATED
                                            ? Optional.empty()
                                            : Optional.of(
                                                    known.computeIfAbsent(
                                                            List.of(made.name(), size),
                                                            _ ->
                                                                    CopyHosts.of(
                                                                            view,
                                                                            made,
                                                                            size,
                                                                            totals.getOrDefault(
                                                                                    made.layout()
                                                                                            .system(),
                                                                                    0L))));
                            volumes.add(new NewVolume(pod, claim, made, kind, hosts));
                        }));
    }

    private static Optional<StorageClassState> classOf(ClusterView view, ClaimState claim) {
        return claim.storageClass().map(view::storageClass);
    }

    /** Reports the volumes for which too few nodes take a copy. */
    void doubtHosts(ClusterView view, PlanObjections objections) {
        for (NewVolume volume : volumes) {
            volume.hosts.ifPresent(
                    hosts -> hosts.doubt(view, volume.pod, volume.claim, objections));
        }
    }

    /**
     * Returns the view in which each volume has a copy beside its pod, and the others far from it
     * and from the nodes that are to be lost.
     */
    ClusterView best(ClusterView placed, List<NodeState> lost) {
        ClusterView after = placed;
        for (NewVolume volume : volumes) {
            after =
                    bound(
                            after,
                            volume,
                            true,
                            (hosts, home) -> spreadOut(hosts.possible(), home, lost));
        }
        return after;
    }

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

    /**
     * Returns one view for each failure that a policy's goals name, with as many copies inside that
     * failure as the storage system allows. The stream is empty if nothing depends on a choice.
     *
     * @param lost the nodes that the question loses besides
     * @return empty if there are too many failures to try
     */
    Optional<Stream<ClusterView>> worst(
            ClusterView placed, PolicyMembers policy, List<NodeState> lost) {
        List<PodState> members = ManifestAccounts.members(placed, policy.policy());
        List<NewVolume> own = volumesOf(members);
        if (own.stream()
                .noneMatch(volume ->
                        volume.hosts.isPresent()
                                || volume.kind == NewClaimVolumes.Kind.WITH_POD_OR_ZONAL)) {
            return Optional.of(Stream.empty());
        }
        List<String> domains = domainKeys(policy);
        int losses =
                own.stream().allMatch(volume -> volume.hosts.isEmpty())
                        ? 0
                        : policy.roles().stream()
                                .flatMap(role -> role.role().survive().stream())
                                .mapToInt(goal ->
                                        goal.lose().values().stream()
                                                .mapToInt(Integer::intValue)
                                                .sum())
                                .max()
                                .orElse(1);
        List<NodeState> candidates = distinctNodes(placed, policy, placed.nodes(), losses);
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
        return Optional.of(
                failures.map(failure ->
                        packed(
                                placed,
                                own,
                                Comparator.comparing(
                                                (NodeState node) -> !gone.contains(node.name()))
                                        .thenComparing(nearestTo(failure, domains)))));
    }

    private List<NewVolume> volumesOf(List<PodState> pods) {
        Set<String> keys =
                pods.stream()
                        .flatMap(pod ->
                                pod.claims().stream()
                                        .map(mount -> pod.namespace() + "/" + mount.claim()))
                        .collect(Collectors.toSet());
        return volumes.stream().filter(volume -> keys.contains(volume.claim.key())).toList();
    }

    private static List<String> domainKeys(PolicyMembers policy) {
        return policy.policy().spec().domains().stream()
                .map(Domain::key)
                .filter(key -> !key.equals(Domain.NODE.key()))
                .toList();
    }

    /** Whether the plan has a new volume whose copies a storage system places. */
    boolean hasChoices() {
        return volumes.stream().anyMatch(volume -> volume.hosts.isPresent());
    }

    /**
     * Returns at most {@code each} of the nodes that are alike for a policy: in their domains,
     * their members and the copies that they have or can take.
     */
    List<NodeState> distinctNodes(
            ClusterView view, PolicyMembers policy, List<NodeState> nodes, int each) {
        List<PodState> members = ManifestAccounts.members(view, policy.policy());
        List<NewVolume> own = volumesOf(members);
        List<String> domains = domainKeys(policy);
        Map<String, List<String>> contents = new HashMap<>();
        for (PodState pod : members) {
            pod.node()
                    .ifPresent(node ->
                            contents.computeIfAbsent(node, _ -> new ArrayList<>())
                                    .add(pod.supposed() ? pod.owner().toString() : pod.name()));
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
        own.forEach(volume ->
                volume.hosts
                        .filter(hosts::add)
                        .ifPresent(its ->
                                its.possible()
                                        .forEach(node ->
                                                contents.computeIfAbsent(
                                                                node.name(), _ -> new ArrayList<>())
                                                        .add(volume.claim.key()))));
        Map<List<Object>, Integer> seen = new HashMap<>();
        return nodes.stream()
                .filter(node ->
                        seen.merge(
                                        List.of(
                                                domains.stream()
                                                        .map(key ->
                                                                node.labels().getOrDefault(key, ""))
                                                        .toList(),
                                                contents.getOrDefault(node.name(), List.of())),
                                        1,
                                        Integer::sum)
                                <= each)
                .toList();
    }

    private static Comparator<NodeState> nearestTo(List<NodeState> failure, List<String> domains) {
        Comparator<NodeState> order =
                Comparator.comparing(node ->
                        failure.stream().noneMatch(lost -> lost.name().equals(node.name())));
        for (NodeState lost : failure) {
            order = order.thenComparingLong(node -> -CopyHosts.shared(domains, node, lost));
        }
        return order;
    }

    private static ClusterView packed(
            ClusterView placed, List<NewVolume> own, Comparator<NodeState> order) {
        IdentityHashMap<CopyHosts, List<NodeState>> sorted = new IdentityHashMap<>();
        ClusterView after = placed;
        for (NewVolume volume : own) {
            after =
                    bound(
                            after,
                            volume,
                            false,
                            (hosts, _) ->
                                    sorted.computeIfAbsent(hosts, _ -> worstOrder(hosts, order)));
        }
        return after;
    }

    /** A host whose room is not certain takes a copy only if it is the first to fail. */
    private static List<NodeState> worstOrder(CopyHosts hosts, Comparator<NodeState> order) {
        return Stream.concat(
                        hosts.possible().stream().min(order).stream(),
                        hosts.certain().stream().sorted(order))
                .toList();
    }

    private static ClusterView bound(
            ClusterView view,
            NewVolume volume,
            boolean atBest,
            BiFunction<CopyHosts, NodeState, List<NodeState>> order) {
        @Nullable NodeState home = volume.home(view).orElse(null);
        if (home == null) {
            return view;
        }
        if (volume.hosts.isPresent()) {
            CopyHosts hosts = volume.hosts.get();
            Copies.Listed copies = hosts.choose(order.apply(hosts, home), home);
            NodeAffinity affinity =
                    hosts.layout().traits().contains(VolumeLayout.Trait.ONLY_BESIDE_COPY)
                            ? new NodeAffinity(
                                    copies.withData()
                                            .flatMap(node ->
                                                    NodeAffinity.only(node).terms().stream())
                                            .toList())
                            : volume.made.affinity();
            Copies expected =
                    copies.withData().count() < hosts.needed(view)
                            ? new Copies.Unknown("too few nodes take a copy")
                            : copies;
            return NewClaimVolumes.bound(
                    view,
                    volume.claim,
                    VolumeState.planned(volume.claim, volume.made, affinity, expected));
        }
        @Nullable String zone = home.labels().get(Domain.ZONE.key());
        boolean zonal =
                volume.kind == NewClaimVolumes.Kind.ZONAL
                        || (atBest && volume.kind == NewClaimVolumes.Kind.WITH_POD_OR_ZONAL);
        return zone == null || !zonal
                ? view
                : NewClaimVolumes.bound(
                        view,
                        volume.claim,
                        VolumeState.planned(
                                volume.claim,
                                volume.made,
                                NodeAffinity.of(Map.of(Domain.ZONE.key(), zone), List.of()),
                                new Copies.FromAffinity()));
    }
}
