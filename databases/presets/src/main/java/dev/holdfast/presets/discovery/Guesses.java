package dev.holdfast.presets.discovery;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.presets.recognition.WantedPods;
import dev.holdfast.presets.recognition.Workload;
import dev.holdfast.quorum.QuorumNeeds;
import dev.holdfast.reason.PolicyCode;
import dev.holdfast.reason.Severity;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An enforced policy refuses evictions and keeps pods pending, so a wrong one does harm. A
 * generated policy therefore only warns where it rests on a guess, such as a size that was counted
 * from the pods of the moment. This class finds such guesses. A value that is usual for the
 * software, such as Cassandra's 3 copies, is not one.
 */
public final class Guesses {
    private Guesses() {}

    /**
     * Why no role of a policy may be enforced, as a clause for people: its size is a guess, or it
     * has an error. Empty if neither is so.
     */
    public static Optional<String> ofAllRoles(
            List<PolicyFinding> findings, List<PodState> members, WantedPods wanted) {
        return isSized(members, wanted)
                ? error(findings)
                : Optional.of(whyUnsized(members, wanted));
    }

    private static String whyUnsized(List<PodState> members, WantedPods wanted) {
        List<String> workloads =
                members.stream()
                        .filter(pod ->
                                wanted.ownerOf(pod).isEmpty() || Workload.isOfDeployment(pod))
                        .map(Workload::name)
                        .distinct()
                        .sorted()
                        .toList();
        return "no owner's spec tells its size, so the pods of "
                + Wording.names(workloads)
                + " were counted";
    }

    /** Why a role of a generated policy only warns, as a clause for people. */
    public static String ofRole(Role role) {
        return role.uncertain()
                .map(doubt -> "role %s is uncertain: %s".formatted(role.name(), doubt.because()))
                .orElse(
                        "role %s can spare no member, and one has no lasting volume, so it may be a cache"
                                .formatted(role.name()));
    }

    /**
     * Returns the roles that can spare no member, and have a member without a lasting disk. If
     * enforced, such a role would refuse each drain and each rolling update of that member, for
     * ever. Whoever gave it no disk may want a cache.
     */
    public static List<Role> withoutDisk(
            DataPlacementPolicy policy, List<PodState> members, WantedPods wanted) {
        // The policy is put into an empty view only to match pods with its roles.
        PolicyMembers roles =
                ClusterView.EMPTY
                        .apply(new Change.PolicyPut(policy))
                        .policy(policy.key())
                        .orElseThrow();
        // A pod that only an operator's resource tells of shows no volumes.
        Set<String> unseen =
                wanted.ofPools().stream().map(PodState::name).collect(Collectors.toSet());
        return members.stream()
                .filter(pod -> !unseen.contains(pod.name()) && !Workload.hasLastingDisk(pod))
                .flatMap(pod -> roles.rolesOf(pod).stream())
                .sorted()
                .map(policy.spec().roles()::get)
                .filter(Guesses::needsAllMembers)
                .toList();
    }

    private static boolean needsAllMembers(Role role) {
        int factor = role.replication().factor();
        QuorumNeeds needs = QuorumNeeds.of(role, factor);
        return Math.max(needs.read(), needs.write()) >= factor
                && !role.volume().isAlwaysAvailable();
    }

    /**
     * Whether the specs of the members' owners tell the size of the database. Several Deployments
     * do not: each may be one member, and nothing says how many there will be.
     */
    public static boolean isSized(List<PodState> members, WantedPods wanted) {
        List<Optional<WantedPods.Owner>> owners =
                members.stream().map(wanted::ownerOf).distinct().toList();
        return owners.stream().allMatch(Optional::isPresent)
                && (owners.size() == 1 || members.stream().noneMatch(Workload::isOfDeployment));
    }

    /**
     * Returns the first error among the findings. An overlap with another policy does not count,
     * because the generated policy gives way.
     */
    private static Optional<String> error(List<PolicyFinding> findings) {
        return findings.stream()
                .filter(finding -> finding.severity() == Severity.Refused)
                .filter(finding -> !finding.code().equals(PolicyCode.OVERLAP.id()))
                .map(finding -> "the policy has an error: " + finding)
                .findFirst();
    }
}
