package dev.holdfast.dryrun.plan;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Names the field of a manifest that makes kube-scheduler keep a database's pods apart, as the plan
 * has placed them. Unlike an enforced policy, that needs no installation of Holdfast.
 */
final class SpreadingField {
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String HOST = "kubernetes.io/hostname";

    private SpreadingField() {}

    /**
     * Returns a clause for each workload, unless its pods have such a rule, or cannot be apart.
     *
     * @param view has the members on their planned nodes
     * @param members all members of one policy
     */
    static List<String> of(ClusterView view, List<PodState> members) {
        return members.stream()
                .map(PodState::owner)
                .distinct()
                .flatMap(owner ->
                        ofOneOwner(
                                view,
                                members.stream().filter(pod -> pod.owner().equals(owner)).toList())
                                .stream())
                .distinct()
                .toList();
    }

    private static Optional<String> ofOneOwner(ClusterView view, List<PodState> pods) {
        PodState pod = pods.getLast();
        String key = values(view, pods, ZONE) > 1 ? ZONE : HOST;
        long values = values(view, pods, key);
        boolean hasRule =
                Stream.concat(
                                pod.needs().antiAffinity().stream()
                                        .filter(term -> term.selector().matches(pod.labels()))
                                        .map(term -> term.topologyKey()),
                                pod.needs().spread().stream().map(spread -> spread.topologyKey()))
                        .anyMatch(key::equals);
        if (values < 2 || hasRule) {
            return Optional.empty();
        }
        ManifestOwner owner = ManifestOwner.of(pod);
        // An anti-affinity would leave further pods Pending, and Zalando's resource has none.
        if (values < pods.size() || owner.kind().equals("postgresql")) {
            return Optional.of(
                    "add %s.topologySpreadConstraints for the pods of %s, with topologyKey: %s, maxSkew: 1 and DoNotSchedule"
                            .formatted(owner.podSpec(), owner.object(), key));
        }
        return Optional.of(
                owner.kind().equals("Cluster")
                        ? "set spec.affinity.podAntiAffinityType: required%s in %s"
                                .formatted(
                                        key.equals(ZONE) ? " and topologyKey: " + ZONE : "",
                                        owner.object())
                        : "add a required %s.affinity.podAntiAffinity among the pods of %s, with topologyKey: %s"
                                .formatted(owner.podSpec(), owner.object(), key));
    }

    private static long values(ClusterView view, List<PodState> pods, String label) {
        return pods.stream()
                .flatMap(pod -> pod.node().map(view::node).stream())
                .flatMap(node -> Stream.ofNullable(node.labels().get(label)))
                .distinct()
                .count();
    }
}
