package dev.holdfast.admission;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.WellKnown;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;

/** Marks the leader's dry run, which shows the leader that the API server reaches the webhooks. */
public final class ProbeWebhook {
    private static final AdmissionReview.Rule RULE =
            new AdmissionReview.Rule(
                    "PlacementLedger." + DataPlacementPolicy.GROUP, Set.of("CREATE"));

    private ProbeWebhook() {}

    /** From the body of an AdmissionReview to the answer. */
    public static WebhookAnswer review(byte[] body) {
        try {
            ArrayNode patch = AdmissionJson.MAPPER.createArrayNode();
            patch.addObject()
                    .put("op", "add")
                    .put("path", "/metadata/labels/" + WellKnown.PROBE.replace("/", "~1"))
                    .put("value", WellKnown.PROBE_ANSWER);
            return WebhookAnswer.allowed(AdmissionReview.read(body, RULE), patch, List.of());
        } catch (BadReview e) {
            return WebhookAnswer.badRequest(e);
        }
    }
}
