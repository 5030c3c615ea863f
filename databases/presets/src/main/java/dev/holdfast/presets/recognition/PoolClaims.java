package dev.holdfast.presets.recognition;

import dev.holdfast.policy.LabelSelector;
import dev.holdfast.presets.format.Pool;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * A {@link Pool} is a set of pods whose number stands in an operator's resource, such as a Strimzi
 * KafkaNodePool. When a pool shrinks or is removed, the operator may leave the claims behind. They
 * look like the claims of members whose pods are missing, so the database would seem to have
 * members down. Only the operator's resource tells the two apart, and this class uses it to find
 * the leftover claims.
 */
public final class PoolClaims {
    /**
     * The most claims to return, because their names must fit into an annotation. Further ones
     * count as members.
     */
    private static final int MOST = 200;

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    private PoolClaims() {}

    /**
     * Returns the names of the leftover claims, sorted; empty for a database that is stopped, or
     * whose size is not known. A claim is left over if it is beyond the size of its pool, or if its
     * pool is gone.
     */
    public static Optional<List<String>> left(
            ClusterView view,
            PresetResources resources,
            RecognisedDatabase database,
            LabelSelector selector) {
        String namespace = database.namespace();
        if (database.preset().pools().isEmpty()) {
            return Optional.empty();
        }
        List<ClaimState> idle = view.idleClaims(namespace);
        idle.removeIf(claim -> !selector.matches(claim.labels()));
        if (idle.isEmpty()) {
            return Optional.of(List.of());
        }
        List<PodState> pods = view.pods(namespace, selector);
        pods.removeIf(pod -> !PolicyMembers.counts(pod));
        boolean wantsPods = false;
        List<ClaimState> left = new ArrayList<>();
        // Each pool takes its pods and claims out of the lists, so those of no known pool remain.
        for (Pool entry : database.preset().pools()) {
            Optional<Map<String, Map<?, ?>>> objects =
                    resources.in(entry.resource().type(), namespace);
            for (Map.Entry<String, Map<?, ?>> object : objects.orElse(Map.of()).entrySet()) {
                for (Pool.Sized pool : entry.of(object.getKey(), object.getValue())) {
                    List<PodState> poolPods =
                            pods.stream().filter(pod -> pool.has(pod.labels())).toList();
                    // A pool is this database's if it has one of its pods, or would make pods with
                    // its labels.
                    if (!poolPods.isEmpty()
                            || (!pool.labels().isEmpty() && selector.matches(pool.allLabels()))) {
                        wantsPods |= pool.replicas() > 0;
                        left.addAll(
                                beyond(
                                        idle.stream()
                                                .filter(claim -> pool.has(claim.labels()))
                                                .toList(),
                                        poolPods,
                                        pool.replicas()));
                        // A claim that does not name its pool may be of this one.
                        idle.removeIf(claim ->
                                pool.has(claim.labels())
                                        || (pool.replicas() > poolPods.size()
                                                && !claim.labels()
                                                        .keySet()
                                                        .containsAll(pool.selector().keySet())));
                        pods.removeAll(poolPods);
                    }
                }
            }
        }

        if (pods.isEmpty()) {
            // Every member is of a known pool, so these are of pools that are gone.
            left.addAll(idle);
        }
        return wantsPods
                ? Optional.of(left.stream().map(ClaimState::name).sorted().limit(MOST).toList())
                : Optional.empty();
    }

    /**
     * Returns the unused claims whose numbers are above those of all wanted members. Operators
     * remove the members with the highest numbers, and may refuse to for a long time. One member
     * may have several claims.
     */
    private static List<ClaimState> beyond(
            List<ClaimState> claims, List<PodState> pods, long replicas) {
        long highest =
                LongStream.concat(
                                pods.stream().mapToLong(pod -> number(pod.name())),
                                claims.stream()
                                        .mapToLong(claim -> number(claim.name()))
                                        .distinct()
                                        .sorted()
                                        .limit(Math.max(0, replicas - pods.size())))
                        .max()
                        .orElse(-1);
        return pods.size() > replicas
                ? List.of()
                : claims.stream().filter(claim -> number(claim.name()) > highest).toList();
    }

    /** The number at the end of a name, or -1. */
    private static long number(String name) {
        String end = name.substring(name.lastIndexOf('-') + 1);
        return NUMBER.matcher(end).matches() ? Long.parseLong(end) : -1;
    }
}
