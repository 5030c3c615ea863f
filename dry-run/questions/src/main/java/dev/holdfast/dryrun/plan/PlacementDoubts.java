package dev.holdfast.dryrun.plan;

import dev.holdfast.fit.NodeFit;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.KnownInitializer;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.storage.StorageTaint;
import dev.holdfast.whatif.PodPlaces;
import dev.holdfast.whatif.WhatIf;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports what a simulation does not model, and what may send a planned pod to another node, or to
 * none.
 */
record PlacementDoubts(
        Planning plan,
        ClusterView view,
        NodeFit room,
        PlannedAdmission admission,
        PlanObjections objections) {
    /** Adds the doubts about a pod on the node that it is likely to get. */
    void about(PodState pod, NodeState chosen, PodPlaces places) {
        NodeFit.notModelled(view, pod).forEach(objections::notModelled);

        if (!plan.situation().everyPod() || !NodeFit.isKnown(chosen)) {
            objections.notModelled(PlanObjections.ROOM);
        }
        room.overbooked(pod, chosen)
                .ifPresent(name ->
                        objections.notModelled(
                                "whether StorageClass "
                                        + name
                                        + " is thin: it has free space for each new volume, but not for their sum"));
        doubtInitializer(pod);
        PlannedVolumes volumes = new PlannedVolumes(view, objections);
        volumes.doubt(pod, plan.copies(), room);
        volumes.doubtDrivers(
                pod, room, places.decision() instanceof PlacementDecision.ScoresAndRefusals);
        volumes.doubtSharing(pod, room);
    }

    /**
     * A new member runs where its initializer ran, so the plan holds only if Holdfast places that.
     */
    private void doubtInitializer(PodState pod) {
        @Nullable PodState was = plan.situation().view().pod(pod.namespace(), pod.name());
        if (!admission.isNew(pod) || (was != null && was.node().isPresent())) {
            return;
        }
        for (PolicyMembers policy : view.policiesOf(pod)) {
            List<Integer> roles = policy.rolesOf(pod);
            List<KnownInitializer> unplaced =
                    roles.stream()
                            .flatMap(
                                    role -> policy.unplacedInitializer(role, pod.labels()).stream())
                            .toList();
            if (!roles.isEmpty() && unplaced.size() == roles.size()) {
                objections.doubt(
                        "%s choose the places of new members, and spec.roles[%d].initializers of %s does not select them"
                                .formatted(
                                        unplaced.getFirst().title(),
                                        roles.getFirst(),
                                        policy.policy().key()),
                        ToDo.of(
                                "remove initializers from the role; Holdfast then places those pods"));
            }
        }
    }

    /**
     * Some clusters run the admission plugin ExtendedResourceToleration, which lets a pod that
     * requests a GPU tolerate the GPU's taint. A pod with a nodeName passes no scheduler, and the
     * kubelet heeds only NoExecute taints.
     */
    boolean mayGetToleration(PodState pod, NodeState node) {
        if (!node.schedulable()
                || pod.constraints().toleratesTaintsOf(node)
                || !admission.isNew(pod)) {
            return false;
        }
        List<NodeState.Taint> others =
                node.taints().stream()
                        .filter(taint ->
                                !pod.needs().requests().containsKey(taint.key())
                                        && !isToleratedForVolume(pod, taint)
                                        && !(pod.namedNode().isPresent()
                                                && taint.effect().equals("NoSchedule")))
                        .toList();
        return room.fits(pod, WhatIf.uncordoned(node, others));
    }

    /** A webhook may let a pod with a volume of a storage system tolerate that system's taint. */
    private boolean isToleratedForVolume(PodState pod, NodeState.Taint taint) {
        return taint.ofStorage()
                .flatMap(StorageTaint::toleratedWith)
                .filter(driver -> UsableNodes.drivers(view, pod).contains(driver))
                .isPresent();
    }
}
