package dev.holdfast.controller.webhook;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The entries for new pods. */
record PodEntries(WebhookEntries entries) {
    /** One for the pods that a policy selects, and one for the initializers of each role. */
    List<MutatingWebhook> of(DataPlacementPolicy policy) {
        Predicate<String> usable = WebhookSelectors.usableIn(policy);
        if (!usable.test("spec.selector")) {
            return List.of();
        }
        List<MutatingWebhook> all = new ArrayList<>();
        all.add(entry(policy, "pods", policy.spec().selector()));
        for (int i = 0; i < policy.spec().roles().size(); i++) {
            String what = "initializers-" + i;
            if (usable.test("spec.roles[" + i + "].initializers")) {
                policy.spec()
                        .roles()
                        .get(i)
                        .initializers()
                        .ifPresent(selector -> all.add(entry(policy, what, selector)));
            }
        }
        return all;
    }

    private MutatingWebhook entry(DataPlacementPolicy policy, String what, LabelSelector selector) {
        // A namespace has no dot, so two policies never have the same name here.
        String name = policy.label() + "." + policy.namespace() + "." + what;
        return entries.mutating(name, "pods", WebhookEntries.rule("", "v1", "pods", "CREATE"))
                .withFailurePolicy(
                        CoveredPolicies.isEnforced(policy)
                                ? entries.enforcing()
                                : WebhookEntries.IGNORE)
                .withReinvocationPolicy("IfNeeded")
                .withObjectSelector(WebhookSelectors.of(selector))
                .withNamespaceSelector(WebhookSelectors.namespace(policy.namespace()))
                .build();
    }
}
