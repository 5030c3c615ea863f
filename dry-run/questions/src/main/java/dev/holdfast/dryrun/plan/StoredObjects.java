package dev.holdfast.dryrun.plan;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.policy.document.Printable;
import dev.holdfast.reason.ToDo;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.manifest.ChangedField;
import dev.holdfast.view.pod.PodResources;
import dev.holdfast.view.storage.AccessModes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the claims, StorageClasses and claim templates of a manifest with the stored ones. The
 * API server refuses most changes of these, so {@code helm upgrade} would fail. The rules are those
 * of {@code ValidatePersistentVolumeClaimUpdate}, {@code ValidateStorageClassUpdate}, {@code
 * ValidateStatefulSetUpdate} and the admission plugin PersistentVolumeClaimResize.
 *
 * @param before the cluster without the manifest
 * @param after with its objects
 */
record StoredObjects(ClusterView before, ClusterView after, PlanObjections objections) {
    /**
     * Reports the objects that would be refused.
     *
     * @param seen tests whether the caller may learn about the claims of a namespace
     */
    void check(List<Change> changes, Predicate<String> seen, PlannedAdmission admission) {
        Map<String, List<ClaimState>> growing = new TreeMap<>();
        for (Change change : changes) {
            switch (change) {
                case Change.StorageClassPut(StorageClassState applied) -> check(applied);
                case Change.StatefulSetPut(StatefulSetState applied) -> check(applied);
                case Change.ClaimPut(ClaimState applied) when seen.test(applied.namespace()) ->
                        checked(applied)
                                .ifPresent(claim ->
                                        growing.computeIfAbsent(
                                                        claim.namespace(), _ -> new ArrayList<>())
                                                .add(claim));
                default -> {}
            }
        }
        growing.values()
                .forEach(claims ->
                        admission
                                .refusal(after, claims)
                                .ifPresent(why ->
                                        objections.podCannotStart(
                                                "the API server would refuse " + why,
                                                ToDo.of(
                                                        "request less storage, or raise the limit of the namespace"))));
    }

    private void refuse(String object, String because, String toDo) {
        objections.podCannotStart(
                "the API server would refuse %s: %s".formatted(object, because), ToDo.of(toDo));
    }

    private boolean knowsTerms() {
        return !before.listed().has(ListedFact.ClassTermsUnread.class);
    }

    private void check(StorageClassState applied) {
        @Nullable StorageClassState stored = before.storageClass(applied.name());
        if (stored != null) {
            changedField(stored, applied)
                    .ifPresent(field ->
                            refuse(
                                    "StorageClass " + applied.name(),
                                    "its " + field + " cannot be changed",
                                    "give the class a new name, or delete the stored one first. Its volumes stay as they are"));
        }
    }

    /** Returns the first immutable field in which two versions of a StorageClass differ. */
    private Optional<String> changedField(StorageClassState stored, StorageClassState applied) {
        if (!stored.provisioner().isEmpty()
                && !stored.provisioner().equals(applied.provisioner())) {
            return Optional.of("provisioner");
        }
        if (stored.immediate() != applied.immediate()) {
            return Optional.of("volumeBindingMode");
        }
        if (knowsTerms() && stored.terms().retains() != applied.terms().retains()) {
            return Optional.of("reclaimPolicy");
        }
        Set<String> keys = new TreeSet<>(stored.terms().parameters().keySet());
        if (!before.listed().has(ListedFact.ParameterNamesUnread.class)) {
            keys.addAll(applied.terms().parameters().keySet());
        } else if (knowsTerms()) {
            keys.addAll(applied.layout().read());
        }
        return keys.stream()
                .filter(key ->
                        isChanged(
                                stored.terms().parameters().get(key),
                                applied.terms().parameters().get(key)))
                .findFirst()
                .map(key -> "parameter " + Printable.escape(key));
    }

    /** A value that a dump has left out may be any value. Null stands for an absent parameter. */
    private static boolean isChanged(@Nullable String stored, @Nullable String applied) {
        return WellKnown.LEFT_OUT.equals(stored)
                ? applied == null
                : !Objects.equals(stored, applied);
    }

    /** Reports the changed fields of workloads and operators' resources that cannot be replayed. */
    void check(List<ChangedField> fields) {
        for (ChangedField field : fields) {
            if (field.refused() && field.path().equals("spec.volumeClaimTemplates")) {
                refuseTemplates(field.object());
            } else if (field.refused()) {
                refuse(
                        field.object(),
                        "its " + field.path() + " cannot be changed",
                        "leave the field as it is, or delete the object with --cascade=orphan first, which keeps its pods");
            } else {
                objections.doubtPodsLeftOut(
                        "Holdfast does not know what the change of %s does to %s"
                                .formatted(field.path(), field.object()),
                        ToDo.of("try that change in a test cluster, and plan the rest without it"));
            }
        }
    }

    private void check(StatefulSetState applied) {
        if (after.listed()
                .about(ListedFact.SetUpdate.class, applied.key())
                .anyMatch(ListedFact.SetUpdate::recreates)) {
            objections.notModelled("updateStrategy.type: Recreate of " + applied.key());
            objections.helpIfUnknown(
                    ToDo.of(
                            "set updateStrategy.type: RollingUpdate; Recreate stops all pods at once"));
        }
        @Nullable StatefulSetState stored = before.owner(applied.namespace(), applied.name());
        if (stored != null && differ(templates(stored), templates(applied))) {
            refuseTemplates("StatefulSet " + applied.key());
        }
    }

    private void refuseTemplates(String statefulSet) {
        refuse(
                statefulSet,
                "its volumeClaimTemplates cannot be changed",
                "leave the templates as they are, and change the PVCs themselves. Or delete the StatefulSet with --cascade=orphan first, which keeps its pods and PVCs");
    }

    /** The claims of ephemeral volumes are part of the pod template, which may change. */
    private static List<ClaimState> templates(StatefulSetState set) {
        return set.claims().stream().filter(claim -> !claim.deleted()).toList();
    }

    private static boolean differ(List<ClaimState> stored, List<ClaimState> applied) {
        return stored.size() != applied.size()
                || IntStream.range(0, stored.size())
                        .anyMatch(i -> differ(stored.get(i), applied.get(i)));
    }

    private static boolean differ(ClaimState stored, ClaimState applied) {
        return !stored.name().equals(applied.name())
                || applied.labels().entrySet().stream()
                        .anyMatch(label ->
                                !stored.labels()
                                        .getOrDefault(label.getKey(), label.getValue())
                                        .equals(label.getValue()))
                || (isWhole(stored)
                        && (stored.request().size() != applied.request().size()
                                || !stored.storageClass().equals(applied.storageClass())
                                || changedMode(stored, applied).isPresent()));
    }

    /** Every claim has a size, so a dump without one lacks other fields, too. */
    private static boolean isWhole(ClaimState stored) {
        return stored.request().size() > 0;
    }

    private static Optional<String> changedMode(ClaimState stored, ClaimState applied) {
        if (stored.access() != applied.access()
                && stored.access() != AccessModes.UNKNOWN
                && applied.access() != AccessModes.UNKNOWN) {
            return Optional.of("accessModes");
        }
        return Optional.of("volumeMode")
                .filter(_ ->
                        isWhole(stored) && stored.request().block() != applied.request().block());
    }

    /** Returns the claim if it asks for more storage than before, and is not refused otherwise. */
    private Optional<ClaimState> checked(ClaimState applied) {
        @Nullable ClaimState stored = before.claim(applied.namespace(), applied.name());
        if (stored == null) {
            return Optional.ofNullable(after.claim(applied.namespace(), applied.name()));
        }
        Optional<String> fault =
                changedField(stored, applied)
                        .map(field -> "its " + field + " cannot be changed")
                        .or(() -> resizeFault(stored, applied.request().size()));
        fault.ifPresent(because ->
                refuse(
                        "PVC " + applied.key(),
                        because,
                        "leave the PVC as it is, or give it a new name and copy the data"));
        return Optional.of(applied.madeAs(applied.name(), stored.storageClass()))
                .filter(_ ->
                        fault.isEmpty()
                                && isWhole(stored)
                                && applied.request().size() > stored.request().size());
    }

    /** A field that the manifest leaves out keeps its stored value. */
    private static Optional<String> changedField(ClaimState stored, ClaimState applied) {
        boolean hadNone = stored.request().chooses() && stored.storageClass().isEmpty();
        if (conflict(stored.storageClass(), applied.storageClass())
                || (hadNone && applied.storageClass().isPresent())) {
            return Optional.of("storageClassName");
        }
        if (isWhole(stored)
                && stored.storageClass().isPresent()
                && !stored.request().chooses()
                && applied.request().chooses()) {
            return Optional.of("storageClassName or selector");
        }
        return conflict(stored.volume(), applied.volume())
                ? Optional.of("volumeName")
                : changedMode(stored, applied);
    }

    private static boolean conflict(Optional<String> stored, Optional<String> applied) {
        return stored.isPresent() && applied.isPresent() && !stored.equals(applied);
    }

    /** Returns why the API server would refuse a claim's new size. */
    private Optional<String> resizeFault(ClaimState stored, long size) {
        if (!isWhole(stored) || size == 0 || size == stored.request().size()) {
            return Optional.empty();
        }
        if (stored.volume().isEmpty()) {
            return Optional.of("its size cannot be changed before it is bound");
        }
        if (size < stored.request().size()) {
            // After an expansion has failed, a smaller one may be asked for.
            return before.listed()
                            .about(ListedFact.GrowingClaim.class, stored.key())
                            .anyMatch(growing -> size > growing.capacity())
                    ? Optional.empty()
                    : Optional.of(
                            "it cannot shrink from "
                                    + PodResources.text("storage", stored.request().size()));
        }
        if (stored.storageClass().map(after::storageClass).isEmpty()
                && (stored.storageClass().isEmpty() || before.hasStorageClasses())) {
            return Optional.of("it cannot grow without a StorageClass that exists");
        }
        return stored.storageClass()
                .map(after::storageClass)
                .filter(made -> knowsTerms() && !made.terms().expands())
                .map(made ->
                        "it cannot grow, because StorageClass %s lacks allowVolumeExpansion"
                                .formatted(made.name()));
    }
}
