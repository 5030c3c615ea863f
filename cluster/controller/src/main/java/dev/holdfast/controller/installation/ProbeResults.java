package dev.holdfast.controller.installation;

import dev.holdfast.cluster.live.WatchedRead;
import dev.holdfast.kube.ApiErrors;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows what the leader's probes of kube-scheduler have shown, on every instance. While the
 * ConfigMap cannot be read, the last result stays.
 */
public final class ProbeResults implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(ProbeResults.class);

    private final WatchedRead<Optional<SchedulerFacts>> stored;
    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("holdfast-probe-results").daemon().factory());
    private volatile SchedulerFacts last;

    private ProbeResults(StatusConfigMap store, String scheduler) {
        this.stored =
                new WatchedRead<>(
                        store.client(),
                        "ConfigMap",
                        store.namespace(),
                        StatusConfigMap.NAME,
                        store::readProbed);
        this.last = SchedulerFacts.unprobed(scheduler);
    }

    /** Starts to read the results about the scheduler of this name. */
    public static ProbeResults start(StatusConfigMap store, String scheduler) {
        ProbeResults results = new ProbeResults(store, scheduler);
        var _ =
                results.executor.scheduleWithFixedDelay(
                        results::read, 0, PERIOD.toMillis(), TimeUnit.MILLISECONDS);
        return results;
    }

    /**
     * Returns the last result. While the calls go on failing it keeps their first error, because
     * each change is a write to the status of every policy.
     */
    public SchedulerFacts last() {
        return last;
    }

    private void read() {
        try {
            stored.get().filter(read -> read.name().equals(last.name())).ifPresent(this::take);
        } catch (RuntimeException e) {
            LOG.atDebug().log(
                    "cannot read the ConfigMap {}: {}", StatusConfigMap.NAME, ApiErrors.of(e));
        }
    }

    private void take(SchedulerFacts read) {
        SchedulerFacts before = last;
        String cause = read.state() == before.state() ? before.cause() : read.cause();
        last =
                new SchedulerFacts(
                        read.name(),
                        read.own(),
                        read.state(),
                        cause,
                        read.probed(),
                        read.doubt(),
                        read.mismatch());
    }

    @Override
    public void close() {
        executor.shutdownNow();
        stored.close();
    }
}
