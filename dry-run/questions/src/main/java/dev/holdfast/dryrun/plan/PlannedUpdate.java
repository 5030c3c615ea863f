package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks how a StatefulSet of a manifest replaces the stored one: whose count of replicas holds,
 * and whether its update stops more members at once than the database can do without.
 */
final class PlannedUpdate {
    /** Limits the sets of members that are tried for one StatefulSet. */
    private static final int MOST_SETS = 200;

    private final Situation situation;
    private final PlanObjections objections;
    private final StepLimit stepLimit;
    private final ClusterView applied;
    private @Nullable ClusterView judged;
    private @Nullable ClusterView scaledToOne;

    /**
     * Prepares the checks of one plan. Not thread-safe.
     *
     * @param applied the cluster with the objects of the manifest, and with the pods that run now
     */
    PlannedUpdate(
            Situation situation,
            PlanObjections objections,
            StepLimit stepLimit,
            ClusterView applied) {
        this.situation = situation;
        this.objections = objections;
        this.stepLimit = stepLimit;
        this.applied = applied;
    }

    /** Does nothing for a StatefulSet that is not in the manifest. */
    void check(StatefulSetState set) {
        applied.listed()
                .about(ListedFact.SetUpdate.class, set.key())
                .findFirst()
                .ifPresent(update -> check(set, update));
    }

    private void check(StatefulSetState set, ListedFact.SetUpdate update) {
        if (update.recreates()) {
            objections.notModelled("updateStrategy.type: Recreate of " + set.key());
            objections.helpIfUnknown(
                    ToDo.of(
                            "set updateStrategy.type: RollingUpdate; Recreate stops all pods at once"));
        }
        @Nullable StatefulSetState stored = situation.view().owner(set.namespace(), set.name());
        if (stored == null) {
            return;
        }
        if (update.keepsCount() && stored.replicas() == set.replicas() && set.replicas() != 1) {
            checkCount(set);
        }
        int atOnce = update.atOnceOf(set.replicas());
        // The view lacks most fields of a template, so any manifest may restart the pods.
        if (atOnce > 1 && !survives(judged(), set, update)) {
            // No certain no: an older Kubernetes ignores the field.
            objections.doubt(
                    "the update of %s may stop %d members at once, which may not be safe"
                            .formatted(set.key(), atOnce),
                    ToDo.of("set updateStrategy.rollingUpdate.maxUnavailable: 1"));
        }
    }

    /**
     * An apply without {@code replicas} keeps the count, unless the apply before it had the field.
     * Nothing that Holdfast reads tells which. An enforced policy refuses the harmful scale-down.
     */
    private void checkCount(StatefulSetState set) {
        ClusterView view = scaledToOne();
        List<PodState> leaving =
                ScaleDown.leaving(view, set, 1).stream()
                        .filter(pod -> !view.policiesOf(pod).isEmpty())
                        .toList();
        stepLimit.spend(20 + 4L * leaving.size());
        if (!leaving.stream().allMatch(this::isGuarded)
                && !ScaleDown.of(
                                view,
                                ScaleDown.Request.of(set.withReplicas(1)),
                                leaving,
                                situation.now())
                        .allowed()) {
            objections.doubt(
                    "%s has no replicas in the manifest. If its last apply had them, this one scales it from %d to 1, which may not be safe"
                            .formatted(set.key(), set.replicas()),
                    ToDo.of(
                            "state replicas in the manifest, or first enforce a policy, which refuses that scale-down"));
        } else {
            objections.assume(
                    "%s keeps its %d replicas, since the manifest names none. The first apply that removes the field sets it to 1."
                            .formatted(set.key(), set.replicas()));
        }
    }

    /**
     * Whether a policy is enforced that the manifest leaves as it is. A policy of the manifest may
     * be applied before or after the StatefulSet.
     */
    private boolean isGuarded(PodState pod) {
        List<PolicyMembers> stored = Eviction.enforcing(situation.view(), pod);
        return Eviction.enforcing(applied, pod).stream()
                .anyMatch(after ->
                        stored.stream()
                                .anyMatch(before ->
                                        before.policy().spec().equals(after.policy().spec())));
    }

    /** Returns the view with the policies that presets add. */
    private ClusterView judged() {
        if (judged == null) {
            stepLimit.countDiscovery(applied);
            judged = situation.databases(applied).view();
        }
        return judged;
    }

    /**
     * One apply may scale all StatefulSets without {@code replicas}, and a database may have
     * several.
     */
    private ClusterView scaledToOne() {
        if (scaledToOne == null) {
            scaledToOne =
                    judged().applyAll(
                                    applied.listed()
                                            .all(ListedFact.SetUpdate.class)
                                            .filter(ListedFact.SetUpdate::keepsCount)
                                            .map(update -> update.key().split("/", 2))
                                            .flatMap(key ->
                                                    Stream.ofNullable(
                                                            applied.owner(key[0], key[1])))
                                            .<Change>map(set ->
                                                    new Change.StatefulSetPut(set.withReplicas(1)))
                                            .toList());
        }
        return scaledToOne;
    }

    /**
     * Pods start at their own pace, so any of them may be down together. An enforced policy refuses
     * the deletion that is too much.
     */
    private boolean survives(ClusterView view, StatefulSetState set, ListedFact.SetUpdate update) {
        List<PodState> members =
                IntStream.range(Math.max(0, update.partition()), set.replicas())
                        .mapToObj(index -> view.pod(set.namespace(), set.pod(index).name()))
                        .flatMap(Stream::ofNullable)
                        .filter(pod -> pod.node().isPresent() && !view.policiesOf(pod).isEmpty())
                        .toList();
        int size = Math.min(update.atOnceOf(set.replicas()), members.size());
        if (size < 2 || members.stream().allMatch(this::isGuarded)) {
            return true;
        }
        int[] chosen = IntStream.range(0, size).toArray();
        for (int tried = 0; tried < MOST_SETS; tried++) {
            stepLimit.spend(20 + 4L * members.size());
            List<PodState> down = new ArrayList<>();
            IntStream.of(chosen).forEach(index -> down.add(members.get(index)));
            if (!Eviction.together(view, down, situation.now()).allowed()) {
                return false;
            }
            if (!advance(chosen, members.size())) {
                return true;
            }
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
