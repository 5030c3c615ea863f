package dev.holdfast.eviction.scaledown;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.Exemption;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The way in which a pod of a database goes: by eviction, by a restart, or by being parked. Each
 * way has a rule of its own, and only evictions pass through PodDisruptionBudgets.
 */
public sealed interface Departure {
    /** Whether the pod may go in this way. */
    EvictionAnswer ask(ClusterView view, PodState pod, Instant now);

    /**
     * Whether the API server will look at PodDisruptionBudgets.
     *
     * @param exempted the policy refuses, and an {@link Exemption} lets the pod go
     */
    boolean meetsBudgets(boolean exempted);

    /** The pod goes through the eviction API, as in {@code kubectl drain}. */
    record Evicted() implements Departure {
        @Override
        public EvictionAnswer ask(ClusterView view, PodState pod, Instant now) {
            return Eviction.of(view, pod, PodAction.EVICT, now);
        }

        @Override
        public boolean meetsBudgets(boolean exempted) {
            return true;
        }
    }

    /** The pod's owner deletes it and starts it again at once, as in a rolling update. */
    record Restarted() implements Departure {
        @Override
        public EvictionAnswer ask(ClusterView view, PodState pod, Instant now) {
            return Eviction.of(view, pod, PodAction.RESTART, now);
        }

        @Override
        public boolean meetsBudgets(boolean exempted) {
            return false;
        }
    }

    /**
     * The StatefulSet controller deletes all old pods at once, for the strategy {@code Recreate}.
     *
     * @param revision the revision of the new pods
     */
    record Recreated(String revision) implements Departure {
        @Override
        public EvictionAnswer ask(ClusterView view, PodState pod, Instant now) {
            return Restart.ofAllPods(view, pod, revision, now);
        }

        @Override
        public boolean meetsBudgets(boolean exempted) {
            return false;
        }
    }

    /**
     * The pod stays stopped until a person removes an annotation; see {@link Parking}.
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
