package dev.holdfast.controller.metrics;

import dev.holdfast.controller.LeaderTask;
import dev.holdfast.controller.status.MoveNotes;
import dev.holdfast.status.DataDistance;
import dev.holdfast.view.ClusterView;
import dev.holdfast.whatif.RemotePods;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * How many pods are beside their data, by namespace. Only the leader has it, and counts at each
 * scrape.
 */
public final class LocalityGauge implements LeaderTask, MultiCollector {

    private final MoveNotes moves;
    private volatile ClusterView latest = ClusterView.EMPTY;

    public LocalityGauge(MoveNotes moves) {
        this.moves = moves;
    }

    @Override
    public void standBy(ClusterView view) {
        latest = ClusterView.EMPTY;
    }

    @Override
    public void lead(ClusterView view) {
        latest = view;
    }

    @Override
    public MetricSnapshots collect() {
        ClusterView view = latest;
        Map<String, RemotePods> remote = RemotePods.byNamespace(view);
        List<GaugeSnapshot.GaugeDataPointSnapshot> series = new ArrayList<>();
        List<GaugeSnapshot.GaugeDataPointSnapshot> required = new ArrayList<>();
        List<GaugeSnapshot.GaugeDataPointSnapshot> left = new ArrayList<>();
        DataDistance.byNamespace(view)
                .forEach((namespace, counts) -> {
                    required.add(
                            new GaugeSnapshot.GaugeDataPointSnapshot(
                                    remote.getOrDefault(namespace, RemotePods.NONE).required(),
                                    Labels.of("database_namespace", namespace),
                                    null));
                    left.add(
                            new GaugeSnapshot.GaugeDataPointSnapshot(
                                    remote.containsKey(namespace)
                                            ? (double)
                                                    view.pods(namespace).stream()
                                                            .filter(pod ->
                                                                    moves.leavesRemote(view, pod))
                                                            .count()
                                            : 0,
                                    Labels.of("database_namespace", namespace),
                                    null));
                    for (DataDistance distance : DataDistance.values()) {
                        Labels labels =
                                Labels.of(
                                        "database_namespace",
                                        namespace,
                                        "locality",
                                        distance.name().toLowerCase(Locale.ROOT));
                        series.add(
                                new GaugeSnapshot.GaugeDataPointSnapshot(
                                        counts.getOrDefault(distance, 0), labels, null));
                    }
                });
        return series.isEmpty()
                ? MetricSnapshots.of()
                : MetricSnapshots.of(
                        new GaugeSnapshot(
                                new MetricMetadata(
                                        "holdfast_locality_pods",
                                        "Pods that are on a node with a current copy of their volumes, in the zone of one, or remote"),
                                series),
                        new GaugeSnapshot(
                                new MetricMetadata(
                                        "holdfast_locality_required_remote_pods",
                                        "Pods with the locality Required that run on a node without a current copy"),
                                required),
                        new GaugeSnapshot(
                                new MetricMetadata(
                                        "holdfast_locality_left_remote_pods",
                                        "Remote pods for which Holdfast plans no move"),
                                left));
    }
}
