package dev.holdfast.placement.score;

import dev.holdfast.placement.goals.RankedPlaces;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Prefers the nodes where the goals of a member's policy turn out best, and then those with more
 * members to spare.
 */
final class SurvivalGoals implements Criterion<SurvivalGoals.Outcome> {
    /**
     * @param rank 1 for the best nodes, and 0 for one that a filter refuses. It is a fraction so
     *     that the ranks of two policies can be compared
     * @param margin how many copies the goals can spare, from -1 to 1
     */
    record Outcome(double rank, int margin) implements Comparable<Outcome> {
        @Override
        public int compareTo(Outcome other) {
            return rank == other.rank
                    ? Integer.compare(margin, other.margin)
                    : Double.compare(rank, other.rank);
        }
    }

    @Override
    public Measure<Outcome> measure(ScoredPod pod) {
        if (pod.member().isEmpty()) {
            return Measure.always(new Outcome(1, 0));
        }
        return measure(pod.member().get().places());
    }

    Measure<Outcome> measure(RankedPlaces places) {
        return new Measure<>(
                places.traits(),
                node ->
                        places.valueOf(node)
                                .map(value ->
                                        new Outcome(
                                                (places.rank(node) + 1.0) / places.ranks(),
                                                Math.clamp(value.leastMargin(), -1, 1)))
                                .orElse(none()));
    }

    @Override
    public Optional<Preference> reason(Outcome value, Outcome other) {
        return !excludes(other) && (value.rank > other.rank || value.margin > other.margin)
                ? Optional.of(Preference.MARGIN)
                : Optional.empty();
    }

    @Override
    public OptionalInt lead(ScoredPod pod) {
        return OptionalInt.of(
                pod.midRollout().isPresent() ? Points.ROLLOUT_LEAD : Points.USUAL_LEAD);
    }

    @Override
    public Outcome none() {
        return new Outcome(0, 0);
    }

    @Override
    public boolean excludes(Outcome value) {
        return value.rank == 0;
    }
}
