package dev.holdfast.placement.score;

import dev.holdfast.placement.nodes.NodeGroups;
import dev.holdfast.placement.nodes.NodeTrait;
import dev.holdfast.replica.VolumeInUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/**
 * The criteria that order the nodes, prepared for one pod. The first on which two nodes differ
 * decides. Members and pods with locality have the same list, and so has "Scores" in {@code
 * docs/explanation/life-of-a-pod.md}.
 */
public final class Criteria {
    static final List<Criterion<?>> IN_ORDER =
            List.of(
                    new StorageServes(),
                    new SurvivalGoals(),
                    new WeightOfLocality(),
                    new DistanceFromSiblings(),
                    new StoppedRollout(),
                    new CopiesOnNode(),
                    new RoomForCopy(),
                    new CopiesNearby(),
                    new PendingSiblings(),
                    new FirstOrdinals());

    private final ScoredPod pod;
    private final List<Prepared<?>> measures = new ArrayList<>();
    private final IntFunction<NodeScore> byCriteria;
    private final Optional<VolumeInUse> inUse;

    private record Prepared<V extends Comparable<V>>(
            Criterion<V> criterion, Criterion.Measure<V> measure, OptionalInt lead) {
        static <V extends Comparable<V>> Prepared<V> of(Criterion<V> criterion, ScoredPod pod) {
            return new Prepared<>(criterion, criterion.measure(pod), criterion.lead(pod));
        }

        NodeScore.Value<V> on(int node) {
            return new NodeScore.Value<>(criterion, measure.value().apply(node), lead);
        }
    }

    /** Prepares the criteria. That does the {@link ScoredPod#work}. */
    public Criteria(ScoredPod pod) {
        this.pod = pod;
        List<NodeTrait> reads = new ArrayList<>();
        for (Criterion<?> criterion : IN_ORDER) {
            measures.add(Prepared.of(criterion, pod));
            reads.addAll(measures.getLast().measure.reads());
        }
        this.byCriteria = new NodeGroups(pod.view(), reads).cached(this::measure);
        this.inUse = VolumeInUse.of(pod.view(), pod.pod()).stream().findFirst();
    }

    /** Returns the score of the node with an id. Nodes that are alike share one object. */
    public NodeScore score(int node) {
        NodeScore usual = byCriteria.apply(node);
        return inUse.isPresent() ? withVolumeInUse(inUse.get(), node, usual) : usual;
    }

    private NodeScore measure(int node) {
        if (pod.view().node(node) == null) {
            return NodeScore.ZERO;
        }
        List<NodeScore.Value<?>> values = new ArrayList<>();
        for (Prepared<?> each : measures) {
            values.add(each.on(node));
            if (values.getLast().excludes()) {
                return NodeScore.ZERO;
            }
        }
        return new NodeScore(NodeScore.Tier.RANKED, values);
    }

    /**
     * Only the node where another pod uses the volume gets points. If that node is cordoned, both
     * pods will probably leave it, so the other nodes keep their scores.
     */
    private NodeScore withVolumeInUse(VolumeInUse used, int node, NodeScore usual) {
        if (node != pod.view().nodeId(used.node().name())) {
            return used.node().schedulable() ? NodeScore.ZERO : usual;
        }
        // A member may start there even if it has no rank, because most filters give way.
        return pod.member().isPresent() || usual.tier() != NodeScore.Tier.ZERO
                ? NodeScore.VOLUME_IN_USE
                : usual;
    }
}
