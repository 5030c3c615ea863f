package dev.holdfast.policy.check;

import dev.holdfast.policy.LabelSelector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What is known of the cluster when a policy is checked. What is absent is not known, and nothing
 * is concluded from it.
 *
 * @param domainValues how many values of the label exist on nodes or are listed, by domain name
 * @param nodesWithoutLabel how many nodes lack the label of a domain, by domain name
 * @param others policies of the namespace that may select the same pods
 * @param owners the controllers whose pods are members, by role name
 * @param volumes the names of the claims' volumes in members' pods, by role name
 */
public record ClusterFacts(
        Map<String, Integer> domainValues,
        Map<String, Integer> nodesWithoutLabel,
        List<OtherPolicy> others,
        Map<String, List<Owner>> owners,
        Map<String, Set<String>> volumes) {
    /** Nothing is known. */
    public static final ClusterFacts NONE =
            new ClusterFacts(Map.of(), Map.of(), List.of(), Map.of(), Map.of());

    public ClusterFacts {
        domainValues = Map.copyOf(domainValues);
        nodesWithoutLabel = Map.copyOf(nodesWithoutLabel);
        others = List.copyOf(others);
        owners = Map.copyOf(owners);
        volumes = Map.copyOf(volumes);
    }

    /**
     * How many values each known domain has at most: a node without the label is a value of its
     * own, or may turn out to be one.
     */
    Map<String, Integer> mostValues() {
        Map<String, Integer> most = new HashMap<>(domainValues);
        most.keySet().removeIf(this::isUnlabelled);
        most.replaceAll((domain, count) -> count + nodesWithoutLabel.getOrDefault(domain, 0));
        return most;
    }

    /** Whether there are nodes, and none has the label of a domain. */
    boolean isUnlabelled(String domain) {
        return domainValues.getOrDefault(domain, -1) == 0
                && nodesWithoutLabel.getOrDefault(domain, 0) > 0;
    }

    /**
     * Another policy.
     *
     * @param key {@code namespace/name}
     * @param pods what the pods that exist show of the two selectors
     */
    public record OtherPolicy(String key, LabelSelector selector, Shown pods) {}

    /** What the pods that exist show of the selectors of two policies. */
    public sealed interface Shown {
        /** No pods are known, or one of the policies has none. */
        record Nothing() implements Shown {}

        /** Both policies have pods, and no pod is of both. */
        record Apart() implements Shown {}

        /** A pod that both select. */
        record Both(String pod) implements Shown {}
    }

    /**
     * A controller of members.
     *
     * @param kind for example {@code StatefulSet}
     */
    public record Owner(String kind, String name, int replicas) {}
}
