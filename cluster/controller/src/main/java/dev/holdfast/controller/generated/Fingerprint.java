package dev.holdfast.controller.generated;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.rules.StatelessPods;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A hash of what the policies of a namespace depend on. Most events are about readiness, statuses
 * and nodes. They leave it as it is, and so cause no call of the API server.
 */
final class Fingerprint {
    /** More nodes make no goal possible that these do not. */
    private static final int ENOUGH_NODES = 32;

    private Fingerprint() {}

    /**
     * @param isReadByPreset whether a preset may read a pod
     */
    static long of(ClusterView view, String namespace, Predicate<PodState> isReadByPreset) {
        List<DataPlacementPolicy> generated = view.generatedPolicies(namespace);
        return Stream.<Stream<?>>of(
                        Stream.of(
                                view.protection(namespace),
                                List.of(
                                        view.optsOutOfMoves(namespace),
                                        view.facts(namespace).accepted().unmoved()),
                                Math.min(view.nodeCount(), ENOUGH_NODES)),
                        generated.stream()
                                .limit(1)
                                .map(policy -> List.of(view.topology(policy).expected(0))),
                        Stream.concat(
                                        generated.stream(),
                                        view.policies(namespace).stream().map(it -> it.policy()))
                                .map(policy ->
                                        List.of(
                                                policy.name(),
                                                policy.spec(),
                                                policy.generatedState(),
                                                policy.formerClaims())),
                        view.pending(namespace).stream(),
                        view.statefulSets(namespace).stream(),
                        view.idleClaims(namespace).stream().map(claim -> claim.name()),
                        view.pods(namespace).stream()
                                .map(pod ->
                                        StatelessPods.includes(view, pod)
                                                        && !isReadByPreset.test(pod)
                                                ? ofStateless(pod)
                                                : of(pod))
                                .distinct())
                .flatMap(part -> part)
                .mapToLong(Fingerprint::mixed)
                .sum();
    }

    /** Its Deployment may have an annotation. If it has, a policy selects the next pods. */
    private static Object ofStateless(PodState pod) {
        return pod.owner().filter(owner -> owner.kind().equals("ReplicaSet"));
    }

    private static Object of(PodState pod) {
        return Objects.hash(
                pod.name(),
                pod.uid(),
                pod.labelsOfOthers(),
                pod.annotations().get(WellKnown.DATA),
                pod.annotations().get(WellKnown.MOVE_BACK),
                pod.owner(),
                pod.terminating(),
                pod.finished(),
                pod.software().containers());
    }

    /** So that two small changes do not cancel each other out in the sum. */
    private static long mixed(Object part) {
        long hash = (part.hashCode() + 1L) * 0x9E3779B97F4A7C15L;
        return (hash ^ (hash >>> 32)) * 0xD6E8FEB86659FD93L;
    }
}
