package dev.holdfast.guard;

import dev.holdfast.eviction.NodeLeases;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Queues the guard's webhook calls by policy, and serves the queues round-robin. A worker takes a
 * batch of calls from one queue and decides it in one {@link GuardTurn}. A policy therefore
 * occupies at most one worker, however many of its members arrive at once.
 *
 * <p>A placement is a binding or a choice of a volume. A departure is an eviction or a restart.
 * Safe for concurrent use.
 */
final class PolicyQueues {
    /**
     * Limits the queued placements of a policy, and separately its departures. Further calls are
     * refused at once.
     */
    static final int MOST_WAITING = 1024;

    /**
     * New placements are refused at once while the oldest queue, or their own, has waited longer
     * than this. They would exceed the webhook's timeout, and each timeout costs a new TLS
     * connection, which slows the guard further.
     */
    static final Duration LONGEST_WAIT = Duration.ofSeconds(6);

    /** How long the oldest placement must have waited for {@link #isCrowded}. */
    static final Duration CROWD_WAIT = Duration.ofSeconds(1);

    /**
     * How many placements must wait for {@link #isCrowded}. The API server keeps 25 connections to
     * a webhook, and each further concurrent call costs a TLS handshake. With a lower number, fewer
     * calls would share each write of a ledger.
     */
    static final int CROWD = 25;

    /**
     * Limits how many policies are decided concurrently. A worker mostly waits for the API server.
     */
    static final int WORKERS = 16;

    /**
     * Multiplies the pause that a turn asks for, while only placements wait. Otherwise an instance
     * with few calls would keep writing the ledger before an instance with many. Departures wait
     * for a single pause, because a restart must be answered within seconds.
     */
    private static final int PAUSES = 3;

    /** Limits a batch, because a turn reads the pods of all its calls before it answers any. */
    private static final int MAX_BATCH = 256;

    private final Function<List<GuardCall>, GuardTurn.Rest> turns;
    private final Executor threads;
    private final InstantSource time;
    private final Map<List<String>, PolicyQueue> queues = new HashMap<>();
    private final Deque<PolicyQueue> readyQueues = new ArrayDeque<>();
    private int workers;
    private long nextNumber;

    /** The arrival time of each undecided placement, by sequence number, oldest first. */
    private final SequencedMap<Long, Instant> undecided = new LinkedHashMap<>();

    /** The queued calls of one policy. */
    private static final class PolicyQueue {
        final List<String> key;
        final Deque<GuardCall> placements = new ArrayDeque<>();
        final Deque<GuardCall> departures = new ArrayDeque<>();
        boolean placedLast;
        Instant readySince = Instant.MIN;

        PolicyQueue(List<String> key) {
            this.key = key;
        }

        Deque<GuardCall> of(GuardCall call) {
            return call.isPlacing() ? placements : departures;
        }

        /** Removes the next batch, alternating between placements and departures. */
        List<GuardCall> take() {
            placedLast = departures.isEmpty() || (!placedLast && !placements.isEmpty());
            Deque<GuardCall> from = placedLast ? placements : departures;
            List<GuardCall> calls = new ArrayList<>();
            while (!from.isEmpty() && calls.size() < MAX_BATCH) {
                GuardCall call = from.removeFirst();
                if (!call.verdict().isDone()) {
                    calls.add(call);
                }
            }
            return calls;
        }
    }

    /**
     * @param turns decides calls of one queue, of one kind; throws nothing
     */
    PolicyQueues(
            Function<List<GuardCall>, GuardTurn.Rest> turns, Executor threads, InstantSource time) {
        this.turns = turns;
        this.time = time;
        this.threads = threads;
    }

    /** Queues a call. Its verdict is {@link Verdict.Busy} at once if the guard is overloaded. */
    CompletableFuture<Verdict> add(GuardCall call) {
        if (enqueue(call)) {
            if (call.isPlacing()) {
                noteUndecided(call.verdict());
            }
            startWorker();
        } else {
            call.verdict().complete(new Verdict.Busy());
        }
        return call.verdict();
    }

    private synchronized void noteUndecided(CompletableFuture<Verdict> verdict) {
        long number = nextNumber++;
        undecided.put(number, time.instant());
        var _ = verdict.whenComplete((_, _) -> decided(number));
    }

    private synchronized void decided(long number) {
        undecided.remove(number);
    }

    /** Whether placements arrive faster than the guard decides them. */
    synchronized boolean isCrowded() {
        return undecided.size() >= CROWD
                && undecided.firstEntry().getValue().plus(CROWD_WAIT).isBefore(time.instant());
    }

    private synchronized boolean enqueue(GuardCall call) {
        if (call.isPlacing()
                && (isBehind(readyQueues.peekFirst()) || isBehind(queues.get(call.key())))) {
            return false;
        }
        PolicyQueue waiting =
                queues.computeIfAbsent(call.key(), key -> markReady(new PolicyQueue(key)));
        Deque<GuardCall> calls = waiting.of(call);
        while (!calls.isEmpty() && calls.getFirst().verdict().isDone()) {
            calls.removeFirst();
        }
        return calls.size() < MOST_WAITING && calls.offerLast(call);
    }

    private boolean isBehind(@Nullable PolicyQueue waiting) {
        return waiting != null && waiting.readySince.plus(LONGEST_WAIT).isBefore(time.instant());
    }

    private PolicyQueue markReady(PolicyQueue waiting) {
        waiting.readySince = time.instant();
        readyQueues.addLast(waiting);
        return waiting;
    }

    private void startWorker() {
        synchronized (this) {
            if (readyQueues.isEmpty() || workers == WORKERS) {
                return;
            }
            workers++;
        }
        threads.execute(this::work);
    }

    private void work() {
        while (true) {
            PolicyQueue waiting;
            List<GuardCall> calls;
            synchronized (this) {
                if (readyQueues.isEmpty()) {
                    workers--;
                    return;
                }
                waiting = readyQueues.removeFirst();
                calls = waiting.take();
            }
            GuardTurn.Rest rest = calls.isEmpty() ? GuardTurn.Rest.NONE : turns.apply(calls);
            rest.later()
                    .forEach(call ->
                            after(
                                    NodeLeases.LOOK_AGAIN,
                                    () -> {
                                        var _ = add(call);
                                    }));
            if (rest.pause().isZero()) {
                rejoin(waiting, rest.next());
            } else {
                pause(waiting, rest, PAUSES);
            }
        }
    }

    private synchronized void pause(PolicyQueue waiting, GuardTurn.Rest rest, int times) {
        waiting.readySince = time.instant();
        after(
                rest.pause(),
                () -> {
                    if (times > 1 && !hasDepartures(waiting, rest)) {
                        pause(waiting, rest, times - 1);
                    } else {
                        rejoin(waiting, rest.next());
                        startWorker();
                    }
                });
    }

    private synchronized boolean hasDepartures(PolicyQueue waiting, GuardTurn.Rest rest) {
        return !waiting.departures.isEmpty()
                || !rest.next().stream().allMatch(GuardCall::isPlacing);
    }

    private synchronized void rejoin(PolicyQueue waiting, List<GuardCall> first) {
        first.reversed().forEach(call -> waiting.of(call).addFirst(call));
        if (waiting.placements.isEmpty() && waiting.departures.isEmpty()) {
            queues.remove(waiting.key);
        } else {
            var _ = markReady(waiting);
        }
    }

    private void after(Duration delay, Runnable task) {
        CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, threads)
                .execute(task);
    }
}
