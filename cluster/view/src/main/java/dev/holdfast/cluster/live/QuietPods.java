package dev.holdfast.cluster.live;

import dev.holdfast.cluster.object.SharedValues;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatelessPods;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells the changes of pods that concern no database, so that a rollout of a stateless application
 * causes no work. For the thread that makes views.
 */
final class QuietPods {
    private final Predicate<PodState> known;

    /** How many pods each ReplicaSet has, by namespace. */
    private final Map<String, Map<String, Integer>> replicas = new HashMap<>();

    /**
     * @param known whether a preset may read a pod
     */
    QuietPods(Predicate<PodState> known) {
        this.known = known;
    }

    /**
     * To be asked about every change of a pod, once.
     *
     * @param before null for a new pod
     * @param now null for one that is gone
     */
    boolean isQuiet(ClusterView view, @Nullable PodState before, @Nullable PodState now) {
        // Only a look at its Deployment tells whether a ReplicaSet keeps data. If it does, a policy
        // selects the next pods.
        boolean first = now != null && count(now, 1) == 1;
        boolean last = before != null && count(before, -1) == 0;
        return !first && !last && isStateless(view, before) && isStateless(view, now);
    }

    /**
     * A stateless pod without its settings, which would be a fifth of the heap. Others stay whole.
     */
    PodState reduced(PodState pod) {
        return isStateless(ClusterView.EMPTY, pod)
                ? pod.with(its -> its.software = SharedValues.of(pod.software().withoutSettings()))
                : pod;
    }

    private boolean isStateless(ClusterView view, @Nullable PodState pod) {
        return pod == null || (StatelessPods.includes(view, pod) && !known.test(pod));
    }

    /** The new number of pods of its ReplicaSet; -1 without one. */
    private int count(PodState pod, int change) {
        Optional<PodState.Owner> owner = pod.owner().filter(its -> its.kind().equals("ReplicaSet"));
        if (owner.isEmpty()) {
            return -1;
        }
        Map<String, Integer> sets = replicas.computeIfAbsent(pod.namespace(), _ -> new HashMap<>());
        int count = sets.merge(owner.get().name(), change, Integer::sum);
        if (count == 0 && sets.remove(owner.get().name()) != null && sets.isEmpty()) {
            replicas.remove(pod.namespace());
        }
        return count;
    }

    /** Whether the leader has only written its labels on a member. */
    static boolean isOnlyLabelled(@Nullable PodState before, @Nullable PodState now) {
        return before != null
                && now != null
                && before.labelsOfOthers().equals(now.labelsOfOthers())
                && now.equals(
                        before.with(pod -> {
                            pod.labels = now.labels();
                            pod.located = now.located();
                        }));
    }
}
