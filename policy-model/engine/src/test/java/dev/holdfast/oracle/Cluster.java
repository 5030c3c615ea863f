package dev.holdfast.oracle;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * One state of a cluster, as a policy sees it. Nothing in it changes; what would be otherwise is
 * another cluster.
 *
 * @param domains outermost first
 * @param members of the policy, in the order of the objects
 */
record Cluster(List<Domain> domains, Map<String, Node> nodes, List<Member> members) {

    record Domain(String name, String key, boolean aloneWithoutLabel) {}

    /**
     * A node.
     *
     * @param values by domain, qualified by the outer domains; none where the label is missing
     */
    record Node(
            String name,
            Map<String, String> labels,
            boolean ready,
            boolean schedulable,
            List<Tree> taints,
            Map<String, String> values) {

        /** The value of a domain; empty where the label is missing. */
        String in(String domain) {
            return values.getOrDefault(domain, "");
        }

        /** Declared dead. A node that is just not Ready may be rebooting. */
        boolean lost() {
            return taints.stream()
                    .anyMatch(taint ->
                            taint.at("key").text("").equals("node.kubernetes.io/out-of-service"));
        }

        Node ready(boolean isReady) {
            return new Node(name, labels, isReady, schedulable, taints, values);
        }

        Node in(Map<String, String> otherValues) {
            return new Node(name, labels, ready, schedulable, taints, otherValues);
        }
    }

    /** The domain values that the labels of a node say. */
    static Map<String, String> values(
            String node, Map<String, String> labels, List<Domain> domains) {
        Map<String, String> values = new LinkedHashMap<>();
        String outer = "";
        boolean known = true;
        for (Domain domain : domains) {
            if (domain.name().equals("node")) {
                values.put("node", node);
            } else if (!labels.containsKey(domain.key()) && domain.aloneWithoutLabel()) {
                outer = "alone:" + node;
                known = true;
                values.put(domain.name(), outer);
            } else {
                known &= labels.containsKey(domain.key());
                outer += (outer.isEmpty() ? "" : "/") + labels.get(domain.key());
                if (known) {
                    values.put(domain.name(), outer);
                }
            }
        }
        return values;
    }

    Cluster with(Node node) {
        Map<String, Node> changed = new LinkedHashMap<>(nodes);
        changed.put(node.name(), node);
        return new Cluster(domains, changed, members);
    }

    /** With one member changed. */
    Cluster with(Member member) {
        return eachMember(one -> one.name().equals(member.name()) ? member : one);
    }

    Cluster eachMember(UnaryOperator<Member> change) {
        List<Member> changed = new ArrayList<>(members);
        changed.replaceAll(change);
        return new Cluster(domains, nodes, changed);
    }

    Member member(String name) {
        return members.stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    }

    /** The value of a domain where a member runs; empty if it runs nowhere, or nobody knows. */
    String valueOf(Member member, String domain) {
        Node node = nodes.get(member.node());
        return node == null ? "" : node.in(domain);
    }
}
