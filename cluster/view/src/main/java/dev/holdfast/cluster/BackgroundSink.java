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
 * Parsing a large dump and interpreting its objects both take time. This sink lets the two overlap:
 * it hands the objects to another sink in a second thread, in their order, while the caller reads
 * the next ones.
 */
final class BackgroundSink implements ObjectSink, AutoCloseable {
    /** How many objects are handed over at once. Waking a thread costs as much as reading one. */
    private static final int BATCH = 64;

    /** How many batches may wait. The limit keeps a slow sink from filling the memory. */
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
     * Waits until the sink has processed every object.
     *
     * @throws CompletionException with what the sink threw; it got nothing after that
     */
    @Override
    public void close() {
        try (thread) {
            flush();
            last.join();
        } catch (CompletionException e) {
            // Unwrapped, so that the caller can recognise an OutOfMemoryError.
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e;
        }
    }
}
