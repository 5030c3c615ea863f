package dev.holdfast.benchmarks;

import dev.holdfast.cluster.object.PodReader;
import dev.holdfast.extender.Extender;
import dev.holdfast.extender.ExtenderAnswer;
import dev.holdfast.extender.ExtenderOutcome;
import dev.holdfast.extender.FailurePolicy;
import dev.holdfast.placement.WorkLimit;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ViewState;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

/**
 * A prioritize call over 1,000 nodes, for a pod on a replicated volume whose siblings are pending,
 * too.
 */
@State(Scope.Benchmark)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@SuppressWarnings("NullAway.Init")
public class SiblingsBenchmark {
    @Param({"3", "64"})
    public int pods;

    @Param({"3", "30"})
    public int zones;

    private Extender extender;
    private byte[] body;

    @Setup
    public void prepare() {
        Nodes nodes = new Nodes(1000, zones);
        Members members = new Members(nodes, "db", "store", Storage.REPLICATED, 0);
        List<Change> changes = new ArrayList<>(nodes.changes());
        changes.add(new Change.LocalityPut("db", Optional.of(DataLocality.Mode.Preferred)));
        for (int ordinal = 0; ordinal < pods; ordinal++) {
            changes.addAll(members.volume(ordinal));
            changes.add(new Change.PodPut(members.pending(ordinal, Map.of())));
        }
        ViewState ready = new ViewState.Ready(ClusterView.of(changes));
        extender =
                Extender.offline(
                        () -> ready,
                        PodReader::ofTree,
                        InstantSource.fixed(Instant.EPOCH),
                        FailurePolicy.Fail);
        body = Request.body(Request.pod(members.pending(0, Map.of())), nodes, nodes.count());
        if (whole().outcome() != ExtenderOutcome.OK) {
            throw new IllegalStateException("the pod gets no scores");
        }
    }

    /** The part on the event loop, which either answers or hands the call to a virtual thread. */
    @Benchmark
    public Optional<ExtenderAnswer> eventLoop() {
        return extender.prioritize(body, WorkLimit.QUICK);
    }

    @Benchmark
    public ExtenderAnswer whole() {
        return extender.prioritize(body);
    }
}
