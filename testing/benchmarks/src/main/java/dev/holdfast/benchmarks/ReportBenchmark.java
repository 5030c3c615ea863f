package dev.holdfast.benchmarks;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.report.DataReport;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.reporters.ask.GroupObservation;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.ReportBuilder;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.Target;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.ReportState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import tools.jackson.databind.json.JsonMapper;

/**
 * 100,000 partitions on 100 brokers in three racks: making their report, and judging an eviction by
 * it. The setup prints the size of the report.
 */
@State(Scope.Benchmark)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@SuppressWarnings("NullAway.Init")
public class ReportBenchmark {
    private static final String NAMESPACE = "db";
    private static final int BROKERS = 100;
    private static final int PARTITIONS = 100_000;
    private static final int RACKS = 3;
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    /** So many brokers of the first rack are out of sync in all their partitions. */
    @Param({"0", "1", "34"})
    public int behind;

    private final List<Pod> pods = new ArrayList<>();
    private ClusterView view;
    private PodState pod;

    @Setup
    public void prepare() throws Unanswered {
        Nodes nodes = new Nodes(1000, RACKS);
        List<Change> changes = new ArrayList<>(nodes.changes());
        String role = "{replication: {by: Any, factor: 3}, survive: [{lose: {zone: 1}}]}";
        changes.add(new Change.PolicyPut(Policies.of(NAMESPACE, "kafka", role)));
        Members brokers = new Members(nodes, NAMESPACE, "kafka", Storage.LOCAL, 0);
        for (int broker = 0; broker < BROKERS; broker++) {
            String uid = new UUID(0, broker).toString();
            PodState state = brokers.bound(broker, Map.of()).with(fields -> fields.uid = uid);
            changes.addAll(brokers.volume(broker));
            changes.add(new Change.PodPut(state));
            pods.add(
                    new Pod(
                            state.name(),
                            uid,
                            true,
                            0,
                            List.of(),
                            false,
                            "",
                            "",
                            Map.of(),
                            Map.of()));
            // In the first rack, so that it may go: no refusal cuts the work short.
            pod = broker == 0 ? state : pod;
        }
        DataReport report = report();
        changes.add(new Change.ReportPut(new ReportState(report)));
        view = ClusterView.of(changes);
        if (!evict().allowed()) {
            throw new IllegalStateException("two copies are left, but the third may not go");
        }
        System.out.printf(
                "%d groups, %d bytes%n",
                report.spec().groups().size(),
                new JsonMapper().writeValueAsBytes(ReportDocument.write(report)).length);
    }

    @Benchmark
    public DataReport report() throws Unanswered {
        Observation seen = new Observation();
        for (int broker = 0; broker < BROKERS; broker++) {
            seen.member(pods.get(broker)).current();
            seen.rack(pods.get(broker), "zone-" + broker % RACKS);
        }
        Random random = new Random(1);
        for (int partition = 0; partition < PARTITIONS; partition++) {
            GroupObservation group = seen.group("topic t" + partition / 100).needs(1, 2);
            for (int rack = 0; rack < RACKS; rack++) {
                int place = random.nextInt(Math.ceilDiv(BROKERS - rack, RACKS));
                Pod broker = pods.get(rack + RACKS * place);
                var _ = rack == 0 && place < behind ? group.behind(broker) : group.member(broker);
            }
        }
        Target target =
                new Target(
                        NAMESPACE,
                        "kafka",
                        "Kafka",
                        "kafka",
                        pods,
                        DatabaseAccess.PLAIN,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        return new DataReport(
                NAMESPACE, "kafka", new ReportBuilder(target, List.of()).of(seen, NOW));
    }

    @Benchmark
    public EvictionAnswer evict() {
        return Eviction.of(view, pod, PodAction.EVICT, NOW);
    }
}
