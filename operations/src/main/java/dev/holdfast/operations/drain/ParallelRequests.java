package dev.holdfast.operations.drain;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Makes the same request for many nodes or pods, some at a time. */
final class ParallelRequests {
    private static final int REQUESTS = 16;

    private ParallelRequests() {}

    /** The request for one of them. */
    @FunctionalInterface
    interface Request<T, R> {
        R of(T item) throws CommandFailed;
    }

    /**
     * The answers in the same order.
     *
     * @throws CommandFailed the first failure, once the requests that have begun have ended
     */
    static <T, R> List<R> each(Collection<T> items, Request<T, R> request) throws CommandFailed {
        try (ExecutorService threads =
                Executors.newFixedThreadPool(REQUESTS, Thread.ofVirtual().factory())) {
            List<Future<R>> asked =
                    items.stream().map(item -> threads.submit(() -> request.of(item))).toList();
            List<R> answers = new ArrayList<>();
            try {
                for (Future<R> answer : asked) {
                    answers.add(answer.get());
                }
                return answers;
            } catch (ExecutionException e) {
                asked.forEach(answer -> answer.cancel(false));
                if (e.getCause() instanceof CommandFailed failed) {
                    throw failed;
                }
                throw new IllegalStateException(e);
            } catch (InterruptedException _) {
                throw interrupted();
            }
        }
    }

    /** For a thread that was interrupted. */
    static CommandFailed interrupted() {
        Thread.currentThread().interrupt();
        return new CommandFailed(ExitCode.NO, "the drain was interrupted");
    }
}
