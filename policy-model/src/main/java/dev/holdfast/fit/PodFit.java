package dev.holdfast.fit;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the other pods leave to one pod, besides resources. It holds until one of them moves. */
final class PodFit {
    final PodState pod;
    final PodAffinities affinities;
    final VolumeRoom volumes;
    private final ClusterView view;
    private final Neighbours neighbours;
    private final boolean followsSpread;

    /** The nodes that its spread constraints allow; found on demand. */
    private @Nullable Set<String> even;

    PodFit(ClusterView view, Neighbours neighbours, PodState pod) {
        this.view = view;
        this.neighbours = neighbours;
        this.pod = pod;
        this.affinities = new PodAffinities(view, neighbours, pod);
        this.volumes = new VolumeRoom(view, neighbours, pod);
        this.followsSpread = !pod.needs().spread().isEmpty() && !dependsOnOrder();
    }

    /**
     * Pods that volumes tie to a domain get their nodes in an order that nobody knows, and one
     * order may fail where another does not. That concerns those that a question moves together.
     */
    private boolean dependsOnOrder() {
        return pod.unschedulable().isEmpty()
                && !DataVolume.allOf(view, pod).stream().allMatch(DataVolume::unbound)
                && view.pendingPods(pod.namespace()).stream()
                        .anyMatch(other ->
                                !other.name().equals(pod.name())
                                        && other.created() == 0
                                        && other.unschedulable().isEmpty()
                                        && pod.needs().spread().stream()
                                                .anyMatch(spread ->
                                                        spread.selector().matches(other.labels())));
    }

    Optional<Obstacle> obstacle(NodeState node) {
        return clash(node)
                .or(() ->
                        affinities.isNear(node)
                                ? Optional.empty()
                                : Optional.of(Obstacle.of(Obstacle.Kind.PodAffinity, "")))
                .or(() ->
                        followsSpread && skews(node)
                                ? Optional.of(
                                        Obstacle.of(
                                                Obstacle.Kind.TopologySpread,
                                                Skew.missingLabel(pod, node)))
                                : Optional.empty());
    }

    /** The obstacles that no pod removes by coming later. */
    Optional<Obstacle> clash(NodeState node) {
        if (!pod.needs().hostPorts().isEmpty()
                && neighbours.on(node, pod).stream()
                        .anyMatch(other -> pod.needs().sharesPortWith(other.pod().needs()))) {
            return Optional.of(Obstacle.of(Obstacle.Kind.HostPort, ""));
        }
        return affinities
                .inTheWay(node)
                .map(other -> Obstacle.of(Obstacle.Kind.PodAntiAffinity, other))
                .or(() -> pod.claims().isEmpty() ? Optional.empty() : volumes.obstacle(node));
    }

    /** Whether the pod would break one of its topologySpreadConstraints on a node. */
    boolean skews(NodeState node) {
        if (pod.needs().spread().isEmpty()) {
            return false;
        }
        if (even == null) {
            even =
                    Skew.allowed(
                            pod,
                            view.nodes(),
                            neighbours.in(pod.namespace(), LabelSelector.EVERYTHING, pod));
        }
        return !even.contains(node.name());
    }

    List<String> unchecked() {
        return Stream.of(
                        pod.needs().notModelled().stream().filter(what -> !isFollowed(what)),
                        affinities.unchecked().stream(),
                        volumes.unchecked(),
                        Provisioning.doubts(view, pod))
                .flatMap(some -> some)
                .distinct()
                .toList();
    }

    private boolean isFollowed(String rule) {
        return switch (rule) {
            case PodNeeds.SPREAD -> followsSpread;
            case PodNeeds.NEAR -> !pod.needs().near().isEmpty();
            case PodNeeds.APART -> !pod.needs().apart().isEmpty();
            case PodNeeds.PORTS -> !pod.needs().hostPorts().isEmpty() && view.hasEveryPod();
            default ->
                    rule.equals(PodNeeds.rulesOf(pod.scheduler()))
                            && view.aliases().contains(pod.scheduler());
        };
    }
}
