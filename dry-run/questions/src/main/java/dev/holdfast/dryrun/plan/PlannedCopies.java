package dev.holdfast.dryrun.plan;

import static java.util.Objects.requireNonNull;

import dev.holdfast.fit.ClassFault;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.Domain;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.view.AccessModes;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.VolumeLayout;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.VolumeState.Copies;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Predicts where the copies of a plan's new volumes will be. A new Longhorn volume with two
 * replicas may get them in two zones or in one, and nobody knows in advance.
 *
 * <p>So a plan judges its goals with the {@link #best} choice that the StorageClass allows. A goal
 * that holds there, but fails in one of the {@link #worst} choices, is unknown. Not thread-safe.
 */
final class PlannedCopies {
    /** Limits the choices that are tried for one policy. */
    private static final int MAX_CHOICES = 2_000;

    private final StepLimit stepLimit;

    /** The new volumes, by the {@code namespace/name} of their claims. */
    private final Map<String, NewVolume> volumes = new LinkedHashMap<>();

    /** The unbound claims without a StorageClass. Their volumes may be anywhere. */
    private final Map<String, ClaimState> choosing = new HashMap<>();

    private final ZonalDisks zonalDisks;

    private final Set<String> placedByChance = new HashSet<>();

    /**
     * An unbound claim and its first pod. Only a replicated volume has hosts.
     *
     * @param unknown why its copies may be anywhere else
     */
    private record NewVolume(
            PodState pod,
            ClaimState claim,
            StorageClassState storageClass,
            NewClaimVolumes.Kind kind,
            Optional<String> unknown,
            Optional<NewVolumeChecks> checks) {
        Optional<CopyHosts> hosts() {
            return checks.filter(_ -> unknown.isEmpty()).map(NewVolumeChecks::hosts);
        }

        boolean needsPodNear() {
            return hosts().filter(its -> its.layout().has(VolumeLayout.Trait.ONLY_BESIDE_COPY))
                    .isPresent();
        }

        Optional<NodeState> home(ClusterView view) {
            return Optional.ofNullable(view.pod(pod.namespace(), pod.name()))
                    .flatMap(PodState::node)
                    .map(view::node);
        }
    }

    /**
     * @param view the cluster in which the plan's new pods are Pending, and no node is lost yet
     */
    PlannedCopies(
            ClusterView view, List<PodState> pods, NewClaimVolumes classes, StepLimit stepLimit) {
        this.stepLimit = stepLimit;
        Map<ClaimState, PodState> claims = new LinkedHashMap<>();
        pods.forEach(pod -> newClaims(view, pod).forEach(claim -> claims.putIfAbsent(claim, pod)));
        pods.stream()
                .flatMap(pod -> DataVolume.allOf(view, pod).stream())
                .filter(DataVolume::unbound)
                .map(data -> requireNonNull(data.claim()))
                .filter(claim -> claim.request().withoutClass())
                .forEach(claim -> choosing.put(claim.key(), claim));
        Map<String, StorageRoom.Demand> demands = demands(view, claims.keySet());
        Map<List<Object>, NewVolumeChecks> known = new HashMap<>();
        claims.forEach((claim, pod) -> {
            StorageClassState storageClass = classOf(view, claim);
            NewClaimVolumes.Kind kind = classes.kindOf(storageClass);
            long size = claim.request().size();
            Optional<NewVolumeChecks> checks =
                    kind != NewClaimVolumes.Kind.REPLICATED
                            ? Optional.empty()
                            : Optional.of(
                                    known.computeIfAbsent(
                                            List.of(storageClass.name(), size),
                                            _ -> {
                                                stepLimit.spend(
                                                        view.nodeCount()
                                                                * (10L
                                                                        + storageClass
                                                                                .layout()
                                                                                .copies()
                                                                        + StepLimit.sizeOf(
                                                                                storageClass
                                                                                        .affinity())));
                                                return new NewVolumeChecks(
                                                        view,
                                                        storageClass,
                                                        size,
                                                        requireNonNull(
                                                                demands.get(
                                                                        storageClass
                                                                                .layout()
                                                                                .system())));
                                            }));
            volumes.put(
                    claim.key(),
                    new NewVolume(
                            pod,
                            claim,
                            storageClass,
                            kind,
                            classes.unknownOf(storageClass)
                                    .or(() -> ofClone(claim, storageClass))
                                    .or(() -> ofFileServer(claim, storageClass, checks)),
                            checks));
        });
        Map<PodState, StorageClassState> early = new LinkedHashMap<>();
        volumes.values().stream()
                .filter(volume ->
                        volume.kind == NewClaimVolumes.Kind.ZONAL
                                && volume.storageClass.immediate())
                .forEach(volume -> early.put(volume.pod, volume.storageClass));
        this.zonalDisks = new ZonalDisks(view, early, stepLimit);
    }

    /** Whether a pod gets a node in whichever zone its disk is made. */
    boolean fitsInAnyZone(PodState pod) {
        return zonalDisks.fitsInAnyZone(pod);
    }

    /** The selector changes nothing if the file server can run beside any copy. */
    private static Optional<String> ofFileServer(
            ClaimState claim, StorageClassState storageClass, Optional<NewVolumeChecks> checks) {
        VolumeLayout layout = storageClass.layout();
        return Optional.of(
                        "StorageClass %s has a shareManagerNodeSelector, so few nodes may be able to serve PVC %s"
                                .formatted(storageClass.name(), claim.key()))
                .filter(_ ->
                        !layout.places().serverLabels().isEmpty()
                                && checks.filter(NewVolumeChecks::allHostsCanServe).isEmpty()
                                && (claim.access() == AccessModes.MANY_NODES
                                        || layout.has(VolumeLayout.Trait.SHARED)));
    }

    /** Most systems make a clone where the copies of its source are. */
    private static Optional<String> ofClone(ClaimState claim, StorageClassState storageClass) {
        String system = storageClass.layout().system();
        return Optional.of(
                        "PVC %s has a dataSource, so %s may give it the copies of its source"
                                .formatted(claim.key(), system))
                .filter(_ ->
                        claim.request().cloned()
                                && !system.isEmpty()
                                && !storageClass.layout().has(VolumeLayout.Trait.PLACES_CLONES));
    }

    /** Returns the claims of a pod for which a class of the view is to make a volume. */
    private static Stream<ClaimState> newClaims(ClusterView view, PodState pod) {
        return DataVolume.allOf(view, pod).stream()
                .filter(DataVolume::unbound)
                .map(data -> requireNonNull(data.claim()))
                .filter(claim ->
                        !claim.request().chooses()
                                && claim.storageClass().map(view::storageClass).isPresent());
    }

    private static StorageClassState classOf(ClusterView view, ClaimState claim) {
        return claim.storageClass().map(view::storageClass).orElseThrow();
    }

    /** Sums the sizes of the new claims for each storage system. */
    private static Map<String, StorageRoom.Demand> demands(
            ClusterView view, Set<ClaimState> claims) {
        Map<String, StorageRoom.Demand> demands = new HashMap<>();
        claims.stream()
                .collect(Collectors.groupingBy(claim -> classOf(view, claim).layout().system()))
                .forEach((system, ofPolicy) ->
                        demands.put(
                                system,
                                new StorageRoom.Demand(
                                        (long)
                                                ofPolicy.stream()
                                                        .mapToDouble(
                                                                claim -> claim.request().size())
                                                        .sum(),
                                        ofPolicy.stream()
                                                        .map(ClaimState::storageClass)
                                                        .distinct()
                                                        .count()
                                                == 1)));
        return demands;
    }

    /**
     * Returns why pods get no volume, by their keys. The doubts about the other volumes go to the
     * objections.
     */
    Map<String, ClassFault> faults(
            ClusterView view, List<PodState> pods, PlanObjections objections) {
        Map<String, ClassFault> faults = new HashMap<>();
        for (PodState pod : pods) {
            for (NewVolume volume : volumesOf(List.of(pod))) {
                stepLimit.countNodeTests(view, pod, view.nodeCount());
                stepLimit.spend(
                        view.nodeCount() * StepLimit.sizeOf(volume.storageClass.affinity()));
                ClassFault.ofNamedNode(pod, volume.storageClass)
                        .or(() -> ClassFault.of(view, volume.claim, volume.storageClass))
                        .or(() ->
                                volume.checks.flatMap(
                                        checks -> checks.fault(pod, volume.unknown.isEmpty())))
                        .ifPresentOrElse(
                                fault ->
                                        faults.merge(
                                                pod.key(),
                                                fault,
                                                (one, other) -> one.certain() ? one : other),
                                () ->
                                        volume.checks
                                                .filter(_ -> volume.unknown.isEmpty())
                                                .ifPresent(
                                                        checks -> checks.doubt(pod, objections)));
            }
        }
        return faults;
    }

    /** Returns the hosts of a new claim's copies; empty unless a storage system places them. */
    Optional<CopyHosts> hostsOf(ClaimState claim) {
        return Optional.ofNullable(volumes.get(claim.key())).flatMap(NewVolume::hosts);
    }

    /** Notes that the members of a policy go where their copies are made, which nobody knows. */
    void willDecideNodesOf(String policy) {
        placedByChance.add(policy);
    }

    boolean decidesNodesOf(String policy) {
        return placedByChance.contains(policy);
    }

    /**
     * Returns the view in which each volume has a copy beside its pod, and the others far from it
     * and from the nodes that are to be lost.
     */
    ClusterView best(ClusterView placed, List<NodeState> lost) {
        return best(placed, volumes.values(), lost);
    }

    /** Returns the view with the best places for the new copies of one policy's volumes. */
    ClusterView best(ClusterView placed, PolicyMembers policy, List<NodeState> lost) {
        return best(placed, volumesOf(ManifestAccounts.members(placed, policy.policy())), lost);
    }

    private ClusterView best(ClusterView placed, Collection<NewVolume> some, List<NodeState> lost) {
        ClusterView after = placed;
        for (ClaimState claim : choosing.values()) {
            after = NewClaimVolumes.bound(after, claim, VolumeState.unchosen(claim));
        }
        Map<String, Map<String, Set<String>>> byPolicy = new HashMap<>();
        for (NewVolume volume : some) {
            Map<String, Set<String>> users =
                    volume.hosts().isEmpty()
                            ? new HashMap<>()
                            : usersOfNodes(placed, volume.pod, byPolicy);
            after =
                    bound(
                            after,
                            volume,
                            true,
                            (hosts, home) ->
                                    spreadOut(
                                            leastUsed(hosts.possible(), home, volume.pod, users),
                                            home,
                                            lost));
            copiesOf(after, volume.pod)
                    .forEach(node ->
                            users.computeIfAbsent(node, _ -> new HashSet<>())
                                    .add(volume.pod.name()));
        }
        return after;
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
                        Set<String> copies = copiesOf(view, member);
                        (copies.isEmpty() ? member.node().stream() : copies.stream())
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

    /** Returns whether nothing tells where the volume of a new claim will be. */
    boolean isUnknown(ClaimState claim) {
        @Nullable NewVolume volume = volumes.get(claim.key());
        return volume != null && volume.kind == NewClaimVolumes.Kind.UNKNOWN;
    }

    /**
     * Returns a StorageClass of a policy's new volumes of which nothing tells where it keeps them.
     */
    Optional<StorageClassState> unknownClassOf(ClusterView view, PolicyMembers policy) {
        return volumesOf(ManifestAccounts.members(view, policy.policy())).stream()
                .filter(volume -> volume.kind == NewClaimVolumes.Kind.UNKNOWN)
                .map(NewVolume::storageClass)
                .findFirst();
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
        List<NewVolume> ofPolicy = volumesOf(members);
        if (ofPolicy.stream()
                .noneMatch(volume ->
                        volume.hosts().isPresent()
                                || volume.kind == NewClaimVolumes.Kind.UNKNOWN)) {
            return Optional.of(Stream.empty());
        }
        List<String> domains = domainKeys(policy);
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
        stepLimit.spend(placed.nodeCount());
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
        List<Boolean> ways =
                ofPolicy.stream()
                                .filter(volume ->
                                        volume.needsPodNear()
                                                || isLocalByRule(placed, policy, volume.pod))
                                .collect(
                                        Collectors.groupingBy(
                                                volume -> volume.pod.name(), Collectors.counting()))
                                .values()
                                .stream()
                                .anyMatch(count -> count > 1)
                        ? List.of(false, true)
                        : List.of(false);
        return Optional.of(
                failures.flatMap(failure ->
                        ways.stream()
                                .map(apart ->
                                        packed(
                                                placed,
                                                ofPolicy,
                                                node -> distance(node, gone, failure, domains),
                                                apart))));
    }

    private static boolean isLocalByRule(ClusterView view, PolicyMembers policy, PodState pod) {
        return PodLocality.isRequired(view, pod)
                || policy.rolesOf(pod).stream()
                        .anyMatch(role ->
                                policy.roles().get(role).role().dataLocality().mode()
                                        == DataLocality.Mode.Required);
    }

    private List<NewVolume> volumesOf(List<PodState> pods) {
        return pods.stream()
                .flatMap(pod ->
                        pod.claims().stream().map(mount -> pod.namespace() + "/" + mount.claim()))
                .sorted()
                .distinct()
                .flatMap(key -> Stream.ofNullable(volumes.get(key)))
                .toList();
    }

    static List<String> domainKeys(PolicyMembers policy) {
        return policy.policy().spec().domains().stream()
                .map(Domain::key)
                .filter(key -> !key.equals(Domain.NODE.key()))
                .toList();
    }

    /** Whether the plan has a new volume whose copies a storage system places. */
    boolean hasChoices() {
        return volumes.values().stream().anyMatch(volume -> volume.hosts().isPresent());
    }

    /**
     * Returns at most {@code each} of the nodes that are alike for a policy: in their domains,
     * their members and the copies that they have or can take.
     */
    List<NodeState> distinctNodes(
            ClusterView view, PolicyMembers policy, List<NodeState> nodes, int each) {
        List<PodState> members = ManifestAccounts.members(view, policy.policy());
        List<NewVolume> ofPolicy = volumesOf(members);
        List<String> domains = domainKeys(policy);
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
     */
    private ClusterView packed(
            ClusterView placed,
            List<NewVolume> ofPolicy,
            ToDoubleFunction<NodeState> distance,
            boolean apart) {
        IdentityHashMap<CopyHosts, List<NodeState>> sorted = new IdentityHashMap<>();
        ClusterView after = placed;
        for (NewVolume volume : ofPolicy) {
            Set<String> avoided = apart ? copiesOf(after, volume.pod) : Set.of();
            after =
                    bound(
                            after,
                            volume,
                            false,
                            (hosts, home) ->
                                    last(
                                            avoided,
                                            home,
                                            sorted.computeIfAbsent(
                                                    hosts, _ -> worstOrder(hosts, distance))));
        }
        return after;
    }

    private static Set<String> copiesOf(ClusterView view, PodState pod) {
        return DataVolume.allOf(view, pod).stream()
                .flatMap(data ->
                        data.copies() instanceof Copies.Listed listed
                                ? listed.withData()
                                : Stream.empty())
                .collect(Collectors.toSet());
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

    /**
     * Binds a claim to the volume that its class would provision for the pod's node.
     *
     * @param order returns the candidate nodes for the copies, the first choice first
     */
    private ClusterView bound(
            ClusterView view,
            NewVolume volume,
            boolean atBest,
            BiFunction<CopyHosts, NodeState, List<NodeState>> order) {
        @Nullable NodeState home = volume.home(view).orElse(null);
        if (home == null) {
            return view;
        }
        if (volume.unknown.isPresent()) {
            return NewClaimVolumes.withUnknownCopies(
                    view, volume.claim, volume.storageClass, volume.unknown.get());
        }
        if (volume.hosts().isPresent()) {
            CopyHosts hosts = volume.hosts().get();
            stepLimit.spend(20 + hosts.possible().size() / 4);
            Copies.Listed copies = hosts.choose(order.apply(hosts, home), home, atBest);
            NodeAffinity affinity = hosts.affinity(view, copies, volume.storageClass);
            Copies expected =
                    copies.withData().count() < hosts.needed()
                            ? new Copies.Unknown("too few nodes take a copy")
                            : copies;
            return NewClaimVolumes.bound(
                    view,
                    volume.claim,
                    VolumeState.planned(volume.claim, volume.storageClass, affinity, expected));
        }
        if (atBest && volume.kind == NewClaimVolumes.Kind.UNKNOWN) {
            // At worst the claim stays unbound, which counts as a volume on the pod's node.
            return NewClaimVolumes.bound(
                    view,
                    volume.claim,
                    VolumeState.planned(
                            volume.claim,
                            volume.storageClass,
                            volume.storageClass.affinity(),
                            new Copies.Elsewhere("driver " + volume.storageClass.provisioner())));
        }
        @Nullable String zone = home.labels().get(Domain.ZONE.key());
        return zone == null || volume.kind != NewClaimVolumes.Kind.ZONAL
                ? view
                : NewClaimVolumes.bound(
                        view,
                        volume.claim,
                        VolumeState.planned(
                                volume.claim,
                                volume.storageClass,
                                NodeAffinity.of(Map.of(Domain.ZONE.key(), zone), List.of()),
                                new Copies.FromAffinity()));
    }
}
