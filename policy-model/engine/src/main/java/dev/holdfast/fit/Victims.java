package dev.holdfast.fit;

import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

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
     * Returns pods of a lower priority whose preemption would make room for a pod, or none. Members
     * of databases are never chosen. A victim must also have a lower priority than each member
     * whose policy only warns, or kube-scheduler might preempt that member instead.
     *
     * @param allowed tests whether the PodDisruptionBudgets let some pods go. kube-scheduler first
     *     looks for victims that they do, whatever their priority
     */
    public List<PodState> on(PodState pod, NodeState node, Predicate<List<PodState>> allowed) {
        List<PodState> victims = new ArrayList<>();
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
        for (PodState other :
                view.podsOn(node.name()).stream()
                        .filter(it ->
                                mayYield(view, it, pod)
                                        && neighbours.isOn(it, node)
                                        && it.needs().priority().value() < lowestUnguarded(pod))
                        .sorted(
                                Comparator.comparingInt(
                                                (PodState it) -> it.needs().priority().value())
                                        .thenComparing(PodState::key))
                        .toList()) {
            victims.add(other);
            if (!allowed.test(victims)) {
                victims.removeLast();
            } else if (freed.lacking(pod.needs().requests()).isEmpty()) {
                // Like kube-scheduler, spare those that are not needed after all, the most
                // important first.
                for (int i = victims.size() - 2; i >= 0; i--) {
                    PodState spared = victims.remove(i);
                    if (freed.lacking(pod.needs().requests()).isPresent()) {
                        victims.add(i, spared);
                    }
                }
                return victims;
            }
        }
        return List.of();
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
