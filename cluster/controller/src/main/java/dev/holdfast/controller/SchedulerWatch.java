package dev.holdfast.controller;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.Schedulers.State;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a process of Holdfast's own kube-scheduler leads. One does while the renewal time of its
 * Lease keeps changing; what the time says is by another machine's clock, and is not used. A Lease
 * that does not exist is one that nobody renews: a kube-scheduler that is newer than the cluster
 * hangs before it makes one.
 *
 * <p>Time is counted in polls. So a pause of this process, or of the API server, is not taken for
 * silence of the scheduler.
 */
public final class SchedulerWatch implements AutoCloseable {
    /** The least time between two polls. kube-scheduler renews as often. */
    static final Duration PERIOD = Duration.ofSeconds(2);

    /**
     * The polls without a renewal after which kube-scheduler counts as missing. After a crash the
     * next process leads within 20 s.
     */
    static final int FAILURE_THRESHOLD = 15;

    private static final Logger LOG = LoggerFactory.getLogger(SchedulerWatch.class);

    private final String name;
    private final Supplier<Optional<Lease>> lease;
    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("holdfast-scheduler-watch").daemon().factory());

    private volatile State state = State.UNDECIDED;

    private boolean hasBaseline;
    private Optional<ZonedDateTime> renewed = Optional.empty();
    private long pollsWithoutRenewal;
    private long failedPolls;

    /**
     * @param lease reads it; throws a KubernetesClientException when that fails
     */
    SchedulerWatch(String name, Supplier<Optional<Lease>> lease) {
        this.name = name;
        this.lease = lease;
    }

    /** Starts to poll a Lease. The caller closes the client. */
    public static SchedulerWatch start(KubernetesClient client, String namespace, String name) {
        SchedulerWatch watch =
                new SchedulerWatch(
                        namespace + "/" + name,
                        () ->
                                Optional.ofNullable(
                                        client.leases()
                                                .inNamespace(namespace)
                                                .withName(name)
                                                .get()));
        var _ =
                watch.executor.scheduleWithFixedDelay(
                        watch::poll, 0, PERIOD.toMillis(), TimeUnit.MILLISECONDS);
        return watch;
    }

    /**
     * What one read of the usual Lease tells, for a command. It goes by the caller's clock. No
     * Lease tells nothing, because a kube-scheduler may run without one.
     */
    public static State readOnce(KubernetesClient client, Instant now) {
        try {
            return client
                    .leases()
                    .inAnyNamespace()
                    .withField("metadata.name", WellKnown.SCHEDULER)
                    .list()
                    .getItems()
                    .stream()
                    .map(Lease::getSpec)
                    .filter(spec -> spec != null && spec.getRenewTime() != null)
                    .max(Comparator.comparing(LeaseSpec::getRenewTime))
                    .map(spec ->
                            state(spec, Duration.between(spec.getRenewTime().toInstant(), now)))
                    .orElse(State.UNWATCHED);
        } catch (KubernetesClientException _) {
            return State.UNWATCHED;
        }
    }

    private static State state(LeaseSpec spec, Duration silence) {
        if (silence.dividedBy(PERIOD) >= failureThreshold(Optional.of(spec))) {
            return State.MISSING;
        }
        return isHeld(spec) && silence.dividedBy(PERIOD) <= 2 ? State.LEADING : State.UNDECIDED;
    }

    /** What is known now. */
    public State state() {
        return state;
    }

    void poll() {
        try {
            observe(lease.get().map(Lease::getSpec));
            failedPolls = 0;
        } catch (RuntimeException e) {
            boolean forbidden =
                    e instanceof KubernetesClientException refusal
                            && refusal.getCode() == HttpURLConnection.HTTP_FORBIDDEN;
            failedPolls++;
            if ((forbidden || failedPolls >= FAILURE_THRESHOLD) && state != State.UNWATCHED) {
                state = State.UNWATCHED;
                hasBaseline = false;
                pollsWithoutRenewal = 0;
                LOG.atWarn()
                        .addKeyValue("lease", name)
                        .log("cannot tell whether kube-scheduler runs: {}", e.getMessage());
            }
        }
    }

    private void observe(Optional<LeaseSpec> spec) {
        // A leader that ends writes a new time, too, but takes its name out.
        Optional<ZonedDateTime> now =
                spec.filter(SchedulerWatch::isHeld).map(LeaseSpec::getRenewTime);
        if (hasBaseline && now.isPresent() && !now.equals(renewed)) {
            if (state == State.MISSING) {
                LOG.atInfo().addKeyValue("lease", name).log("kube-scheduler leads again");
            }
            state = State.LEADING;
            pollsWithoutRenewal = 0;
        } else if (hasBaseline
                && ++pollsWithoutRenewal >= failureThreshold(spec)
                && state != State.MISSING) {
            state = State.MISSING;
            LOG.atWarn()
                    .addKeyValue("lease", name)
                    .log("no kube-scheduler leads; see the log of the container kube-scheduler");
        }
        hasBaseline = true;
        renewed = now;
    }

    private static boolean isHeld(LeaseSpec spec) {
        return spec.getHolderIdentity() != null && !spec.getHolderIdentity().isEmpty();
    }

    /** With a longer lease than the usual 15 s, a change of leader takes longer. */
    private static long failureThreshold(Optional<LeaseSpec> spec) {
        long seconds = spec.map(LeaseSpec::getLeaseDurationSeconds).orElse(0);
        return Math.max(FAILURE_THRESHOLD, 2 * seconds / PERIOD.toSeconds());
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
