package dev.holdfast.dryrun.plan;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.text.NodeNames;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Provisioning;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.ClosingLabels;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.status.StartTrouble;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.VolumeLayout;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the volumes of a pod that a dry run has placed, for faults that kube-scheduler does not
 * notice. The claim's StorageClass may not exist, the volume may be provisioned far from the pod,
 * it may be in use on another node, or the node may lack the CSI driver. Each finding becomes an
 * entry of {@link PlanObjections}.
 */
record PlannedVolumes(ClusterView view, PlanObjections objections) {
    /** Checks the claims of a pod that has got a node. */
    void doubt(PodState pod, PlannedCopies copies, NodeFit room) {
        DataVolume.assumptions(view, List.of(pod)).forEach(objections::assume);
        for (DataVolume volume : DataVolume.allOf(view, pod)) {
            if (volume.claim() == null) {
                objections.notModelled(
                        "PVC %s, which is neither in the manifest nor in the state"
                                .formatted(volume.mount().claim()));
            } else if (volume.unbound()) {
                doubt(pod, volume, copies, room);
            } else if (volume.volume() == null && view.policiesOf(pod).isEmpty()) {
                objections.notModelled(
                        "the volume of PVC %s, which is not in the state"
                                .formatted(volume.mount().claim()));
            }
        }
        NodeFit.assumed(view, pod).forEach(objections::assume);
    }

    /**
     * Whether a pod can use its node wherever the storage system puts the copies of a new volume.
     */
    private boolean anyPlaceServes(PodState pod, StorageClassState storageClass) {
        Set<VolumeLayout.Trait> traits = storageClass.layout().traits();
        boolean needsCopy =
                traits.contains(VolumeLayout.Trait.ONLY_BESIDE_COPY)
                        || PodLocality.isRequired(view, pod)
                        || view.policiesOf(pod).stream()
                                .flatMap(policy ->
                                        policy.rolesOf(pod).stream()
                                                .map(role -> policy.roles().get(role).role()))
                                .anyMatch(role ->
                                        role.dataLocality().mode() == DataLocality.Mode.Required);
        return !storageClass.layout().system().isEmpty()
                && ((storageClass.affinity().isEmpty()
                                && (!needsCopy || traits.contains(VolumeLayout.Trait.BESIDE_POD)))
                        || (storageClass.layout().copies() >= view.nodeCount() && view.allReady()));
    }

    /**
     * Whether a pod that must run beside a copy finds one wherever it is wanted. Each host must
     * take the pod, and each member of a database must find a copy in a zone of its own.
     */
    private boolean followsAnyCopy(PodState pod, CopyHosts hosts, NodeFit room) {
        List<String> zone = List.of(Domain.ZONE.key());
        long zones =
                view.nodes().stream().map(node -> CopyHosts.values(zone, node)).distinct().count();
        boolean inEachZone =
                hosts.layout().places().apartBy().equals(zone)
                        && hosts.wanted() >= zones
                        && hosts.certain().stream()
                                        .map(node -> CopyHosts.values(zone, node))
                                        .distinct()
                                        .count()
                                == zones;
        return pod.claims().size() == 1
                && hosts.possible().stream().allMatch(node -> room.fits(pod, node))
                && view.policiesOf(pod).stream()
                        .allMatch(policy -> {
                            int members = ManifestAccounts.members(view, policy.policy()).size();
                            return members == 1
                                    || (inEachZone
                                            && members <= zones
                                            && PlannedCopies.domainKeys(policy).equals(zone));
                        });
    }

    /**
     * Checks an unbound claim: its StorageClass must exist, and must not provision the volume where
     * the pod cannot use it.
     */
    private void doubt(PodState pod, DataVolume volume, PlannedCopies copies, NodeFit room) {
        @Nullable String chooses = volume.placedFirstBy(view);
        Optional<String> named =
                volume.claim() == null ? Optional.empty() : volume.claim().storageClass();
        if (chooses != null && !anyPlaceServes(pod, requireNonNull(view.storageClass(chooses)))) {
            Optional<CopyHosts> hosts = copies.hostsOf(requireNonNull(volume.claim()));
            if (hosts.filter(its -> followsAnyCopy(pod, its, room)).isEmpty()) {
                String unknown =
                        "where StorageClass "
                                + chooses
                                + " makes volumes: it does not wait for the pod";
                if (!copies.fitsInAnyZone(pod)) {
                    objections.notModelled(unknown);
                }
                objections.helpIfUnknown(
                        ToDo.of(
                                copies.isUnknown(requireNonNull(volume.claim()))
                                        ? "if its volumes are stored outside the cluster and attach to every node, annotate StorageClass %s with %s=%s"
                                                .formatted(
                                                        chooses,
                                                        WellKnown.STORED,
                                                        WellKnown.STORED_OUTSIDE)
                                        : hosts.flatMap(its ->
                                                        its.layout().rules(view).wayBesidePod())
                                                .orElse(
                                                        "use a StorageClass with volumeBindingMode: WaitForFirstConsumer")));
                view.policiesOf(pod)
                        .forEach(policy -> copies.willDecideNodesOf(policy.policy().key()));
            }
        } else if (volume.lacksClass(view)
                && view.listed().has(ListedFact.Listing.class)
                && !requireNonNull(volume.claim()).request().chooses()
                && (named.isPresent() || StorageClassState.defaultsIn(view).isEmpty())) {
            objections.podCannotStart(
                    "a PVC gets no volume: there is no %s, and no free PersistentVolume fits"
                            .formatted(
                                    named.map("StorageClass "::concat)
                                            .orElse("default StorageClass")),
                    ToDo.of("name a StorageClass of the cluster", "kubectl get storageclasses"));
        } else if (named.map(view::storageClass).isEmpty()
                && !requireNonNull(volume.claim()).request().withoutClass()) {
            objections.notModelled(
                    "where volumes can be made: "
                            + named.map(name -> "StorageClass " + name + " is not in the state")
                                    .orElse("there is not one default StorageClass"));
        }
    }

    /**
     * Objects if a pod's volume is in use on one node, and nothing sends the pod there.
     * kube-scheduler alone does not.
     */
    void doubtSharing(PodState pod, NodeFit room) {
        for (VolumeInUse used : VolumeInUse.of(view, pod)) {
            if (!isSteered(pod)
                    && !getsLocalVolume(requireNonNull(view.claim(pod.namespace(), used.claim())))
                    && view.nodes().stream()
                            .anyMatch(node -> !node.equals(used.node()) && room.fits(pod, node))) {
                objections.podMayNotStart(
                        "%s starts only on the node of %s, which uses PVC %s, and kube-scheduler may choose another node"
                                .formatted(pod.key(), used.user().name(), used.claim()),
                        ToDo.of(
                                "%3$s; or install Holdfast and label the namespace %1$s=%2$s"
                                        .formatted(
                                                WellKnown.LOCALITY,
                                                WellKnown.PREFERRED,
                                                pod.workload().equals(used.user().workload())
                                                        ? "run one pod at a time, as with strategy: Recreate"
                                                        : "give the pods a required podAffinity to each other, or use a ReadWriteMany PVC")));
            }
        }
    }

    /**
     * Objects if a pod may get a node without its volume's CSI driver. kube-scheduler does not
     * check that for a volume without a node affinity.
     */
    void doubtDrivers(PodState pod, NodeFit room, boolean refusesNodes) {
        if (pod.claims().isEmpty() || refusesNodes || isSteered(pod)) {
            return;
        }
        List<String> nodesWithoutDriver =
                view.nodes().stream()
                        .filter(node ->
                                ClosingLabels.excludes(view, pod, node)
                                        ? NodeFit.isOpenTo(pod, node)
                                                && pod.constraints().affinity().matches(node)
                                        : UsableNodes.lacksStorage(view, pod, node)
                                                && room.fits(
                                                        pod,
                                                        node.with(NodeState.MissingDrivers.NONE)))
                        .map(NodeState::name)
                        .toList();
        if (!nodesWithoutDriver.isEmpty()) {
            objections.podMayNotStart(
                    "kube-scheduler may put the pods of %s on %s, where the CSI driver of a volume does not serve, and they would not start"
                            .formatted(pod.workload(), NodeNames.of(nodesWithoutDriver)),
                    ToDo.of(
                            "keep the pods from these nodes with a node affinity; or install Holdfast and label the namespace %s=%s"
                                    .formatted(WellKnown.LOCALITY, WellKnown.PREFERRED)));
        }
    }

    private boolean isSteered(PodState pod) {
        return Schedulers.usualIn(view).willAskAbout(pod)
                && (PodLocality.of(view, pod) != DataLocality.Mode.Off
                        || view.policiesOf(pod).stream()
                                .map(PolicyMembers::policy)
                                .anyMatch(policy ->
                                        !policy.generated()
                                                || policy.generatedState().isPresent()));
    }

    private boolean getsLocalVolume(ClaimState claim) {
        return claim.volume().isEmpty()
                && claim.storageClass()
                        .map(view::storageClass)
                        .filter(Provisioning::isLocal)
                        .isPresent();
    }

    /**
     * Checks that a claim of the manifest can bind to the volume that its {@code volumeName} names.
     * The rules are those of {@code syncUnboundClaim} in Kubernetes' PersistentVolume controller.
     *
     * @param before the cluster without the manifest
     */
    void doubtBinding(ClaimState claim, ClusterView before) {
        String volume = claim.volume().orElse("");
        @Nullable String owner = before.claimOf(volume);
        if (view.listed().about(ListedFact.ReleasedVolume.class, volume).findAny().isPresent()) {
            objections.podCannotStart(
                    StartTrouble.released(claim.key(), volume),
                    StartTrouble.reserve(volume, claim.namespace(), claim.name()));
            return;
        }
        if (view.volume(volume) == null || claim.key().equals(owner)) {
            return;
        }
        if (owner != null) {
            objections.podCannotStart(
                    "PVC %s names the volume %s, which another PVC has"
                            .formatted(claim.key(), volume),
                    ToDo.of("name a free volume, or leave out volumeName"));
        } else if (view.listed()
                .all(ListedFact.FreeVolume.class)
                .noneMatch(free -> free.name().equals(volume) && binds(free, claim))) {
            objections.podMayNotStart(
                    "PVC %s may not get the volume %s".formatted(claim.key(), volume),
                    ToDo.of(
                            "check that the volume is Available, and has the PVC's StorageClass, size and modes"));
        }
    }

    /** Returns whether an Available PersistentVolume accepts a claim. */
    private boolean binds(ListedFact.FreeVolume free, ClaimState claim) {
        String ofClaim =
                claim.storageClass()
                        .or(() ->
                                StorageClassState.defaultsIn(view).stream()
                                        .findFirst()
                                        .map(StorageClassState::name)
                                        .filter(_ -> !claim.request().withoutClass()))
                        .orElse("");
        return free.reservedFor().isEmpty()
                ? free.storageClass().equals(ofClaim) && free.satisfies(claim)
                : free.reservedFor().equals(claim.key());
    }
}
