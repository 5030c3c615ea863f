package dev.holdfast.dryrun.plan;

import dev.holdfast.policy.Domain;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageClassState;
import dev.holdfast.view.storage.CloudDisks;
import dev.holdfast.view.storage.CsiMigration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Words a plan's advice about the StorageClasses of a workload's PVCs. */
final class StorageAdvice {
    private StorageAdvice() {}

    /**
     * Returns the step that lets the data of a pod survive a failure.
     *
     * @param failure such as "any 1 zone"
     */
    static String otherClass(ClusterView view, PodState pod, String failure) {
        ManifestOwner owner = ManifestOwner.of(pod);
        // A claim that the workload does not make has the field itself.
        List<String> separate =
                pod.claims().stream()
                        .map(PodState.Mount::claim)
                        .filter(claim -> !claim.contains(pod.name()))
                        .map(claim -> pod.namespace() + "/" + claim)
                        .toList();
        String step =
                pod.claims().isEmpty()
                        ? "keep the data of %s in a PVC of".formatted(owner.object())
                        : separate.size() == pod.claims().size()
                                ? "set storageClassName of PVC %s to"
                                        .formatted(Wording.names(separate))
                                : "set %s of %s to".formatted(owner.storageClass(), owner.object());
        return step
                + " a class whose volumes survive the loss of "
                + failure
                + classesOf(view, pod)
                        .filter(_ -> failure.contains(Domain.ZONE.name()))
                        .flatMap(made ->
                                CloudDisks.zoneRedundantClass(
                                        CsiMigration.driverOf(made.provisioner()))
                                        .stream())
                        .findFirst()
                        .map(" (%s)"::formatted)
                        .orElse("");
    }

    /** Returns the annotation that tells where the data of some pods is, if that is not known. */
    static Optional<ToDo> ofUnknownPlace(
            ClusterView view, List<PodState> pods, PlannedCopies copies) {
        return pods.stream()
                .flatMap(pod -> DataVolume.allOf(view, pod).stream())
                .filter(data ->
                        data.claim() != null
                                && (data.unknownCause() != null || copies.isUnknown(data.claim())))
                .flatMap(data ->
                        Objects.requireNonNull(data.claim())
                                .storageClass()
                                .map(view::storageClass)
                                .stream())
                .filter(made -> made.layout().system().isEmpty() && made.stored().isEmpty())
                .findFirst()
                .map(made ->
                        ToDo.of(
                                "if StorageClass %s keeps its data outside the cluster, where it outlives any node or zone, say so"
                                        .formatted(made.name()),
                                ShellCommand.of(
                                        "kubectl",
                                        "annotate",
                                        "storageclass",
                                        made.name(),
                                        WellKnown.STORED + "=" + WellKnown.STORED_OUTSIDE)));
    }

    private static Stream<StorageClassState> classesOf(ClusterView view, PodState pod) {
        return pod.claims().stream()
                .flatMap(mount -> Stream.ofNullable(view.claim(pod.namespace(), mount.claim())))
                .flatMap(claim -> claim.storageClass().map(view::storageClass).stream());
    }
}
