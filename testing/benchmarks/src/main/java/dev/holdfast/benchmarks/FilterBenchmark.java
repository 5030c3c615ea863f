package dev.holdfast.benchmarks;

import dev.holdfast.cluster.object.PodReader;
import dev.holdfast.extender.Extender;
import dev.holdfast.extender.ExtenderAnswer;
import dev.holdfast.extender.ExtenderOutcome;
import dev.holdfast.extender.FailurePolicy;
import dev.holdfast.view.ViewState;
import java.time.Instant;
import java.time.InstantSource;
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
import tools.jackson.databind.node.ObjectNode;

/** The extender's verbs from the body's bytes to the answer's, without a socket. */
@State(Scope.Benchmark)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@SuppressWarnings("NullAway.Init")
public class FilterBenchmark {
    @Param({"100", "1000", "5000", "15000"})
    public int nodes;

    @Param({"3", "5"})
    public int zones;

    @Param public Database database;

    private Extender extender;
    private byte[] body;
    private byte[] passed;

    @Setup
    public void prepare() {
        Scene scene = Scene.of(nodes, zones, database);
        ViewState ready = new ViewState.Ready(scene.view());
        extender =
                Extender.offline(
                        () -> ready,
                        PodReader::ofTree,
                        InstantSource.fixed(Instant.EPOCH),
                        FailurePolicy.Fail);
        body = Request.body(scene);
        ExtenderAnswer answer = filter();
        if (answer.outcome() != ExtenderOutcome.OK || answer.refused().isEmpty()) {
            throw new IllegalStateException("the filter does not tell nodes apart");
        }
        JsonMapper json = new JsonMapper();
        ObjectNode request = json.readValue(body, ObjectNode.class);
        request.set("NodeNames", json.readTree(answer.body()).required("NodeNames"));
        passed = json.writeValueAsBytes(request);
    }

    @Benchmark
    public ExtenderAnswer filter() {
        return extender.filter(body);
    }

    /** The nodes that passed the filter, as kube-scheduler asks where a policy is enforced. */
    @Benchmark
    public ExtenderAnswer prioritizePassed() {
        return extender.prioritize(passed);
    }

    /** All nodes, as kube-scheduler asks where a policy only warns. */
    @Benchmark
    public ExtenderAnswer prioritize() {
        return extender.prioritize(body);
    }
}
