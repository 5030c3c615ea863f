package dev.holdfast.view;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the bound pods take of their nodes. It follows the events about pods, so no question has to
 * look at every pod.
 */
record BoundPods(Grouped<PodState> byNode, NodeRequests requested, Grouped<PodState> keepingAway) {
    static final BoundPods NONE =
            new BoundPods(Grouped.empty(), NodeRequests.NONE, Grouped.empty());

    /**
     * After a pod has changed.
     *
     * @param before null for a new pod
     * @param now null for one that is gone
     */
    BoundPods after(@Nullable PodState before, @Nullable PodState now) {
        return counted(before, now).listed(before, false).listed(now, true);
    }

    private BoundPods listed(@Nullable PodState pod, boolean comes) {
        if (pod == null || pod.node().isEmpty()) {
            return this;
        }
        String node = pod.node().get();
        return new BoundPods(
                comes ? byNode.with(node, pod.key(), pod) : byNode.without(node, pod.key()),
                requested,
                keepingAway);
    }

    private BoundPods counted(@Nullable PodState before, @Nullable PodState now) {
        @Nullable PodState was = ifBound(before);
        @Nullable PodState is = ifBound(now);
        if (was != null
                && is != null
                && was.node().equals(is.node())
                && was.needs().equals(is.needs())
                && is.needs().antiAffinity().isEmpty()) {
            return this;
        }
        BoundPods without = was == null ? this : count(was, -1);
        return is == null ? without : without.count(is, 1);
    }

    private static @Nullable PodState ifBound(@Nullable PodState pod) {
        return pod != null && pod.node().isPresent() && !pod.finished() ? pod : null;
    }

    private BoundPods count(PodState pod, int sign) {
        Grouped<PodState> away = keepingAway;
        for (PodNeeds.AffinityTerm term : pod.needs().antiAffinity()) {
            for (String namespace : term.namespacesFor(pod.namespace())) {
                away =
                        sign > 0
                                ? away.with(namespace, pod.key(), pod)
                                : away.without(namespace, pod.key());
            }
        }
        return new BoundPods(
                byNode,
                requested.plus(pod.node().orElseThrow(), pod.needs().requests(), sign),
                away);
    }

    List<PodState> on(String node) {
        return byNode.valuesOf(node);
    }
}
