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

/** What its replica group and its role's dataLocality add to the scores of a member. */
final class MemberRanking {

    private MemberRanking() {}

    /** The other members in a node's domains that are to be spread over. */
    static NodeScore.Crowd crowd(List<RoleValue> roles, int node) {
        int onNode = 0;
        int around = 0;
        for (RoleValue role : roles) {
            for (Spread spread : role.role().role().spread()) {
                int domain = role.role().domain(spread.domain()).orElse(-1);
                int count =
                        spread.mode() == Spread.Mode.Required || domain < 0
                                ? 0
                                : role.crowd(domain, node);
                if (spread.domain().equals(Domain.NODE_NAME)) {
                    onNode += count;
                } else {
                    around += count;
                }
            }
        }
        return new NodeScore.Crowd(onNode, around);
    }

    /**
     * Empty if no copy attracts the member.
     *
     * @param enforced whether the ledger keeps members apart that are scheduled together
     */
    static Optional<Supplier<NodeRanking>> of(RoleValue first, PodState pod, boolean enforced) {
        RoleContext role = first.role();
        ClusterView view = role.view();
        if (copies(role, pod).isEmpty()) {
            return Optional.empty();
        }
        OtherMembers others = first.others();
        List<Integer> placed = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (OtherMembers.Placed other : others.placed()) {
            names.add(other.pod().name());
            if (other.spot() instanceof OtherMembers.Spot.OnNode(int node)
                    && !first.precedes(other.pod())) {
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
        return Optional.of(new Once<>(() -> peers.ranking(List.of(), enforced)));
    }

    private static CurrentCopies copies(RoleContext context, PodState member) {
        Role role = context.role();
        DataLocality wanted = role.dataLocality();
        return wanted.mode() == DataLocality.Mode.Off
                        || wanted.weight() == 0
                        || role.volume().opaque()
                ? CurrentCopies.NONE
                : CurrentCopies.of(context.view(), DataVolume.of(context.view(), role, member));
    }
}
