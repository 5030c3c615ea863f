package dev.holdfast.serving;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Supplier;

/**
 * Runs what may take long on virtual threads: some calls at a time, the others wait in the order in
 * which they came. A body counts for the {@link BodyBudget} until its call is run. Belongs to one
 * event loop.
 */
final class LongCalls {
    private final Vertx vertx;
    private final ListenerLimits limits;
    private final BodyBudget budget;
    private final SequencedMap<HttpCall, Runnable> waiting = new LinkedHashMap<>();
    private int running;

    LongCalls(Vertx vertx, ListenerLimits limits, BodyBudget budget) {
        this.vertx = vertx;
        this.limits = limits;
        this.budget = budget;
    }

    /** What the work answers once it was run, or 503 when too many calls wait already. */
    Future<Reply> run(HttpCall call, Supplier<Future<Reply>> work) {
        if (running >= limits.threads() && waiting.size() >= limits.waiting()) {
            return Future.succeededFuture(full());
        }
        Context loop = vertx.getOrCreateContext();
        Promise<Reply> answer = Promise.promise();
        waiting.put(
                call,
                () -> {
                    Future<Reply> reply = work.get();
                    // A reply that comes later needs no thread meanwhile.
                    loop.runOnContext(_ -> {
                        running--;
                        runNext();
                        reply.onComplete(answer);
                    });
                });
        runNext();
        return answer.future();
    }

    private void runNext() {
        if (running < limits.threads() && !waiting.isEmpty()) {
            Map.Entry<HttpCall, Runnable> next = waiting.firstEntry();
            waiting.remove(next.getKey());
            budget.released(next.getKey());
            running++;
            Thread.startVirtualThread(next.getValue());
        }
    }

    /** A call that was answered without having been run needs no thread any more. */
    void leave(HttpCall call) {
        waiting.remove(call);
    }

    private Reply full() {
        return Reply.text(
                503,
                "holdfast: more than " + limits.waiting() + " requests wait for a thread",
                "shed",
                "");
    }
}
