package dev.holdfast.cluster.document;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * A stream that fails when a line is longer than allowed. It stands before the YAML parser, which
 * gets very slow on a huge line.
 */
final class ShortLines extends FilterInputStream {
    private final int longest;
    private long length;

    ShortLines(InputStream in, int longest) {
        super(in);
        this.longest = longest;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int read = super.read(bytes, offset, length);
        for (int i = offset; i < offset + read; i++) {
            this.length = bytes[i] == '\n' ? 0 : this.length + 1;
            if (this.length > longest) {
                throw new IOException("has a line of more than " + longest + " bytes");
            }
        }
        return read;
    }

    @Override
    public boolean markSupported() {
        return false;
    }
}
