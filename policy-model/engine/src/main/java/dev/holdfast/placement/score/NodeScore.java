package dev.holdfast.placement.score;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * How good a node is for a pod. A greater score is better.
 *
 * @param values what each criterion has found, in the order of {@link Criteria}
 */
public record NodeScore(Tier tier, List<Value<?>> values) implements Comparable<NodeScore> {
    private static final List<Value<?>> NOTHING =
            Criteria.IN_ORDER.stream().<Value<?>>map(Value::none).toList();

    /** The score of a node where the pod must not or cannot run. */
    public static final NodeScore ZERO = new NodeScore(Tier.ZERO, NOTHING);

    /** The score of the node where another pod uses a volume of the pod. */
    static final NodeScore VOLUME_IN_USE = new NodeScore(Tier.VOLUME_IN_USE, NOTHING);

    private static final Set<Preference> IMPLIED_BY_A_COPY =
            Set.of(Preference.ROOM_FOR_COPY, Preference.DATA_IN_RACK, Preference.DATA_IN_ZONE);

    /** Decides before all criteria. */
    enum Tier {
        ZERO,
        RANKED,
        VOLUME_IN_USE
    }

    /** What one criterion has found on a node, and its {@link Criterion#lead}. */
    record Value<V extends Comparable<V>>(Criterion<V> criterion, V found, OptionalInt lead) {
        static <V extends Comparable<V>> Value<V> none(Criterion<V> criterion) {
            return new Value<>(criterion, criterion.none(), OptionalInt.empty());
        }

        boolean excludes() {
            return criterion.excludes(found);
        }

        int compareWith(Value<?> other) {
            return found.compareTo(foundBy(other));
        }

        Optional<Preference> reasonOver(Value<?> other) {
            return criterion.reason(found, foundBy(other));
        }

        @SuppressWarnings("unchecked") // All scores have the same criterion at the same index.
        private V foundBy(Value<?> other) {
            return (V) other.found;
        }
    }

    @Override
    public int compareTo(NodeScore other) {
        int order = tier.compareTo(other.tier);
        for (int i = 0; order == 0 && i < values.size(); i++) {
            order = values.get(i).compareWith(other.values.get(i));
        }
        return order;
    }

    /** Returns the lead of the first criterion that tells two scores apart, and has a lead. */
    int leadOver(NodeScore other) {
        return IntStream.range(0, values.size())
                .filter(i -> values.get(i).compareWith(other.values.get(i)) != 0)
                .flatMap(i -> values.get(i).lead.stream())
                .findFirst()
                .orElse(Points.USUAL_LEAD);
    }

    /** Returns all in which this node is better than another; empty if it is not the better one. */
    public Set<Preference> over(NodeScore other) {
        Set<Preference> better = EnumSet.noneOf(Preference.class);
        if (compareTo(other) <= 0) {
            return better;
        }
        if (tier == Tier.VOLUME_IN_USE) {
            return EnumSet.of(Preference.VOLUME_IN_USE);
        }
        for (int i = 0; i < values.size(); i++) {
            values.get(i).reasonOver(other.values.get(i)).ifPresent(better::add);
        }
        if (better.contains(Preference.BESIDE_DATA)
                || better.contains(Preference.BESIDE_UNKNOWN_COPY)) {
            better.removeAll(IMPLIED_BY_A_COPY);
        }
        return better;
    }
}
