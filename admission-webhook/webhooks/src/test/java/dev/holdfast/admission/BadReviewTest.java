package dev.holdfast.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ViewState;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ObjectNode;

@Timeout(60)
final class BadReviewTest {
    private static final ClusterView VIEW =
            new SmallCluster().nodes("a1").enforce("replication: {factor: 3}").view();
    private static final PodWebhook HOOK = Reviewed.pods(new ViewState.Ready(VIEW), "");

    private static String changed(String pointer, String field, String json) {
        ObjectNode review = Reviewed.db0("{}");
        ObjectNode parent = (ObjectNode) review.at(pointer);
        if (json.isEmpty()) {
            parent.remove(field);
        } else {
            parent.set(field, AdmissionJson.MAPPER.readTree(json));
        }
        return review.toString();
    }

    static Stream<Arguments> bodies() {
        String good = Reviewed.db0("{}").toString();
        return Stream.of(
                Arguments.of("", "json", "no JSON object"),
                Arguments.of("[]", "json", "no JSON object"),
                Arguments.of("{", "json", "cannot be read as JSON"),
                Arguments.of(good + "{}", "json", "cannot be read as JSON"),
                Arguments.of("[".repeat(100_000), "json", "nesting depth"),
                Arguments.of("{\"a\":".repeat(100_000), "json", "nesting depth"),
                Arguments.of("{\"a\": 1, \"a\": 1}", "json", "Duplicate"),
                Arguments.of("{\"a\": " + "9".repeat(1000) + "}", "json", "Number"),
                Arguments.of("{}", "version", "admission.k8s.io/v1 is needed"),
                Arguments.of(
                        changed("", "apiVersion", "\"admission.k8s.io/v1beta1\""),
                        "version",
                        "not \"admission.k8s.io/v1beta1\"; set admissionReviewVersions: [v1]"),
                Arguments.of(changed("/request", "uid", ""), "request", "request.uid is needed"),
                Arguments.of(
                        changed("/request", "object", "null"),
                        "request",
                        "request.object is needed"),
                Arguments.of(changed("", "request", "[]"), "request", "request.uid is needed"),
                Arguments.of(
                        changed("/request/object/metadata", "labels", "{\"a\": 1}"),
                        "request",
                        "the pod cannot be read: metadata.labels.a"),
                Arguments.of(
                        changed("/request/object", "spec", "7"),
                        "request",
                        "the pod cannot be read"),
                Arguments.of(
                        changed("/request/kind", "kind", "\"Node\""),
                        "rules",
                        "for CREATE Pod only, not for CREATE Node"),
                Arguments.of(
                        Reviewed.recorded("pods-main-DELETE-node-controller").toString(),
                        "rules",
                        "not for DELETE Pod"),
                Arguments.of(
                        Reviewed.recorded("pods-eviction-CREATE-admin").toString(),
                        "rules",
                        "not for CREATE Eviction.policy/eviction"));
    }

    @Test
    void halfOfASurrogatePairComesBackAsItWas() {
        byte[] body =
                changed("/request", "uid", "\"?\"")
                        .replace("\"?\"", "\"\\ud800\"")
                        .getBytes(StandardCharsets.UTF_8);

        assertThat(new String(HOOK.review(body).body(), StandardCharsets.UTF_8))
                .containsIgnoringCase("\"uid\":\"\\ud800\"");
    }

    @ParameterizedTest
    @MethodSource("bodies")
    void aBadBodyIsAnsweredWithWhatIsWrong(String body, String problem, String message) {
        WebhookAnswer answer = HOOK.review(body.getBytes(StandardCharsets.UTF_8));

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.outcome()).isEqualTo(WebhookOutcome.BAD_REQUEST);
        assertThat(answer.problem()).isEqualTo(problem);
        assertThat(new String(answer.body(), StandardCharsets.UTF_8))
                .startsWith("holdfast: ")
                .endsWith("\n")
                .contains(message)
                .hasSizeLessThan(400)
                .hasLineCount(1);
    }

    @Test
    void aPodOfThreeMebibytesIsPrepared() {
        ObjectNode review =
                Reviewed.db0(pod ->
                        pod.withObjectProperty("metadata")
                                .withObjectProperty("annotations")
                                .put("long", "x".repeat(3 << 20)));

        Reviewed pod = Reviewed.pod(VIEW, review);

        assertThat(pod.at("/metadata/labels").has("holdfast.dev/policy")).isTrue();
        assertThat(pod.answer().body()).hasSizeLessThan(10_000);
    }

    @Test
    void rejectsAnObjectOfAnotherKind() {
        PolicyWebhook policies = new PolicyWebhook(() -> new ViewState.Ready(VIEW));

        WebhookAnswer answer =
                policies.review(AdmissionJson.MAPPER.writeValueAsBytes(Reviewed.db0("{}")));

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.message())
                .contains("CREATE and UPDATE DataPlacementPolicy.holdfast.dev only");
        assertThat(policies.review(AdmissionJson.MAPPER.writeValueAsBytes(Map.of())).status())
                .isEqualTo(400);
    }
}
