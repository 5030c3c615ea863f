package dev.holdfast.dryrun;

import com.fasterxml.jackson.annotation.JsonInclude;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/**
 * The formats in which an answer can be printed. The constants are the values of the option {@code
 * -o}.
 */
public enum OutputFormat {
    table("text/plain; charset=utf-8"),
    json("application/json"),
    yaml("application/yaml"),
    /** Not application/xml, which every browser accepts. */
    junit("application/junit+xml");

    /**
     * Holds the mapper until it is first needed, because creating one takes a tenth of the time of
     * a small answer.
     */
    private static final class Json {
        static final JsonMapper MAPPER =
                forRecords(JsonMapper.builder()).enable(SerializationFeature.INDENT_OUTPUT).build();
    }

    private static final class Yaml {
        static final YAMLMapper MAPPER =
                forRecords(YAMLMapper.builder())
                        .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
                        .disable(YAMLWriteFeature.SPLIT_LINES)
                        .enable(YAMLWriteFeature.MINIMIZE_QUOTES)
                        .enable(YAMLWriteFeature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                        .build();
    }

    private final String mediaType;

    OutputFormat(String mediaType) {
        this.mediaType = mediaType;
    }

    /** For {@code Accept} and {@code Content-Type}. */
    public String mediaType() {
        return mediaType;
    }

    /**
     * Serializes a record or a tree as YAML if this format is {@code yaml}, and otherwise as JSON.
     * The text ends with a line break.
     */
    public String write(Object document) {
        return this == yaml
                ? Yaml.MAPPER.writeValueAsString(document)
                : Json.MAPPER.writeValueAsString(document) + "\n";
    }

    /** Returns records as the maps and lists that {@link #write} would print. */
    public static Object tree(Object document) {
        return Json.MAPPER.convertValue(document, Object.class);
    }

    /** Fields come in the order of their record. An empty list stays; an empty optional goes. */
    private static <B extends MapperBuilder<?, B>> B forRecords(B builder) {
        return builder.disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                .changeDefaultPropertyInclusion(
                        all -> all.withValueInclusion(JsonInclude.Include.NON_ABSENT));
    }
}
