package dev.holdfast.placement.member;

import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Finds the members that a rolling update of a Deployment or an Argo Rollout is about to remove. A
 * new pod that kept its distance from them could end up in one zone with the other new pods.
 *
 * <p>A pod is <em>outgoing</em> if the member that is being placed belongs to another ReplicaSet of
 * the same Deployment. A pod of any other Deployment is outgoing if that Deployment has a newer pod
 * of another ReplicaSet, which is not terminating and is under ten minutes old.
 */
public final class OutgoingPods {
    /** A Deployment's default {@code progressDeadlineSeconds}. An older rollout has stopped. */
    private static final long MAX_AGE_SECONDS = 600;

    private OutgoingPods() {}

    /**
     * Returns the names of the outgoing pods among the other members of a replica group.
     *
     * @param member the pod that is being placed
     * @param now seconds since the epoch
     */
    public static Set<String> among(List<PodState> others, PodState member, long now) {
        Map<String, List<PodState>> byDeployment = new HashMap<>();
        for (PodState other : others) {
            if (other.isOwnedBy("ReplicaSet")) {
                other.rolledBy()
                        .ifPresent(name ->
                                byDeployment
                                        .computeIfAbsent(name, _ -> new ArrayList<>())
                                        .add(other));
            }
        }
        Set<String> outgoing = new HashSet<>();
        byDeployment.forEach((deployment, pods) -> {
            boolean own = member.rolledBy().equals(Optional.of(deployment));
            Collection<PodState> successors = own ? List.of(member) : newestByReplicaSet(pods, now);
            for (PodState pod : pods) {
                if (successors.stream()
                        .anyMatch(next ->
                                !next.owner().equals(pod.owner())
                                        && (own || next.created() > pod.created()))) {
                    outgoing.add(pod.name());
                }
            }
        });
        return outgoing;
    }

    private static Collection<PodState> newestByReplicaSet(List<PodState> pods, long now) {
        return pods.stream()
                .filter(pod -> !pod.terminating() && now - pod.created() < MAX_AGE_SECONDS)
                .collect(
                        Collectors.toMap(
                                PodState::owner,
                                pod -> pod,
                                BinaryOperator.maxBy(Comparator.comparingLong(PodState::created))))
                .values();
    }
}
