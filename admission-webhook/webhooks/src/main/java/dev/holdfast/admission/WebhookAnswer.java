package dev.holdfast.admission;

import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The HTTP response of a webhook, with the facts that metrics and logs need.
 *
 * @param status the HTTP status: 200 with an AdmissionReview, or another one with one line of text
 * @param body owned by the receiver
 * @param problem what kind of mistake the caller made, the metrics' label {@code kind}; empty if
 *     none
 * @param object {@code namespace/name} of the object asked about; empty when it could not be read
 * @param message why it was denied or not answered, and what was warned of; may be empty
 */
public record WebhookAnswer(
        int status,
        byte[] body,
        WebhookOutcome outcome,
        String problem,
        String object,
        String message) {
    private static final int MOST_WARNINGS = 5;

    /** The API server cuts warnings that are longer than 256 bytes. */
    private static final int LONGEST_WARNING = 199;

    /**
     * Allows a request, with an optional patch and warnings.
     *
     * @param patch JSON Patch operations; none when nothing is to change
     */
    static WebhookAnswer allowed(AdmissionReview review, ArrayNode patch, List<String> warnings) {
        ObjectNode response = response(review, true);
        if (!patch.isEmpty()) {
            response.put("patchType", "JSONPatch");
            response.put("patch", AdmissionJson.MAPPER.writeValueAsBytes(patch));
        }
        if (!warnings.isEmpty()) {
            ArrayNode few = response.putArray("warnings");
            warnings.stream().limit(MOST_WARNINGS).map(WebhookAnswer::shortened).forEach(few::add);
        }
        return answer(
                review,
                response,
                patch.isEmpty() ? WebhookOutcome.ALLOWED : WebhookOutcome.PATCHED,
                String.join("; ", warnings));
    }

    /** Allows a request that the policy refuses, because a user has exempted the pod. */
    static WebhookAnswer exempted(AdmissionReview review, String message) {
        ObjectNode response = response(review, true);
        response.putArray("warnings").add(shortened(message));
        return answer(review, response, WebhookOutcome.EXEMPTED, message);
    }

    /** Denies a request with status 403. kubectl prints the message after the webhook's name. */
    static WebhookAnswer denied(AdmissionReview review, String message) {
        return denied(review, 403, message);
    }

    /**
     * Denies a request with a chosen status.
     *
     * @param code the HTTP status that the API server answers
     */
    static WebhookAnswer denied(AdmissionReview review, int code, String message) {
        ObjectNode response = response(review, false);
        response.putObject("status").put("code", code).put("message", message);
        return answer(review, response, WebhookOutcome.DENIED, message);
    }

    /** Fails the call with status 503, so that the webhook's failurePolicy decides. */
    static WebhookAnswer notReady(AdmissionReview review, String message) {
        return new WebhookAnswer(
                503, line(message), WebhookOutcome.NOT_READY, "", review.key(), message);
    }

    static WebhookAnswer badRequest(BadReview problem) {
        String message = String.valueOf(problem.getMessage());
        return new WebhookAnswer(
                400,
                line(message),
                WebhookOutcome.BAD_REQUEST,
                problem.kind().label(),
                "",
                message);
    }

    private static byte[] line(String message) {
        return ("holdfast: " + message + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private static ObjectNode response(AdmissionReview review, boolean allowed) {
        return AdmissionJson.MAPPER
                .createObjectNode()
                .put("uid", review.uid())
                .put("allowed", allowed);
    }

    private static WebhookAnswer answer(
            AdmissionReview review, ObjectNode response, WebhookOutcome outcome, String message) {
        ObjectNode body =
                AdmissionJson.MAPPER
                        .createObjectNode()
                        .put("apiVersion", "admission.k8s.io/v1")
                        .put("kind", "AdmissionReview");
        body.set("response", response);
        return new WebhookAnswer(
                200,
                AdmissionJson.MAPPER.writeValueAsBytes(body),
                outcome,
                "",
                review.key(),
                message);
    }

    private static String shortened(String warning) {
        return warning.length() <= LONGEST_WARNING
                ? warning
                : warning.substring(0, LONGEST_WARNING - 3) + "...";
    }

    /** Allows the object as it is. */
    static WebhookAnswer untouched(AdmissionReview review) {
        return allowed(review, AdmissionJson.MAPPER.createArrayNode(), List.of());
    }
}
