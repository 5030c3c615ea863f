package dev.holdfast.testkit;

import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.placement.Placement;
import dev.holdfast.placement.PlacementDecision;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.Reason;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.status.Survival;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the engine says of a {@link SmallCluster} with the policy {@code p}. */
public final class Answers {
    /** The time of every question that names none. */
    public static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");

    private Answers() {}

    /** How the first role stands. */
    public static Survival.RoleReport role(SmallCluster cluster) {
        return Survival.role(cluster.view().at(NOW), cluster.members("p"), 0);
    }

    /** How the first goal of the first role stands. */
    public static Survival.GoalReport goal(SmallCluster cluster) {
        return role(cluster).goals().getFirst();
    }

    /** The results of all goals of the first role. */
    public static List<Result> results(SmallCluster cluster) {
        return role(cluster).goals().stream().map(Survival.GoalReport::result).toList();
    }

    /** The policy's decision on a pod. */
    public static PlacementDecision place(SmallCluster cluster, String pod) {
        return Placement.decide(cluster.view(), cluster.pod(pod), NOW);
    }

    /** The names of the nodes that a pod is allowed, sorted. */
    public static Set<String> allowed(SmallCluster cluster, String pod) {
        return allowed(cluster.view(), place(cluster, pod));
    }

    /** The names of the nodes that a decision allows, sorted. */
    public static Set<String> allowed(ClusterView view, PlacementDecision decision) {
        Set<String> allowed = new TreeSet<>();
        for (int id = 0; id < view.nodeBound(); id++) {
            @Nullable NodeState node = view.node(id);
            if (node != null && decision.objections().refusal(id).isEmpty()) {
                allowed.add(node.name());
            }
        }
        return allowed;
    }

    /** The names of the nodes that share a pod's best score, if all nodes are offered. */
    public static List<String> preferred(SmallCluster cluster, String pod) {
        byte[] scores = scores(cluster.view(), place(cluster, pod));
        return cluster.view().nodes().stream()
                .map(NodeState::name)
                .filter(node -> scores[cluster.view().nodeId(node)] == 10)
                .toList();
    }

    /** Why a node is refused. */
    public static Reason refusal(SmallCluster cluster, String pod, String node) {
        return place(cluster, pod).objections().reasons(cluster.view().nodeId(node)).getFirst();
    }

    /** The code of the reason why a node is refused. */
    public static ReasonCode code(SmallCluster cluster, String pod, String node) {
        return refusal(cluster, pod, node).code();
    }

    /** Whether pods may be evicted together. */
    public static EvictionAnswer evict(SmallCluster cluster, String... pods) {
        return evict(cluster, NOW, pods);
    }

    /** Whether pods may be evicted together at some time. */
    public static EvictionAnswer evict(SmallCluster cluster, Instant now, String... pods) {
        return Eviction.of(
                cluster.view(), Stream.of(pods).map(cluster::pod).toList(), PodAction.STOP, now);
    }

    /** The scores by the id of a node, if all nodes are offered. */
    public static byte[] scores(ClusterView view, PlacementDecision decision) {
        byte[] scores = new byte[view.nodeBound()];
        decision.scorer().scores(IntStream.range(0, scores.length).toArray(), scores);
        return scores;
    }
}
