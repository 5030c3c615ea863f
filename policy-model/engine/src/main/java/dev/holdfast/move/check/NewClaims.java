package dev.holdfast.move.check;

import dev.holdfast.move.check.MoveDecision.Cause;
import dev.holdfast.move.check.MoveDecision.Refused;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.DataPins;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.FollowingCopy;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.whatif.WhatIf;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member whose StatefulSet has made its claims again. They go together, since a log without its
 * data is of no use. A claim that the pod template names is not the member's, and stays.
 *
 * @param old the claims that are deleted
 * @param view with the new claims
 * @param pod without the pins to the nodes of its old data
 */
record NewClaims(List<ClaimState> old, ClusterView view, PodState pod) {
    private static final List<Map.Entry<String, Long>> UNITS =
            List.of(
                    Map.entry("Ti", 1L << 40),
                    Map.entry("Gi", 1L << 30),
                    Map.entry("Mi", 1L << 20),
                    Map.entry("G", 1_000_000_000L),
                    Map.entry("M", 1_000_000L));

    static NewClaims of(ClusterView view, StatefulSetState owner, PodState pod) {
        List<ClaimState> old =
                owner.claimsOf(pod).stream()
                        .map(made -> view.claim(pod.namespace(), made.name()))
                        .filter(Objects::nonNull)
                        .filter(claim ->
                                pod.claims().stream()
                                        .anyMatch(mount ->
                                                mount.claim().equals(claim.name())
                                                        && claim.name()
                                                                .equals(
                                                                        mount.volume()
                                                                                + "-"
                                                                                + pod.name())))
                        .toList();
        ClusterView after =
                view.applyEach(old, claim -> new Change.ClaimGone(claim.namespace(), claim.name()));
        PodState next = DataPins.without(view, pod);
        after = after.applyAll(WhatIf.made(after, owner, next));
        return new NewClaims(old, after, next);
    }

    /** Why the old claims cannot be deleted; empty if they can. */
    Optional<Refused> againstDeletion() {
        if (old.isEmpty()) {
            return Optional.of(
                    Refused.of(
                            Cause.OWNER,
                            "no PVC of %s comes from a volumeClaimTemplate, so nothing would recreate it"
                                    .formatted(pod.name())));
        }
        for (ClaimState claim : old) {
            List<String> others = view.podsOf(claim.namespace(), claim.name());
            others.remove(pod.name());
            if (!others.isEmpty()) {
                return Optional.of(
                        Refused.of(
                                Cause.OWNER,
                                "PVC %s is also used by %s"
                                        .formatted(
                                                claim.name(),
                                                Wording.names(others.stream().sorted().toList()))));
            }
        }
        return againstShrinking();
    }

    /**
     * Refuses if a new claim would be smaller than the old one. A volumeClaimTemplate keeps its
     * size when its claims are expanded. Holdfast cannot create a larger claim first, because the
     * StatefulSet controller recreates the missing claims of a Pending pod at any moment.
     */
    private Optional<Refused> againstShrinking() {
        List<String> why = new ArrayList<>();
        for (ClaimState claim : old) {
            @Nullable ClaimState made = view.claim(claim.namespace(), claim.name());
            long size = made == null ? 0 : made.request().size();
            if (size > 0 && size < claim.request().size()) {
                why.add(
                        "PVC %s requests %s, but its volumeClaimTemplate would recreate it with %s, so the data may not fit"
                                .formatted(
                                        claim.name(), bytes(claim.request().size()), bytes(size)));
            }
        }
        if (why.isEmpty()) {
            return Optional.empty();
        }
        String owner = pod.owner().orElseThrow().name();
        ToDo enlarge =
                ToDo.of(
                        "raise the size in the manifest or chart of StatefulSet %s. Kubernetes does not let you edit a volumeClaimTemplate, so then delete the StatefulSet without its pods, and apply it again"
                                .formatted(owner),
                        Kubectl.of(pod.namespace(), "delete", "statefulset", owner)
                                + " --cascade=orphan");
        return Optional.of(new Refused(Cause.OWNER, false, why, List.of(enlarge)));
    }

    /** Formats a size without rounding, because the user copies it into a manifest. */
    private static String bytes(long thousandths) {
        long bytes = Math.ceilDiv(thousandths, 1000);
        return UNITS.stream()
                .filter(unit -> bytes % unit.getValue() == 0)
                .map(unit -> bytes / unit.getValue() + unit.getKey())
                .min(Comparator.comparingInt(String::length))
                .orElse(Long.toString(bytes));
    }

    /** Why a new volume may be made anywhere; empty if it is made where the pod will run. */
    Optional<Refused> againstSteering() {
        // No binding mode helps where a storage system places the copies.
        return placedByStorage().or(this::placedFirst);
    }

    /** Whether each new volume gets a copy on the node of the pod. */
    boolean followThePod() {
        return DataVolume.allOf(view, pod).stream()
                .filter(DataVolume::unbound)
                .allMatch(data -> FollowingCopy.follows(view, data));
    }

    private Optional<Refused> placedFirst() {
        for (DataVolume data : DataVolume.allOf(view, pod)) {
            @Nullable String storageClass = data.unbound() ? data.placedFirstBy(view) : null;
            if (storageClass != null) {
                return Optional.of(
                        Refused.of(
                                Cause.UNSTEERED,
                                "StorageClass %s places a new volume before Holdfast is asked"
                                        .formatted(storageClass),
                                ToDo.of(
                                        "use a class with volumeBindingMode: WaitForFirstConsumer")));
            }
        }
        return Optional.empty();
    }

    private Optional<Refused> placedByStorage() {
        return old.stream()
                .flatMap(claim -> claim.volume().map(view::volume).stream())
                .flatMap(volume ->
                        volume.copies() instanceof Copies.Listed listed
                                        && volume.affinity().isEmpty()
                                ? Stream.of(listed.system())
                                : Stream.empty())
                .findFirst()
                .map(system ->
                        Refused.of(
                                Cause.UNSTEERED,
                                "%s chooses where the copies of a new volume lie".formatted(system),
                                ToDo.of(
                                        "let it move the copies of %s to the better place; that deletes no data"
                                                .formatted(pod.name()))));
    }
}
