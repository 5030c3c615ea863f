package dev.holdfast.cluster.rest;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Puts a time limit on the body of an HTTP response. A server that stalls in the middle of a body
 * would otherwise block its reader for ever. The stream is closed once the reader has waited too
 * long in total. Only the time inside {@code read} counts, so that parsing a large body does not
 * use up the limit.
 */
final class AwaitedBody extends FilterInputStream {
    private long nanosLeft;
    private volatile @Nullable Throwable failure;

    AwaitedBody(InputStream body, Duration limit) {
        super(body);
        this.nanosLeft = limit.toNanos();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        long start = System.nanoTime();
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        // If this read outlasts the time left, giveUp closes the stream, which ends the read.
        var _ = done.orTimeout(nanosLeft, TimeUnit.NANOSECONDS).exceptionally(this::giveUp);
        try {
            return in.read(into, offset, length);
        } catch (IOException e) {
            // A timeout stays the failure, since closing the stream caused this exception.
            failure = failure().orElse(Objects.requireNonNullElse(e.getCause(), e));
            throw e;
        } finally {
            done.complete(true);
            nanosLeft -= System.nanoTime() - start;
        }
    }

    private boolean giveUp(Throwable timeout) {
        failure = timeout;
        try {
            in.close();
        } catch (IOException e) {
            timeout.addSuppressed(e);
        }
        return false;
    }

    /**
     * Returns why the body could not be read to its end; a {@link TimeoutException} if it came too
     * slowly.
     */
    Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }
}
