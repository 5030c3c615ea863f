package dev.holdfast.eviction;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** How a member goes. The way decides which rule is asked, and whether budgets are. */
public sealed interface Departure {
    /** Whether the pod may go in this way. */
    EvictionAnswer ask(ClusterView view, PodState pod, Instant now);

    /**
     * Whether the API server will look at PodDisruptionBudgets.
     *
     * @param exempted the policy refuses, and an {@link Exemption} lets the pod go
     */
    boolean meetsBudgets(boolean exempted);

    /** Through the eviction API, as in a drain. */
    record Evicted() implements Departure {
        @Override
        public EvictionAnswer ask(ClusterView view, PodState pod, Instant now) {
            return Eviction.ofDrain(view, pod, now);
        }

        @Override
        public boolean meetsBudgets(boolean exempted) {
            return true;
        }
    }

    /** Deleted by its owner, which starts it again at once. */
    record Restarted() implements Departure {
        @Override
        public EvictionAnswer ask(ClusterView view, PodState pod, Instant now) {
            return Eviction.restart(view, pod, now);
        }

        @Override
        public boolean meetsBudgets(boolean exempted) {
            return false;
        }
    }

    /**
     * Stopped until somebody wants it back.
     *
     * @param with the names of the members of its namespace that are parked at the same time
     */
    record Parked(List<String> with) implements Departure {
        public Parked {
            with = List.copyOf(with);
        }

        @Override
        public EvictionAnswer ask(ClusterView view, PodState pod, Instant now) {
            Stream<PodState> others =
                    with.stream()
                            .map(name -> view.pod(pod.namespace(), name))
                            .filter(Objects::nonNull);
            return Parking.of(view, Stream.concat(others, Stream.of(pod)).toList(), now);
        }

        /** Holdfast evicts a parked member. An exempted one is deleted by a person instead. */
        @Override
        public boolean meetsBudgets(boolean exempted) {
            return !exempted;
        }
    }
}
