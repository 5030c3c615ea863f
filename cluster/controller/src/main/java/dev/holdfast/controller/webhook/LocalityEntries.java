package dev.holdfast.controller.webhook;

import dev.holdfast.cluster.LocalityNamespaces;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.WellKnown;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import java.util.List;
import java.util.TreeSet;

/**
 * The entries for pods without a policy that are to start beside their volumes. They always fail
 * open.
 */
record LocalityEntries(WebhookEntries entries, LocalityNamespaces wanted) {

    /** The entry for the namespaces without the label. */
    static final String EVERYWHERE = "locality-everywhere";

    List<MutatingWebhook> all() {
        LabelSelectorRequirement unlabelled =
                new LabelSelectorRequirement(WellKnown.LOCALITY, "DoesNotExist", List.of());
        LabelSelectorRequirement required = label("In", DataLocality.Mode.Required);
        LabelSelectorRequirement notOff = label("NotIn", DataLocality.Mode.Off);
        return List.of(
                entry("locality", "locality", label("In", DataLocality.Mode.Preferred), notOff),
                entry("locality-required", "locality-required", required, notOff),
                wanted.all()
                        ? entry(EVERYWHERE, "locality", unlabelled, notOff)
                        : entry("locality-of-pods", "locality", unlabelled, required));
    }

    private static LabelSelectorRequirement label(String operator, DataLocality.Mode mode) {
        return new LabelSelectorRequirement(
                WellKnown.LOCALITY, operator, WebhookSelectors.spellings(mode.name()));
    }

    private MutatingWebhook entry(
            String name,
            String path,
            LabelSelectorRequirement namespaces,
            LabelSelectorRequirement pods) {
        return entries.mutating(name, path, WebhookEntries.rule("", "v1", "pods", "CREATE"))
                .withTimeoutSeconds(FirstPodEntries.TIMEOUT_SECONDS)
                .withNamespaceSelector(
                        new LabelSelectorBuilder()
                                .withMatchExpressions(
                                        namespaces,
                                        WebhookSelectors.otherNamespaces(
                                                new TreeSet<>(wanted.never())))
                                .build())
                .withObjectSelector(new LabelSelectorBuilder().withMatchExpressions(pods).build())
                .withMatchConditions(
                        Cel.condition(
                                "has-a-claim-and-no-node",
                                "%s && !has(object.spec.nodeName) && !(%s)"
                                        .formatted(
                                                FirstPodEntries.hasClaim(),
                                                FirstPodEntries.ownedBy(List.of("DaemonSet")))))
                .build();
    }
}
