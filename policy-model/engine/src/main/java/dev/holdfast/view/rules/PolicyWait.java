package dev.holdfast.view.rules;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the first pods of a new database until Holdfast has generated its policy. Otherwise
 * they might all get their volumes in one zone before any rule applies.
 *
 * <p>A webhook writes the annotation {@link WellKnown#AWAITS_POLICY} with a deadline, and the
 * extender gives such a pod no node. The leader ends the wait: it adds {@link WellKnown#PLACED_BY}
 * once the policy is in force, or removes the first annotation if there will be none. Without a
 * leader, the wait ends at the deadline.
 *
 * <p>A pod that Velero restores from a backup waits longer, because its owner and its policy are
 * restored after it.
 *
 * <p>The deadline is stored on the pod, so a new leader ends the wait on time. When it ends the
 * wait, the leader also adds the member's labels.
 */
public final class PolicyWait {
    /** No pod of a new database waits longer. */
    public static final Duration LONGEST = Duration.ofSeconds(60);

    /** Velero restores all pods of a backup before the first policy or StatefulSet. */
    private static final Duration LONGEST_IN_A_RESTORE = Duration.ofMinutes(5);

    private PolicyWait() {}

    /** Returns how long a pod may be held back. */
    public static Duration longest(PodState pod) {
        return isFromVelero(pod) ? LONGEST_IN_A_RESTORE : LONGEST;
    }

    private static boolean isFromVelero(PodState pod) {
        return pod.labels().containsKey(WellKnown.VELERO_RESTORE);
    }

    /** Whether a restore may still bring the policy of a waiting pod. */
    public static boolean awaitsRestore(PodState pod) {
        return awaitsOwner(pod) || (wasMember(pod) && isFromVelero(pod));
    }

    /** Whether a waiting pod is a restored member whose owner is not restored yet. */
    public static boolean awaitsOwner(PodState pod) {
        return wasMember(pod) && pod.owner().isEmpty();
    }

    /**
     * Whether a waiting pod was restored from a member. Only such a pod has the policy's label this
     * early.
     */
    public static boolean wasMember(PodState pod) {
        return pod.labels().containsKey(WellKnown.POLICY);
    }

    /**
     * Whether a restored pod's policy only guesses the size of the database. Its owner may still
     * tell the real size, so only the leader may end this wait.
     */
    public static boolean mayGetBetterPolicy(PodState pod, List<PolicyMembers> policies) {
        return isOpen(pod) && wasMember(pod) && hasGuess(policies);
    }

    /**
     * Whether these are the policies for which the leader has released a pod. During a restore a
     * guessed policy is not, because this instance's view may lag behind the leader's.
     */
    public static boolean areExpected(PodState pod, List<PolicyMembers> policies) {
        return !policies.isEmpty() && !(isFromVelero(pod) && hasGuess(policies));
    }

    private static boolean hasGuess(List<PolicyMembers> policies) {
        return policies.stream()
                .flatMap(members -> members.policy().generatedState().stream())
                .anyMatch(generated -> generated.guess().isPresent());
    }

    /** Whether the pod has the annotation, and the leader has not ended its wait. */
    public static boolean isOpen(PodState pod) {
        return pod.annotations().containsKey(WellKnown.AWAITS_POLICY)
                && !pod.annotations().containsKey(WellKnown.PLACED_BY);
    }

    /** Returns the deadline of a pod that is held back now. Empty if it may get a node. */
    public static Optional<Instant> heldUntil(PodState pod, Instant now) {
        return isOpen(pod) ? end(pod, now) : Optional.empty();
    }

    /**
     * Whether the pod expects a policy that this view lacks. The instance that let it go may have
     * had a newer view.
     */
    public static boolean lacksPolicy(ClusterView view, PodState pod, Instant now) {
        return end(pod, now).isPresent() && !areExpected(pod, policies(view, pod));
    }

    /** The policies that place a pod, as a member or as an initializer, by name. */
    public static List<PolicyMembers> policies(ClusterView view, PodState pod) {
        return view.candidatePolicies(pod).stream()
                .filter(policy -> !policy.rolesOf(pod).isEmpty() || policy.isInitializedBy(pod))
                .toList();
    }

    /** The time in the annotation, while it is ahead. */
    private static Optional<Instant> end(PodState pod, Instant now) {
        @Nullable String text = pod.annotations().get(WellKnown.AWAITS_POLICY);
        if (text == null) {
            return Optional.empty();
        }
        try {
            // A much later end is not from the webhook, even if that instance's clock is ahead.
            return Optional.of(Instant.parse(text))
                    .filter(end ->
                            end.isAfter(now)
                                    && end.isBefore(now.plus(longest(pod).multipliedBy(2))));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
