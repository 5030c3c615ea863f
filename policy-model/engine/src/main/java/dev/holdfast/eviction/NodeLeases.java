package dev.holdfast.eviction;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds nodes that may have died although Kubernetes still calls them Ready, which it does for
 * about 50 s. A kubelet renews its node's Lease every 10 s, so an old Lease shows the failure
 * sooner. See {@link SilentNodes} for what follows.
 *
 * <p>A Lease is read only when an eviction depends on its node, and not again while its last
 * renewal is recent. Safe for concurrent use.
 */
public final class NodeLeases {
    /** How soon a Lease is read again while an eviction waits for its renewal. */
    public static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    /** The 10 s between two renewals, and the time that a renewal may take. */
    private static final Duration PERIOD = Duration.ofSeconds(12);

    /** A Ready node with an older Lease does not use Leases: it reports its status instead. */
    private static final Duration UNUSED = Duration.ofMinutes(10);

    private final Map<String, Seen> leases = new ConcurrentHashMap<>();

    /**
     * What is known of a Lease. Only {@code renewed} is by the kubelet's clock.
     *
     * @param first when this renewal was read first
     * @param last when it was read last
     * @param aliveUntil until then the node counts as alive
     */
    private record Seen(Instant renewed, Instant first, Instant last, Instant aliveUntil) {}

    /**
     * Nodes that may be dead.
     *
     * @param all those whose Leases look old
     * @param overdue those of them that did not renew while Holdfast waited for one period
     */
    public record Found(Set<String> all, Set<String> overdue) {
        public static final Found NONE = new Found(Set.of(), Set.of());
    }

    /** Tells when the Leases of some nodes were renewed. It leaves out those that have none. */
    @FunctionalInterface
    public interface Reader<E extends Exception> {
        Map<String, Instant> renewals(List<String> nodes) throws E;
    }

    /** Returns those of these Ready nodes that may be dead. */
    public <E extends Exception> Found among(Set<String> nodes, Instant now, Reader<E> reader)
            throws E {
        List<String> unsure =
                nodes.stream().filter(node -> !isAlive(leases.get(node), now)).toList();
        if (!unsure.isEmpty()) {
            leases.values().removeIf(seen -> seen.last.plus(UNUSED).isBefore(now));
        }
        Found found = new Found(new TreeSet<>(), new TreeSet<>());
        reader.renewals(unsure)
                .forEach((node, renewed) -> {
                    Seen seen = leases.compute(node, (_, before) -> next(before, renewed, now));
                    if (!isAlive(seen, now) && renewed.plus(UNUSED).isAfter(now)) {
                        found.all.add(node);
                        if (!seen.first.plus(PERIOD).isAfter(now)) {
                            found.overdue.add(node);
                        }
                    }
                });
        return found;
    }

    private static boolean isAlive(@Nullable Seen seen, Instant now) {
        return seen != null && now.isBefore(seen.aliveUntil);
    }

    private static Seen next(@Nullable Seen before, Instant renewed, Instant now) {
        if (before != null && before.renewed.equals(renewed)) {
            return new Seen(renewed, before.first, now, before.aliveUntil);
        }
        // Whatever its clock says, the kubelet renewed before now, and after the last look.
        Instant at = renewed.isAfter(now) ? now : renewed;
        if (before != null && before.last.isAfter(at)) {
            at = before.last;
        }
        return new Seen(renewed, now, now, at.plus(SilentNodes.OVERDUE));
    }
}
