package dev.holdfast.guard;

import dev.holdfast.eviction.EvictionCaller;
import dev.holdfast.eviction.scaledown.Restart;
import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.guard.MemberOwners.Owner;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Decides the DELETE of a member's pod. Only a {@link Restart}, such as a step of a rolling update,
 * goes to the guard. Any other deletion passes.
 */
public final class Restarts {
    private final Guard guard;
    private final CurrentState current;
    private final MemberOwners owners;

    public Restarts(Guard guard, CurrentState current, MemberOwners owners) {
        this.guard = guard;
        this.current = current;
        this.owners = owners;
    }

    /**
     * Whether a caller may delete a pod now. It may block for some reads.
     *
     * @param dryRun leaves no trace
     */
    public CompletableFuture<Verdict> judge(
            ClusterView view, String namespace, String name, EvictionCaller caller, boolean dryRun)
            throws IOException {
        Optional<PodState> pod = current.pod(namespace, name).map(CurrentPod::pod);
        return pod.isPresent() && isRestart(view, pod.get(), caller)
                ? guard.restart(view, namespace, name, dryRun)
                : CompletableFuture.completedFuture(new Verdict.NotAsked());
    }

    private boolean isRestart(ClusterView view, PodState pod, EvictionCaller caller)
            throws IOException {
        if (!Restart.mayBeRestart(view, pod, caller)) {
            return false;
        }
        Optional<Owner> owner =
                owners.statefulSet(pod.namespace(), pod.owner().orElseThrow().name());
        return owner.isPresent()
                && !owner.get().deleted()
                && Restart.isRestart(pod, caller, owner.get().statefulSet(), owner.get().resource())
                && !owners.isDeleted(pod.namespace());
    }
}
