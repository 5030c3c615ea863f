package dev.holdfast.dryrun.plan;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.drain.DrainCheckJson;
import dev.holdfast.dryrun.drain.DrainTableJson;
import dev.holdfast.dryrun.waves.WavesJson;
import dev.holdfast.policy.document.Committed;
import dev.holdfast.policy.document.ShapeSchema;
import dev.holdfast.presets.discovery.Evidence;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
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

    private static final Map<Class<?>, String> SCALARS =
            Map.of(
                    String.class, "string",
                    boolean.class, "boolean",
                    int.class, "integer",
                    Integer.class, "integer",
                    Long.class, "integer",
                    long.class, "integer");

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
                map("application/json", map("schema", reference(schema))));
    }

    private static Map<String, Object> drainCheck() {
        return get(
                "drainCheck",
                "May this pod be evicted, or these nodes be drained together? Without pod, nodes and selector: each node on its own.",
                parameter(
                        "pod",
                        "NAMESPACE/POD. Not with nodes, selector or replace.",
                        map("type", "string")),
                map("oneOf", List.of(reference("DrainCheck"), reference("NodeTable"))));
    }

    private static Map<String, Object> waves() {
        return get(
                "waves",
                "Which nodes may be down together, and in which order? Without nodes and selector: all nodes.",
                parameter(
                        "max", "The most nodes in one wave.", map("type", "integer", "minimum", 1)),
                reference("Waves"));
    }

    /** A question about nodes, with one parameter of its own. */
    private static Map<String, Object> get(
            String id, String summary, Map<String, Object> own, Map<String, Object> answer) {
        List<Map<String, Object>> parameters =
                List.of(
                        parameter(
                                "nodes",
                                "Names of nodes, joined by commas.",
                                map("type", "string")),
                        parameter(
                                "selector",
                                "A label selector, as for kubectl. Not with nodes.",
                                map("type", "string")),
                        parameter(
                                "replace",
                                "Whether the volumes on the nodes' disks are lost.",
                                map("type", "boolean")),
                        parameter(
                                "require",
                                "A yes with weaker evidence is unknown.",
                                map(
                                        "type",
                                        "string",
                                        "enum",
                                        Stream.of(Evidence.values())
                                                .map(Evidence::toString)
                                                .toList())),
                        own);
        Map<String, Object> answered =
                map(
                        "description",
                        "The result, also if it is a no. It is text unless Accept names JSON or YAML. commands.md explains the fields.",
                        "headers",
                        map(
                                "Holdfast-Exit-Code",
                                map(
                                        "description",
                                        "0 for yes, 1 for no, 2 for unknown.",
                                        "schema",
                                        map("type", "integer"))),
                        "content",
                        map(
                                "application/json", map("schema", answer),
                                "application/yaml", map("schema", answer),
                                "text/plain", map("schema", map("type", "string"))));
        return map(
                "get",
                map(
                        "operationId", id,
                        "summary", summary,
                        "parameters", parameters,
                        "responses",
                                map("200", answered, "default", json("What is wrong.", "Status"))));
    }

    private static Map<String, Object> parameter(
            String name, String description, Map<String, Object> schema) {
        return map("name", name, "in", "query", "description", description, "schema", schema);
    }

    private static Map<String, Object> reference(String schema) {
        return map("$ref", "#/components/schemas/" + schema);
    }

    /** Of what {@code -o json} prints. It leaves out an empty Optional. */
    private static Map<String, Object> schema(Type type) {
        if (type instanceof ParameterizedType generic) {
            Map<String, Object> inner = schema(generic.getActualTypeArguments()[0]);
            return generic.getRawType() == Optional.class
                    ? inner
                    : map("type", "array", "items", inner);
        }
        Class<?> plain = (Class<?>) type;
        if (!plain.isRecord()) {
            return map("type", requireNonNull(SCALARS.get(plain), plain.getName()));
        }
        Map<String, Object> properties = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        for (RecordComponent field : plain.getRecordComponents()) {
            properties.put(field.getName(), schema(field.getGenericType()));
            if (field.getType() != Optional.class) {
                required.add(field.getName());
            }
        }
        return map("type", "object", "required", required, "properties", properties);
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
                                        "parameters",
                                        List.of(
                                                parameter(
                                                        "namespace",
                                                        "The namespace of the posted objects that name none.",
                                                        map("type", "string"))),
                                        "requestBody",
                                        question,
                                        "responses",
                                        map(
                                                "200",
                                                json("The result.", "PlacementReviewAnswer"),
                                                "default",
                                                json("What is wrong.", "Status")))),
                        "/drain-check",
                        drainCheck(),
                        "/waves",
                        waves()),
                "components",
                map(
                        "schemas",
                        map(
                                "PlacementReview",
                                ShapeSchema.of(PlacementReview.class),
                                "PlacementReviewAnswer",
                                ShapeSchema.of(PlacementReview.AnswerDocument.class),
                                "DrainCheck",
                                schema(DrainCheckJson.class),
                                "NodeTable",
                                schema(DrainTableJson.class),
                                "Waves",
                                schema(WavesJson.class),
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
