package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the StatefulSets of a manifest that have no {@code replicas}. Applying one may keep the
 * count, or scale it to 1.
 */
final class OmittedReplicas {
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
    OmittedReplicas(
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
        @Nullable StatefulSetState stored = situation.view().owner(set.namespace(), set.name());
        if (stored != null
                && update.keepsCount()
                && stored.replicas() == set.replicas()
                && set.replicas() != 1) {
            checkCount(set);
        }
    }

    /**
     * An apply without {@code replicas} keeps the count, unless the apply before it had the field.
     * Nothing that Holdfast reads tells which. An enforced policy refuses the harmful scale-down.
     */
    private void checkCount(StatefulSetState set) {
        ClusterView view = judged();
        List<PodState> leaving =
                ScaleDown.leaving(view, set, 1).stream()
                        .filter(pod -> !view.policiesOf(pod).isEmpty())
                        .toList();
        stepLimit.spend(20 + 4L * leaving.size());
        if (!leaving.stream().allMatch(new StoredGuards(situation.view(), applied))
                && !(mayShrink(view, set, leaving) && mayShrink(scaledToOne(), set, leaving))) {
            objections.doubt(
                    "%s has no replicas in the manifest. If its last apply had them, this one scales it from %d to 1, which may not be safe"
                            .formatted(set.key(), set.replicas()),
                    ToDo.of(
                            "state replicas in the manifest, or first apply an enforced policy by itself; it refuses that scale-down"));
        } else {
            objections.assume(
                    "%s keeps its %d replicas, since the manifest names none. The first apply that removes the field sets it to 1."
                            .formatted(set.key(), set.replicas()));
        }
    }

    private boolean mayShrink(ClusterView view, StatefulSetState set, List<PodState> leaving) {
        return ScaleDown.of(
                        view, ScaleDown.Request.of(set.withReplicas(1)), leaving, situation.now())
                .allowed();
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
}
