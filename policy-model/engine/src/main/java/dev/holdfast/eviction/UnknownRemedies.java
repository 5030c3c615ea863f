package dev.holdfast.eviction;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.FactRemedy;
import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.ClaimOwner;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.MemberHistory;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.replica.StoredAnnotation;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copies.Listed;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Topology;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.storage.VolumeRetention;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the advice for an answer that is unknown: which missing fact to supply, and how. For
 * example, it advises to label a node with its zone, to add the storage system's objects to a dump,
 * or to write a policy.
 */
public final class UnknownRemedies {
    /** The advice for a database without a policy. */
    public static final Remedy WRITE_POLICY =
            new Remedy.InWords(
                    "write a policy for the database; holdfast init prints one for those that it knows");

    private UnknownRemedies() {}

    /** Returns the advice for a pod that is a member of no policy. */
    public static Remedy ofPolicy(ClusterView view, PodState pod) {
        if (!PolicyMembers.counts(pod)) {
            return new Remedy.InWords(
                    "a finished pod or one of a Job is no member; evict it if it holds no data");
        }
        List<PolicyMembers> selecting = view.policiesOf(pod);
        if (!selecting.isEmpty()) {
            return new PolicyRemedy.Edit(
                    "if the pod holds data, give it a role in policy "
                            + selecting.getFirst().policy().key());
        }
        return !view.hasPolicies(pod.namespace())
                ? WRITE_POLICY
                : new Remedy.InWords(
                        "if the pod holds data, write a policy for it, or make the selector of one match its labels");
    }

    /**
     * Returns the advice for a member whose replica group cannot be told from its labels,
     * annotation or name.
     */
    static Remedy ofGroup(Replication replication, PodState pod) {
        return switch (replication.sharing()) {
            case Labels ->
                    new FactRemedy.LabelPod(
                            pod.namespace(),
                            pod.name(),
                            replication.labels().stream()
                                    .filter(key -> !pod.labels().containsKey(key))
                                    .toList());
            case Annotation ->
                    new Remedy.InWords(
                            "list the groups of %s in its annotation %s"
                                    .formatted(pod.name(), replication.annotation().orElse("")));
            case Pattern, All, Any ->
                    new PolicyRemedy.Edit("make replication.pattern match the name " + pod.name());
        };
    }

    /**
     * Returns the advice for members of one policy: about their volumes, the labels of their nodes,
     * and the members that are down.
     */
    public static List<Remedy> of(
            ClusterView view, PolicyMembers policy, Collection<PodState> members) {
        return of(view, policy, members, _ -> false);
    }

    /**
     * Returns the advice for members of one role. A drain ignores some failure domains that no node
     * has, and those get no advice.
     */
    public static List<Remedy> of(RoleContext context, Collection<PodState> members) {
        return of(context.view(), context.policy(), members, context::leavesOut);
    }

    /**
     * Collects the advice.
     *
     * @param leftOut tests the position of a failure domain whose goals were not judged
     */
    private static List<Remedy> of(
            ClusterView view,
            PolicyMembers policy,
            Collection<PodState> members,
            IntPredicate leftOut) {
        List<Remedy> remedies = new ArrayList<>(ofVolumes(view, policy, members));
        members.stream()
                .flatMap(pod -> nodesOf(view, pod))
                .flatMap(node -> missingLabel(view, policy, node).stream())
                .findFirst()
                .ifPresent(remedies::add);
        unlabelled(view.topology(policy.policy()), policy, leftOut).ifPresent(remedies::add);
        Optional<Remedy.OnlyClaims> scaledAway =
                onlyClaims(
                                view,
                                members.stream()
                                        .filter(pod ->
                                                view.pod(pod.namespace(), pod.name()) == null)
                                        .toList())
                        .filter(Remedy.OnlyClaims::scaledAway);
        List<String> neverBack = scaledAway.map(Remedy.OnlyClaims::members).orElse(List.of());
        List<String> down =
                members.stream()
                        .filter(pod -> !neverBack.contains(pod.name()))
                        .filter(pod -> pod.node().isEmpty() || (remedies.isEmpty() && !pod.ready()))
                        .map(PodState::name)
                        .toList();
        if (!down.isEmpty()) {
            remedies.add(new Remedy.WaitForMembers(down));
        }
        scaledAway.ifPresent(remedies::add);
        return remedies;
    }

    /**
     * Advises about members of which only a claim is left, since no controller may ever create
     * their pods.
     *
     * @param missing members that have no pod
     */
    public static Optional<Remedy.OnlyClaims> onlyClaims(ClusterView view, List<PodState> missing) {
        List<PodState> pods = missing.stream().filter(pod -> pod.owner().isEmpty()).toList();
        List<ClaimState> claims =
                pods.stream()
                        .flatMap(pod ->
                                MemberHistory.of(view, pod.namespace(), pod.name())
                                        .claims()
                                        .stream())
                        .toList();
        if (claims.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Remedy.OnlyClaims(
                        pods.stream().map(PodState::name).sorted().toList(),
                        claims.stream().map(ClaimState::name).sorted().toList(),
                        claims.stream()
                                .allMatch(claim ->
                                        ClaimOwner.of(view, claim.namespace(), claim.name())
                                                .isPresent())));
    }

    /** Advises about a failure domain that the policy names, and whose label no node has. */
    private static Optional<Remedy> unlabelled(
            Topology topology, PolicyMembers policy, IntPredicate leftOut) {
        return IntStream.range(0, topology.labelled())
                .filter(topology::isUnlabelled)
                .filter(at ->
                        isAskedFor(policy, topology.domains().get(at).name(), leftOut.test(at)))
                .mapToObj(topology.domains()::get)
                .findFirst()
                .map(domain ->
                        new PolicyRemedy.Edit(
                                "label all nodes with %s, or take %s out of the policy"
                                        .formatted(domain.key(), domain.name())));
    }

    private static boolean isAskedFor(PolicyMembers policy, String name, boolean leftOut) {
        return policy.policy().spec().roles().stream()
                .anyMatch(role ->
                        (role.hasGoalAbout(name) && !leftOut)
                                || role.replication()
                                        .rack()
                                        .filter(rack -> rack.domain().equals(name))
                                        .isPresent());
    }

    /**
     * Returns the advice about the members' volumes, at most one piece of each kind. Once the user
     * has followed it, asking again names the next claim.
     */
    public static List<Remedy> ofVolumes(
            ClusterView view, PolicyMembers policy, Collection<PodState> members) {
        Map<Class<?>, Remedy> remedies = new LinkedHashMap<>();
        for (PodState pod : members) {
            ofVolumes(view, policy, pod)
                    .ifPresent(remedy -> remedies.putIfAbsent(remedy.getClass(), remedy));
        }
        return List.copyOf(remedies.values());
    }

    /** Returns the advice for the first volume of a member whose place or state is unknown. */
    private static Optional<Remedy> ofVolumes(
            ClusterView view, PolicyMembers policy, PodState pod) {
        List<Integer> roles = policy.rolesOf(pod);
        // A member without a node and without claims is one that is expected, and has no pod yet.
        if (roles.isEmpty() || (pod.node().isEmpty() && pod.claims().isEmpty())) {
            return Optional.empty();
        }
        Role role = policy.roles().get(roles.getFirst()).role();
        if (role.volume().isAlwaysAvailable()) {
            return Optional.empty();
        }
        List<DataVolume> volumes = DataVolume.of(view, role, pod);
        if (volumes.isEmpty() && !role.volume().claims().isEmpty()) {
            return Optional.of(
                    new PolicyRemedy.Edit("name a volume of " + pod.name() + " in volume.claims"));
        }
        for (DataVolume data : volumes) {
            @Nullable VolumeState volume = data.volume();
            if (volume == null && data.unknownCause() != null) {
                return Optional.of(new FactRemedy.ReadClaim(pod.namespace(), data.mount().claim()));
            }
            // This storage system keeps its copies on nodes, so the only way out is to read them.
            // Advising the annotation holdfast.dev/stored=outside would lead to a false yes.
            if (volume != null
                    && volume.copies() instanceof Copies.Unknown unknown
                    && unknown.silent()) {
                return Optional.of(readStorage(view, volume));
            }
            @Nullable StoredAnnotation where = data.annotation();
            if (where != null && data.unknownCause() != null) {
                return Optional.of(new FactRemedy.DescribeStorage(where.kind(), where.name()));
            }
            if (volume != null && hasCopyOfUnknownState(volume)) {
                return Optional.of(new Remedy.WaitForCopies(List.of(pod.name())));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the advice for a volume whose storage system keeps copies on nodes, and does not say
     * on which.
     */
    public static Remedy readStorage(ClusterView view, VolumeState volume) {
        if (volume.retention() == VolumeRetention.NOT_IN_STORAGE) {
            @Nullable String claim = view.claimOf(volume.name());
            return new Remedy.InWords(
                    "the storage system does not list volume %s. If the volume was deleted there, delete %sthe PersistentVolume; otherwise add its objects to the dump"
                            .formatted(
                                    volume.name(),
                                    claim == null ? "" : "the PVC " + claim + " and "));
        }
        return new Remedy.InWords(
                "let Holdfast read the storage system of volume %s: add its objects to the dump, or name and check its server"
                        .formatted(volume.name()));
    }

    private static boolean hasCopyOfUnknownState(VolumeState volume) {
        return volume.copies() instanceof Listed listed
                && listed.copies().stream().anyMatch(copy -> copy.state() == Copy.State.Unknown);
    }

    /** Where a member runs, and where its volumes have copies. */
    private static Stream<NodeState> nodesOf(ClusterView view, PodState pod) {
        IntStream copies =
                DataVolume.allOf(view, pod).stream().flatMapToInt(data -> data.listedOn(view));
        return Stream.concat(pod.node().map(view::node).stream(), copies.mapToObj(view::node))
                .filter(Objects::nonNull);
    }

    private static Optional<Remedy> missingLabel(
            ClusterView view, PolicyMembers policy, NodeState node) {
        return view.topology(policy.policy())
                .missingLabel(node)
                .map(key -> new FactRemedy.LabelNode(node.name(), key));
    }

    /**
     * Names a role for the advice to edit its policy. A policy without a generation is not stored,
     * so it has no name that kubectl knows.
     */
    public static Remedy.PolicyRole role(PolicyMembers members, int index) {
        DataPlacementPolicy policy = members.policy();
        return new Remedy.PolicyRole(
                policy.namespace(),
                policy.generation() > 0 ? Optional.of(policy.name()) : Optional.empty(),
                index);
    }
}
