package dev.holdfast.policy.check;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.LabelSelector.Operator;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.PolicyCode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Label selectors: ones that Kubernetes takes, that stay true, and that belong to one policy. */
final class SelectorChecks {
    /**
     * Characters that the selectors of one policy may have in all, as far as the API server
     * compares them with new pods. It keeps those of all policies in a few objects, which have a
     * greatest size.
     */
    private static final int LONGEST = 4096;

    private SelectorChecks() {}

    static void check(
            DataPlacementPolicy policy, ClusterFacts facts, PolicyFinding.Collector found) {
        LabelSelector own = policy.spec().selector();
        selector(own, "spec.selector", found);
        if (own.matchLabels().isEmpty() && own.matchExpressions().isEmpty()) {
            found.add(
                    PolicyCode.ALL_PODS,
                    "spec.selector",
                    "is empty, so every pod of namespace %s counts as a member of the database; name a label that only its members have"
                            .formatted(policy.namespace()));
        }
        List<Role> roles = policy.spec().roles();
        for (int i = 0; i < roles.size(); i++) {
            role(roles.get(i), "spec.roles[" + i + "]", found);
        }
        length(policy, found);
        for (ClusterFacts.OtherPolicy other : facts.others()) {
            if (!other.key().equals(policy.key())) {
                overlap(policy.spec().selector(), other, found);
            }
        }
    }

    private static void length(DataPlacementPolicy policy, PolicyFinding.Collector found) {
        int length = length(policy.spec().selector());
        for (Role role : policy.spec().roles()) {
            length += role.initializers().map(SelectorChecks::length).orElse(0);
        }
        if (length > LONGEST) {
            found.add(
                    PolicyCode.SELECTOR,
                    "spec.selector",
                    "the selector and the initializers of the roles have %d characters, and at most %d are allowed; select the pods by a label that all of them have"
                            .formatted(length, LONGEST));
        }
    }

    private static int length(LabelSelector selector) {
        int length = 0;
        for (Map.Entry<String, String> label : selector.matchLabels().entrySet()) {
            length += label.getKey().length() + label.getValue().length();
        }
        for (LabelSelector.Requirement requirement : selector.matchExpressions()) {
            length += requirement.key().length();
            length += requirement.values().stream().mapToInt(String::length).sum();
        }
        return length;
    }

    private static void overlap(
            LabelSelector own, ClusterFacts.OtherPolicy other, PolicyFinding.Collector found) {
        String cure =
                "; add a label to one selector that tells their pods apart, or make them one policy"
                        + " with two roles";
        if (!SelectorOverlap.possible(own, other.selector())) {
            return;
        }
        if (other.pods() instanceof ClusterFacts.Shown.Both(String pod)) {
            found.add(
                    PolicyCode.OVERLAP,
                    "spec.selector",
                    "pod %s matches this policy and %s%s".formatted(pod, other.key(), cure));
        } else if (SelectorOverlap.certain(own, other.selector())) {
            found.add(
                    PolicyCode.OVERLAP,
                    "spec.selector",
                    "every pod of one of this policy and %s matches the other%s"
                            .formatted(other.key(), cure));
        } else if (other.pods() instanceof ClusterFacts.Shown.Nothing) {
            found.add(
                    PolicyCode.MAY_OVERLAP,
                    "spec.selector",
                    "a pod could match this policy and %s; if one may, add a label to one selector that tells their pods apart"
                            .formatted(other.key()));
        }
    }

    private static void role(Role role, String path, PolicyFinding.Collector found) {
        role.selector().ifPresent(pods -> selector(pods, path + ".selector", found));
        role.initializers().ifPresent(pods -> selector(pods, path + ".initializers", found));
        Replication replication = role.replication();
        String inner = path + ".replication";
        replication.witness().ifPresent(pods -> selector(pods, inner + ".witness", found));
        replication.nonVoting().ifPresent(pods -> selector(pods, inner + ".nonVoting", found));
        replication.votes().ifPresent(votes -> key(votes.label(), inner + ".votes.label", found));
        replication
                .rack()
                .flatMap(Replication.Rack::label)
                .ifPresent(label -> key(label, inner + ".rack.label", found));
        for (int i = 0; i < replication.labels().size(); i++) {
            key(replication.labels().get(i), inner + ".labels[" + i + "]", found);
        }
    }

    private static void selector(
            LabelSelector selector, String path, PolicyFinding.Collector found) {
        for (var label : new TreeMap<>(selector.matchLabels()).entrySet()) {
            String at = path + ".matchLabels[\"" + label.getKey() + "\"]";
            key(label.getKey(), at, found);
            value(label.getValue(), at, found);
        }
        for (int i = 0; i < selector.matchExpressions().size(); i++) {
            String at = path + ".matchExpressions[" + i + "]";
            requirement(selector.matchExpressions().get(i), at, found);
        }
    }

    private static void requirement(
            LabelSelector.Requirement requirement, String path, PolicyFinding.Collector found) {
        key(requirement.key(), path + ".key", found);
        requirement.values().forEach(value -> value(value, path + ".values", found));
        boolean takesValues = List.of(Operator.In, Operator.NotIn).contains(requirement.operator());
        if (takesValues == requirement.values().isEmpty()) {
            found.add(
                    PolicyCode.SELECTOR,
                    path + ".values",
                    requirement.operator() + (takesValues ? " needs values" : " takes no values"));
        }
    }

    private static void key(String label, String path, PolicyFinding.Collector found) {
        if (!LabelSyntax.isKey(label)) {
            found.add(PolicyCode.SELECTOR, path, "\"" + label + "\" is no label's key");
        }
        if (LabelSyntax.changes(label)) {
            found.add(
                    PolicyCode.CHANGING_LABEL,
                    path,
                    "%s changes while pods run, for example at a failover; use a label that pods are created with"
                            .formatted(label));
        }
    }

    private static void value(String value, String path, PolicyFinding.Collector found) {
        if (!LabelSyntax.isValue(value)) {
            found.add(PolicyCode.SELECTOR, path, "\"" + value + "\" is no label's value");
        }
    }
}
