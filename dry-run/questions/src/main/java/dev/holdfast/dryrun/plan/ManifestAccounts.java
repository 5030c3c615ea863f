package dev.holdfast.dryrun.plan;

import dev.holdfast.dryrun.plan.PlacementReview.AppliedObject;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.manifest.ManifestObject;
import dev.holdfast.view.manifest.ManifestObject.Use;
import dev.holdfast.view.manifest.UnrenderedKind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Accounts for each object of a plan's manifest, so that a yes is never about something that was
 * left out. A workload with data that could not be planned, or a policy that selects no pod,
 * becomes an objection.
 *
 * <p>A HelmRelease or HelmChart counts as rendered if a workload in its target namespace has the
 * release name, as its name or in Helm's labels. A Kustomization does if an object has the labels
 * of {@code flux build}, and an Application if one has Argo CD's tracking annotation or label.
 */
final class ManifestAccounts {
    private static final String INSTALL_IT =
            "install it in a test cluster, and run holdfast survive there";

    private ManifestAccounts() {}

    /**
     * Returns what became of each object, and adds an objection for each that keeps the answer from
     * a yes.
     *
     * @param view the cluster with all planned pods
     */
    static List<AppliedObject> of(
            Manifests applied, ClusterView view, PlanScope scope, PlanObjections objections) {
        Set<String> skipped = new HashSet<>();
        applied.rollouts().stream()
                .filter(rollout -> !scope.rollouts().contains(rollout))
                .forEach(rollout -> skip(rollout.key(), true, skipped, objections));
        for (Change change : applied.changes()) {
            if (change instanceof Change.StatefulSetPut(StatefulSetState set)
                    && !scope.owners().contains(set.key())) {
                skip(set.key(), mayHaveData(view, set.pod(0)), skipped, objections);
            } else if (change instanceof Change.PolicyPut(DataPlacementPolicy policy)
                    && (has(applied, policy) || scope.isEverything())
                    && !selectsAny(view, policy)) {
                objections.doubt(
                        "the policy %s selects no pod".formatted(policy.key()),
                        ToDo.of(
                                "correct its selector or its namespace, or give its workload with the question"));
            }
        }
        for (ManifestObject object : applied.objects()) {
            if (object.use() == Use.unplanned) {
                checkUnplanned(object, view, objections);
            }
            if (object.use() != Use.unplanned && !object.nfsMounts().isEmpty()) {
                objections.note(
                        "The result leaves out what %s %s mounts from an NFS server without a PVC: %s."
                                .formatted(
                                        object.kind(),
                                        object.name(),
                                        Printable.escape(Wording.names(object.nfsMounts()))));
                // A StatefulSet has its data in its claims.
                if (object.pod().isPresent()) {
                    objections.doubt(
                            "nothing says where the NFS server of %s is".formatted(object.name()),
                            ToDo.of(
                                    "mount it through a PVC, whose volume can have the annotation "
                                            + WellKnown.STORED));
                }
            }
            Optional<UnrenderedKind> unrendered = UnrenderedKind.of(object.kind());
            if (object.use() == Use.unplanned
                    && (object.pod()
                                    .filter(pod -> mayHaveData(view, pod) || !applied.makePods())
                                    .isPresent()
                            || (unrendered.isPresent() && !object.harmless()))) {
                objections.doubtPodsLeftOut(
                        "%s %s is not planned".formatted(object.kind(), object.name()),
                        ToDo.of(
                                unrendered
                                        .map(kind ->
                                                kind.howToRender()
                                                        + ". If it makes nothing that keeps data, annotate it with "
                                                        + WellKnown.DATA
                                                        + "=none")
                                        .orElse(
                                                "%s. A plan knows StatefulSets, Deployments, Jobs, Pods and the resources of five operators, up to %d pods"
                                                        .formatted(
                                                                INSTALL_IT,
                                                                PlacementReview.MOST_PODS))));
            } else if (object.use() == Use.used && unrendered.isPresent()) {
                objections.assume(
                        "The manifest has all that %s %s makes, with its values and patches."
                                .formatted(object.kind(), object.name()));
            }
        }
        doubtIfEmpty(applied, scope, objections);
        return applied.objects().stream()
                .map(object ->
                        object.use() == Use.planned
                                        && object.pod().isEmpty()
                                        && skipped.contains(object.name())
                                ? object.as(Use.unplanned)
                                : object)
                .map(AppliedObject::of)
                .toList();
    }

    /** A yes would be about something else than the objects that the user cares about. */
    private static void doubtIfEmpty(
            Manifests applied, PlanScope scope, PlanObjections objections) {
        if (applied.objects().isEmpty()
                || scope.takesNodes()
                || applied.concernAll()
                || applied.makeLastingPods()
                || !(scope.isEverything() || scope.isOnlyPlacement())) {
            return;
        }
        List<String> unknown =
                applied.objects().stream()
                        .filter(object ->
                                object.use() == Use.unplanned
                                        && object.pod().isEmpty()
                                        && UnrenderedKind.of(object.kind()).isEmpty())
                        .map(object -> object.kind() + " " + object.name())
                        .toList();
        if (!unknown.isEmpty()) {
            objections.doubtPodsLeftOut(
                    "Holdfast does not know which pods come of " + Wording.names(unknown),
                    ToDo.of("if that is a database, " + INSTALL_IT));
        } else if (applied.objects().stream()
                .allMatch(object -> object.use() == Use.unrelated || object.harmless())) {
            objections.doubt(
                    "the manifest has nothing to plan",
                    ToDo.of("add the workloads, or the resources of their operators"));
        }
    }

    private static void skip(
            String key, boolean counts, Set<String> skipped, PlanObjections objections) {
        skipped.add(key);
        if (counts) {
            objections.doubtPodsLeftOut(
                    key + " is not planned, because the question names another database",
                    ToDo.of("ask without a name"));
        }
    }

    private static boolean mayHaveData(ClusterView view, PodState pod) {
        return !pod.claims().isEmpty()
                || view.policies(pod.namespace()).stream()
                        .anyMatch(
                                policy -> policy.policy().spec().selector().matches(pod.labels()));
    }

    /**
     * Returns whether a policy is an object of the manifest, and was not given to replace the
     * cluster's policies.
     */
    static boolean has(Manifests applied, DataPlacementPolicy policy) {
        return applied.objects().stream()
                .anyMatch(object ->
                        object.kind().equals(DataPlacementPolicy.KIND)
                                && object.name().equals(policy.key()));
    }

    /** The pods that have a role of a policy. */
    static List<PodState> members(ClusterView view, DataPlacementPolicy policy) {
        return view.policy(policy.key()).stream()
                .flatMap(members -> members.roles().stream())
                .flatMap(role -> role.all().values().stream())
                .toList();
    }

    private static boolean selectsAny(ClusterView view, DataPlacementPolicy policy) {
        return !members(view, policy).isEmpty()
                || view.policy(policy.key())
                        .filter(members ->
                                view
                                        .statefulSets(policy.namespace(), policy.spec().selector())
                                        .stream()
                                        .anyMatch(set -> !members.rolesOf(set.pod(0)).isEmpty()))
                        .isPresent();
    }

    /** Objects if the pods of a workload that is not planned would plainly fit no node. */
    private static void checkUnplanned(
            ManifestObject object, ClusterView view, PlanObjections objections) {
        String name = object.kind() + " " + object.name();
        // A DaemonSet wants no pod where no node matches.
        if (!object.kind().equals("DaemonSet")
                && object.pod()
                        .map(pod -> pod.constraints().affinity())
                        .filter(affinity ->
                                !affinity.isEmpty() && view.matching(affinity).length == 0)
                        .isPresent()) {
            objections.podCannotStart(
                    "no node matches the nodeSelector and the node affinity of " + name,
                    ToDo.of("correct them in %s, or label a node".formatted(name)));
        }
        for (String resource : List.of("cpu", "memory")) {
            long request = object.pod().map(pod -> pod.needs().requests().get(resource)).orElse(0L);
            if (request > 0
                    && view.nodes().stream()
                            .allMatch(node ->
                                    node.allocatable().getOrDefault(resource, request) < request)) {
                objections.podCannotStart(
                        "no node has the %s for a pod of %s".formatted(resource, name),
                        ToDo.of(
                                "request less %s in %s, or add a larger node"
                                        .formatted(resource, name)));
            }
        }
    }
}
