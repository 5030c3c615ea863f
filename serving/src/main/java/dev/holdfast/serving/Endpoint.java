package dev.holdfast.serving;

import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A function from request to reply.
 *
 * @param service the part of the product that it belongs to, for metrics: {@code extender}
 * @param name what it does, the metrics' label {@code verb}
 * @param path where it is found, for example {@code /extender/filter}
 * @param runs which threads call the function
 * @param function may complete its reply later, on any thread; a failed one is answered with 500
 * @param tooLarge what it answers to a body above the listener's limit, of which it sees nothing;
 *     413 without it
 * @param quickAttempt is called first, on the event loop, with the body. Where it gives no reply it
 *     must have changed nothing, and {@code function} is called.
 */
public record Endpoint(
        String service,
        String name,
        String path,
        Runs runs,
        Function<Request, Future<Reply>> function,
        Optional<Supplier<Reply>> tooLarge,
        Optional<Function<byte[], Optional<Reply>>> quickAttempt) {
    /** Which threads call an endpoint's function. */
    public enum Runs {
        /**
         * The listener's event loop: all its other requests wait meanwhile, so the function must
         * not block, and takes some milliseconds at most.
         */
        ON_EVENT_LOOP,

        /**
         * Virtual threads: the function may compute for long, or block. {@link
         * ListenerLimits#threads} says how many run at a time. Of all listeners together, no more
         * compute at once than the JVM's option {@code jdk.virtualThreadScheduler.parallelism}
         * says.
         */
        ON_VIRTUAL_THREAD
    }

    /** Without a quick attempt. */
    public Endpoint(
            String service,
            String name,
            String path,
            Runs runs,
            Function<Request, Future<Reply>> function,
            Optional<Supplier<Reply>> tooLarge) {
        this(service, name, path, runs, function, tooLarge, Optional.empty());
    }

    /** On the event loop, from the body alone; with 413 for bodies above the limit. */
    public Endpoint(String service, String name, String path, Function<byte[], Reply> function) {
        this(
                service,
                name,
                path,
                Runs.ON_EVENT_LOOP,
                request -> Future.succeededFuture(function.apply(request.body())),
                Optional.empty());
    }

    /** The same with a {@link #quickAttempt}. */
    public Endpoint withQuickAttempt(Function<byte[], Optional<Reply>> attempt) {
        return new Endpoint(service, name, path, runs, function, tooLarge, Optional.of(attempt));
    }
}
