package dev.holdfast.admission;

import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fields that the webhooks need from an <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#request">AdmissionReview
 * request</a>.
 *
 * @param uid identifies the request, and is repeated in the response
 * @param name the object's name, or its {@code generateName} while it has no name
 * @param object the new object; the old one for a DELETE
 * @param oldObject the object before an UPDATE
 * @param user who asks the API server
 * @param dryRun whether the request must have no side effects
 */
record AdmissionReview(
        String uid,
        String namespace,
        String name,
        ObjectNode object,
        Optional<ObjectNode> oldObject,
        String user,
        boolean dryRun) {
    private static final String VERSION = "admission.k8s.io/v1";

    /**
     * Which requests a webhook is for.
     *
     * @param type group and kind, for example {@code Pod} or {@code StatefulSet.apps}
     * @param subresource empty for the object itself
     */
    record Rule(String type, String subresource, Set<String> operations) {
        Rule(String type, Set<String> operations) {
            this(type, "", operations);
        }
    }

    /** {@code namespace/name}, for logs. */
    String key() {
        return namespace + "/" + name;
    }

    static AdmissionReview read(byte[] body, Rule rule) throws BadReview {
        ObjectNode review = AdmissionJson.object(body);
        String version = review.path("apiVersion").asString("");
        if (!version.equals(VERSION)
                || !review.path("kind").asString("").equals("AdmissionReview")) {
            throw new BadReview(
                    BadReview.Kind.VERSION,
                    "an AdmissionReview of "
                            + VERSION
                            + " is needed, not \""
                            + version
                            + "\"; set admissionReviewVersions: [v1] in the webhook configuration");
        }
        JsonNode request = review.path("request");
        String uid = text(request, "uid");
        refuseOthers(request, rule);
        boolean deletes = request.path("operation").asString("").equals("DELETE");
        if (!(request.get(deletes ? "oldObject" : "object") instanceof ObjectNode object)) {
            throw new BadReview(BadReview.Kind.REQUEST, "request.object is needed");
        }
        String generated = object.path("metadata").path("generateName").asString("");
        String name =
                request.path("name").asString(object.path("metadata").path("name").asString(""));
        return new AdmissionReview(
                uid,
                request.path("namespace").asString(""),
                name.isEmpty() ? generated : name,
                object,
                request.get("oldObject") instanceof ObjectNode old
                        ? Optional.of(old)
                        : Optional.empty(),
                request.path("userInfo").path("username").asString(""),
                request.path("dryRun").asBoolean(false));
    }

    private static void refuseOthers(JsonNode request, Rule rule) throws BadReview {
        JsonNode kind = request.path("kind");
        String group = kind.path("group").asString("");
        String type = text(kind, "kind") + (group.isEmpty() ? "" : "." + group);
        String subresource = request.path("subResource").asString("");
        String operation = text(request, "operation");
        if (!type.equals(rule.type)
                || !subresource.equals(rule.subresource)
                || !rule.operations.contains(operation)) {
            throw new BadReview(
                    BadReview.Kind.RULES,
                    "this webhook is for %s %s only, not for %s %s%s; correct the rules of the webhook configuration"
                            .formatted(
                                    String.join(
                                            " and ", rule.operations.stream().sorted().toList()),
                                    rule.type,
                                    operation,
                                    type,
                                    subresource.isEmpty() ? "" : "/" + subresource));
        }
    }

    private static String text(JsonNode parent, String field) throws BadReview {
        String text = parent.path(field).asString("");
        if (text.isEmpty()) {
            throw new BadReview(BadReview.Kind.REQUEST, "request." + field + " is needed");
        }
        return text;
    }
}
