package dev.holdfast.extender;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tools.jackson.core.io.JsonStringEncoder;

/** A byte array that grows. */
final class GrowingBytes {
    private byte[] array;
    private int length;

    GrowingBytes(int capacity) {
        array = new byte[capacity];
    }

    GrowingBytes append(byte[] source) {
        return append(source, 0, source.length);
    }

    GrowingBytes append(byte[] source, int from, int count) {
        reserve(count);
        System.arraycopy(source, from, array, length, count);
        length += count;
        return this;
    }

    GrowingBytes append(GrowingBytes other) {
        return append(other.array, 0, other.length);
    }

    GrowingBytes append(char ascii) {
        reserve(1);
        array[length++] = (byte) ascii;
        return this;
    }

    /** Text that needs no escapes in JSON, or is JSON already. */
    GrowingBytes append(String text) {
        return append(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Appends a text as a JSON string, with quotes and escapes. */
    GrowingBytes appendQuoted(String text) {
        return append('"').append(JsonStringEncoder.getInstance().quoteAsUTF8(text)).append('"');
    }

    /** Overwrites a trailing comma, if there is one, by this character; else appends it. */
    GrowingBytes close(char ascii) {
        if (length > 0 && array[length - 1] == ',') {
            length--;
        }
        return append(ascii);
    }

    int length() {
        return length;
    }

    byte[] toArray() {
        return length == array.length ? array : Arrays.copyOf(array, length);
    }

    private void reserve(int more) {
        if (array.length - length < more) {
            array = Arrays.copyOf(array, Math.max(array.length * 2, length + more));
        }
    }
}
