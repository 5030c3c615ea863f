package dev.holdfast.controller;

import dev.holdfast.cluster.live.ViewListener;
import dev.holdfast.view.ClusterView;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a list of {@link LeaderTask}s in order on one thread, after each change of the view and at
 * least twice a second. Changes that arrive during a run, or within {@link #BATCH_DELAY} after it,
 * are merged into one. A task that throws does not stop the others.
 */
public final class LeaderWork implements ViewListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderWork.class);
    private static final Duration BATCH_DELAY = Duration.ofMillis(100);
    private static final Duration TICK = Duration.ofMillis(500);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    private final BooleanSupplier leads;
    private final List<LeaderTask> tasks;
    private final Thread thread;
    private final Semaphore wakeUps = new Semaphore(0);

    /** Guarded by this. */
    private final Set<String> namespaces = new HashSet<>();

    /** Guarded by this. */
    private final Set<String> workloads = new HashSet<>();

    /** Guarded by this. */
    private final Set<String> reports = new HashSet<>();

    /** Guarded by this. */
    private boolean nodes;

    /** Guarded by this. */
    private ClusterView newest = ClusterView.EMPTY;

    private ClusterView last = ClusterView.EMPTY;

    private LeaderWork(String name, BooleanSupplier leads, List<LeaderTask> tasks) {
        this.leads = leads;
        this.tasks = List.copyOf(tasks);
        this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
    }

    /**
     * Starts to wait for changes of a view.
     *
     * @param name the thread's
     * @param leads whether this instance may write now
     * @param tasks are done one after the other, and closed with this
     */
    public static LeaderWork start(String name, BooleanSupplier leads, List<LeaderTask> tasks) {
        LeaderWork work = new LeaderWork(name, leads, tasks);
        work.thread.start();
        return work;
    }

    @Override
    public synchronized void changed(
            ClusterView view,
            Set<String> changed,
            Set<String> changedWorkloads,
            Set<String> reported,
            boolean ofNodes) {
        newest = view;
        namespaces.addAll(changed);
        workloads.addAll(changedWorkloads);
        reports.addAll(reported);
        nodes |= ofNodes;
        wakeUps.release();
    }

    /** Has the tasks done soon, for a cause that no view shows. */
    public void wake() {
        wakeUps.release();
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                round();
                Thread.sleep(BATCH_DELAY);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void round() throws InterruptedException {
        if (wakeUps.tryAcquire(
                tasks.stream().anyMatch(LeaderTask::hasWork) ? 0 : TICK.toMillis(),
                TimeUnit.MILLISECONDS)) {
            wakeUps.drainPermits();
        }
        ClusterView view;
        Set<String> changed;
        Set<String> changedWorkloads;
        Set<String> reported;
        boolean ofNodes;
        synchronized (this) {
            view = newest;
            ofNodes = nodes;
            // What came before the first complete view is not told.
            if (nodes && last == ClusterView.EMPTY) {
                Set<String> all = Reconciler.namespaces(view);
                namespaces.addAll(all);
                workloads.addAll(all);
            }
            changed = Set.copyOf(namespaces);
            changedWorkloads = Set.copyOf(workloads);
            reported = Set.copyOf(reports);
            reports.clear();
            namespaces.clear();
            workloads.clear();
            nodes = false;
        }
        LeaderTask.Changed change =
                new LeaderTask.Changed(last, view, changed, changedWorkloads, reported);
        last = view;
        for (LeaderTask task : tasks) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            try {
                runTask(task, change, ofNodes);
            } catch (RuntimeException e) {
                LOG.atError()
                        .setCause(e)
                        .addKeyValue("task", task.getClass().getSimpleName())
                        .log("a task of the leader failed; this is a bug");
            }
        }
    }

    private void runTask(LeaderTask task, LeaderTask.Changed change, boolean ofNodes) {
        // A change of a database that another depends on is announced after the view that has it,
        // so the view may be the same while workloads have changed.
        if (change.now() != change.before() || !change.workloads().isEmpty()) {
            task.changed(change);
        }
        if (ofNodes) {
            task.nodesChanged(change);
        }
        if (leads.getAsBoolean()) {
            task.lead(change.now());
        } else {
            task.standBy(change.now());
        }
    }

    /** Ends at once; what is under way is finished or given up within seconds. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            if (!thread.join(SHUTDOWN_TIMEOUT)) {
                LOG.atWarn().log("the leader's work did not end");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        tasks.forEach(LeaderTask::close);
    }
}
