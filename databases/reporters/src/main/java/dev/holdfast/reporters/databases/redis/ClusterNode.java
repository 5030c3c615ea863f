package dev.holdfast.reporters.databases.redis;

import dev.holdfast.reporters.ask.Unanswered;
import java.util.BitSet;
import java.util.List;

/**
 * A line of CLUSTER NODES.
 *
 * @param addresses its IP address and, if it announces one, its host name
 * @param master the id of its master, or a dash
 * @param imports whether slots are on their way to it, so that it has keys of them
 */
record ClusterNode(
        String id,
        List<String> addresses,
        List<String> flags,
        String master,
        long epoch,
        BitSet slots,
        boolean imports) {
    static final int SLOTS = 16384;

    private static final int FIRST_SLOT_WORD = 8;

    static ClusterNode of(String line) throws Unanswered {
        String[] words = line.strip().split(" ", -1);
        if (words.length < FIRST_SLOT_WORD || !words[0].matches("[0-9a-f]{40}")) {
            throw RedisConnection.unreadable();
        }
        // ip:port@bus[,hostname[,name=value]...]
        String[] address = words[1].split(",", -1);
        String ip = address[0].substring(0, Math.max(0, address[0].lastIndexOf(':')));
        BitSet slots = new BitSet();
        boolean imports = false;
        for (int i = FIRST_SLOT_WORD; i < words.length; i++) {
            if (words[i].startsWith("[")) {
                imports |= words[i].contains("-<-");
            } else {
                add(words[i].split("-", 2), slots);
            }
        }
        return new ClusterNode(
                words[0],
                address.length > 1 ? List.of(ip, address[1]) : List.of(ip),
                List.of(words[2].split(",", -1)),
                words[3],
                RedisFields.numberOf(words[6]),
                slots,
                imports);
    }

    private static void add(String[] range, BitSet slots) throws Unanswered {
        long first = RedisFields.numberOf(range[0]);
        long last = RedisFields.numberOf(range[range.length - 1]);
        if (first > last || last >= SLOTS) {
            throw RedisConnection.unreadable();
        }
        slots.set((int) first, (int) last + 1);
    }

    boolean is(String flag) {
        return flags.contains(flag);
    }

    /** Whether the node that gave this line reaches it. */
    boolean isReached() {
        return !is("fail") && !is("fail?") && !is("noaddr");
    }

    /** Such as {@code slots 0-5460}. More ranges are only counted. */
    static String describe(BitSet slots) {
        int first = slots.nextSetBit(0);
        int end = slots.nextClearBit(first);
        int more = slots.cardinality() - (end - first);
        return (end - first == 1 ? "slot " + first : "slots %d-%d".formatted(first, end - 1))
                + (more == 0 ? "" : " and %d more".formatted(more));
    }
}
