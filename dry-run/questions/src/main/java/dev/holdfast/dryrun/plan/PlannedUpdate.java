package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks how a StatefulSet of a manifest replaces the stored one: whose count of replicas holds,
 * and whether its update stops more members at once than the database can do without.
 */
final class PlannedUpdate {
    private final Situation situation;
    private final PlanObjections objections;
    private final StepLimit stepLimit;
    private final ClusterView applied;
    private final PlannedRestarts restarts;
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
        this.restarts =
                new PlannedRestarts(
                        this::judged, this::isGuarded, situation.now(), objections, stepLimit);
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
        // Other fields may differ only because a dump lacks them.
        boolean newImage = !stored.template().software().mayComeFrom(set.template().software());
        restarts.check(set, update, newImage);
    }

    /** Checks what the StatefulSets do together. Call it after {@link #check} of each. */
    void finish() {
        restarts.checkTogether();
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
        if (!leaving.stream().allMatch(this::isGuarded)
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

    /**
     * Whether a policy is enforced that the manifest leaves as it is. A policy of the manifest may
     * be applied before or after the StatefulSet.
     */
    private boolean isGuarded(PodState pod) {
        List<PolicyMembers> stored = Eviction.enforcing(situation.view(), pod);
        return Eviction.enforcing(applied, pod).stream()
                .filter(after ->
                        after.policy().generatedState().isEmpty()
                                || !endsProtection(pod.namespace()))
                .anyMatch(after ->
                        stored.stream()
                                .anyMatch(before ->
                                        before.policy().spec().equals(after.policy().spec())));
    }

    /**
     * Whether the manifest gives a namespace the label that turns its generated policies off, or
     * into warnings.
     */
    private boolean endsProtection(String namespace) {
        return applied.listed()
                .about(ListedFact.NamespaceLabels.class, namespace)
                .findFirst()
                .map(its -> its.labels().get(WellKnown.PROTECT))
                .filter(value -> !value.equalsIgnoreCase(Enforcement.Enforce.name()))
                .isPresent();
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
