package dev.holdfast.dryrun.plan;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.discovery.ReportedRoles;
import dev.holdfast.presets.recognition.EmptyStatefulSets;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the policies whose goals a plan must judge: those that select a pod which the question is
 * about. A pod with data that no policy or preset describes makes the answer unknown.
 *
 * @param objections gets those doubts
 * @param ofManifest whether the question has a manifest
 */
record JudgedPolicies(PlanObjections objections, boolean ofManifest) {
    /** Whether a preset or an annotation says that a manifest's pod is no member of a database. */
    private boolean keepsNoData(Databases databases, PlanScope scope, PodState pod) {
        return ofManifest
                && !scope.takesNodes()
                && !scope.isEverything()
                && databases.view().policiesOf(pod).isEmpty()
                && (pod.claims().isEmpty() || pod.annotations().containsKey(WellKnown.DATA))
                && !databases.mayBeMember(pod);
    }

    /**
     * Returns the {@code namespace/name} of the policies to judge.
     *
     * @param onlyPlaced the pods that only need a node, and whose data is not judged
     */
    Set<String> of(Databases databases, PlanScope scope, Set<String> onlyPlaced) {
        ClusterView view = databases.view();
        Set<String> policies = new TreeSet<>();
        Set<String> uncovered = new TreeSet<>();
        List<PodState> pods = view.allPods();
        pods.removeIf(pod -> onlyPlaced.contains(pod.key()));
        for (StatefulSetState statefulSet : EmptyStatefulSets.of(view)) {
            pods.add(statefulSet.pod(0));
            if (!scope.lost().isEmpty()) {
                doubt(databases, scope, statefulSet.pod(0));
            }
        }
        AffectedDatabases loss = new AffectedDatabases(view, scope.lost());
        for (PodState pod : pods) {
            if (!scope.lost().isEmpty() && isUnjudged(databases, pod) && loss.touches(pod)) {
                doubt(databases, scope, pod);
            }
            if (scope.has(pod) && keepsNoData(databases, scope, pod)) {
                objections.assume("%s keeps no data that matters.".formatted(pod.workload()));
            } else if (scope.has(pod)) {
                // A policy without a role for the pod has no goal for its data.
                List<PolicyMembers> covering =
                        view.policiesOf(pod).stream()
                                .filter(policy -> !policy.rolesOf(pod).isEmpty())
                                .toList();
                covering.forEach(policy -> policies.add(policy.policy().key()));
                if (covering.isEmpty()
                        && !pod.finished()
                        && (!pod.claims().isEmpty() || view.policiesOf(pod).isEmpty())
                        && !scope.isEverything()) {
                    uncovered.add(
                            pod.namespace()
                                    + "/"
                                    + pod.owner().map(PodState.Owner::name).orElse(pod.name()));
                }
            }
        }
        if (!scope.isEverything() && pods.stream().noneMatch(scope::has)) {
            if (!objections.isStop(scope)) {
                objections.doubt(
                        scope.who() + " has no member to check with 0 replicas",
                        ToDo.of("ask with 1 replica or more"));
            }
        } else if (!uncovered.isEmpty()
                || (policies.isEmpty()
                        // It adds nothing to an object that was not planned.
                        && !(scope.isEverything() && objections.hasPodsLeftOut())
                        && pods.stream()
                                .filter(scope::has)
                                .noneMatch(pod -> keepsNoData(databases, scope, pod)))) {
            objections.doubt(
                    "no policy and no preset says what the data of "
                            + (uncovered.isEmpty() ? scope.who() : String.join(", ", uncovered))
                            + " needs",
                    ToDo.of(toCover(pods.stream().filter(scope::has).toList(), databases)));
        }
        return policies;
    }

    /**
     * Returns the advice for pods that no policy selects. It mentions selectors only if a user
     * wrote a policy in their namespace.
     */
    private static String toCover(List<PodState> pods, Databases databases) {
        List<String> written =
                pods.stream()
                        .map(PodState::namespace)
                        .distinct()
                        .flatMap(namespace -> databases.view().policies(namespace).stream())
                        .map(policy -> policy.policy().key())
                        .filter(key -> !databases.known().containsKey(key))
                        .sorted()
                        .toList();
        return "write a DataPlacementPolicy for it, and give it with the question"
                + (written.isEmpty()
                        ? ""
                        : "; or check the selectors of " + Wording.names(written));
    }

    /**
     * Makes the answer unknown if a question about all databases affects a pod whose data nothing
     * describes.
     */
    void doubt(Databases databases, PlanScope scope, PodState pod) {
        if (scope.isEverything() && isUnjudged(databases, pod)) {
            objections.doubt(
                    "no policy and no preset says what the data of " + pod.key() + " needs");
        }
    }

    /** Returns whether a pod may have data, and has no role in any policy. */
    static boolean isUnjudged(Databases databases, PodState pod) {
        List<PolicyMembers> own = databases.view().policiesOf(pod);
        return own.isEmpty()
                ? databases.mayBeMember(pod)
                : (!pod.claims().isEmpty() || ReportedRoles.isInGroup(databases.view(), pod))
                        && own.stream().allMatch(policy -> policy.rolesOf(pod).isEmpty());
    }
}
