package dev.holdfast.view;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.PolicySpec;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.policy.check.PolicyValidator;
import java.util.ArrayList;
import java.util.List;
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
     * Whether a pod can be a member at all. Finished pods, the pods of Jobs and KubeVirt's pods for
     * hot-plugged disks cannot.
     */
    public static boolean counts(PodState pod) {
        return !pod.finished()
                && !pod.followsItsMachine()
                && pod.owner().map(owner -> !owner.kind().equals("Job")).orElse(true);
    }

    /** Whether the pod fills the claim of a member that may not exist yet. */
    public boolean isInitializedBy(PodState pod) {
        return !pod.claims().isEmpty()
                && roles.stream()
                        .flatMap(role -> role.role().initializers().stream())
                        .anyMatch(selector -> selector.matches(pod.labels()));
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
}
