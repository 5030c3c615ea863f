package dev.holdfast.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** What {@code kubectl apply -k manifests/install} applies. */
public final class Manifests {
    /** For {@code kubectl apply -k}. */
    public static final String INSTALL = "../../manifests/install";

    /** Whom both containers of the installation's pods are to the API server. */
    public static final String ACCOUNT = "system:serviceaccount:holdfast:holdfast";

    /** For Helm. */
    public static final String CHART = "../../manifests/chart";

    private static final Path RENDERED = Path.of(INSTALL, "holdfast.yaml");
    private static final YAMLMapper YAML = new YAMLMapper();

    private Manifests() {}

    /** All objects of this kind that the chart makes. */
    public static List<JsonNode> all(String kind) {
        return objects(text()).stream()
                .filter(object -> object.path("kind").asString().equals(kind))
                .toList();
    }

    /** The object of this kind and name. */
    public static JsonNode the(String kind, String name) {
        return all(kind).stream()
                .filter(object -> object.at("/metadata/name").asString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The committed file. */
    public static String text() {
        try {
            return Files.readString(RENDERED);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The objects of a text with several documents. */
    public static List<JsonNode> objects(String documents) {
        return Arrays.stream(documents.split("(?m)^---$", -1))
                .filter(document -> document.contains("kind:"))
                .map(YAML::readTree)
                .toList();
    }
}
