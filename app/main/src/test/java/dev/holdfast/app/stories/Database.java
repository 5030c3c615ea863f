package dev.holdfast.app.stories;

import static java.util.Objects.requireNonNull;

import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.PresetResources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** A database of {@code databases.yaml}. */
record Database(
        Preset preset,
        String image,
        List<Part> parts,
        PresetResources resources,
        Troubles.Kind troubles) {
    private static final YAMLMapper YAML = new YAMLMapper();

    static final List<Database> ALL =
            YAML.readTree(requireNonNull(Database.class.getResourceAsStream("databases.yaml")))
                    .valueStream()
                    .map(Database::of)
                    .toList();

    /**
     * One of its StatefulSets.
     *
     * @param standalone whether a further pod would be an empty database of its own
     */
    record Part(String name, Map<String, String> labels, List<Integer> sizes, boolean standalone) {}

    private static Database of(JsonNode entry) {
        Preset preset =
                Presets.builtIn().stream()
                        .filter(it -> it.name().equals(entry.path("preset").asString()))
                        .findFirst()
                        .orElseThrow();
        List<Part> parts = new ArrayList<>();
        entry.path("sets").forEachEntry((name, set) -> parts.add(part(name, entry, set)));
        if (parts.isEmpty()) {
            parts.add(part("db", entry, entry.path("sets")));
        }
        Map<String, Map<?, ?>> own =
                entry.has("resource")
                        ? Map.of("db", YAML.convertValue(entry.get("resource"), Map.class))
                        : Map.of();
        return new Database(
                preset,
                entry.path("image").asString("db"),
                parts,
                resources(preset, own),
                Troubles.Kind.valueOf(entry.path("troubles").asString("NONE")));
    }

    /** Returns this database with another operator's resource. */
    Database with(Map<?, ?> resource) {
        return new Database(
                preset, image, parts, resources(preset, Map.of("db", resource)), troubles);
    }

    private static PresetResources resources(Preset preset, Map<String, Map<?, ?>> own) {
        return (kind, _) ->
                Optional.of(
                        preset.resource().filter(it -> it.kind().equals(kind.kind())).isPresent()
                                ? own
                                : Map.of());
    }

    private static Part part(String name, JsonNode entry, JsonNode set) {
        Map<String, String> labels = new HashMap<>();
        String text = entry.path("labels").asString() + " " + set.path("labels").asString("");
        for (String label : text.strip().replace("~", "app.kubernetes.io/").split(" ", -1)) {
            labels.put(
                    label.substring(0, label.indexOf('=')),
                    label.substring(label.indexOf('=') + 1));
        }
        List<Integer> sizes = set.path("sizes").valueStream().map(JsonNode::asInt).toList();
        return new Part(
                name,
                labels,
                sizes.isEmpty() ? List.of(1, 2, 3, 4, 5) : sizes,
                set.path("standalone").asBoolean(false));
    }

    @Override
    public String toString() {
        return preset.name();
    }
}
