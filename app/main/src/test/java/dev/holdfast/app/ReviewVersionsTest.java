package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.plan.AnswerFields;
import dev.holdfast.dryrun.plan.AnyVersion;
import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.dryrun.plan.PlacementReview.Status;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.dryrun.plan.PlacementText;
import dev.holdfast.policy.PolicyStatus.Result;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** {@code plan --server} works with an older or a newer Holdfast at the other end. */
final class ReviewVersionsTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Path RELEASE = Path.of("src/test/resources/releases/5feac6b0");
    private static final JsonNode RELEASED = schemas(RELEASE.resolve("openapi.yaml"));
    private static final JsonNode TODAY = schemas(Path.of("../../docs/reference/openapi.yaml"));
    private static final String ANSWER = "PlacementReviewAnswer";

    private static JsonNode schemas(Path file) {
        return new YAMLMapper().readTree(file).at("/components/schemas");
    }

    /** A value with every field of a schema, long texts, and the word at an index of each enum. */
    private static Object full(JsonNode schema, int word) {
        if (schema.has("enum")) {
            return schema.get("enum").get(word % schema.get("enum").size()).asString();
        }
        return switch (schema.get("type").asString()) {
            case "array" -> List.of(full(schema.get("items"), word));
            case "boolean" -> true;
            case "integer" -> 1;
            case "string" -> "x".repeat(3000);
            default -> {
                Map<String, Object> object = new LinkedHashMap<>();
                schema.path("properties")
                        .forEachEntry((name, inner) -> object.put(name, full(inner, word)));
                yield object;
            }
        };
    }

    private static void mustKeepTo(JsonNode schema, JsonNode value, String path) {
        assertThat(schema.isMissingNode()).as("%s is unknown", path).isFalse();
        schema.path("required")
                .forEach(name -> assertThat(value.propertyNames()).contains(name.asString()));
        if (schema.has("enum")) {
            assertThat(schema.get("enum").values()).as(path).contains(value);
        } else if (value.isString()) {
            assertThat(value.asString().length())
                    .as(path)
                    .isLessThanOrEqualTo(schema.get("maxLength").asInt());
        } else if (value.isArray()) {
            value.forEach(item -> mustKeepTo(schema.path("items"), item, path + "[]"));
        }
        value.forEachEntry((name, inner) ->
                mustKeepTo(schema.path("properties").path(name), inner, path + "." + name));
    }

    @Test
    void theDefaultAnswerKeepsToTheSchemaOfTheRelease() {
        for (int word = 0; word < 10; word++) {
            Status status = AnyVersion.read(full(TODAY.get(ANSWER), word)).orElseThrow();

            mustKeepTo(
                    RELEASED.get(ANSWER), JSON.valueToTree(AnswerFields.FIRST.write(status)), "");
        }
    }

    @Test
    void theDefaultAnswerHasEveryFieldOfTheRelease() {
        Object released = full(RELEASED.get(ANSWER), 0);
        JsonNode written =
                JSON.valueToTree(AnswerFields.FIRST.write(AnyVersion.read(released).orElseThrow()));

        assertThat(written.toString()).contains("\"limit\"", "\"from\"", "\"works\"", "\"next\"");
    }

    @Test
    void aQuestionHasNoFieldThatTheReleaseRefuses() {
        String spec = "/PlacementReview/properties/spec/properties";

        assertThat(TODAY.at(spec).propertyNames())
                .containsExactlyInAnyOrderElementsOf(RELEASED.at(spec).propertyNames());
    }

    @Test
    void anAnswerOfTheReleaseIsRead() {
        Status status = read(new Release(RELEASE).text("recorded/plan.json"));

        assertThat(status.verdict()).isEqualTo(Verdict.YES);
        assertThat(PlacementText.of(status).text()).contains("lose 1 zone", "db/store-0");
    }

    @Test
    void unknownFieldsAreSkippedAndUnknownWordsAreNoYes() {
        Status status =
                read(
                        """
                        {"apiVersion": "v", "kind": "PlacementReview", "later": 1, "status": {
                          "verdict": "mostly", "summary": "Yes, mostly.", "evictions": "soon", "later": [],
                          "members": [{"name": "db/a", "change": "cloned"}, {"name": "db/b", "change": "keep", "later": {}}],
                          "goals": [{"policy": "db/p", "role": "r", "goal": "lose 1 zone",
                                     "after": {"result": "Partly", "works": true, "because": ""}}]}}
                        """);

        assertThat(status.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(status.summary()).startsWith("Unknown.");
        assertThat(status.evictions()).contains(Verdict.UNKNOWN);
        assertThat(status.members()).map(PlacementReview.Member::name).containsExactly("db/b");
        assertThat(status.goals().getFirst().after().orElseThrow().result())
                .isEqualTo(Result.UNKNOWN);
        assertThat(status.notes()).singleElement().asString().contains("Upgrade the command");
    }

    @Test
    void whatIsNoAnswerIsNotRead() {
        assertThat(AnyVersion.read(List.of())).isEmpty();
        assertThat(AnyVersion.read(Map.of("kind", "Status", "status", "Success"))).isEmpty();
    }

    private static Status read(String json) {
        return AnyVersion.read(JSON.readValue(json, Object.class)).orElseThrow();
    }
}
