package dev.holdfast.controller;

import dev.holdfast.view.ClusterView;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A task of the leader that reconciles one key at a time, such as a policy or a namespace. This
 * class has what they all need: the pass over all keys when the lead begins, retries, the check of
 * the lead before each key, and the reset when the lead is lost. One thread calls it.
 */
public abstract class Reconciler implements LeaderTask {
    /** After a key has failed. It doubles with each further failure. */
    public static final Duration RETRY = Duration.ofSeconds(2);

    private static final int MOST_DOUBLINGS = 3;

    /** After so long a round takes no further key. The next round has a newer view. */
    private static final Duration ROUND = Duration.ofMillis(300);

    /**
     * Nodes of a large cluster change all the time. A pass that they cause keeps the next one
     * waiting, so long for each key.
     */
    static final Duration SWEEP_PER_KEY = Duration.ofMillis(10);

    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

    private final String job;
    private final BooleanSupplier leads;
    private final LongSupplier nanos;
    private final WorkQueue queue;
    private final Map<String, Integer> failures = new HashMap<>();
    private boolean begun;
    private boolean following;
    private boolean sweepDue;
    private long nextSweep;

    /**
     * @param job what it does, to follow "could not" in the log
     * @param gap the least time between two reconciles of one key
     * @param leads whether this instance may write now
     * @param nanos a clock that only goes forward
     */
    protected Reconciler(String job, Duration gap, BooleanSupplier leads, LongSupplier nanos) {
        this.job = job;
        this.leads = leads;
        this.nanos = nanos;
        this.queue = new WorkQueue(gap, nanos);
        this.nextSweep = nanos.getAsLong();
    }

    /** The keys that a new leader begins with. */
    protected abstract Collection<String> allKeys(ClusterView view);

    /** The keys that a change concerns. Only the leader asks. */
    protected abstract Collection<String> keysOf(Changed change);

    /**
     * Makes the cluster as it should be for one key.
     *
     * @return when to reconcile it again, if it does not change before
     * @throws IOException to have it tried again, like a {@link KubernetesClientException}
     */
    protected abstract Optional<Duration> reconcile(ClusterView view, String key)
            throws IOException;

    /** Forgets what only a leader knows. */
    protected abstract void reset();

    /** Called before the keys of a round, at least twice a second. */
    protected void beforeRound(ClusterView view) {}

    /** Called after them. */
    protected void afterRound() {}

    /** Called when {@link #reconcile} has thrown. */
    protected void failed(String key) {}

    /**
     * Whether somebody waits for it. A key that has failed is then tried again at each change, and
     * its pause does not grow.
     */
    protected boolean isUrgent() {
        return false;
    }

    /** Whether the round is to take no further key. */
    protected boolean endsRound() {
        return false;
    }

    /** Has a key reconciled for a cause that the view does not show. */
    protected final void enqueue(String key) {
        queue.addChanged(key);
    }

    /** Has a key reconciled again after the others that wait, because its work is not finished. */
    protected final void resume(String key) {
        queue.resume(key);
    }

    /** To be asked before each further write of one reconcile. */
    protected final boolean leads() {
        return !isEnding() && leads.getAsBoolean();
    }

    /** The instance shuts down, and every call to the API server fails at once. */
    private static boolean isEnding() {
        return Thread.currentThread().isInterrupted();
    }

    /** The keys of all policies. */
    protected static List<String> policies(ClusterView view) {
        List<String> keys = new ArrayList<>();
        view.forEachPolicy(members -> keys.add(members.policy().key()));
        return keys;
    }

    /** The namespaces that are protected, or have a policy. */
    protected static Set<String> namespaces(ClusterView view) {
        Set<String> names = new HashSet<>();
        view.forEachProtected((namespace, _) -> names.add(namespace));
        view.forEachPolicy(members -> names.add(members.policy().namespace()));
        view.forEachPending(pending -> names.add(pending.namespace()));
        return names;
    }

    @Override
    public void changed(Changed change) {
        if (!following) {
            due(change).forEach(queue::addChanged);
        }
    }

    private List<String> due(Changed change) {
        return keysOf(change).stream()
                .filter(key -> isUrgent() || !failures.containsKey(key))
                .toList();
    }

    @Override
    public void nodesChanged(Changed change) {
        sweepDue = !following;
    }

    /** All keys that nodes may concern, behind those whose own objects have changed. */
    private void sweep(ClusterView view) {
        Set<String> all = namespaces(view);
        List<String> keys = due(new Changed(view, view, all, all, Set.of()));
        keys.forEach(queue::addRoutine);
        sweepDue = false;
        nextSweep = nanos.getAsLong() + keys.size() * SWEEP_PER_KEY.toNanos();
    }

    @Override
    public final void lead(ClusterView view) {
        following = false;
        if (!begun) {
            begun = true;
            allKeys(view).forEach(queue::addRoutine);
        }
        if (sweepDue && nanos.getAsLong() - nextSweep >= 0) {
            sweep(view);
        }
        beforeRound(view);
        queue.advance();
        long start = nanos.getAsLong();
        while (queue.hasNext() && leads()) {
            String key = queue.next();
            queue.done(key, attempt(view, key));
            if (endsRound() || nanos.getAsLong() - start >= ROUND.toNanos()) {
                break;
            }
        }
        afterRound();
    }

    private Optional<Duration> attempt(ClusterView view, String key) {
        try {
            Optional<Duration> again = reconcile(view, key);
            failures.remove(key);
            return again;
        } catch (IOException | KubernetesClientException e) {
            if (!isEnding()) {
                LOG.atWarn().addKeyValue("key", key).log("could not {}: {}", job, e.getMessage());
            }
        } catch (RuntimeException e) {
            LOG.atError()
                    .setCause(e)
                    .addKeyValue("key", key)
                    .log("could not {}; this is a bug", job);
        }
        failed(key);
        int doublings =
                Math.min(failures.merge(key, 1, Integer::sum) - 1, isUrgent() ? 0 : MOST_DOUBLINGS);
        return Optional.of(RETRY.multipliedBy(1L << doublings));
    }

    @Override
    public final void follow(ClusterView view) {
        following = true;
        begun = false;
        sweepDue = false;
        queue.clear();
        failures.clear();
        reset();
    }

    @Override
    public final boolean hasWork() {
        return queue.hasNext();
    }
}
