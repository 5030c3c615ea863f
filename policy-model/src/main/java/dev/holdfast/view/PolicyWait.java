package dev.holdfast.view;

import dev.holdfast.policy.WellKnown;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The wait of a new database's pod for its policy. A webhook writes {@link WellKnown#AWAITS_POLICY}
 * on the pod. The leader ends the wait: it adds {@link WellKnown#PLACED_BY} once an {@linkplain
 * #areExpected expected} policy is in force, and else removes the first annotation. Without a
 * leader the wait ends by the clock.
 */
public final class PolicyWait {
    /** No pod of a new database waits longer. */
    public static final Duration LONGEST = Duration.ofSeconds(60);

    /** Velero restores all pods of a backup before the first policy or StatefulSet. */
    private static final Duration LONGEST_IN_A_RESTORE = Duration.ofMinutes(5);

    private PolicyWait() {}

    public static Duration longest(PodState pod) {
        return isFromVelero(pod) ? LONGEST_IN_A_RESTORE : LONGEST;
    }

    private static boolean isFromVelero(PodState pod) {
        return pod.labels().containsKey(WellKnown.VELERO_RESTORE);
    }

    /** Of a pod that waits: whether a restore may still bring its policy, even after its owner. */
    public static boolean awaitsRestore(PodState pod) {
        return awaitsOwner(pod) || (wasMember(pod) && isFromVelero(pod));
    }

    /**
     * Of a pod that waits: whether it is the copy of a member, whose owner and policy are still to
     * be restored.
     */
    public static boolean awaitsOwner(PodState pod) {
        return wasMember(pod) && pod.owner().isEmpty();
    }

    /** Of a pod that waits: only a copy has the label before it has both a policy and an owner. */
    public static boolean wasMember(PodState pod) {
        return pod.labels().containsKey(WellKnown.POLICY);
    }

    /**
     * Of a pod that waits: whether it is the copy of a member, and one of its policies is a guess.
     * The owners may still tell the size, so only the leader may end this wait.
     */
    public static boolean mayGetBetterPolicy(PodState pod, List<PolicyMembers> policies) {
        return isOpen(pod) && wasMember(pod) && hasGuess(policies);
    }

    /**
     * Whether a pod with {@link WellKnown#PLACED_BY} may be placed by these policies. In a restore
     * a guess comes first, so an instance that has one may be behind the leader.
     */
    public static boolean areExpected(PodState pod, List<PolicyMembers> policies) {
        return !policies.isEmpty() && !(isFromVelero(pod) && hasGuess(policies));
    }

    private static boolean hasGuess(List<PolicyMembers> policies) {
        return policies.stream()
                .flatMap(members -> members.policy().kept().stream())
                .anyMatch(generated -> generated.guess().isPresent());
    }

    /** Whether the webhook marked the pod, and the leader has not ended its wait. */
    public static boolean isOpen(PodState pod) {
        return pod.annotations().containsKey(WellKnown.AWAITS_POLICY)
                && !pod.annotations().containsKey(WellKnown.PLACED_BY);
    }

    /** Until when the pod gets no node at the latest; empty if it may have one now. */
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
        return view.policies(pod.namespace()).stream()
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
