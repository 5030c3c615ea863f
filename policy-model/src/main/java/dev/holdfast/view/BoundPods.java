package dev.holdfast.view;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the bound pods take of their nodes. It follows the events about pods, so no question has to
 * look at every pod.
 */
record BoundPods(
        PersistentMap<String, Map<String, Long>> requested, Grouped<PodState> keepingAway) {
    static final BoundPods NONE = new BoundPods(PersistentMap.empty(), Grouped.empty());

    /**
     * After a pod has changed.
     *
     * @param before null for a new pod
     * @param now null for one that is gone
     */
    BoundPods after(@Nullable PodState before, @Nullable PodState now) {
        @Nullable PodState was = ifBound(before);
        @Nullable PodState is = ifBound(now);
        if (was != null
                && is != null
                && was.node().equals(is.node())
                && was.needs().equals(is.needs())
                && is.needs().apart().isEmpty()) {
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
        for (PodNeeds.Apart term : pod.needs().apart()) {
            for (String namespace : term.namespacesFor(pod.namespace())) {
                away =
                        sign > 0
                                ? away.with(namespace, pod.key(), pod)
                                : away.without(namespace, pod.key());
            }
        }
        String node = pod.node().orElseThrow();
        Map<String, Long> sum = new HashMap<>(on(node));
        pod.needs()
                .requests()
                .forEach((resource, amount) -> sum.merge(resource, sign * amount, Long::sum));
        sum.values().removeIf(amount -> amount == 0);
        return new BoundPods(
                sum.isEmpty() ? requested.without(node) : requested.with(node, Map.copyOf(sum)),
                away);
    }

    Map<String, Long> on(String node) {
        return Objects.requireNonNullElse(requested.get(node), Map.of());
    }
}
