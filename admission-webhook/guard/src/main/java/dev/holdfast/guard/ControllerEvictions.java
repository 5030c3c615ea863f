package dev.holdfast.guard;

import dev.holdfast.autoscaling.Descheduling;
import dev.holdfast.autoscaling.NodeRemoval;
import dev.holdfast.autoscaling.RoomBesideCopies;
import dev.holdfast.eviction.Exemption;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.reason.Reason;
import dev.holdfast.replica.PodLocality;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the evictions by which other controllers would fight Holdfast's placement, although the
 * data is safe: see {@link Descheduling}, {@link RoomBesideCopies} and {@link NodeRemoval}. It is
 * asked before the {@link Guard}, so that a refused eviction leaves no entry in a ledger. A method
 * may block while it lists the pods of a few nodes.
 *
 * @param refuseDescheduling whether the descheduler is also refused pods under {@code Warn} and
 *     {@code Preferred}
 */
public record ControllerEvictions(
        PodsByNode pods,
        Supplier<Schedulers> schedulers,
        boolean refuseDescheduling,
        InstantSource clock) {
    /** Returns why a plugin of the descheduler should leave a pod alone. It fails open. */
    public Optional<Reason> againstDescheduler(ClusterView view, PodState pod, String plugin) {
        Schedulers current = schedulers.get();
        boolean mayRefuse =
                refuseDescheduling
                        || !GuardedRoles.enforcing(view, pod).isEmpty()
                        || PodLocality.isRequired(view, pod);
        if (!mayRefuse || isFreeToGo(pod) || !current.wouldAskNowAbout(pod)) {
            return Optional.empty();
        }
        @Nullable Descheduling eviction =
                Descheduling.of(view, pod, plugin, clock.instant()).orElse(null);
        try {
            return eviction == null
                    ? Optional.empty()
                    : eviction.objection(pods.onEach(eviction.nodesToList()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /**
     * Returns why a member of an enforced policy must stay on a node that an autoscaler empties.
     */
    public Optional<Reason> againstAutoscaler(ClusterView view, PodState pod) throws IOException {
        @Nullable NodeState node =
                pod.node().map(view::node).filter(NodeState::isDrainedByAutoscaler).orElse(null);
        if (node == null || isFreeToGo(pod) || GuardedRoles.enforcing(view, pod).isEmpty()) {
            return Optional.empty();
        }
        @Nullable RoomBesideCopies room = RoomBesideCopies.of(view, pod).orElse(null);
        Optional<Reason> stranded =
                room == null ? Optional.empty() : room.objection(pods.onEach(room.nodesToList()));
        // Karpenter would wait without end for a node that is kept.
        if (stranded.isPresent() || !node.isChosenByClusterAutoscaler()) {
            return stranded;
        }
        @Nullable NodeRemoval removal = NodeRemoval.of(view, pod, clock.instant()).orElse(null);
        return removal == null || pods.haveRoomFor(removal)
                ? Optional.empty()
                : Optional.of(removal.refusal());
    }

    private boolean isFreeToGo(PodState pod) {
        return pod.terminating() || pod.finished() || Exemption.holdsFor(pod, clock.instant());
    }
}
