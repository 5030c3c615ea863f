package dev.holdfast.extender;

import java.util.Arrays;

/**
 * The bytes of an earlier request's array of node names, with the id of each name. kube-scheduler
 * lists the nodes in nearly the same order every time, so a whole stretch of the next request can
 * be decoded with one comparison of bytes. Immutable.
 */
final class NameOrder {
    /**
     * How many positions are tried for a name, since kube-scheduler may have filtered out some
     * nodes.
     */
    private static final int AHEAD = 3;

    private final byte[] bytes;

    /** By position, the offset of the name's opening quote. */
    private final int[] starts;

    /** By position, the offset after the name's closing quote. */
    private final int[] ends;

    private final int[] ids;

    /** By node id, its position in the array, or -1. */
    private final int[] positions;

    /**
     * @param bytes from the first opening quote on
     * @param ids the node id at each position, without duplicates
     * @param bound above all ids
     */
    NameOrder(byte[] bytes, int[] starts, int[] ends, int[] ids, int bound) {
        this.bytes = bytes;
        this.starts = starts;
        this.ends = ends;
        this.ids = ids;
        this.positions = new int[bound];
        Arrays.fill(positions, -1);
        for (int position = 0; position < ids.length; position++) {
            positions[ids[position]] = position;
        }
    }

    int size() {
        return ids.length;
    }

    /** Returns the position of a node in the array, or -1. */
    int position(int id) {
        return positions[id];
    }

    int id(int position) {
        return ids[position];
    }

    /**
     * Returns the position, at or shortly after the expected one, of the name that the body has at
     * an offset, or -1.
     *
     * @param offset of the opening quote
     */
    int near(byte[] body, int offset, int position) {
        for (int near = position; near < Math.min(position + AHEAD, ids.length); near++) {
            int length = ends[near] - starts[near];
            if (offset + length <= body.length
                    && Arrays.equals(
                            body, offset, offset + length, bytes, starts[near], ends[near])) {
                return near;
            }
        }
        return -1;
    }

    /**
     * Returns the first position, from the given one on, at which the body differs from this array.
     */
    int endOfStretch(byte[] body, int offset, int position) {
        int length = Math.min(body.length - offset, bytes.length - starts[position]);
        int start = starts[position];
        int differs = Arrays.mismatch(body, offset, offset + length, bytes, start, start + length);
        int same = start + (differs < 0 ? length : differs);
        int end = position;
        while (end < ids.length && ends[end] <= same) {
            end++;
        }
        return end;
    }

    /** How many bytes a stretch takes, from its first opening to its last closing quote. */
    int length(int position, int end) {
        return ends[end - 1] - starts[position];
    }
}
