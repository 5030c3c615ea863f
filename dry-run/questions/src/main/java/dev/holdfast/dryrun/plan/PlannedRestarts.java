package dev.holdfast.dryrun.plan;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks whether the rolling updates of a manifest's StatefulSets may stop more members at once
 * than a database can do without. Pods start at their own pace, and no StatefulSet waits for
 * another, so any members may be down together. Not thread-safe.
 */
final class PlannedRestarts {
    /** Limits the sets of members that are tried for one check. */
    private static final int MOST_SETS = 200;

    private final Supplier<ClusterView> judged;
    private final Predicate<PodState> isGuarded;
    private final Instant now;
    private final PlanObjections objections;
    private final StepLimit stepLimit;
    private final List<Update> updates = new ArrayList<>();

    private record Update(StatefulSetState set, int partition, int atOnce, boolean newImage) {}

    /** The members that an update restarts, and how many of them at a time. */
    private record Restart(String set, List<PodState> members, int atOnce, boolean newImage) {}

    /**
     * Prepares the checks of one plan.
     *
     * @param judged returns the view with the running pods, and with the policies that presets add
     * @param isGuarded tests whether Holdfast would refuse a pod's deletion if that is too much
     */
    PlannedRestarts(
            Supplier<ClusterView> judged,
            Predicate<PodState> isGuarded,
            Instant now,
            PlanObjections objections,
            StepLimit stepLimit) {
        this.judged = judged;
        this.isGuarded = isGuarded;
        this.now = now;
        this.objections = objections;
        this.stepLimit = stepLimit;
    }

    /**
     * Checks one StatefulSet's {@code maxUnavailable}.
     *
     * @param newImage whether its template has a new image, so that its pods are certain to restart
     */
    void check(StatefulSetState set, ListedFact.SetUpdate strategy, boolean newImage) {
        Update update =
                new Update(set, strategy.partition(), strategy.atOnceOf(set.replicas()), newImage);
        if (update.atOnce > 0) {
            updates.add(update);
        }
        // The view lacks most fields of a template, so any manifest may restart the pods.
        if (update.atOnce > 1) {
            Restart restart = restart(update);
            if (restart.atOnce > 1 && !survives(List.of(restart), EvictionAnswer::allowed)) {
                // No certain no: an older Kubernetes ignores the field.
                objections.doubt(
                        "the update of %s may stop %d members at once, which may not be safe"
                                .formatted(set.key(), update.atOnce),
                        ToDo.of("set updateStrategy.rollingUpdate.maxUnavailable: 1"));
            }
        }
    }

    /** Checks the StatefulSets that share a replica group. */
    void checkTogether() {
        if (updates.size() < 2) {
            return;
        }
        Map<PolicyMembers.GroupKey, List<Restart>> byGroup = new LinkedHashMap<>();
        for (Update update : updates) {
            Restart restart = restart(update);
            restart.members.stream()
                    .flatMap(pod ->
                            judged.get().policiesOf(pod).stream()
                                    .flatMap(policy -> policy.groupKeysOf(pod).stream()))
                    .distinct()
                    .forEach(group ->
                            byGroup.computeIfAbsent(group, _ -> new ArrayList<>()).add(restart));
        }
        byGroup.values().stream()
                .filter(some -> some.size() > 1)
                .distinct()
                .forEach(this::checkTogether);
    }

    /**
     * One whose update is harmful by itself is left out, since it does not help to apply it later.
     */
    private void checkTogether(List<Restart> sharing) {
        if (sharing.stream().flatMap(one -> one.members.stream()).allMatch(isGuarded)) {
            return;
        }
        List<Restart> harmless =
                sharing.stream()
                        .filter(Restart::newImage)
                        // One with too many members to try must not pass for harmful.
                        .filter(one ->
                                one.members.size() > MOST_SETS
                                        || survives(List.of(one), PlannedRestarts::isHarmless))
                        .toList();
        if (harmless.size() > 1 && !survives(harmless, PlannedRestarts::isHarmless)) {
            objections.doubt(
                    "the updates of %s may stop members of one database at once, which may not be safe"
                            .formatted(names(harmless)),
                    ToDo.of(
                            "update one of these StatefulSets at a time, or first apply an enforced policy by itself; it makes their restarts take turns"));
        } else if (!sharing.stream().allMatch(Restart::newImage)) {
            objections.assume(
                    "%s do not restart their pods at the same time. They hold the same data."
                            .formatted(names(sharing)));
        }
    }

    private static String names(List<Restart> restarts) {
        return Wording.names(restarts.stream().map(Restart::set).toList());
    }

    private static boolean isHarmless(EvictionAnswer answer) {
        return answer.allowed() && answer.outages().isEmpty();
    }

    private Restart restart(Update update) {
        ClusterView view = judged.get();
        StatefulSetState set = update.set;
        List<PodState> members =
                IntStream.range(Math.max(0, update.partition), set.replicas())
                        .mapToObj(index -> view.pod(set.namespace(), set.pod(index).name()))
                        .flatMap(Stream::ofNullable)
                        .filter(pod -> pod.node().isPresent() && !view.policiesOf(pod).isEmpty())
                        .toList();
        return new Restart(
                set.key(), members, Math.min(update.atOnce, members.size()), update.newImage);
    }

    /** Whether each choice of members that these restarts stop together passes a test. */
    private boolean survives(List<Restart> restarts, Predicate<EvictionAnswer> passes) {
        List<PodState> members = restarts.stream().flatMap(one -> one.members.stream()).toList();
        if (members.stream().allMatch(isGuarded)) {
            return true;
        }
        List<int[]> chosen =
                restarts.stream().map(one -> IntStream.range(0, one.atOnce).toArray()).toList();
        for (int tried = 0; tried < MOST_SETS; tried++) {
            stepLimit.spend(20 + 4L * members.size());
            List<PodState> down = new ArrayList<>();
            for (int i = 0; i < restarts.size(); i++) {
                IntStream.of(chosen.get(i))
                        .mapToObj(restarts.get(i).members::get)
                        .forEach(down::add);
            }
            if (!passes.test(Eviction.together(judged.get(), down, now))) {
                return false;
            }
            if (!advance(chosen, restarts)) {
                return true;
            }
        }
        return false;
    }

    /** Steps to the next choice for all restarts, and returns whether there is one. */
    private static boolean advance(List<int[]> chosen, List<Restart> restarts) {
        for (int i = 0; i < chosen.size(); i++) {
            if (advance(chosen.get(i), restarts.get(i).members.size())) {
                return true;
            }
            Arrays.setAll(chosen.get(i), index -> index);
        }
        return false;
    }

    /**
     * Steps to the next ascending choice of indexes below a bound, and returns whether there is
     * one.
     */
    private static boolean advance(int[] chosen, int bound) {
        for (int i = chosen.length - 1; i >= 0; i--) {
            if (chosen[i] < bound - chosen.length + i) {
                chosen[i]++;
                for (int next = i + 1; next < chosen.length; next++) {
                    chosen[next] = chosen[next - 1] + 1;
                }
                return true;
            }
        }
        return false;
    }
}
