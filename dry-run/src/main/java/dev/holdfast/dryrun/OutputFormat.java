package dev.holdfast.dryrun;

import com.fasterxml.jackson.annotation.JsonInclude;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/** How an answer is printed: for people or for programs. The names are those of {@code -o}. */
public enum OutputFormat {
    table("text/plain; charset=utf-8"),
    json("application/json"),
    yaml("application/yaml"),
    /** Not application/xml, which every browser accepts. */
    junit("application/junit+xml");

    /** Made when it is needed: to make one takes a tenth of the time of a small answer. */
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

    /** A record or a tree as YAML in that format, else as JSON, with the end of its last line. */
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
