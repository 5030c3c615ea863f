package dev.holdfast.controller.webhook;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.WellKnown;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The desired {@code webhooks} list of a webhook configuration, computed from the policies. In this
 * package, an entry is one item of that list.
 */
final class Webhooks {
    private final WebhookEntries entries;
    private final CoveredPolicies policies;

    /** The CSI drivers that enforced members use. */
    private final Set<String> drivers;

    Webhooks(
            WebhookSettings settings,
            WebhookAccess access,
            List<DataPlacementPolicy> policies,
            Set<String> drivers) {
        this.drivers = drivers;
        this.entries = new WebhookEntries(settings, access);
        this.policies = CoveredPolicies.of(policies, settings);
    }

    List<ValidatingWebhook> validating() {
        List<ValidatingWebhook> all = new ArrayList<>(List.of(forPolicies()));
        all.addAll(new DisruptionEntries(entries).of(policies, drivers));
        return all;
    }

    /** The validating entries of {@link RoomEntries}; none without a kube-scheduler of our own. */
    List<ValidatingWebhook> forRoom(String scheduler, List<String> cleared) {
        return entries.settings().ownScheduler()
                ? new RoomEntries(entries, scheduler).of(policies, cleared)
                : List.of();
    }

    /**
     * One part for each configuration.
     *
     * @param scheduler the user that our own kube-scheduler is
     */
    List<ConfigurationPart> mutating(String scheduler) {
        List<MutatingWebhook> first =
                new ArrayList<>(new PlacementEntries(entries, scheduler).of(policies));
        if (!policies.enforcedNamespaces().isEmpty()) {
            first.add(forUngatedPods());
        }
        first.add(forProbe());
        // Before the entries of policies, whose webhook takes the mark away again.
        entries.settings()
                .firstPods()
                .ifPresent(wanted -> first.addAll(new FirstPodEntries(entries, wanted).all()));
        entries.settings()
                .locality()
                .ifPresent(wanted -> first.addAll(new LocalityEntries(entries, wanted).all()));
        PodEntries pods = new PodEntries(entries);
        entries.settings().firstPods().ifPresent(_ -> first.add(pods.forRestored()));
        pods.forKnownInitializers(policies).ifPresent(first::add);
        SharedEntries shared = SharedEntries.of(pods, policies.all());
        first.addAll(shared.entries());
        List<ConfigurationPart> parts =
                ConfigurationPart.split(
                        first,
                        policies.all().stream()
                                .filter(policy -> !shared.policies().contains(policy.key()))
                                .toList(),
                        pods::of);
        parts.getFirst().policies().addAll(shared.policies());
        return parts;
    }

    /** For the update that removes a pod's last scheduling gate. It fails open. */
    private MutatingWebhook forUngatedPods() {
        return entries.mutating(
                        "ungated-pods",
                        "ungated-pods",
                        WebhookEntries.rule("", "v1", "pods", "UPDATE"))
                .withTimeoutSeconds(FirstPodEntries.TIMEOUT_SECONDS)
                .withNamespaceSelector(WebhookSelectors.namespaces(policies.enforcedNamespaces()))
                .withMatchConditions(
                        Cel.condition(
                                "loses-its-last-gate",
                                "has(oldObject.spec.schedulingGates) && !has(object.spec.schedulingGates)"))
                .build();
    }

    /** For {@link WebhookProbe}. It fails closed, so that the API server tells what went wrong. */
    private MutatingWebhook forProbe() {
        return entries.mutating(
                        "probe",
                        "probe",
                        WebhookEntries.rule(
                                DataPlacementPolicy.GROUP,
                                DataPlacementPolicy.VERSION,
                                "placementledgers",
                                "CREATE"))
                .withFailurePolicy("Fail")
                .withNamespaceSelector(WebhookSelectors.namespace(entries.settings().namespace()))
                .withObjectSelector(WebhookSelectors.labelled(WellKnown.PROBE))
                .build();
    }

    private ValidatingWebhook forPolicies() {
        return entries.validating(
                        "policies",
                        "policies",
                        WebhookEntries.rule(
                                DataPlacementPolicy.GROUP,
                                DataPlacementPolicy.VERSION,
                                "dataplacementpolicies",
                                "CREATE",
                                "UPDATE"))
                .build();
    }
}
