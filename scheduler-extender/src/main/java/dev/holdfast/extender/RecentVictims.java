package dev.holdfast.extender;

import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the members that the extender has just accepted as victims. kube-scheduler <a
 * href="https://github.com/kubernetes/kubernetes/blob/v1.37.2/pkg/scheduler/framework/preemption/preemption.go">deletes
 * victims in the background</a> and goes on, so the next preemption could otherwise take a second
 * member of the same quorum.
 */
final class RecentVictims {
    /** After this time the watch shows which victims were deleted. */
    static final Duration SHOWN = Duration.ofSeconds(10);

    private final InstantSource time;

    /**
     * The accepted victims, by the key of the preempting pod. Only the last answer for a pod
     * counts.
     */
    private final Map<String, Offer> offers = new HashMap<>();

    private record Offer(Set<PodState> victims, Instant until) {}

    RecentVictims(InstantSource time) {
        this.time = time;
    }

    /** Returns the view in which the victims of all other preempting pods are terminating. */
    ClusterView without(ClusterView view, PodState preemptor) {
        Instant now = time.instant();
        offers.remove(preemptor.key());
        offers.values().removeIf(offer -> now.isAfter(offer.until));
        ClusterView then = view;
        for (Offer offer : offers.values()) {
            for (PodState victim : offer.victims) {
                @Nullable PodState pod = view.pod(victim.namespace(), victim.name());
                if (pod != null && pod.uid().equals(victim.uid())) {
                    then = then.apply(new Change.PodPut(pod.with(gone -> gone.terminating = true)));
                }
            }
        }
        return then;
    }

    /** Records the members that may now be preempted for a pod. */
    void offered(PodState preemptor, Set<PodState> victims) {
        if (!victims.isEmpty()) {
            offers.put(preemptor.key(), new Offer(Set.copyOf(victims), time.instant().plus(SHOWN)));
        }
    }
}
