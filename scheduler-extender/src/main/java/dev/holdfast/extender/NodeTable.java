package dev.holdfast.extender;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Translates between node names as JSON bytes and the integer node ids of one view. A request may
 * list 5,000 names, so they are looked up in a hash table over bytes, without creating strings.
 *
 * <p>Safe for concurrent use: only the cached {@link NameOrder} changes, and a race on it merely
 * costs look-ups.
 */
final class NodeTable {
    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** A request with no more look-ups than this is too cheap to cache its order. */
    private static final int CHEAP_LOOK_UPS = 16;

    /** How many requests must differ from the cached order before it is replaced. */
    private static final int MISSES_BEFORE_REPLACING = 16;

    /** What stands before a name in a HostPriorityList. */
    static final byte[] HOST = "{\"Host\":".getBytes(StandardCharsets.US_ASCII);

    private final ClusterView view;

    /**
     * For each node in turn: {@link #HOST}, its quoted name and a comma. Answers copy slices of
     * this.
     */
    private final byte[] names;

    /** By node id, the offset of the opening quote in {@link #names}. */
    private final int[] starts;

    private final int[] lengths;

    /**
     * An open-addressing hash table of the names. A slot has the node id plus one, or 0 if free.
     */
    private final int[] slots;

    /** Which nodes the view has, by id. */
    private final long[] present;

    /** The order of the names in an earlier request. */
    private @Nullable NameOrder order;

    /** Counts the requests that differed much from {@link #order}. */
    private int misses;

    private NodeTable(ClusterView view, byte[] names, int[] starts, int[] lengths, int[] slots) {
        this.view = view;
        this.names = names;
        this.starts = starts;
        this.lengths = lengths;
        this.slots = slots;
        this.present = presentIn(view);
    }

    private NodeTable(NodeTable base, ClusterView view) {
        this.view = view;
        this.names = base.names;
        this.starts = base.starts;
        this.lengths = base.lengths;
        this.slots = base.slots;
        this.present = base.view.sharesNodesWith(view) ? base.present : presentIn(view);
        this.order = Arrays.equals(present, base.present) ? base.order : null;
        this.misses = base.misses;
    }

    /** The table of a view. */
    static NodeTable of(ClusterView view) {
        int bound = view.nodeBound();
        int[] starts = new int[bound];
        int[] lengths = new int[bound];
        GrowingBytes names = new GrowingBytes(40 * bound + 16);
        for (int id = 0; id < bound; id++) {
            @Nullable NodeState node = view.node(id);
            if (node != null) {
                names.append(HOST);
                starts[id] = names.length();
                names.append('"').append(encode(node.name())).append('"').append(',');
                lengths[id] = names.length() - starts[id];
            }
        }
        int[] slots = new int[Math.max(16, Integer.highestOneBit(Math.max(1, bound)) * 4)];
        byte[] bytes = names.toArray();
        for (int id = 0; id < bound; id++) {
            if (lengths[id] > 0) {
                int slot = hash(bytes, starts[id] + 1, lengths[id] - 3) & slots.length - 1;
                while (slots[slot] != 0) {
                    slot = slot + 1 & slots.length - 1;
                }
                slots[slot] = id + 1;
            }
        }
        return new NodeTable(view, bytes, starts, lengths, slots);
    }

    /** The table of another view of the same cluster; shares what it can with this one. */
    NodeTable moveTo(ClusterView next) {
        if (next == view) {
            return this;
        }
        boolean sameNames = view.sharesNodesWith(next) || namesAllOf(next);
        return sameNames ? new NodeTable(this, next) : of(next);
    }

    private boolean namesAllOf(ClusterView next) {
        if (next.nodeBound() != lengths.length) {
            return false;
        }
        for (int id = 0; id < lengths.length; id++) {
            if (lengths[id] == 0 && next.node(id) != null) {
                return false;
            }
        }
        return true;
    }

    private static long[] presentIn(ClusterView view) {
        long[] present = new long[(view.nodeBound() + 63) / 64];
        for (int id = 0; id < view.nodeBound(); id++) {
            if (view.node(id) != null) {
                present[id >> 6] |= 1L << id;
            }
        }
        return present;
    }

    /** Returns a number above all node ids. */
    int bound() {
        return lengths.length;
    }

    /**
     * Returns the order in which the next request probably lists the names, or null if none is
     * cached.
     */
    @Nullable NameOrder order() {
        return order;
    }

    /**
     * Caches the order of a request that needed many look-ups. A cached order is replaced only
     * after several such requests, and never by a much shorter one.
     */
    void learn(CandidateNodes offered, int lookUps) {
        @Nullable NameOrder known = order;
        boolean many = lookUps > Math.max(CHEAP_LOOK_UPS, offered.count() / 4);
        boolean small = known != null && offered.count() < known.size() / 2;
        if (many && !small && (known == null || ++misses >= MISSES_BEFORE_REPLACING)) {
            misses = 0;
            order = offered.order(this).orElse(known);
        }
    }

    /**
     * The id of the node with this name, or -1 when the view has none; the bytes without quotes.
     */
    int id(byte[] body, int offset, int length) {
        int slot = hash(body, offset, length) & slots.length - 1;
        while (slots[slot] != 0) {
            int id = slots[slot] - 1;
            int from = starts[id] + 1;
            // The stored length includes two quotes and a comma.
            int to = from + lengths[id] - 3;
            if (Arrays.equals(body, offset, offset + length, names, from, to)) {
                return has(id) ? id : -1;
            }
            slot = slot + 1 & slots.length - 1;
        }
        return -1;
    }

    /** The id of the node with this name, or -1 when the view has none. */
    int id(String name) {
        byte[] bytes = encode(name);
        return id(bytes, 0, bytes.length);
    }

    /** Names stand in the table as JSON writes them; a name of letters and digits is just that. */
    private static byte[] encode(String name) {
        return JsonStringEncoder.getInstance().quoteAsUTF8(name);
    }

    private boolean has(int id) {
        return (present[id >> 6] & 1L << id) != 0;
    }

    /** How many bytes {@link #appendElement} appends. */
    int elementLength(int id) {
        return lengths[id];
    }

    /** Appends {@code "name",}. */
    void appendElement(GrowingBytes out, int id) {
        out.append(names, starts[id], lengths[id]);
    }

    /** Appends {@code "name"}. */
    void appendQuoted(GrowingBytes out, int id) {
        out.append(names, starts[id], lengths[id] - 1);
    }

    /** How many bytes {@link #appendHost} appends. */
    int hostLength(int id) {
        return HOST.length + lengths[id] - 1;
    }

    /** Appends the start of a node's entry in a HostPriorityList, up to its score. */
    void appendHost(GrowingBytes out, int id) {
        out.append(names, starts[id] - HOST.length, hostLength(id));
    }

    private static int hash(byte[] bytes, int offset, int length) {
        long hash = length;
        int at = offset;
        for (int end = offset + length - 8; at <= end; at += 8) {
            hash = (hash ^ (long) LONGS.get(bytes, at)) * 0x9E3779B97F4A7C15L;
            hash ^= hash >>> 29;
        }
        for (; at < offset + length; at++) {
            hash = (hash ^ bytes[at]) * 0x9E3779B97F4A7C15L;
        }
        return (int) (hash ^ hash >>> 32);
    }
}
