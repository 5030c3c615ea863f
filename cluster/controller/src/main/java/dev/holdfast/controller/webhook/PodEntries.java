package dev.holdfast.controller.webhook;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.KnownInitializer;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The webhook entries for the creation of pods that a policy selects. */
record PodEntries(WebhookEntries entries) {
    /** One for the pods that a policy selects, and one for the initializers of each role. */
    List<MutatingWebhook> of(DataPlacementPolicy policy) {
        List<MutatingWebhook> all = new ArrayList<>();
        // A namespace has no dot, so two policies never have the same name here.
        selectors(policy)
                .forEach((what, selector) ->
                        all.add(
                                entry(
                                                policy.label()
                                                        + "."
                                                        + policy.namespace()
                                                        + "."
                                                        + what,
                                                policy)
                                        .withObjectSelector(WebhookSelectors.of(selector))
                                        .withNamespaceSelector(
                                                WebhookSelectors.namespace(policy.namespace()))
                                        .build()));
        return all;
    }

    /** The selectors that get entries, by the ends of the entries' names. */
    static Map<String, LabelSelector> selectors(DataPlacementPolicy policy) {
        Predicate<String> usable = WebhookSelectors.usableIn(policy);
        if (!usable.test("spec.selector")) {
            return Map.of();
        }
        Map<String, LabelSelector> all = new LinkedHashMap<>();
        all.put("pods", policy.spec().selector());
        for (int i = 0; i < policy.spec().roles().size(); i++) {
            String what = "initializers-" + i;
            if (usable.test("spec.roles[" + i + "].initializers")) {
                policy.spec()
                        .roles()
                        .get(i)
                        .initializers()
                        .ifPresent(selector -> all.put(what, selector));
            }
        }
        return all;
    }

    String failurePolicy(DataPlacementPolicy policy) {
        return CoveredPolicies.isEnforced(policy) ? entries.enforcing() : WebhookEntries.IGNORE;
    }

    /** Returns an entry to which the caller adds the selectors. */
    MutatingWebhookBuilder entry(String name, DataPlacementPolicy policy) {
        return entries.mutating(name, "pods", WebhookEntries.rule("", "v1", "pods", "CREATE"))
                .withFailurePolicy(failurePolicy(policy))
                .withReinvocationPolicy("IfNeeded");
    }

    /**
     * The entry for the {@link KnownInitializer}s in the namespaces of some policies, if there is a
     * role without {@code initializers}. It fails open.
     */
    Optional<MutatingWebhook> forKnownInitializers(CoveredPolicies policies) {
        Set<String> namespaces = policies.namespaces(PodEntries::takesKnownInitializers);
        String known =
                "(%s) && %s && (%s) || %s"
                        .formatted(
                                FirstPodEntries.ownedBy(List.of("Job")),
                                FirstPodEntries.hasClaim(),
                                KnownInitializer.JOBS.stream()
                                        .map(job -> Cel.selects(job.selector()))
                                        .collect(Collectors.joining(" || ")),
                                Cel.selects(KnownInitializer.CANARY.selector()));
        return namespaces.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        entries.mutating(
                                        "known-initializers",
                                        "pods",
                                        WebhookEntries.rule("", "v1", "pods", "CREATE"))
                                .withTimeoutSeconds(FirstPodEntries.TIMEOUT_SECONDS)
                                .withReinvocationPolicy("IfNeeded")
                                .withNamespaceSelector(WebhookSelectors.namespaces(namespaces))
                                .withMatchConditions(
                                        Cel.condition(
                                                "chooses-a-members-place",
                                                Cel.withLabelsOf("object", known)))
                                .build());
    }

    private static boolean takesKnownInitializers(DataPlacementPolicy policy) {
        return policy.spec().roles().stream().anyMatch(role -> role.initializers().isEmpty());
    }

    /**
     * The entry for a pod that was restored from a backup, in any namespace. It has a member's
     * label, and has no owner or still says where that member ran. It fails open.
     */
    MutatingWebhook forRestored() {
        return entries.mutating(
                        "restored-pods",
                        "restored-pods",
                        WebhookEntries.rule("", "v1", "pods", "CREATE"))
                .withTimeoutSeconds(FirstPodEntries.TIMEOUT_SECONDS)
                .withNamespaceSelector(
                        new LabelSelectorBuilder()
                                .withMatchExpressions(
                                        WebhookSelectors.otherNamespaces(
                                                new TreeSet<>(entries.settings().unprepared())))
                                .build())
                .withObjectSelector(WebhookSelectors.labelled(WellKnown.POLICY))
                .withMatchConditions(
                        Cel.condition(
                                "is-a-copy",
                                "!has(object.spec.nodeName) && (!has(object.metadata.ownerReferences) || object.metadata.labels.exists(k, k.startsWith(%s)))"
                                        .formatted(Cel.text(WellKnown.DOMAIN))))
                .build();
    }
}
