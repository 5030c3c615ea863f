package dev.holdfast.placement;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorkKey;
import dev.holdfast.view.VolumeState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses nodes because of a pod's volumes, with or without a policy. With the label {@code
 * holdfast.dev/locality=Required}, the pod needs a node with a current copy.
 *
 * <p>Where Holdfast stands in for the scheduler Stork, it keeps two of Stork's rules: no node
 * without the storage system, and no start while a claim is being restored.
 */
public final class LocalityLimits {
    private final ClusterView view;
    private final PodState pod;
    private final List<DataVolume> required;
    private final Optional<ClaimState> restoring;
    private final Set<String> withoutStorage;

    /** Finds the limits of a pod. */
    public LocalityLimits(ClusterView view, PodState pod) {
        this.view = view;
        this.pod = pod;
        this.required = PodLocality.required(view, pod);
        this.restoring =
                view.aliases().isEmpty()
                        ? Optional.empty()
                        : DataVolume.allOf(view, pod).stream()
                                .flatMap(data -> Stream.ofNullable(data.claim()))
                                .filter(ClaimState::restoring)
                                .findFirst();
        this.withoutStorage =
                !required.isEmpty() || view.aliases().contains(pod.scheduler())
                        ? NodeSites.of(view, List.of()).withoutStorage().stream()
                                .filter(this::surelyLacksStorage)
                                .map(NodeState::name)
                                .collect(Collectors.toSet())
                        : Set.of();
    }

    /** A stale answer of a storage system refuses no node. */
    private boolean surelyLacksStorage(NodeState node) {
        return UsableNodes.missingDriver(view, pod, node).isPresent()
                || DataVolume.allOf(view, pod).stream()
                        .flatMap(data -> Stream.ofNullable(data.volume()))
                        .anyMatch(volume ->
                                volume.copies() instanceof VolumeState.Copies.Listed listed
                                        && !listed.stale()
                                        && node.lacksStorageOf(volume));
    }

    /** Whether the pod has no limits, so that no node is refused. */
    public boolean isEmpty() {
        return required.isEmpty() && restoring.isEmpty() && withoutStorage.isEmpty();
    }

    Optional<ReasonCode> refusal(int id) {
        @Nullable NodeState node = view.node(id);
        if (node == null) {
            return Optional.of(ReasonCode.NODE_UNKNOWN);
        }
        if (restoring.isPresent()) {
            return Optional.of(ReasonCode.RESTORING);
        }
        return withoutStorage.contains(node.name())
                ? Optional.of(ReasonCode.STORAGE_DOWN)
                : Optional.ofNullable(VolumeRules.refusal(view, required, node));
    }

    Optional<Reason> reason(int id) {
        return refusal(id)
                .map(code ->
                        RefusalExplanation.ofVolumes(
                                code,
                                Optional.ofNullable(view.node(id))
                                        .flatMap(node ->
                                                UsableNodes.missingDriver(view, pod, node))));
    }

    /** A volume of the pod that is in use on a refused node. */
    Optional<VolumeInUse> refusedVolume() {
        return VolumeInUse.of(view, pod).stream()
                .filter(used -> VolumeRules.refusal(view, required, used.node()) != null)
                .findFirst();
    }

    /** Says what the pod waits for if no node is left, as words that follow "waits". */
    public String awaited() {
        if (restoring.isPresent()) {
            return "until Stork has restored the claim " + restoring.get().name();
        }
        if (required.isEmpty()) {
            return "for a node where the storage system of its volumes serves";
        }
        List<String> copies =
                CurrentCopies.of(view, required).common().stream()
                        .map(id -> requireNonNull(view.node(id)).name())
                        .toList();
        return "for a node with a current copy of its volumes, because its locality is Required. "
                + (copies.isEmpty()
                        ? "No Ready node is known to have one"
                        : "A copy is on " + Wording.names(copies));
    }

    /** Says what a person can do if no node is left. */
    public ToDo wayOut() {
        if (restoring.isPresent()) {
            return ToDo.of(
                    "wait for the restore. If it does not end, delete the VolumeSnapshotRestore, and then remove the claim's annotation "
                            + StorkKey.RESTORING);
        }
        if (required.isEmpty()) {
            return ToDo.of("bring the storage system back, or make room on a node where it serves");
        }
        String text = "make room beside a copy, or add a copy";
        return pod.isPending() && pod.created() > 0
                ? ToDo.of(
                        text + ", or let this pod run remote",
                        Kubectl.of(pod.namespace(), "label", "pod", pod.name())
                                + " --overwrite "
                                + WellKnown.LOCALITY
                                + "="
                                + WellKnown.PREFERRED)
                : ToDo.of(
                        text
                                + ", or set the label "
                                + WellKnown.LOCALITY
                                + " to "
                                + WellKnown.PREFERRED);
    }
}
