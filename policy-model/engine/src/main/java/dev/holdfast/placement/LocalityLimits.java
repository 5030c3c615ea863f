package dev.holdfast.placement;

import static java.util.Objects.requireNonNull;

import dev.holdfast.placement.filter.CurrentCopy;
import dev.holdfast.placement.filter.Filters;
import dev.holdfast.placement.filter.Restore;
import dev.holdfast.placement.nodes.NodeGroups;
import dev.holdfast.placement.siblings.CurrentCopies;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorkKey;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * The {@link Filters} that hold for a pod with or without a policy. With the label {@code
 * holdfast.dev/locality=Required}, the pod needs a node with a current copy.
 *
 * <p>Where Holdfast stands in for the scheduler Stork, it keeps two of Stork's rules: no node
 * without the storage system, and no start while a claim is being restored.
 */
public final class LocalityLimits {
    private final ClusterView view;
    private final PodState pod;
    private final boolean empty;
    private final IntFunction<Optional<ReasonCode>> refusals;

    /** Finds the limits of a pod. */
    public LocalityLimits(ClusterView view, PodState pod) {
        this.view = view;
        this.pod = pod;
        Filters filters = Filters.forPod(view, pod);
        this.empty = filters.isEmpty();
        this.refusals =
                empty
                        ? _ -> Optional.empty()
                        : new NodeGroups(view, filters.reads())
                                .cached(node -> filters.refusal(node).map(Filters.Refusal::code));
    }

    /** Whether the pod has no limits, so that no node is refused. */
    public boolean isEmpty() {
        return empty;
    }

    boolean refuses(int node) {
        return refusals.apply(node).isPresent();
    }

    /**
     * Returns the filter that refuses what these limits refuse, and then what the pod's policies
     * do.
     */
    NodeFilter before(NodeFilter policies) {
        return new NodeFilter() {
            @Override
            public void verdicts(int[] nodes, byte[] into) {
                policies.verdicts(nodes, into);
                for (int i = 0; i < into.length; i++) {
                    Optional<ReasonCode> refusal = refusals.apply(nodes[i]);
                    into[i] = refusal.isPresent() ? NodeFilter.verdict(refusal) : into[i];
                }
            }

            @Override
            public Optional<ReasonCode> refusal(int node) {
                return refusals.apply(node).or(() -> policies.refusal(node));
            }

            @Override
            public List<Reason> reasons(int node) {
                return refusals.apply(node)
                        .map(code -> List.of(RefusalExplanation.ofVolumes(view, pod, node, code)))
                        .orElseGet(() -> policies.reasons(node));
            }

            @Override
            public Optional<VolumeInUse> refusedVolume() {
                List<DataVolume> required = PodLocality.required(view, pod);
                return VolumeInUse.of(view, pod).stream()
                        .filter(used ->
                                CurrentCopy.refusal(view, required, used.node()).isPresent())
                        .findFirst()
                        .or(policies::refusedVolume);
            }

            @Override
            public Optional<PlacementHold> hold() {
                return policies.hold();
            }
        };
    }

    /** Says what the pod waits for if no node is left, as words that follow "waits". */
    public String awaited() {
        Optional<ClaimState> restoring = Restore.claimOf(view, pod);
        List<DataVolume> required = PodLocality.required(view, pod);
        if (restoring.isPresent()) {
            return "until Stork has restored the PVC " + restoring.get().name();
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
        if (Restore.claimOf(view, pod).isPresent()) {
            return ToDo.of(
                    "wait for the restore. If it does not end, delete the VolumeSnapshotRestore, and then remove the PVC's annotation "
                            + StorkKey.RESTORING);
        }
        if (PodLocality.required(view, pod).isEmpty()) {
            return ToDo.of(
                    "bring the storage system back, or free up CPU and memory on a node where it serves");
        }
        String text = "free up CPU and memory on a node with a copy, or add a copy";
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
