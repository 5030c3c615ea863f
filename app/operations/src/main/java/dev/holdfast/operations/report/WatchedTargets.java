package dev.holdfast.operations.report;

import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.live.TreeWatch;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.PodRoutes;
import dev.holdfast.reporters.targets.Target;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches pods and StatefulSets, and keeps the list of the databases that a long-running {@code
 * holdfast report} asks. Safe for concurrent use.
 */
public final class WatchedTargets implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WatchedTargets.class);

    /** All changes within this time cause one look at a namespace. */
    private static final Duration PAUSE = Duration.ofMillis(500);

    /**
     * No database is asked while a watch lags more than this. The IP of a pod that ended unseen may
     * belong to another namespace by now.
     */
    private static final Duration LONGEST_LAG = Duration.ofSeconds(10);

    private final DatabaseInventory inventory;
    private final DatabaseFinder recognising;
    private final List<TreeWatch> watches;
    private final ScheduledExecutorService threads =
            Executors.newScheduledThreadPool(3, Thread.ofPlatform().daemon().factory());
    private volatile @Nullable List<Target> targets;

    /** Starts without waiting. */
    public WatchedTargets(KubernetesClient client, KubernetesClient impatient, ReportScope scope) {
        DatabaseInventory kept = new DatabaseInventory(scope.presets());
        this.inventory = kept;
        this.recognising = new DatabaseFinder(kept, () -> new ListedResources(impatient));
        this.watches =
                Stream.of(Kinds.POD, Kinds.STATEFUL_SET)
                        .map(it ->
                                new TreeWatch(
                                        client, it, scope.namespace(), kept::put, kept::remove))
                        .toList();
        watches.forEach(watch -> repeat(watch::look));
        repeat(this::recognise);
    }

    private void repeat(Runnable work) {
        Runnable lasting =
                () -> {
                    try {
                        work.run();
                    } catch (RuntimeException e) {
                        if (!threads.isShutdown()) {
                            LOG.atError().setCause(e).log("a watch failed; this is a bug");
                        }
                    }
                };
        var _ = threads.scheduleWithFixedDelay(lasting, 0, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Updates the databases, but only from complete lists. Half a list would give databases that
     * lack members.
     */
    private void recognise() {
        if (watches.stream().allMatch(TreeWatch::isListed)) {
            targets = recognising.targets(Instant.now());
        }
    }

    /** Why the databases are not known now; empty when they are. */
    public Optional<String> notReady() {
        return watches.stream()
                .flatMap(watch -> watch.lag(LONGEST_LAG).stream())
                .findFirst()
                .or(() ->
                        Optional.of("the databases are not found yet")
                                .filter(_ -> targets == null));
    }

    /**
     * All databases.
     *
     * @throws IllegalStateException while they are not known
     */
    public List<Target> all() {
        @Nullable List<Target> known = targets;
        Optional<String> why = notReady();
        if (known == null || why.isPresent()) {
            throw new IllegalStateException(why.orElse("the databases are not found yet"));
        }
        return known;
    }

    /** Wraps routes so that they refuse a pod that has lost its IP since the round began. */
    public PodRoutes toMembers(PodRoutes routes) {
        return new PodRoutes() {
            @Override
            public InetSocketAddress to(String namespace, Pod pod, int port) throws IOException {
                if (!inventory.stillOwnsAddresses(namespace, pod)) {
                    throw new Unanswered(Unanswered.Kind.UNREACHABLE, pod.name() + " is gone");
                }
                return routes.to(namespace, pod, port);
            }

            @Override
            public String clusterDomain() {
                return routes.clusterDomain();
            }
        };
    }

    @Override
    public void close() {
        threads.shutdownNow();
        watches.forEach(TreeWatch::close);
    }
}
