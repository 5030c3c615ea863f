package dev.holdfast.eviction.members;

import dev.holdfast.eviction.volume.CopyMoves;
import dev.holdfast.eviction.volume.VolumeQuorum;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.Remedy;
import dev.holdfast.replica.DataPins;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.replica.RoleContext;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.rules.NamedPlaces;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Advises what to do for a pod that its database needs, and that cannot start on another node.
 *
 * <p>For example, a single PostgreSQL is on a zonal disk, and the only other node of that zone is
 * cordoned. The advice is then to uncordon that node. Other advice is to add a node, to add a copy
 * of the volume, or to move a local volume.
 */
final class MoveRemedies {
    private MoveRemedies() {}

    /**
     * Returns the advice for a running pod. Under an enforced policy it also offers an exemption,
     * unless the eviction would delete the data.
     */
    static List<Remedy> of(RoleContext context, PodState pod) {
        if (UsableNodes.keepsDataAtHome(context, pod)) {
            // No exemption is offered: the eviction would delete the data.
            return List.of(
                    pod.needs().notModelled().contains(PodNeeds.HOST_DATA)
                            ? new Remedy.MoveVolume(pod.name())
                            : new Remedy.KeepDataOnClaim(pod.name()));
        }
        Remedy move = move(context, pod);
        return context.policy().isEnforced()
                ? List.of(move, new Remedy.Exempt(pod.namespace(), pod.name()))
                : List.of(move);
    }

    /**
     * Returns what would let a pod with claims run on another node: a further copy, a moved volume,
     * an uncordon, or a new node.
     */
    private static Remedy move(RoleContext context, PodState pod) {
        ClusterView view = context.view();
        String home = pod.node().orElse("");
        Role role = context.firstRole(pod);
        for (DataVolume data : DataVolume.of(view, role, pod)) {
            if (data.isListed()
                    && data.copies() instanceof Copies.Listed listed
                    && VolumeQuorum.isLostWithout(view, role.volume(), listed, home)) {
                // The pod may run away from the copy that it needs.
                String from =
                        listed.withData().anyMatch(home::equals)
                                ? home
                                : listed.serving()
                                        .findFirst()
                                        .or(() -> listed.withData().findFirst())
                                        .orElse(home);
                return CopyMoves.remedy(view, from, List.of(pod));
            }
        }
        List<NodeAffinity> affinities = UsableNodes.volumeAffinities(view, pod);
        if (affinities.stream().anyMatch(affinity -> isLocal(view, affinity))) {
            return new Remedy.MoveVolume(pod.name());
        }
        if (StatefulSetState.namedNode(view, pod).isPresent()) {
            return new Remedy.InWords("take the nodeName out of the pod template of " + pod.name());
        }
        if (NamedPlaces.of(DataPins.without(view, pod).constraints().affinity())
                .isOne(NamedPlaces.Kind.Nodes)) {
            return new Remedy.InWords(
                    "change the nodeSelector or node affinity of %s, which names one node"
                            .formatted(pod.name()));
        }
        NodeAffinity narrow = affinities.isEmpty() ? NodeAffinity.ANYWHERE : affinities.getFirst();
        boolean lacksCopy = false;
        for (int id : view.matching(narrow)) {
            @Nullable NodeState node = view.node(id);
            if (node != null && !node.name().equals(home) && isOnlyCordoned(view, pod, node)) {
                if (!lacksRequiredCopy(view, role, pod, node)) {
                    return new Remedy.Uncordon(node.name());
                }
                lacksCopy = true;
            }
        }
        return lacksCopy
                ? CopyMoves.remedy(view, home, List.of(pod))
                : new Remedy.AddNode(pod.name());
    }

    private static boolean lacksRequiredCopy(
            ClusterView view, Role role, PodState pod, NodeState node) {
        return PodLocality.required(view, role, pod).stream()
                .anyMatch(data ->
                        data.isListed()
                                && data.copies() instanceof Copies.Listed listed
                                && listed.current().noneMatch(node.name()::equals));
    }

    /**
     * Advises new claims for the first member whose disk was lost with its node, if the other
     * members can refill it.
     */
    static Optional<Remedy> newClaimsFor(ClusterView view, List<PodState> down) {
        return down.stream()
                .filter(pod -> pod.ordinal().isPresent() && Rebuild.waitsForLostDisk(view, pod))
                .findFirst()
                .filter(pod ->
                        Rebuild.of(view, pod, new DataStep.NewClaims(), view.time()).allowed())
                .map(pod -> new Remedy.NewClaims(pod.namespace(), pod.name()));
    }

    /** Returns a node to uncordon for a Pending member whose volumes allow no schedulable node. */
    static Optional<String> cordonedFor(ClusterView view, PodState pod) {
        List<NodeAffinity> affinities = UsableNodes.volumeAffinities(view, pod);
        if (!pod.isPending() || affinities.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> cordoned = Optional.empty();
        for (int id : view.matching(affinities.getFirst())) {
            @Nullable NodeState node = view.node(id);
            if (node != null && node.ready() && node.schedulable()) {
                return Optional.empty();
            }
            if (node != null && cordoned.isEmpty() && isOnlyCordoned(view, pod, node)) {
                cordoned = Optional.of(node.name());
            }
        }
        return cordoned;
    }

    /**
     * Whether a volume's node affinity ties it to one node. A zone that has only one node does not
     * count, because it may get another.
     */
    private static boolean isLocal(ClusterView view, NodeAffinity affinity) {
        boolean byZone =
                affinity.terms().stream()
                        .allMatch(term ->
                                term.fields().isEmpty()
                                        && term.labels().stream()
                                                .map(NodeAffinity.Requirement::key)
                                                .allMatch(key ->
                                                        key.endsWith("zone")
                                                                || key.endsWith("region")));
        return !byZone && view.matching(affinity).length <= 1;
    }

    private static boolean isOnlyCordoned(ClusterView view, PodState pod, NodeState node) {
        return node.ready()
                && !node.schedulable()
                && pod.constraints().affinity().matches(node)
                && UsableNodes.attaches(view, pod, node);
    }
}
