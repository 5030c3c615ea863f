package dev.holdfast.whatif;

import static java.util.Objects.requireNonNull;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Obstacle;
import dev.holdfast.fit.Successor;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.placement.score.Preference;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.status.DataDistance;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Why a pod got, or would get, a node without a copy.
 *
 * @param subject the node with a copy that it is about, the pod's scheduler, or for a new volume
 *     how its storage system keeps a copy beside the pod; else empty
 */
public record RemoteCause(Kind kind, String subject, Optional<Obstacle> obstacle) {
    /** The first five are about no node. */
    public enum Kind {
        MISSED_WEBHOOK,
        OTHER_SCHEDULER,
        NOT_ASKED,
        NEW_VOLUME,
        NO_CURRENT_COPY,
        OBSTACLE,
        STORAGE_DOWN,
        SIBLINGS,
        POLICY,
        /** Holdfast knows nothing against the node. */
        NOT_CHOSEN
    }

    /** One without an obstacle. */
    public static RemoteCause of(Kind kind, String subject) {
        return new RemoteCause(kind, subject, Optional.empty());
    }

    /** What speaks against each node with the copies of a bound pod. It looks at no other node. */
    public static List<RemoteCause> ofCopies(ClusterView view, PodState pod, Instant now) {
        PodState next = Successor.of(view, pod);
        ClusterView with = view.apply(new Change.PodPut(next));
        List<RemoteCause> causes =
                DataVolume.allOf(view, pod).stream()
                        .filter(DataVolume::attracts)
                        .limit(1)
                        .flatMapToInt(data -> data.listedOn(view))
                        .distinct()
                        .mapToObj(id -> requireNonNull(view.node(id)))
                        .filter(node -> DataDistance.isBeside(view, pod, node))
                        .map(node ->
                                against(view, pod, next, Placement.decide(with, next, now), node))
                        .toList();
        return causes.isEmpty() ? List.of(of(Kind.NO_CURRENT_COPY, "")) : causes;
    }

    private static RemoteCause against(
            ClusterView view,
            PodState pod,
            PodState next,
            PlacementDecision decision,
            NodeState node) {
        Optional<Obstacle> obstacle =
                VolumeInUse.of(view, pod).stream()
                        .findFirst()
                        .map(used -> Obstacle.of(Obstacle.Kind.VolumeInUse, used.user().name()))
                        .or(() -> new NodeFit(view).obstacle(next, node));
        if (obstacle.isPresent()) {
            return new RemoteCause(Kind.OBSTACLE, node.name(), obstacle);
        }
        if (UsableNodes.lacksStorage(view, pod, node)) {
            return of(Kind.STORAGE_DOWN, node.name());
        }
        int own = view.nodeId(pod.node().orElseThrow());
        int id = view.nodeId(node.name());
        if (own >= 0 && decision.scorer().preferences(own, id).contains(Preference.APART)) {
            return of(Kind.SIBLINGS, node.name());
        }
        return of(
                own >= 0 && decision.isOfMember() && decision.scorer().compare(own, id) >= 0
                        ? Kind.POLICY
                        : Kind.NOT_CHOSEN,
                node.name());
    }

    /** Some causes for people, as clauses. Nodes with the same one stand together. */
    public static String text(List<RemoteCause> causes) {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        for (RemoteCause cause : causes) {
            List<String> same = nodes.computeIfAbsent(cause.clause(), _ -> new ArrayList<>());
            if (cause.kind.compareTo(Kind.OBSTACLE) >= 0) {
                same.add(cause.subject);
            }
        }
        return nodes.entrySet().stream()
                .map(each ->
                        (each.getValue().isEmpty()
                                        ? ""
                                        : "on " + Wording.names(each.getValue()) + ", ")
                                + each.getKey())
                .collect(Collectors.joining("; "));
    }

    private String clause() {
        return switch (kind) {
            case MISSED_WEBHOOK ->
                    "it has missed Holdfast's webhook, so %s placed it alone. Holdfast was down or slow, or the PVC came after the pod"
                            .formatted(subject);
            case OTHER_SCHEDULER -> "its scheduler %s does not ask Holdfast".formatted(subject);
            case NOT_ASKED ->
                    "kube-scheduler did not ask Holdfast, or its calls fail. holdfast status says which";
            case NEW_VOLUME ->
                    "its copies were placed after it had its node, as with a StorageClass that has WaitForFirstConsumer. Use Immediate"
                            + (subject.isEmpty() ? "" : ", or " + subject);
            case NO_CURRENT_COPY ->
                    "no node was known to have a current copy of each of its volumes";
            case OBSTACLE -> obstacle.orElseThrow().message();
            case STORAGE_DOWN -> "its storage system is down";
            case SIBLINGS ->
                    "the pod would be in the zone or on the node of another pod of its workload";
            case POLICY -> "its policy does not prefer that node to the present one";
            case NOT_CHOSEN ->
                    "kube-scheduler found no free capacity there or preferred another node, or the copy was not yet current";
        };
    }
}
