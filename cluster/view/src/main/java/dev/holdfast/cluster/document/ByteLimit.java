package dev.holdfast.cluster.document;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * A small compressed file can expand to any size, so this stream counts its bytes and fails past a
 * limit. It repeats its first failure on every later read, because a parser would hide that failure
 * in its own. Closing it leaves the underlying stream open.
 */
public final class ByteLimit extends InputStream {
    private final InputStream in;
    private long count;
    private long limit;
    private Optional<IOException> failure = Optional.empty();

    public ByteLimit(InputStream in, long limit) {
        this.in = in;
        this.limit = limit;
    }

    /** Returns how many bytes were read so far. */
    public long count() {
        return count;
    }

    /** Sets another limit, which counts from the start of the stream. */
    public void limit(long bytes) {
        limit = bytes;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (failure.isPresent()) {
            throw failure.get();
        }
        try {
            int read = in.read(bytes, offset, length);
            count += Math.max(0, read);
            if (count > limit) {
                throw new IOException("has more than the allowed " + limit + " bytes");
            }
            return read;
        } catch (IOException e) {
            failure = Optional.of(e);
            throw e;
        }
    }
}
