package dev.holdfast.cluster.bundle;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * A stream that rewrites each line of a text while it is read, so that a large file can be repaired
 * for the parser without being held in memory. Each byte is one character (ISO 8859-1), so unedited
 * text passes unchanged.
 */
abstract class EditedLines extends InputStream {
    /** A longer line is edited in pieces. */
    private static final int LONGEST = 1 << 16;

    private final InputStream in;
    private final byte[] ahead = new byte[LONGEST];
    private int from;
    private int to;
    private boolean ended;
    private byte[] line = new byte[0];
    private int at;

    EditedLines(InputStream in) {
        this.in = in;
    }

    /** Returns the replacement of a line. The given text includes its line end. */
    abstract String edited(String text);

    /** Whether the text may end here. If not, its end is reported as a truncation. */
    boolean mayEnd() {
        return true;
    }

    @Override
    public int read() throws IOException {
        return fill() ? line[at++] & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int read = 0;
        while (read < length && fill()) {
            int part = Math.min(length - read, line.length - at);
            System.arraycopy(line, at, bytes, offset + read, part);
            at += part;
            read += part;
        }
        return read == 0 && length > 0 ? -1 : read;
    }

    /** Edits further lines until {@link #line} has an unread byte. Returns false at the end. */
    private boolean fill() throws IOException {
        while (at == line.length) {
            int end = endOfLine();
            if (end == from) {
                if (!mayEnd()) {
                    throw new EOFException();
                }
                return false;
            }
            line = edited(new String(ahead, from, end - from, ISO_8859_1)).getBytes(ISO_8859_1);
            at = 0;
            from = end;
        }
        return true;
    }

    /**
     * Returns the index in {@link #ahead} after the next line, and refills that buffer if needed.
     */
    private int endOfLine() throws IOException {
        for (int i = from; i < to; i++) {
            if (ahead[i] == '\n') {
                return i + 1;
            }
        }
        if (ended || to - from == LONGEST) {
            return to;
        }
        System.arraycopy(ahead, from, ahead, 0, to - from);
        to -= from;
        from = 0;
        to += in.readNBytes(ahead, to, LONGEST - to);
        ended = to < LONGEST;
        return endOfLine();
    }
}
