package dev.holdfast.reporters.real;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.PolicyStatus.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.assertj.core.api.SoftAssertions;

/**
 * One real failure for several states, each of which is a queue, a stream or an index. A state is
 * made, reported and removed by itself. Then all are made again, the zone is lost, and each is
 * tried.
 */
public final class SharedLoss {
    /** Counted from the time when the healthy data works again. */
    private static final Duration STOPPED = Duration.ofSeconds(10);

    private final Score score;
    private final Supplier<Asked> reporter;
    private final String zone;
    private final List<Scenario> scenarios = new ArrayList<>();

    /** Something that is done to a cluster. */
    @FunctionalInterface
    public interface Step {
        void run() throws Exception;
    }

    /** Data, with the ways to make and remove it, to read all of it and to write to all of it. */
    public record Data(Step make, Step remove, Callable<Boolean> reads, Callable<Boolean> writes) {
        /** The same, with one more step to make it. */
        public Data then(Step more) {
            Step both =
                    () -> {
                        make.run();
                        more.run();
                    };
            return new Data(both, remove, reads, writes);
        }

        /** Tries it after a loss. */
        public Truth truth(Truth expected) {
            return Truth.expecting(expected, STOPPED, reads, writes);
        }
    }

    private record Scenario(String state, Data data, Truth expected, Asked asked) {}

    public SharedLoss(Score score, Supplier<Asked> reporter, String zone) {
        this.score = score;
        this.reporter = reporter;
        this.zone = zone;
    }

    /**
     * Adds a state.
     *
     * @param cause what the report must say
     * @param meanwhile runs while the cluster is in the state
     */
    public void add(String state, Data data, Truth expected, String cause, Step meanwhile)
            throws Exception {
        data.make.run();
        scenarios.add(new Scenario(state, data, expected, settled(expected, cause)));
        meanwhile.run();
        data.remove.run();
    }

    /** The same. */
    public void add(String state, Data data, Truth expected, String cause) throws Exception {
        add(state, data, expected, cause, () -> {});
    }

    /** On a busy machine a member may seem down for a moment. A yes is never asked again. */
    public Asked settled(Truth expected, String cause) {
        AtomicReference<Asked> last = new AtomicReference<>();
        Wait.within(
                Duration.ofMinutes(1),
                () -> {
                    last.set(reporter.get());
                    Result writes = last.get().without(zone).writes();
                    return writes == Result.HOLD
                            || (!expected.writes()
                                    && writes == Result.FAIL
                                    && last.get().toString().contains(cause));
                });
        assertThat(last.get().toString()).contains(cause);
        return last.get();
    }

    /**
     * Loses the zone, and records all scenarios.
     *
     * @param healthy is there in all states, and survives
     */
    public void lose(Data healthy, Step kill) throws Exception {
        Asked spread = settled(Truth.WORKS, "");
        for (Scenario scenario : scenarios) {
            scenario.data.make.run();
        }
        kill.run();
        record("spread", spread, zone, healthy.truth(Truth.WORKS));
        List<CompletableFuture<Truth>> truths =
                scenarios.stream()
                        .map(it ->
                                CompletableFuture.supplyAsync(
                                        () -> it.data.truth(it.expected),
                                        Thread::startVirtualThread))
                        .toList();
        SoftAssertions all = new SoftAssertions();
        for (int i = 0; i < truths.size(); i++) {
            Scenario scenario = scenarios.get(i);
            Truth truth = truths.get(i).join();
            all.assertThatCode(() -> record(scenario.state, scenario.asked, zone, truth))
                    .doesNotThrowAnyException();
            all.assertThat(truth).as("%s", scenario.state).isEqualTo(scenario.expected);
        }
        all.assertAll();
    }

    /** Records the loss of a zone, and that of a node which has all its members. */
    public void record(String state, Asked asked, String lost, Truth truth) {
        String node = lost + "1";
        String[] packed =
                asked.layout().in(lost).stream()
                        .map(pod -> pod + "@" + node)
                        .toArray(String[]::new);
        score.record(state, asked.without(lost), truth);
        score.record(state, asked.placed(packed).without(node), truth);
    }
}
