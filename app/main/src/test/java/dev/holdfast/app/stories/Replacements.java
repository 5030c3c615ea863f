package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.World.NAMESPACE;
import static java.util.Objects.requireNonNull;

import dev.holdfast.app.stories.Harm.Promise;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.whatif.PodPlaces;
import java.util.List;
import java.util.Set;

/**
 * Compares each member with the pod that its StatefulSet and the webhook would make in its place.
 */
record Replacements(World world) {
    void check(Questions questions) throws Unanswerable {
        for (StatefulSetState set : world.view().statefulSets(NAMESPACE)) {
            for (int i = 0; i < set.replicas(); i++) {
                PodState pod = world.view().pod(NAMESPACE, set.pod(i).name());
                if (pod != null
                        && world.scheduler.disk(pod).isPresent()
                        && !GuardedRoles.enforcing(world.view(), pod).isEmpty()) {
                    compare(questions, pod, nodesOf(set.pod(i)));
                }
                // Behind this pod the StatefulSet would recreate none.
                if (!set.parallel() && (pod == null || !pod.ready())) {
                    break;
                }
            }
        }
    }

    private List<String> nodesOf(PodState template) {
        ClusterView without = world.view().apply(new Change.PodGone(NAMESPACE, template.name()));
        PodState next =
                Admission.of(
                        without, template.with(pod -> pod.created = world.now().getEpochSecond()));
        PlacementDecision decision =
                Placement.decide(without.apply(new Change.PodPut(next)), next, world.now());
        return world.scheduler.allowed(next, decision).stream()
                .map(id -> requireNonNull(without.node(id)).name())
                .toList();
    }

    private void compare(Questions questions, PodState pod, List<String> real) throws Unanswerable {
        if (pod.isPending()) {
            world.check(
                    real.stream()
                            .map(world.view()::node)
                            .allMatch(pod.constraints().affinity()::matches),
                    Promise.FOLLOWS_DATA,
                    "%s waits, and its replacement could run on %s",
                    pod.name(),
                    real);
        } else if (pod.ready()) {
            List<String> predicted =
                    PodPlaces.of(world.view(), pod, world.now())
                            .possible()
                            .map(one -> one.node().name())
                            .toList();
            world.check(
                    Set.copyOf(predicted).equals(Set.copyOf(real)),
                    Promise.SAME_NODES,
                    "why gives the replacement of %s %s, and it may use %s",
                    pod.name(),
                    predicted,
                    real);
            if (questions.move(new PodName(NAMESPACE, pod.name()), MoveDecision.Aim.BETTER_PLACE)
                            instanceof MoveDecision.Go go
                    && go.claims().isEmpty()) {
                world.check(
                        Set.copyOf(go.to()).equals(Set.copyOf(real)),
                        Promise.SAME_NODES,
                        "move gives the replacement of %s %s, and it may use %s",
                        pod.name(),
                        go.to(),
                        real);
            }
        }
    }
}
