package dev.holdfast.eviction;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Whether a node may be drained. {@code drain-check} and {@code plan --drain} both ask here. */
public final class NodeDrain {
    private NodeDrain() {}

    /**
     * The members go at the same time, and the copies of volumes on the node go with them.
     *
     * @param copies of the same view
     * @param evicted the members on this node, and on all that are drained with it
     */
    public static EvictionAnswer of(
            ClusterView view,
            StorageDrain copies,
            String node,
            List<PodState> evicted,
            Instant now) {
        EvictionAnswer members = Eviction.together(view, evicted, now);
        return members.result() == EvictionResult.REFUSED
                ? members
                : worse(members, copies.ofNode(node, evicted, now));
    }

    /** The same for nodes that are drained together: the copies on each go before the next. */
    public static EvictionAnswer together(
            ClusterView view,
            Predicate<PolicyMembers> asked,
            List<String> nodes,
            List<PodState> evicted,
            Instant now) {
        EvictionAnswer answer = new EvictionAnswer(EvictionResult.ALLOWED, List.of(), List.of());
        ClusterView left = view;
        for (String node : nodes) {
            StorageDrain copies = new StorageDrain(left, asked);
            answer = both(answer, of(left, copies, node, evicted, now));
            left = copies.withoutCopies(node);
        }
        return answer;
    }

    /** Each node that is in the way is named. */
    private static EvictionAnswer both(EvictionAnswer first, EvictionAnswer second) {
        return first.result() == second.result()
                ? new EvictionAnswer(
                        first.result(),
                        union(first.reasons(), second.reasons()),
                        union(first.warnings(), second.warnings()))
                : worse(first, second);
    }

    private static <T> List<T> union(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    /** The first of equals. */
    private static EvictionAnswer worse(EvictionAnswer first, EvictionAnswer second) {
        boolean refused =
                second.result() == EvictionResult.REFUSED
                        && first.result() != EvictionResult.REFUSED;
        return refused || (first.allowed() && !second.allowed()) ? second : first;
    }
}
