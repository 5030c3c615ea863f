package dev.holdfast.guard;

import dev.holdfast.eviction.scaledown.Departure;
import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * One request to the {@link Guard}, while it waits in the queue of its policies.
 *
 * @param came when the request arrived
 * @param view the cluster at that time
 * @param policies the enforced ones that have a say; a storage system's pod may have none
 * @param verdict once it is done, by the guard or because the caller gave up, the call is dropped
 */
record GuardCall(
        Question question,
        Instant came,
        ClusterView view,
        List<PolicyMembers> policies,
        CompletableFuture<Verdict> verdict) {
    GuardCall(Question question, Instant came, ClusterView view, List<PolicyMembers> policies) {
        this(question, came, view, policies, new CompletableFuture<>());
    }

    /** What is asked. */
    sealed interface Question {}

    /** A question about the place of a pod, by the pod's name in the policies' namespace. */
    sealed interface Placing extends Question {
        String pod();
    }

    /**
     * Whether a pod may be bound.
     *
     * @param uid the pod's; empty when the binding does not say
     */
    record Bind(String pod, String uid, String node) implements Placing {}

    /** Whether a pod's claim may get a selected node or a PersistentVolume. */
    record Choose(String pod, VolumeChoice choice) implements Placing {}

    /**
     * Whether a pod may go.
     *
     * @param dryRun leaves no trace
     */
    record Leave(Departure departure, CurrentPod pod, boolean dryRun) implements Question {}

    boolean isPlacing() {
        return question instanceof Placing;
    }

    /** Returns the keys of the policies, which identify the call's queue. */
    List<String> key() {
        return keys(policies);
    }

    static List<String> keys(List<PolicyMembers> policies) {
        return policies.stream().map(policy -> policy.policy().key()).sorted().toList();
    }
}
