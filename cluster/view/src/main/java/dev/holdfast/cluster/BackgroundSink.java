package dev.holdfast.cluster;

import dev.holdfast.cluster.document.ObjectSink;
import dev.holdfast.kube.UnreadFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/**
 * Hands objects to a sink in another thread, in their order, so that the next ones are read while
 * the sink works.
 */
final class BackgroundSink implements ObjectSink, AutoCloseable {
    /** Objects that are handed over at once: to wake a thread costs as much as to read one. */
    private static final int BATCH = 64;

    /** Batches that may wait, so that they do not fill the memory where the sink is slower. */
    private static final int WAITING = 8;

    private final ObjectSink sink;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final Semaphore room = new Semaphore(WAITING);
    private final List<Runnable> batch = new ArrayList<>();
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    BackgroundSink(ObjectSink sink) {
        this.sink = sink;
    }

    @Override
    public void accept(Map<String, Object> object, String file, int line) {
        hand(() -> sink.accept(object, file, line));
    }

    @Override
    public void documentEnded() {
        hand(sink::documentEnded);
    }

    @Override
    public void skipped(String file) {
        hand(() -> sink.skipped(file));
    }

    @Override
    public void suspicious(String file, int line, String message) {
        hand(() -> sink.suspicious(file, line, message));
    }

    @Override
    public UnreadFields unread() {
        return sink.unread();
    }

    private void hand(Runnable work) {
        batch.add(work);
        if (batch.size() == BATCH) {
            flush();
        }
    }

    private void flush() {
        List<Runnable> work = List.copyOf(batch);
        batch.clear();
        room.acquireUninterruptibly();
        last =
                last.thenRunAsync(() -> work.forEach(Runnable::run), thread)
                        .whenComplete((_, _) -> room.release());
    }

    /**
     * Waits until the sink has taken all.
     *
     * @throws CompletionException with what the sink threw; it got nothing after that
     */
    @Override
    public void close() {
        try (thread) {
            flush();
            last.join();
        } catch (CompletionException e) {
            // Whoever runs out of memory is told so.
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e;
        }
    }
}
