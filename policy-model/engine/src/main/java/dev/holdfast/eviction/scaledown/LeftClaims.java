package dev.holdfast.eviction.scaledown;

import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.ClaimOwner;
import dev.holdfast.replica.MemberHistory;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Explains the PersistentVolumeClaims that a StatefulSet leaves behind after a scale-down.
 *
 * <p>Holdfast cannot tell whether the database still expects that data. So under a policy that a
 * person wrote, such a claim counts as a member that is down, until somebody deletes the claim.
 */
public final class LeftClaims {
    private LeftClaims() {}

    /**
     * Returns the advice for those of these members of which only the claims are left. Empty if
     * there is none.
     */
    public static Optional<Remedy> of(
            ClusterView view, String namespace, Collection<String> members) {
        List<String> removed =
                members.stream()
                        .filter(name ->
                                view.pod(namespace, name) == null
                                        && !claims(view, namespace, name).isEmpty())
                        .sorted()
                        .toList();
        List<String> claims =
                removed.stream()
                        .flatMap(name -> claims(view, namespace, name).stream())
                        .sorted()
                        .toList();
        return removed.isEmpty()
                ? Optional.empty()
                : Optional.of(new Remedy.OnlyClaims(removed, claims, true));
    }

    private static List<String> claims(ClusterView view, String namespace, String member) {
        return MemberHistory.of(view, namespace, member).claims().stream()
                .map(ClaimState::name)
                .filter(claim ->
                        ClaimOwner.of(view, namespace, claim)
                                .filter(owner -> !owner.isWanted())
                                .isPresent())
                .toList();
    }

    /** A warning for each policy that will count these members as down after a scale-down. */
    static List<String> warnings(ClusterView view, StatefulSetState after, List<PodState> leaving) {
        if (after.deletesClaims()) {
            return List.of();
        }
        ClusterView then =
                view.apply(new Change.StatefulSetPut(after))
                        .applyEach(leaving, pod -> new Change.PodGone(pod.namespace(), pod.name()));
        List<String> names = leaving.stream().map(PodState::name).toList();
        List<String> warnings = new ArrayList<>();
        for (PolicyMembers policy : then.policies(after.namespace())) {
            Set<String> counted = new TreeSet<>();
            for (int role = 0; role < policy.roles().size(); role++) {
                counted.addAll(Survival.down(then, policy, role));
            }
            counted.retainAll(names);
            if (policy.policy().generatedState().isEmpty() && !counted.isEmpty()) {
                warnings.add(
                        "%s will count %s as down for as long as the PVCs stay. Delete them once the database has moved the data; that cannot be undone"
                                .formatted(policy.policy().key(), Wording.names(counted)));
            }
        }
        return warnings;
    }
}
