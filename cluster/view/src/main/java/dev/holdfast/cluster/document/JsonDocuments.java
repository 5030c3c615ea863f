package dev.holdfast.cluster.document;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * kubectl accepts a file in which {@code ---} separates JSON documents, and YAML may follow them. A
 * JSON parser accepts neither. This stream gives the JSON documents at the start of a text without
 * the separators, and ends before the first YAML document; {@link #yaml} has the rest.
 */
final class JsonDocuments extends InputStream {
    private static final int BUFFER = 8192;

    /** Limits the white space between a separator and its JSON. */
    private static final int LOOK_AHEAD = 256;

    private final PushbackInputStream in;
    private int lines;
    private boolean atLineStart;
    private boolean beforeYaml;

    JsonDocuments(InputStream text) {
        this.in = new PushbackInputStream(text, BUFFER + LOOK_AHEAD);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (atLineStart && !beforeYaml) {
            skipSeparator();
        }
        int read = beforeYaml ? -1 : in.read(bytes, offset, Math.min(length, BUFFER));
        for (int i = 0; i < read; i++) {
            // This line may be a separator. Stop before it, so that the next read examines it.
            if (atLineStart && i > 0 && bytes[offset + i] == '-') {
                in.unread(bytes, offset + i, read - i);
                return i;
            }
            atLineStart = bytes[offset + i] == '\n';
            lines += atLineStart ? 1 : 0;
        }
        return read;
    }

    private void skipSeparator() throws IOException {
        byte[] ahead = in.readNBytes(LOOK_AHEAD);
        String text = new String(ahead, StandardCharsets.ISO_8859_1);
        boolean separator = text.startsWith("---");
        beforeYaml = separator && !text.substring(3).stripLeading().startsWith("{");
        int skipped = separator && !beforeYaml ? 3 : 0;
        in.unread(ahead, skipped, ahead.length - skipped);
    }

    /**
     * Returns the YAML after the last JSON document, with empty lines before it so that errors name
     * the right line.
     */
    Optional<InputStream> yaml() {
        return beforeYaml
                ? Optional.of(
                        new SequenceInputStream(
                                new ByteArrayInputStream(
                                        "\n".repeat(lines).getBytes(StandardCharsets.US_ASCII)),
                                in))
                : Optional.empty();
    }
}
