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
 * The calls that wait: one queue for each policy. A turn decides what waits in one queue, and then
 * that queue goes to the end of the line. So a policy takes one worker at most, however many of its
 * members come at once. Any thread may add calls.
 */
final class PolicyQueues {
    /** So many placements of a policy may wait, and as many evictions. More are refused at once. */
    static final int MOST_WAITING = 1024;

    /**
     * While a policy has waited for so long, or its own turn has not ended after that time,
     * placements are refused at once. They would outlast the API server's patience, and each
     * timeout costs a new TLS connection, which slows the turns further.
     */
    static final Duration LONGEST_WAIT = Duration.ofSeconds(6);

    /** Many placements that have waited for so long are a crowd. */
    static final Duration CROWD_WAIT = Duration.ofSeconds(1);

    /**
     * The API server keeps 25 connections to a webhook. Each further call at a time costs a TLS
     * handshake. With a lower limit, fewer calls share each write of a long ledger.
     */
    static final int CROWD = 25;

    /** So many policies have their turn at a time. Turns mostly wait for the API server. */
    static final int WORKERS = 16;

    /**
     * Placements wait for so many of a turn's pauses. Else an instance with few calls would
     * overtake one with many again and again. Departures wait for one, because a restart has only
     * seconds.
     */
    private static final int PAUSES = 3;

    /** A turn reads the pods of its calls before it answers any. */
    private static final int MOST_IN_A_TURN = 256;

    private final Function<List<GuardCall>, GuardTurn.Rest> turns;
    private final Executor threads;
    private final InstantSource time;
    private final Map<List<String>, Waiting> queues = new HashMap<>();
    private final Deque<Waiting> line = new ArrayDeque<>();
    private int workers;
    private long placements;

    /** Since when the placements without a verdict wait, by their numbers in order. */
    private final SequencedMap<Long, Instant> undecided = new LinkedHashMap<>();

    /** The calls of one policy. They are in the line, have their turn, or pause. */
    private static final class Waiting {
        final List<String> key;
        final Deque<GuardCall> placing = new ArrayDeque<>();
        final Deque<GuardCall> leaving = new ArrayDeque<>();
        boolean placedLast;
        Instant inLineSince = Instant.MIN;

        Waiting(List<String> key) {
            this.key = key;
        }

        Deque<GuardCall> of(GuardCall call) {
            return call.isPlacing() ? placing : leaving;
        }

        /** Placements and evictions take turns, too. */
        List<GuardCall> take() {
            placedLast = leaving.isEmpty() || (!placedLast && !placing.isEmpty());
            Deque<GuardCall> from = placedLast ? placing : leaving;
            List<GuardCall> calls = new ArrayList<>();
            while (!from.isEmpty() && calls.size() < MOST_IN_A_TURN) {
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

    /** The verdict, once the call has had its turn. */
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
        long number = placements++;
        undecided.put(number, time.instant());
        var _ = verdict.whenComplete((_, _) -> decided(number));
    }

    private synchronized void decided(long number) {
        undecided.remove(number);
    }

    /** Whether many placements wait, and not just for a moment. */
    synchronized boolean isCrowded() {
        return undecided.size() >= CROWD
                && undecided.firstEntry().getValue().plus(CROWD_WAIT).isBefore(time.instant());
    }

    private synchronized boolean enqueue(GuardCall call) {
        if (call.isPlacing() && (isBehind(line.peekFirst()) || isBehind(queues.get(call.key())))) {
            return false;
        }
        Waiting waiting = queues.computeIfAbsent(call.key(), key -> lineUp(new Waiting(key)));
        Deque<GuardCall> calls = waiting.of(call);
        while (!calls.isEmpty() && calls.getFirst().verdict().isDone()) {
            calls.removeFirst();
        }
        return calls.size() < MOST_WAITING && calls.offerLast(call);
    }

    private boolean isBehind(@Nullable Waiting waiting) {
        return waiting != null && waiting.inLineSince.plus(LONGEST_WAIT).isBefore(time.instant());
    }

    private Waiting lineUp(Waiting waiting) {
        waiting.inLineSince = time.instant();
        line.addLast(waiting);
        return waiting;
    }

    private void startWorker() {
        synchronized (this) {
            if (line.isEmpty() || workers == WORKERS) {
                return;
            }
            workers++;
        }
        threads.execute(this::work);
    }

    private void work() {
        while (true) {
            Waiting waiting;
            List<GuardCall> calls;
            synchronized (this) {
                if (line.isEmpty()) {
                    workers--;
                    return;
                }
                waiting = line.removeFirst();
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

    private synchronized void pause(Waiting waiting, GuardTurn.Rest rest, int times) {
        waiting.inLineSince = time.instant();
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

    private synchronized boolean hasDepartures(Waiting waiting, GuardTurn.Rest rest) {
        return !waiting.leaving.isEmpty() || !rest.next().stream().allMatch(GuardCall::isPlacing);
    }

    private synchronized void rejoin(Waiting waiting, List<GuardCall> first) {
        first.reversed().forEach(call -> waiting.of(call).addFirst(call));
        if (waiting.placing.isEmpty() && waiting.leaving.isEmpty()) {
            queues.remove(waiting.key);
        } else {
            var _ = lineUp(waiting);
        }
    }

    private void after(Duration delay, Runnable task) {
        CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, threads)
                .execute(task);
    }
}
