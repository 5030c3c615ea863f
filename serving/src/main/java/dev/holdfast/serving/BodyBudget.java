package dev.holdfast.serving;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The memory of bodies that are not whole yet or wait for a thread, and of answers that are not
 * read yet, of all calls of a listener. When it would be too much, the slowest call gives way: who
 * sends or reads slowly stands in nobody's way, however long the calls of others are. Belongs to
 * one event loop.
 */
final class BodyBudget {
    private final long most;
    private final Map<HttpCall, Integer> claimed = new HashMap<>();
    private long sum;

    /**
     * @param most bytes
     */
    BodyBudget(long most) {
        this.most = most;
    }

    /** A call takes this many bytes; the slowest calls give way if it is too much. */
    void claims(HttpCall call, int bytes) {
        // One alone always has room.
        int now = (int) Math.min(bytes, most);
        @Nullable Integer before = claimed.put(call, now);
        sum += now - (before == null ? 0 : before);
        while (sum > most) {
            HttpCall slowest = call;
            for (HttpCall other : claimed.keySet()) {
                slowest = other.speed() < slowest.speed() ? other : slowest;
            }
            released(slowest);
            slowest.giveWay(full());
        }
    }

    /** A call takes nothing any more. */
    void released(HttpCall call) {
        @Nullable Integer bytes = claimed.remove(call);
        sum -= bytes == null ? 0 : bytes;
    }

    private Reply full() {
        return Reply.text(
                503,
                "holdfast: bodies of waiting requests would take more than "
                        + most
                        + " bytes, and this is the slowest; send it faster, or later",
                "shed",
                "");
    }
}
