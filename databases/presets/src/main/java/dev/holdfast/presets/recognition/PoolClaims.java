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
     * Returns the names of the leftover claims, sorted; no list at all where that cannot be told,
     * because the database is stopped or its size is not known. A claim is left over if it is
     * beyond the size of its pool, or if its pool is gone.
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
        for (Pool.Sized pool : poolsInNamespace(resources, database)) {
            List<PodState> poolPods = pods.stream().filter(pod -> pool.has(pod.labels())).toList();
            if (poolPods.isEmpty() && !wouldMakePodsOf(pool, selector)) {
                // The pool is another database's.
                continue;
            }
            wantsPods |= pool.replicas() > 0;
            List<ClaimState> poolClaims =
                    idle.stream().filter(claim -> pool.has(claim.labels())).toList();
            left.addAll(beyond(poolClaims, poolPods, pool.replicas()));
            boolean lacksPods = pool.replicas() > poolPods.size();
            idle.removeIf(claim -> pool.has(claim.labels()) || (lacksPods && mayBeOf(pool, claim)));
            pods.removeAll(poolPods);
        }
        if (pods.isEmpty()) {
            // Every member is of a known pool, so these are of pools that are gone.
            left.addAll(idle);
        }
        return wantsPods
                ? Optional.of(left.stream().map(ClaimState::name).sorted().limit(MOST).toList())
                : Optional.empty();
    }

    /** Returns all pools of the database's operator in its namespace. */
    private static List<Pool.Sized> poolsInNamespace(
            PresetResources resources, RecognisedDatabase database) {
        List<Pool.Sized> pools = new ArrayList<>();
        for (Pool kind : database.preset().pools()) {
            resources
                    .in(kind.resource().type(), database.namespace())
                    .orElse(Map.of())
                    .forEach((name, object) -> pools.addAll(kind.of(name, object)));
        }
        return pools;
    }

    /**
     * Whether the preset knows the labels of a pool's future pods, and they are this database's.
     */
    private static boolean wouldMakePodsOf(Pool.Sized pool, LabelSelector database) {
        return !pool.labels().isEmpty() && database.matches(pool.allLabels());
    }

    /** Whether a claim lacks a label that tells pools apart, so that it may be this pool's. */
    private static boolean mayBeOf(Pool.Sized pool, ClaimState claim) {
        return !claim.labels().keySet().containsAll(pool.selector().keySet());
    }

    /**
     * Returns the unused claims whose numbers are above those of all wanted members, since
     * operators remove the members with the highest numbers. With 3 replicas, the pods 0 and 1, and
     * the unused claims 2 to 4, claim 2 is a missing member's, and 3 and 4 are left over.
     */
    private static List<ClaimState> beyond(
            List<ClaimState> claims, List<PodState> pods, long replicas) {
        if (pods.size() > replicas) {
            // The operator has not finished the scale-down, and may refuse to for a long time.
            return List.of();
        }
        LongStream present = pods.stream().mapToLong(pod -> number(pod.name()));
        // One member may have several claims.
        LongStream missing =
                claims.stream()
                        .mapToLong(claim -> number(claim.name()))
                        .distinct()
                        .sorted()
                        .limit(replicas - pods.size());
        long highest = LongStream.concat(present, missing).max().orElse(-1);
        return claims.stream().filter(claim -> number(claim.name()) > highest).toList();
    }

    /** The number at the end of a name, or -1. */
    private static long number(String name) {
        String end = name.substring(name.lastIndexOf('-') + 1);
        return NUMBER.matcher(end).matches() ? Long.parseLong(end) : -1;
    }
}
