package dev.holdfast.fit;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the pods that kube-scheduler would preempt for another pod. {@link NodeFit#victims}
 * returns one. For one thread.
 */
public final class Victims {
    private final ClusterView view;
    private final Neighbours neighbours;
    private final Map<String, Integer> lowest = new HashMap<>();

    Victims(ClusterView view, Neighbours neighbours) {
        this.view = view;
        this.neighbours = neighbours;
    }

    /**
     * The pods that make room for another.
     *
     * @param againstBudgets how many of them a PodDisruptionBudget would keep
     */
    public record Choice(List<PodState> pods, int againstBudgets) {}

    /**
     * Returns the pods of a lower priority that kube-scheduler would preempt on a full node, as its
     * <a
     * href="https://github.com/kubernetes/kubernetes/blob/v1.37.2/pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go">SelectVictimsOnNode</a>
     * does. Members of databases, and pods that a simulation has placed, are never chosen. A victim
     * must also have a lower priority than each member whose policy only warns, or kube-scheduler
     * might preempt that member instead.
     *
     * @param allowed tests whether the PodDisruptionBudgets let some pods go together
     */
    public Optional<Choice> on(PodState pod, NodeState node, Predicate<List<PodState>> allowed) {
        List<PodState> victims =
                view.podsOn(node.name()).stream()
                        .filter(it ->
                                mayYield(view, it, pod)
                                        && !it.simulated()
                                        && neighbours.isOn(it, node)
                                        && it.needs().priority().value() < lowestUnguarded(pod))
                        .sorted(
                                Comparator.comparingInt(
                                                (PodState it) -> -it.needs().priority().value())
                                        .thenComparing(PodState::key))
                        .collect(Collectors.toCollection(ArrayList::new));
        FreeRoom freed =
                new FreeRoom(
                        node,
                        resource ->
                                neighbours.used(node, resource)
                                        - victims.stream()
                                                .mapToLong(victim ->
                                                        victim.needs()
                                                                .requests()
                                                                .getOrDefault(resource, 0L))
                                                .sum());
        if (victims.isEmpty() || freed.lacking(pod.needs().requests()).isPresent()) {
            return Optional.empty();
        }
        List<PodState> free = new ArrayList<>();
        List<PodState> kept = new ArrayList<>();
        for (PodState victim : victims) {
            free.add(victim);
            if (!allowed.test(free)) {
                kept.add(free.removeLast());
            }
        }
        // Each pod that is not needed stays: first those that a budget keeps, and the most
        // important first.
        for (PodState spared : Stream.concat(kept.stream(), free.stream()).toList()) {
            victims.remove(spared);
            if (freed.lacking(pod.needs().requests()).isPresent()) {
                victims.add(spared);
            }
        }
        kept.retainAll(victims);
        return victims.isEmpty()
                ? Optional.empty()
                : Optional.of(new Choice(List.copyOf(victims), kept.size()));
    }

    /** Whether one pod counts as a possible victim of another. */
    public static boolean mayYield(ClusterView view, PodState victim, PodState pod) {
        return pod.needs().priority().displaces(victim.needs().priority())
                && !victim.belongsToNode()
                && view.policiesOf(victim).isEmpty();
    }

    /** The lowest priority of a member without a guard on the nodes that a pod may move to. */
    private int lowestUnguarded(PodState pod) {
        return lowest.computeIfAbsent(
                pod.key(),
                _ ->
                        view.nodes().stream()
                                .filter(node ->
                                        !pod.isOn(node.name()) && NodeFit.admits(view, pod, node))
                                .flatMap(node -> view.podsOn(node.name()).stream())
                                .filter(other ->
                                        view.policiesOf(other).stream()
                                                .anyMatch(policy -> !policy.enforces(other)))
                                .mapToInt(other -> other.needs().priority().value())
                                .min()
                                .orElse(Integer.MAX_VALUE));
    }
}
