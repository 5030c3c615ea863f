package dev.holdfast.placement;

import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.Spread;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Breaks ties between nodes that are equal for a member's goals: fewer other members nearby are
 * better, and so is a copy of the member's volumes.
 */
final class MemberRanking {

    private MemberRanking() {}

    /**
     * Counts the other members on a node and in its zone or rack, for each spread that is only
     * preferred.
     */
    static NodeScore.PeerCount peers(List<RoleValue> roles, int node) {
        int onNode = 0;
        int around = 0;
        for (RoleValue role : roles) {
            for (Spread spread : role.role().role().spread()) {
                int domain = role.role().domain(spread.domain()).orElse(-1);
                int count =
                        spread.mode() == Spread.Mode.Required || domain < 0
                                ? 0
                                : role.peers(domain, node);
                if (spread.domain().equals(Domain.NODE_NAME)) {
                    onNode += count;
                } else {
                    around += count;
                }
            }
        }
        return new NodeScore.PeerCount(onNode, around);
    }

    /**
     * Returns the preference for a member's copies, or empty if it has no copies to run beside.
     *
     * @param enforced whether the ledger keeps members apart that are scheduled together
     */
    static Optional<Supplier<Peers.Ranking>> of(
            RoleValue firstRole, PodState pod, boolean enforced) {
        RoleContext role = firstRole.role();
        ClusterView view = role.view();
        if (copies(role, pod).isEmpty()) {
            return Optional.empty();
        }
        OtherMembers others = firstRole.others();
        List<Integer> placed = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (OtherMembers.Placed other : others.placed()) {
            names.add(other.pod().name());
            if (other.spot() instanceof OtherMembers.Spot.OnNode(int node)
                    && !firstRole.precedes(other.pod())) {
                placed.add(node);
            }
        }
        Peers peers =
                new Peers(
                        view,
                        NodeSites.of(view, role.topology().domains()),
                        pod,
                        placed,
                        others.waiting(),
                        other ->
                                !names.contains(other.name())
                                        && role.members().groupsOf(other).contains(others.group()),
                        member -> copies(role, member));
        return Optional.of(new Lazy<>(() -> peers.ranking(List.of(), enforced)));
    }

    private static CurrentCopies copies(RoleContext context, PodState member) {
        Role role = context.role();
        DataLocality wanted = role.dataLocality();
        return wanted.mode() == DataLocality.Mode.Off
                        || wanted.weight() == 0
                        || role.volume().isAlwaysAvailable()
                ? CurrentCopies.NONE
                : CurrentCopies.of(context.view(), DataVolume.of(context.view(), role, member));
    }
}
