package dev.holdfast.app.service;

import dev.holdfast.app.config.Configuration;
import dev.holdfast.serving.Endpoint;
import dev.holdfast.serving.Shell;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ViewState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests that the process makes to itself before it is ready, because the first ones of a JVM
 * take up to a hundred times as long: through a real socket and the real rules, about the real
 * cluster's members, on a plain loopback port that counts nothing (so TLS itself stays cold).
 */
final class WarmUp implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(20);

    private final Configuration.WarmUp wanted;
    private final AtomicBoolean done = new AtomicBoolean();
    private final Thread thread;

    /**
     * Requests to one endpoint.
     *
     * @param share one of so many of the wanted requests goes there
     * @param bodies of requests about a cluster; may be none
     */
    record Rehearsal(Endpoint endpoint, int share, Function<ClusterView, List<byte[]>> bodies) {}

    private WarmUp(
            Configuration.WarmUp wanted,
            Supplier<ViewState> views,
            Shell shell,
            List<Rehearsal> rehearsals) {
        this.wanted = wanted;
        this.thread =
                Thread.ofPlatform()
                        .name("holdfast-warm-up")
                        .daemon()
                        .unstarted(() -> run(views, shell, rehearsals));
    }

    /** Begins once there is a view, and ends after the wanted requests or time. */
    static WarmUp start(
            Configuration.WarmUp wanted,
            Supplier<ViewState> views,
            Shell shell,
            List<Rehearsal> rehearsals) {
        WarmUp warmUp = new WarmUp(wanted, views, shell, rehearsals);
        warmUp.thread.start();
        return warmUp;
    }

    /** Why it is not over; empty when it is. */
    Optional<String> notReady() {
        return done.get() ? Optional.empty() : Optional.of("warming up");
    }

    private void run(Supplier<ViewState> views, Shell shell, List<Rehearsal> rehearsals) {
        try {
            rehearse(firstView(views), shell, rehearsals);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (Shell.OpenFailed | RuntimeException e) {
            LOG.atWarn().setCause(e).log("ready without warm-up");
        } finally {
            // What loading and warming left behind is half of the heap.
            OldGeneration.collect();
            done.set(true);
        }
    }

    private static ClusterView firstView(Supplier<ViewState> views) throws InterruptedException {
        ViewState state = views.get();
        while (!(state instanceof ViewState.Ready)) {
            Thread.sleep(LOOK_AGAIN);
            state = views.get();
        }
        return ((ViewState.Ready) state).view();
    }

    /** A method of its own, so that its frame holds nothing any more when memory is collected. */
    private void rehearse(ClusterView view, Shell shell, List<Rehearsal> rehearsals)
            throws Shell.OpenFailed {
        long begun = System.nanoTime();
        shell.rehearse(
                rehearsals.stream().map(Rehearsal::endpoint).toList(),
                port -> request(port, view, rehearsals));
        LOG.atInfo()
                .addKeyValue("milliseconds", (System.nanoTime() - begun) / 1_000_000)
                .log("warm");
    }

    private void request(int port, ClusterView view, List<Rehearsal> rehearsals) {
        long end = System.nanoTime() + wanted.limit().toNanos();
        try (OwnCalls calls = new OwnCalls(port, wanted.limit())) {
            for (Rehearsal each : rehearsals) {
                List<byte[]> bodies = each.bodies().apply(view);
                int requests = bodies.isEmpty() ? 0 : wanted.requests() / each.share();
                for (int i = 0; i < requests && System.nanoTime() < end; i++) {
                    calls.post(each.endpoint().path(), bodies.get(i % bodies.size()));
                }
            }
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("warm-up ended early");
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
