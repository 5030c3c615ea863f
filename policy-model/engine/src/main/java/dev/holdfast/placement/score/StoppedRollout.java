package dev.holdfast.placement.score;

import dev.holdfast.placement.score.DistanceFromSiblings.Near;
import dev.holdfast.placement.score.SurvivalGoals.Outcome;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Prefers the nodes that are best with the old pods of a rolling update counted, because a rollout
 * can stop half-way. The criteria before this one look only at the end of the rollout.
 */
final class StoppedRollout implements Criterion<StoppedRollout.WithOldPods> {
    /** What {@link SurvivalGoals} and {@link DistanceFromSiblings} find with all pods counted. */
    record WithOldPods(Outcome goals, Near members) implements Comparable<WithOldPods> {
        @Override
        public int compareTo(WithOldPods other) {
            int byGoals = goals.compareTo(other.goals);
            return byGoals == 0 ? members.compareTo(other.members) : byGoals;
        }
    }

    @Override
    public Measure<WithOldPods> measure(ScoredPod pod) {
        if (pod.midRollout().isEmpty()) {
            return Measure.always(none());
        }
        ScoredPod.OfPolicy all = pod.midRollout().get();
        Measure<Outcome> goals = new SurvivalGoals().measure(all.places());
        return new Measure<>(
                goals.reads(),
                node ->
                        new WithOldPods(
                                goals.value().apply(node),
                                DistanceFromSiblings.members(all.facts().groups(), node)));
    }

    @Override
    public Optional<Preference> reason(WithOldPods value, WithOldPods other) {
        return value.compareTo(other) > 0 && other.goals.rank() > 0
                ? Optional.of(Preference.MID_ROLLOUT)
                : Optional.empty();
    }

    /**
     * New pods that are scheduled together would all prefer the same zone, and only kube-scheduler
     * knows where it has just put the others. So its spread constraint must win then.
     */
    @Override
    public OptionalInt lead(ScoredPod pod) {
        boolean othersWait =
                pod.member().stream()
                        .flatMap(member -> member.facts().groups().stream())
                        .anyMatch(group -> !group.others().waiting().isEmpty());
        return OptionalInt.of(othersWait ? Points.SMALLEST_LEAD : Points.USUAL_LEAD);
    }

    @Override
    public WithOldPods none() {
        return new WithOldPods(new Outcome(0, 0), new Near(0, 0));
    }
}
