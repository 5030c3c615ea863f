package dev.holdfast.placement.score;

import dev.holdfast.placement.nodes.NodeTrait;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/**
 * One way in which a node can be better for a pod than another, like a score plugin of
 * kube-scheduler. Unlike there, the results are not added up: a criterion only breaks the ties of
 * those before it in {@link Criteria}. It keeps no state.
 *
 * @param <V> what it finds on a node. A greater value is better
 */
interface Criterion<V extends Comparable<V>> {
    /**
     * A criterion that is prepared for one pod.
     *
     * @param reads all that {@code value} reads of a node
     * @param value takes the id of a node of the view
     */
    record Measure<V>(List<NodeTrait> reads, IntFunction<V> value) {
        /** Returns the measure for a pod that the criterion does not apply to. */
        static <V> Measure<V> always(V value) {
            return new Measure<>(List.of(), _ -> value);
        }
    }

    Measure<V> measure(ScoredPod pod);

    /**
     * Returns what {@code holdfast why} says for a node with the first value, if that is better
     * than the second.
     */
    Optional<Preference> reason(V value, V other);

    /**
     * Returns the value of a node that has nothing to offer. It stands for the nodes with the score
     * 0.
     */
    V none();

    /** Whether a node with this value gets the score 0, whatever the other criteria find. */
    default boolean excludes(V value) {
        return false;
    }

    /**
     * Returns by how many of the extender's ten points a node leads that wins by this criterion.
     * Empty if the next criterion on which the nodes differ is to say that.
     */
    default OptionalInt lead(ScoredPod pod) {
        return OptionalInt.of(Points.USUAL_LEAD);
    }
}
