package dev.holdfast.dryrun.plan;

import dev.holdfast.policy.document.Committed;
import dev.holdfast.policy.document.ShapeSchema;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/** The description of the dry-run API is made from the records. */
final class OpenApiTest {
    private static final YAMLMapper YAML =
            YAMLMapper.builder()
                    .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
                    .disable(YAMLWriteFeature.SPLIT_LINES)
                    .enable(YAMLWriteFeature.MINIMIZE_QUOTES)
                    .enable(YAMLWriteFeature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                    .build();

    private static Map<String, Object> map(Object... keysAndValues) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            map.put((String) keysAndValues[i], keysAndValues[i + 1]);
        }
        return map;
    }

    private static Map<String, Object> json(String description, String schema) {
        return map(
                "description",
                description,
                "content",
                map(
                        "application/json",
                        map("schema", map("$ref", "#/components/schemas/" + schema))));
    }

    private static Map<String, Object> document() {
        Map<String, Object> question = json("The question.", "PlacementReview");
        question.put("required", true);
        return map(
                "openapi",
                "3.0.3",
                "info",
                map(
                        "title",
                        "Holdfast dry-run",
                        "version",
                        "v1alpha1",
                        "description",
                        "Questions about a cluster. No call changes anything."),
                "paths",
                map(
                        PlacementReview.PATH,
                        map(
                                "post",
                                map(
                                        "operationId",
                                        "createPlacementReview",
                                        "summary",
                                        "Where would members run, and what would their data survive?",
                                        "requestBody",
                                        question,
                                        "responses",
                                        map(
                                                "200",
                                                json("The answer.", "PlacementReviewAnswer"),
                                                "default",
                                                json("What is wrong.", "Status"))))),
                "components",
                map(
                        "schemas",
                        map(
                                "PlacementReview",
                                ShapeSchema.of(PlacementReview.class),
                                "PlacementReviewAnswer",
                                ShapeSchema.of(PlacementReview.AnswerDocument.class),
                                "Status",
                                map(
                                        "type",
                                        "object",
                                        "description",
                                        "meta/v1 Status of Kubernetes. `message` says what is wrong, `details.causes` where.",
                                        "required",
                                        List.of("message", "code")))));
    }

    @Test
    void theCommittedDescriptionIsTheGeneratedOne() throws IOException {
        Committed.mustBe(
                "docs/reference/openapi.yaml",
                "# Generated from the records in dry-run; a test rewrites it with -Dholdfast.regenerate=true.\n"
                        + YAML.writeValueAsString(document()));
    }
}
