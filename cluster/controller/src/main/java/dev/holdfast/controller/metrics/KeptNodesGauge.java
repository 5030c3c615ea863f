package dev.holdfast.controller.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * One series for each pod whose hint keeps Karpenter from replacing a node that has drifted.
 * Karpenter tries no eviction then, so nothing else tells of it.
 *
 * @param nodes gives the names of those nodes, by {@code namespace/name} of the pods
 */
public record KeptNodesGauge(Supplier<Map<String, String>> nodes) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        // Prometheus gives the labels pod and node to the target that it scrapes.
        List<GaugeSnapshot.GaugeDataPointSnapshot> series =
                nodes.get().entrySet().stream()
                        .map(each ->
                                new GaugeSnapshot.GaugeDataPointSnapshot(
                                        1,
                                        Labels.of(
                                                "marked_pod",
                                                each.getKey(),
                                                "drifted_node",
                                                each.getValue()),
                                        null))
                        .toList();
        return series.isEmpty()
                ? MetricSnapshots.of()
                : MetricSnapshots.of(
                        new GaugeSnapshot(
                                new MetricMetadata(
                                        "holdfast_autoscaler_kept_nodes",
                                        "1 for each pod whose hint keeps a node that Karpenter must replace"),
                                series));
    }
}
