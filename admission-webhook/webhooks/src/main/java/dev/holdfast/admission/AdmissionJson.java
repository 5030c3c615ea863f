package dev.holdfast.admission;

import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes the bodies of admission webhooks. */
final class AdmissionJson {
    /** An object of the API server is at most 3 MiB, and so is every text in it. */
    private static final int LONGEST_TEXT = 3 * 1024 * 1024;

    private static final StreamReadConstraints CONSTRAINTS =
            StreamReadConstraints.builder()
                    .maxNestingDepth(200)
                    .maxStringLength(LONGEST_TEXT)
                    .maxNumberLength(100)
                    .build();

    static final JsonMapper MAPPER =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(CONSTRAINTS)
                                    // Half of a surrogate pair cannot be written in UTF-8.
                                    .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                                    .build())
                    .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .build();

    private AdmissionJson() {}

    /** The object in a body. */
    static ObjectNode object(byte[] body) throws BadReview {
        try {
            JsonNode read = MAPPER.readTree(body);
            if (read instanceof ObjectNode object) {
                return object;
            }
            throw new BadReview(BadReview.Kind.JSON, "the body is no JSON object");
        } catch (JacksonException e) {
            throw new BadReview(
                    BadReview.Kind.JSON,
                    "the body cannot be read as JSON: "
                            + e.getOriginalMessage().lines().findFirst().orElse(""));
        }
    }
}
