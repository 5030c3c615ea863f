package dev.holdfast.admission;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.WellKnown;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;

/**
 * Lets Holdfast's leader check that the API server reaches the webhooks. The leader creates a
 * PlacementLedger as a dry run, and looks for the label that this webhook adds.
 */
public final class ProbeWebhook {
    private static final AdmissionReview.Rule RULE =
            new AdmissionReview.Rule(
                    "PlacementLedger." + DataPlacementPolicy.GROUP, Set.of("CREATE"));

    private ProbeWebhook() {}

    /** Answers the probe's AdmissionReview with a patch that adds the label. */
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
