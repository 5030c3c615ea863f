package dev.holdfast.placement.member;

import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.KnownInitializer;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The member by whose rules an initializer pod is placed. An initializer, such as CloudNativePG's
 * initdb Job, mounts a member's claim first, and so decides where the volume is created. Rook's
 * canary only finds the member's node. Neither counts as a member itself.
 *
 * @param member the pending member that mounts the claim, or one with the labels of job and claim
 * @param roles the indices of its roles; empty when the pod initialises nobody
 */
public record InitializedMember(PodState member, List<Integer> roles) {
    /**
     * Returns the member and the roles whose rules place a pod. There are no roles if the policy
     * does not cover it.
     */
    public static InitializedMember placing(ClusterView view, PolicyMembers policy, PodState pod) {
        List<Integer> roles = policy.rolesOf(pod);
        InitializedMember placed =
                roles.isEmpty() ? of(view, policy, pod) : new InitializedMember(pod, roles);
        List<Integer> enforced =
                placed.roles.stream().filter(role -> policy.enforcesAny(List.of(role))).toList();
        // A role that only warns must not decide what an enforced one refuses.
        return enforced.isEmpty() ? placed : new InitializedMember(placed.member, enforced);
    }

    private static InitializedMember of(ClusterView view, PolicyMembers policy, PodState pod) {
        List<Integer> initializedRoles = policy.rolesInitializedBy(pod);
        if (initializedRoles.isEmpty() || pod.finished()) {
            return new InitializedMember(pod, List.of());
        }
        PodState member = existing(policy, pod).orElseGet(() -> future(view, pod));
        List<Integer> roles = policy.rolesOf(member);
        return new InitializedMember(
                member, roles.isEmpty() ? initializedRoles.subList(0, 1) : roles);
    }

    /** The member that mounts a claim of the pod. */
    private static Optional<PodState> existing(PolicyMembers policy, PodState pod) {
        List<String> claims = pod.claims().stream().map(PodState.Mount::claim).toList();
        return policy.roles().stream()
                .flatMap(role -> role.all().values().stream())
                .filter(member ->
                        member.claims().stream().anyMatch(it -> claims.contains(it.claim())))
                .findFirst();
    }

    /**
     * Returns the monitors to come for which other canaries stand. Rook keeps all canaries until
     * each has a node, and only then makes the monitors.
     *
     * @param member the member that is being placed
     */
    static List<PodState> ofOtherCanaries(RoleContext role, PodState member) {
        ClusterView view = role.view();
        // The member of a canary has no owner, unlike a monitor that exists.
        if (member.owner().isPresent()
                || !KnownInitializer.ofMember(member.labels())
                        .equals(Optional.of(KnownInitializer.CANARY))) {
            return List.of();
        }
        return view.pods(member.namespace(), KnownInitializer.CANARIES).stream()
                .filter(canary -> !canary.terminating() && !canary.finished())
                .filter(canary ->
                        role.policy().rolesInitializedBy(canary).contains(role.roleIndex()))
                .filter(canary -> existing(role.policy(), canary).isEmpty())
                .map(canary -> future(view, canary))
                .toList();
    }

    /**
     * The member to come: named after the claim, with the labels of the initializer and the claim.
     */
    private static PodState future(ClusterView view, PodState pod) {
        String name =
                pod.claims().stream().findFirst().map(InitializedMember::podOf).orElse(pod.name());
        Map<String, String> labels = new HashMap<>(pod.labels());
        for (PodState.Mount mount : pod.claims()) {
            @Nullable ClaimState claim = view.claim(pod.namespace(), mount.claim());
            if (claim != null) {
                labels.putAll(claim.labels());
            }
        }
        return pod.with(member -> {
            member.name = name;
            member.labels =
                    KnownInitializer.of(pod)
                            .map(known -> known.memberLabels(labels))
                            .orElse(labels);
            member.owner = Optional.empty();
        });
    }

    private static String podOf(PodState.Mount mount) {
        String template = mount.volume() + "-";
        return mount.claim().startsWith(template)
                ? mount.claim().substring(template.length())
                : mount.claim();
    }
}
