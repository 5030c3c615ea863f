package dev.holdfast.operations.move;

import dev.holdfast.cluster.object.ClaimReader;
import dev.holdfast.cluster.object.ListedFactReader;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.move.check.MoveDecision.Aim;
import dev.holdfast.move.check.MoveDecision.Go;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact.FreeVolume;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.StorageClassState;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sizes and reclaim policies of PersistentVolumes, which the view does not keep. Before {@code
 * holdfast move} deletes a pod's claims, it uses them to check that the new claims can get volumes,
 * and to warn if those would be smaller.
 */
record VolumeDetails(List<PersistentVolume> all) {

    private static final String STORAGE = "storage";
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    record Disk(String size, String reclaimPolicy) {}

    Map<String, Disk> byName() {
        Map<String, Disk> disks = new HashMap<>();
        all.forEach(volume ->
                disks.put(
                        volume.getMetadata().getName(),
                        new Disk(
                                size(volume).toString(),
                                Objects.requireNonNullElse(
                                        volume.getSpec().getPersistentVolumeReclaimPolicy(),
                                        "Retain"))));
        return disks;
    }

    private static Quantity size(PersistentVolume volume) {
        return volume.getSpec().getCapacity().getOrDefault(STORAGE, new Quantity("0"));
    }

    /**
     * Checks that a node of the plan has a free volume for each new claim that nothing provisions.
     *
     * @param templates of the new claims, by the names of the claims
     */
    void requireFree(ClusterView view, Go go, Map<String, PersistentVolumeClaimSpec> templates)
            throws CommandFailed {
        List<Need> needs = new ArrayList<>();
        for (ClaimState claim : go.claims()) {
            @Nullable PersistentVolumeClaimSpec template = templates.get(claim.name());
            if (template == null) {
                continue;
            }
            String name = storageClass(view, template);
            @Nullable StorageClassState made = view.storageClass(name);
            if (made == null && go.aim() == Aim.BETTER_PLACE) {
                throw refused(
                        go,
                        lack(view, name)
                                + ", so the new PVC may get any free volume; use a class with volumeBindingMode: WaitForFirstConsumer");
            }
            if (made == null || made.provisioner().equals(StorageClassState.NO_PROVISIONER)) {
                needs.add(
                        new Need(
                                name,
                                ClaimReader.ofSpec(
                                        claim.namespace(), claim.name(), tree(template))));
            }
        }
        needs.sort(Comparator.comparingLong(need -> -need.claim.request().size()));
        List<FreeVolume> free = needs.isEmpty() ? List.of() : free();
        if (!needs.isEmpty()
                && go.to().stream()
                        .flatMap(node -> Stream.ofNullable(view.node(node)))
                        .noneMatch(node -> hasOneForEach(free, node, needs))) {
            throw refused(
                    go,
                    "%s, and too few volumes with the size, the modes and the labels that it asks for are Available on %s; add a PersistentVolume there"
                            .formatted(
                                    lack(view, needs.getFirst().storageClass()),
                                    Wording.names(go.to())));
        }
    }

    /**
     * Returns the StorageClass that a new claim gets, whatever the old one had; empty if it gets
     * none.
     */
    private static String storageClass(ClusterView view, PersistentVolumeClaimSpec template) {
        return Optional.ofNullable(template.getStorageClassName())
                .or(() ->
                        StorageClassState.defaultsIn(view).stream()
                                .map(StorageClassState::name)
                                .findFirst())
                .orElse("");
    }

    private static String lack(ClusterView view, String storageClass) {
        if (storageClass.isEmpty()) {
            return "its volumeClaimTemplate gets no StorageClass";
        }
        return "StorageClass "
                + storageClass
                + (view.storageClass(storageClass) == null
                        ? " was not found"
                        : " makes no volumes");
    }

    private static CommandFailed refused(Go go, String why) {
        return new CommandFailed(ExitCode.NO, go.pod().key() + " cannot be moved now: " + why);
    }

    /**
     * Returns a warning for each new claim that asks for less than its old volume has. A volume may
     * be larger than its claim requested, as a whole local disk is.
     */
    List<String> smaller(Go go, Map<String, PersistentVolumeClaimSpec> templates) {
        List<String> warnings = new ArrayList<>();
        for (ClaimState claim : go.claims()) {
            @Nullable PersistentVolumeClaimSpec template = templates.get(claim.name());
            if (template != null) {
                Quantity asked = request(template);
                all.stream()
                        .filter(old ->
                                claim.volume().equals(Optional.of(old.getMetadata().getName())))
                        .map(VolumeDetails::size)
                        .filter(had -> had.compareTo(asked) > 0)
                        .forEach(had ->
                                warnings.add(
                                        "Warning: the new PVC %s asks for %s, and its old volume has %s. Check first that the data fits."
                                                .formatted(claim.name(), asked, had)));
            }
        }
        return warnings;
    }

    private record Need(String storageClass, ClaimState claim) {}

    private static Quantity request(PersistentVolumeClaimSpec template) {
        return Optional.ofNullable(template.getResources())
                .map(resources -> resources.getRequests().get(STORAGE))
                .orElse(new Quantity("0"));
    }

    private static Map<?, ?> tree(Object model) {
        return JSON.convertValue(model, Map.class);
    }

    /** Returns the volumes that wait for a claim, the smallest first. */
    private List<FreeVolume> free() {
        return all.stream()
                .filter(volume -> volume.getMetadata().getDeletionTimestamp() == null)
                .map(VolumeDetails::tree)
                .flatMap(volume -> ListedFactReader.read(ObjectId.of(volume), volume).stream())
                .filter(FreeVolume.class::isInstance)
                .map(FreeVolume.class::cast)
                .sorted(Comparator.comparingLong(FreeVolume::size))
                .toList();
    }

    /** Returns whether a node has a free volume for each new claim. */
    private static boolean hasOneForEach(
            List<FreeVolume> free, NodeState node, List<Need> largestFirst) {
        List<FreeVolume> left = new ArrayList<>(free);
        for (Need need : largestFirst) {
            // A claim gets the volume that is reserved for it, wherever that is.
            boolean reserved =
                    free.stream().anyMatch(volume -> volume.reservedFor().equals(need.claim.key()));
            Optional<FreeVolume> taken =
                    left.stream()
                            .filter(volume ->
                                    volume.storageClass().equals(need.storageClass)
                                            && volume.fits(need.claim)
                                            && volume.reservedFor().isEmpty() != reserved
                                            && volume.affinity().matches(node))
                            .findFirst();
            if (taken.isEmpty()) {
                return false;
            }
            left.remove(taken.get());
        }
        return true;
    }
}
