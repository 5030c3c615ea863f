package dev.holdfast.app.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.FieldCase;
import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.bundle.DumpReader;
import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.operations.state.OperatorResources;
import dev.holdfast.presets.Presets;
import dev.holdfast.testkit.Effort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** A cluster of the field cases as objects, which a law changes and asks about again. */
record Recorded(String name, List<ObjectNode> objects) {
    static final JsonMapper JSON = JsonMapper.shared();
    static final long SEED = Long.getLong("holdfast.seed", 1);
    private static final Dump.Options OPTIONS =
            new Dump.Options(
                    StorageProfiles.with(List.of()),
                    OperatorResources.types(Presets.builtIn()),
                    Dump.MAX_BYTES);

    private static final List<Recorded> ALL = new ArrayList<>();

    static synchronized List<Recorded> all() throws IOException {
        if (ALL.isEmpty()) {
            for (List<String> files : FieldCase.clusters().toList()) {
                List<ObjectNode> objects = new ArrayList<>();
                var _ =
                        DumpReader.read(
                                files.stream().map(Path::of).toList(),
                                Dump.MAX_BYTES,
                                (object, _, _) -> objects.add(JSON.valueToTree(object)));
                ALL.add(
                        new Recorded(
                                String.join(" ", files).replace("src/test/resources/field/", ""),
                                objects));
            }
            assertThat(ALL)
                    .filteredOn(cluster ->
                            cluster.ofKind("Node").isEmpty() || !cluster.read().errors().isEmpty())
                    .map(Recorded::name)
                    .as("clusters about which no law says anything")
                    .isEmpty();
        }
        return ALL;
    }

    static List<Recorded> some() throws IOException {
        return Effort.some(all());
    }

    Random random() {
        return new Random(SEED + name.hashCode());
    }

    List<ObjectNode> ofKind(String kind) {
        return objects.stream()
                .filter(object -> object.path("kind").asString("").equals(kind))
                .toList();
    }

    Recorded copy() {
        return new Recorded(
                name, new ArrayList<>(objects.stream().map(ObjectNode::deepCopy).toList()));
    }

    static List<ObjectNode> parse(String yaml) {
        return YAMLMapper.shared()
                .readerFor(ObjectNode.class)
                .<ObjectNode>readValues(yaml)
                .readAll();
    }

    /** The JSON pointer of a tree, and those of everything in it. */
    static Stream<String> paths(JsonNode tree, String path) {
        Stream<String> below =
                tree.isArray()
                        ? IntStream.range(0, tree.size())
                                .boxed()
                                .flatMap(i -> paths(tree.get(i), path + "/" + i))
                        : tree.propertyStream()
                                .flatMap(field ->
                                        paths(
                                                field.getValue(),
                                                path + "/" + field.getKey().replace("/", "~1")));
        return Stream.concat(Stream.of(path), below);
    }

    /** This cluster without one field of an object. The empty path is the whole object. */
    Recorded without(int object, String path) {
        List<ObjectNode> others = new ArrayList<>(objects);
        ObjectNode changed = others.remove(object).deepCopy();
        if (!path.isEmpty()) {
            JsonPointer pointer = JsonPointer.compile(path);
            JsonNode parent = changed.at(pointer.head());
            if (parent instanceof ArrayNode list) {
                list.remove(pointer.last().getMatchingIndex());
            } else {
                ((ObjectNode) parent).remove(pointer.last().getMatchingProperty());
            }
            others.add(changed);
        }
        return new Recorded(name, others);
    }

    Dump read() {
        return Dump.of(
                sink ->
                        objects.forEach(object ->
                                sink.accept(
                                        JSON.convertValue(
                                                object,
                                                new TypeReference<Map<String, Object>>() {}),
                                        name,
                                        1)),
                OPTIONS);
    }

    Questions questions() {
        Dump dump = read();
        assertThat(dump.errors()).isEmpty();
        return new Questions(
                new Situation(
                                dump.view(),
                                Presets.builtIn(),
                                OperatorResources.of(dump),
                                dump.newest().orElse(Instant.EPOCH),
                                true,
                                List.of())
                        .with(dump.budgets()),
                200);
    }

    /** Whether kubectl would take this word for the kind of an object. */
    static boolean isOf(JsonNode object, String resource) {
        String kind = object.path("kind").asString("").toLowerCase(Locale.ROOT);
        String word =
                Map.of(
                                "dpp",
                                "dataplacementpolicy",
                                "pdb",
                                "poddisruptionbudget",
                                "pvc",
                                "persistentvolumeclaim",
                                "pv",
                                "persistentvolume")
                        .getOrDefault(resource, resource.replaceFirst("\\..*", ""));
        return List.of(kind, kind + "s", kind + "es", kind.replaceFirst("y$", "ies"))
                .contains(word);
    }

    @Override
    public String toString() {
        return name;
    }
}
