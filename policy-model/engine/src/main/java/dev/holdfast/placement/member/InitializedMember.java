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
import java.util.stream.Stream;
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
     * Returns the members to come for which other initializers stand. Rook keeps all canaries until
     * each has a node, and only then makes the monitors. It also prepares all OSDs at once, and
     * makes each OSD a moment after its Job has ended.
     *
     * @param member the member that is being placed
     */
    static List<PodState> ofOtherInitializers(RoleContext role, PodState member) {
        ClusterView view = role.view();
        // The member of an initializer has no owner, unlike one that exists.
        return KnownInitializer.ofMember(member.labels())
                .filter(known -> known.comeTogether() && member.owner().isEmpty())
                .stream()
                .flatMap(known -> view.pods(member.namespace(), known.selector()).stream())
                .filter(other ->
                        !other.terminating() && (!other.finished() || hasBoundClaim(view, other)))
                .filter(other -> role.policy().rolesInitializedBy(other).contains(role.roleIndex()))
                .filter(other -> existing(role.policy(), other).isEmpty())
                .map(other -> future(view, other))
                .toList();
    }

    private static boolean hasBoundClaim(ClusterView view, PodState pod) {
        return !KnownInitializer.isCanary(pod)
                && pod.claims().stream()
                        .flatMap(mount ->
                                Stream.ofNullable(view.claim(pod.namespace(), mount.claim())))
                        .anyMatch(claim -> claim.volume().isPresent() && !claim.deleted());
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
            member.phase = PodState.Phase.OTHER;
        });
    }

    private static String podOf(PodState.Mount mount) {
        String template = mount.volume() + "-";
        return mount.claim().startsWith(template)
                ? mount.claim().substring(template.length())
                : mount.claim();
    }
}
