package dev.holdfast.controller.webhook;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector.Requirement;
import dev.holdfast.policy.check.ClusterFacts;
import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.policy.check.PolicyValidator;
import dev.holdfast.reason.PolicyCode;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** The label selectors of entries. */
final class WebhookSelectors {
    static final String NAME = "kubernetes.io/metadata.name";

    private WebhookSelectors() {}

    static LabelSelector of(dev.holdfast.policy.LabelSelector selector) {
        LabelSelectorBuilder built =
                new LabelSelectorBuilder().withMatchLabels(selector.matchLabels());
        for (Requirement each : selector.matchExpressions()) {
            built.addToMatchExpressions(
                    new LabelSelectorRequirement(
                            each.key(), each.operator().name(), each.values()));
        }
        return built.build();
    }

    static LabelSelector namespace(String name) {
        return new LabelSelectorBuilder().addToMatchLabels(NAME, name).build();
    }

    static LabelSelector namespaces(Collection<String> names) {
        return requiring(new LabelSelectorRequirement(NAME, "In", List.copyOf(names)));
    }

    static LabelSelectorRequirement otherNamespaces(Collection<String> names) {
        return new LabelSelectorRequirement(NAME, "NotIn", List.copyOf(names));
    }

    /** Whether a selector of namespaces has nothing against this name. */
    static boolean allowsName(LabelSelector selector, String name) {
        return selector.getMatchLabels().getOrDefault(NAME, name).equals(name)
                && selector.getMatchExpressions().stream()
                        .filter(each -> each.getKey().equals(NAME))
                        .allMatch(each ->
                                switch (each.getOperator()) {
                                    case "In" -> each.getValues().contains(name);
                                    case "NotIn" -> !each.getValues().contains(name);
                                    default -> each.getOperator().equals("Exists");
                                });
    }

    static LabelSelector labelled(String key) {
        return requiring(new LabelSelectorRequirement(key, "Exists", List.of()));
    }

    /** A selector cannot ignore case. */
    static List<String> spellings(String value) {
        return List.of(value, value.toLowerCase(Locale.ROOT), value.toUpperCase(Locale.ROOT));
    }

    private static LabelSelector requiring(LabelSelectorRequirement requirement) {
        return new LabelSelectorBuilder().withMatchExpressions(requirement).build();
    }

    /**
     * Tells by its path whether a selector of a policy may stand in an entry. One that the API
     * server would refuse, or that is too long, would keep all other entries out.
     */
    static Predicate<String> usableIn(DataPlacementPolicy policy) {
        List<String> invalid =
                PolicyValidator.validate(policy, ClusterFacts.NONE).stream()
                        .filter(finding -> finding.code().equals(PolicyCode.SELECTOR.id()))
                        .map(PolicyFinding::path)
                        .toList();
        return path -> invalid.stream().noneMatch(each -> each.startsWith(path));
    }
}
