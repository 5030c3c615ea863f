package dev.holdfast.operations.move;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.move.check.MoveDecision.Aim;
import dev.holdfast.move.check.MoveDecision.Go;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.VolumeState;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The sizes and reclaim policies of PersistentVolumes, which the view does not keep. Before {@code
 * holdfast move} deletes a pod's claims, it uses them to check that the new claims can get volumes,
 * and to warn if those would be smaller.
 */
record VolumeDetails(List<PersistentVolume> all) {

    private static final String STORAGE = "storage";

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
                needs.add(new Need(name, request(template).getNumericalAmount()));
            }
        }
        needs.sort(Comparator.comparing(Need::bytes).reversed());
        if (!needs.isEmpty() && go.to().stream().noneMatch(node -> serves(view, node, needs))) {
            throw refused(
                    go,
                    "%s, and too few volumes that are large enough are Available on %s; add a PersistentVolume there"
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
     * Returns a warning for each new claim that asks for less than its old volume has. A
     * volumeClaimTemplate keeps its size when a claim is expanded.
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

    private record Need(String storageClass, BigDecimal bytes) {}

    private static Quantity request(PersistentVolumeClaimSpec template) {
        return Optional.ofNullable(template.getResources())
                .map(resources -> resources.getRequests().get(STORAGE))
                .orElse(new Quantity("0"));
    }

    /** Returns whether a node has an Available PersistentVolume for each new claim. */
    private boolean serves(ClusterView view, String name, List<Need> largestFirst) {
        @Nullable NodeState node = view.node(name);
        List<PersistentVolume> free = new ArrayList<>(all);
        free.removeIf(volume -> {
            @Nullable VolumeState state = view.volume(volume.getMetadata().getName());
            return volume.getSpec().getClaimRef() != null
                    || node == null
                    || state == null
                    || !state.affinity().matches(node);
        });
        for (Need need : largestFirst) {
            Optional<PersistentVolume> taken =
                    free.stream()
                            .filter(volume ->
                                    need.storageClass.equals(
                                                    Objects.requireNonNullElse(
                                                            volume.getSpec().getStorageClassName(),
                                                            ""))
                                            && size(volume)
                                                            .getNumericalAmount()
                                                            .compareTo(need.bytes)
                                                    >= 0)
                            .findFirst();
            if (taken.isEmpty()) {
                return false;
            }
            free.remove(taken.get());
        }
        return true;
    }
}
