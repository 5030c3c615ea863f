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
import java.util.function.Consumer;

/**
 * Decides the DELETE of a member's pod. Only a {@link Restart}, such as a step of a rolling update,
 * goes to the guard. Any other deletion passes.
 */
public final class Restarts {
    private final Guard guard;
    private final CurrentState current;
    private final MemberOwners owners;
    private final Consumer<PodState> recreated;

    /**
     * @param recreated is told of each member that the strategy {@code Recreate} stops; must not
     *     block
     */
    public Restarts(
            Guard guard, CurrentState current, MemberOwners owners, Consumer<PodState> recreated) {
        this.recreated = recreated;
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
        Optional<Owner> owner =
                pod.isPresent() ? restartingOwner(view, pod.get(), caller) : Optional.empty();
        if (owner.isEmpty()) {
            return CompletableFuture.completedFuture(new Verdict.NotAsked());
        }
        if (!Restart.isRecreation(
                pod.get(), caller, owner.get().statefulSet(), owner.get().recreatesTo())) {
            return pod.get().ready()
                    ? guard.restart(view, namespace, name, dryRun)
                    : CompletableFuture.completedFuture(new Verdict.NotAsked());
        }
        CompletableFuture<Verdict> verdict =
                guard.recreate(
                        view, namespace, name, owner.get().recreatesTo().orElseThrow(), dryRun);
        var _ =
                verdict.thenAccept(said -> {
                    if (!dryRun
                            && (said instanceof Verdict.Allowed
                                    || said instanceof Verdict.Exempted)) {
                        recreated.accept(pod.get());
                    }
                });
        return verdict;
    }

    /** Returns the pod's StatefulSet if the deletion is a restart. */
    private Optional<Owner> restartingOwner(ClusterView view, PodState pod, EvictionCaller caller)
            throws IOException {
        if (!Restart.mayBeRestart(view, pod, caller)) {
            return Optional.empty();
        }
        Optional<Owner> owner =
                owners.statefulSet(pod.namespace(), pod.owner().orElseThrow().name());
        boolean restarts =
                owner.isPresent()
                        && !owner.get().deleted()
                        && Restart.isRestart(
                                pod, caller, owner.get().statefulSet(), owner.get().resource())
                        && !owners.isDeleted(pod.namespace());
        return owner.filter(_ -> restarts);
    }
}
