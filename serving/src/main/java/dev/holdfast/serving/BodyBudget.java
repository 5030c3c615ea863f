package dev.holdfast.serving;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The memory of bodies that are not whole yet or wait for a thread, and of answers that are not
 * read yet, of all calls of a listener. When it would be too much, slower calls give way: who sends
 * or reads slowly stands in nobody's way, however long the calls of others are. Belongs to one
 * event loop.
 *
 * <p>A body above 1 MiB counts with its announced length.
 */
final class BodyBudget {
    private final long most;
    private final Map<HttpCall, Integer> claimed = new HashMap<>();
    private long sum;

    private record Claim(HttpCall call, int bytes, double speed) {}

    /**
     * @param most bytes
     */
    BodyBudget(long most) {
        this.most = most;
    }

    /** A call takes this many bytes; slower calls give way if it is too much. */
    void claims(HttpCall call, int bytes) {
        // One alone always has room.
        int now = (int) Math.min(bytes, most);
        @Nullable Integer before = claimed.put(call, now);
        sum += now - (before == null ? 0 : before);
        if (sum > most) {
            List<HttpCall> leaving = withoutRoom();
            // All first: an answer may claim room itself.
            leaving.forEach(this::released);
            leaving.forEach(each -> each.giveWay(full()));
        }
    }

    /**
     * The fastest calls get their room first. So a short call stays if it fits beside them, also
     * when a faster long one does not.
     */
    private List<HttpCall> withoutRoom() {
        List<Claim> claims = new ArrayList<>();
        claimed.forEach((call, bytes) -> claims.add(new Claim(call, bytes, call.speed())));
        claims.sort(Comparator.comparingDouble(Claim::speed).reversed());
        List<HttpCall> leaving = new ArrayList<>();
        long room = most;
        for (Claim claim : claims) {
            if (claim.bytes() <= room) {
                room -= claim.bytes();
            } else {
                leaving.add(claim.call());
            }
        }
        return leaving;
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
                        + " bytes, and others are faster; send it faster, or later",
                "shed",
                "");
    }
}
