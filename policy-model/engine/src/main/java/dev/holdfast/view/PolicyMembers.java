package dev.holdfast.view;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.PolicySpec;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.policy.check.PolicyValidator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A DataPlacementPolicy together with the pods that it selects now. A policy has roles, such as
 * Kafka's brokers and controllers, and a pod with a role is called a member. The view updates this
 * on each pod event.
 *
 * @param roles the members of each role, in the policy's order
 */
public record PolicyMembers(DataPlacementPolicy policy, List<RoleMembers> roles) {
    public PolicyMembers {
        roles = List.copyOf(roles);
    }

    /**
     * Creates a policy without members. A malformed policy is marked as uncertain, so that it never
     * gives a yes.
     */
    static PolicyMembers of(DataPlacementPolicy policy) {
        // Files and presets pass no admission. Nothing is a yes by a policy that makes no sense.
        DataPlacementPolicy judged =
                PolicyValidator.malformed(policy).stream()
                        .findFirst()
                        .map(error -> "the policy has an error: " + error)
                        .map(because -> new Uncertainty(Uncertainty.As.BestCase, because))
                        .map(doubt -> policy.doubted(_ -> true, doubt))
                        .orElse(policy);
        return new PolicyMembers(
                policy, judged.spec().roles().stream().map(RoleMembers::of).toList());
    }

    /** Whether the policy refuses what it does not allow, and does not only warn. */
    public boolean isEnforced() {
        return policy.spec().enforcement() == PolicySpec.Enforcement.Enforce;
    }

    /**
     * Whether the policy is enforced for a pod: the policy and at least one of the pod's roles must
     * be.
     */
    public boolean enforces(PodState pod) {
        return enforcesAny(rolesOf(pod));
    }

    /** Whether one of the roles with these indices is enforced. */
    public boolean enforcesAny(List<Integer> indices) {
        return isEnforced()
                && indices.stream().anyMatch(index -> !roles.get(index).role().onlyWarns());
    }

    /** This policy as if the roles that only warn had no members. */
    PolicyMembers withoutWarningRoles() {
        return new PolicyMembers(
                policy,
                roles.stream()
                        .map(role ->
                                role.role().onlyWarns() ? RoleMembers.nobody(role.role()) : role)
                        .toList());
    }

    /** Returns this policy with the same members, and with other failures to survive. */
    public PolicyMembers withGoals(Function<Role, List<Goal>> goals) {
        return new PolicyMembers(
                policy.withGoals(goals),
                roles.stream().map(its -> its.withGoals(goals.apply(its.role()))).toList());
    }

    /** Whether the policy's selector covers the pod, with or without a role for it. */
    public boolean selects(PodState pod) {
        return pod.namespace().equals(policy.namespace())
                && policy.spec().selector().matches(pod.labels())
                && !Bystanders.isLeftOut(policy.rules(), pod);
    }

    /**
     * Whether a pod can be a member at all. Finished pods, the pods of Jobs, Rook's canaries and
     * KubeVirt's pods for hot-plugged disks cannot.
     */
    public static boolean counts(PodState pod) {
        return !pod.finished()
                && !pod.followsItsMachine()
                && !KnownInitializer.isCanary(pod)
                && pod.owner().map(owner -> !owner.kind().equals("Job")).orElse(true);
    }

    /** Whether the pod chooses the place of a member that may not exist yet. */
    public boolean isInitializedBy(PodState pod) {
        return !rolesInitializedBy(pod).isEmpty();
    }

    /**
     * Returns the indices of the roles for whose members a pod chooses a place: by the role's
     * {@code initializers}, or without that field as a {@link KnownInitializer}.
     */
    public List<Integer> rolesInitializedBy(PodState pod) {
        if (pod.claims().isEmpty() && !KnownInitializer.isCanary(pod)) {
            return List.of();
        }
        Optional<KnownInitializer> known = KnownInitializer.of(pod);
        List<Integer> indices = new ArrayList<>();
        for (int i = 0; i < roles.size(); i++) {
            Optional<LabelSelector> written = roles.get(i).role().initializers();
            if (written.isPresent()
                    ? written.get().matches(pod.labels())
                    : known.isPresent() && expects(roles.get(i), known.get(), pod.labels())) {
                indices.add(i);
            }
        }
        return indices;
    }

    /**
     * Whether a role would have the member that follows an initializer. Its selectors may ask for
     * labels that the initializer lacks; then a member of the same database tells.
     */
    private boolean expects(RoleMembers role, KnownInitializer known, Map<String, String> labels) {
        Map<String, String> ofMember = known.memberLabels(labels);
        return (policy.spec().selector().matches(ofMember)
                        && role.role()
                                .selector()
                                .orElse(LabelSelector.EVERYTHING)
                                .matches(ofMember))
                || role.all().values().stream()
                        .anyMatch(member -> known.isOfSameDatabase(member, labels));
    }

    /**
     * Returns the known initializer of a member with these labels, if the role's own {@code
     * initializers} leave it out. kube-scheduler alone then chooses that member's place.
     */
    public Optional<KnownInitializer> unplacedInitializer(int role, Map<String, String> ofMember) {
        return roles.get(role)
                .role()
                .initializers()
                .flatMap(written ->
                        KnownInitializer.ofMember(ofMember)
                                .filter(known ->
                                        !written.matches(known.initializerLabels(ofMember))));
    }

    /**
     * Whether a pod is an initializer by a role's own {@code initializers}, and not by the default.
     */
    public boolean namesAsInitializer(PodState pod) {
        return rolesInitializedBy(pod).stream()
                .anyMatch(role -> roles.get(role).role().initializers().isPresent());
    }

    /** The indices of the roles that the pod is a member of; empty when it is no member. */
    public List<Integer> rolesOf(PodState pod) {
        if (!selects(pod) || !counts(pod)) {
            return List.of();
        }
        List<Integer> indices = new ArrayList<>();
        for (int i = 0; i < roles.size(); i++) {
            if (roles.get(i).matches(pod)) {
                indices.add(i);
            }
        }
        return indices;
    }

    /**
     * Returns the pod's first role, whose {@code volume} and {@code dataLocality} apply to it.
     *
     * @param otherwise is returned for a pod without a role
     */
    public Role firstRoleOf(PodState pod, Role otherwise) {
        List<Integer> member = rolesOf(pod);
        return member.isEmpty() ? otherwise : roles.get(member.getFirst()).role();
    }

    PolicyMembers with(PodState pod) {
        List<Integer> member = rolesOf(pod);
        List<RoleMembers> changed = new ArrayList<>();
        for (int i = 0; i < roles.size(); i++) {
            RoleMembers role = roles.get(i);
            changed.add(member.contains(i) ? role.with(pod) : role.without(pod.name()));
        }
        return new PolicyMembers(policy, changed);
    }

    PolicyMembers without(String podName) {
        return new PolicyMembers(
                policy, roles.stream().map(role -> role.without(podName)).toList());
    }

    /** Returns the members of all roles. A pod with several roles is listed once for each. */
    public List<PodState> members() {
        List<PodState> members = new ArrayList<>();
        roles.forEach(role -> role.all().forEach((_, pod) -> members.add(pod)));
        return members;
    }

    /**
     * Returns how messages name a role: {@code namespace/policy (role)}, or only the policy where
     * the role's name says nothing.
     */
    public String title(String role) {
        return policy().key()
                + (roles().size() == 1 && role.equals(Role.DEFAULT_NAME) ? "" : " (" + role + ")");
    }

    /**
     * Names one replica group among those of all policies.
     *
     * @param policy {@code namespace/name}
     * @param role an index into {@link #roles}
     */
    public record GroupKey(String policy, int role, String group) {}

    /**
     * Returns the replica groups of a member, over all its roles. The members of a role whose
     * groups are unknown count as one group.
     */
    public List<GroupKey> groupKeysOf(PodState pod) {
        List<GroupKey> keys = new ArrayList<>();
        for (int role : rolesOf(pod)) {
            List<String> groups = roles().get(role).groupsOf(pod);
            for (String group : groups.isEmpty() ? List.of(RoleMembers.ONE_GROUP) : groups) {
                keys.add(new GroupKey(policy().key(), role, group));
            }
        }
        return keys;
    }

    /** Returns the other members of a member's replica groups, each once. */
    public List<PodState> groupMatesOf(PodState pod) {
        Map<String, PodState> mates = new TreeMap<>();
        for (GroupKey key : groupKeysOf(pod)) {
            roles.get(key.role)
                    .membersOf(key.group)
                    .forEach(other -> mates.put(other.name(), other));
        }
        mates.remove(pod.name());
        return List.copyOf(mates.values());
    }
}
