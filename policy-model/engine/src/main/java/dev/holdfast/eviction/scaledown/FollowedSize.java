package dev.holdfast.eviction.scaledown;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Role;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Predicts how Holdfast's leader will change a generated policy after a scale-down.
 *
 * <p>For example, when etcd shrinks from five pods to three, the generated policy's replication
 * factor follows from 5 to 3. The old factor decides whether the two pods may go at once. The new
 * factor decides whether the smaller database still meets its goals.
 */
final class FollowedSize {
    private FollowedSize() {}

    /**
     * Returns the view {@code after}, with the smaller factors in the generated policies of a
     * namespace.
     *
     * @param before the cluster with the leaving members
     * @param after the cluster without them
     */
    static ClusterView after(
            ClusterView before, ClusterView after, String namespace, List<PodState> leaving) {
        ClusterView followed = after;
        for (PolicyMembers members : before.policies(namespace)) {
            DataPlacementPolicy policy = members.policy();
            if (policy.generatedState().isPresent()) {
                List<Role> roles = new ArrayList<>();
                for (int i = 0; i < members.roles().size(); i++) {
                    roles.add(smaller(members, i, leaving));
                }
                followed = followed.apply(new Change.PolicyPut(policy.withRoles(roles)));
            }
        }
        return followed;
    }

    /**
     * Returns the view with the old factors in the policies that a user has lowered ahead of this
     * scale-down. Such a role says {@code by: All}, has one StatefulSet, and its factor counts the
     * members that stay. Elsewhere, more members than the factor may be several groups.
     */
    static ClusterView beforeLowering(ClusterView view, List<PodState> leaving) {
        ClusterView before = view;
        for (PolicyMembers members :
                leaving.isEmpty()
                        ? List.<PolicyMembers>of()
                        : view.policiesOf(leaving.getFirst())) {
            List<Role> roles = new ArrayList<>(members.policy().spec().roles());
            for (int i = 0; i < roles.size(); i++) {
                Replication replication = roles.get(i).replication();
                List<PodState> all = members.roles().get(i).all().values();
                int index = i;
                int gone =
                        votes(
                                replication,
                                leaving.stream()
                                        .filter(pod -> members.rolesOf(pod).contains(index))
                                        .toList());
                if (replication.by().equals(Optional.of(Replication.By.All))
                        && replication.erasure().isEmpty()
                        && all.stream().map(PodState::owner).distinct().count() == 1
                        && votes(replication, all) - gone + replication.external()
                                == replication.factor()) {
                    roles.set(i, roles.get(i).withFactor(replication.factor() + gone));
                }
            }
            if (!roles.equals(members.policy().spec().roles())) {
                before = before.apply(new Change.PolicyPut(members.policy().withRoles(roles)));
            }
        }
        return before;
    }

    /**
     * Returns a user's policy as it must be before these members leave, if each member has all
     * data. Without {@code by: All}, a lower factor would mean that only some members have it.
     */
    static DataPlacementPolicy lowered(PolicyMembers members, List<PodState> leaving) {
        List<Role> roles = new ArrayList<>(members.policy().spec().roles());
        for (int i = 0; i < roles.size(); i++) {
            Replication replication = roles.get(i).replication();
            int factor = smaller(members, i, leaving).replication().factor();
            if (factor < replication.factor()
                    && replication.rack().isEmpty()
                    && replication.by().orElse(Replication.By.All) == Replication.By.All) {
                roles.set(i, roles.get(i).withReplication(replication.amongAll(factor)));
            }
        }
        return members.policy().withRoles(roles);
    }

    /**
     * Returns a role with its factor after the scale-down. The factor stays for erasure codes, for
     * roles with several shards, and for {@code by: Any}, where it does not depend on the number of
     * pods.
     */
    private static Role smaller(PolicyMembers members, int index, List<PodState> leaving) {
        Role role = members.policy().spec().roles().get(index);
        Replication replication = role.replication();
        if (replication.by().equals(Optional.of(Replication.By.Any))
                || members.roles().get(index).groups().size() > 1
                || replication.erasure().isPresent()) {
            return role;
        }
        List<PodState> own =
                leaving.stream().filter(pod -> members.rolesOf(pod).contains(index)).toList();
        int gone = votes(replication, own);
        // The policy may have followed an earlier step already.
        int staying =
                votes(replication, members.roles().get(index).all().values())
                        - gone
                        + replication.external();
        int factor =
                Math.clamp(Math.max(replication.factor() - gone, staying), 1, replication.factor());
        return members.policy()
                .rules()
                .resized(role, factor)
                .orElseGet(() -> role.withFactor(factor));
    }

    private static int votes(Replication replication, List<PodState> pods) {
        return pods.stream().mapToInt(pod -> replication.votes(pod.labels())).sum();
    }
}
