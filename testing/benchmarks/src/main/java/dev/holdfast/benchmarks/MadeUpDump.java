package dev.holdfast.benchmarks;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/**
 * A made-up cluster as {@code kubectl get -A -o json} would write it: nodes, and databases with
 * members on local volumes, each with its policy. Objects are as long as real ones, so that reading
 * them costs what it costs. The last member of the first database waits for a node.
 */
final class MadeUpDump {
    private static final int ZONES = 3;
    private static final int NAMESPACES = 50;

    private final Nodes nodes;
    private final int databases;
    private final int size;
    private final Database kind;
    private boolean first = true;

    private MadeUpDump(int nodes, int databases, int size, Database kind) {
        this.nodes = new Nodes(nodes, ZONES);
        this.databases = databases;
        this.size = size;
        this.kind = kind;
    }

    /** {@code NODES DATABASES SIZE FILE [YAML-FILE]}. */
    public static void main(String[] arguments) throws IOException {
        of(
                        Integer.parseInt(arguments[0]),
                        Integer.parseInt(arguments[1]),
                        Integer.parseInt(arguments[2]))
                .write(Path.of(arguments[3]));
        if (arguments.length > 4) {
            asYaml(Path.of(arguments[3]), Path.of(arguments[4]));
        }
    }

    /** As {@code kubectl get -o yaml} writes it. */
    static void asYaml(Path json, Path yaml) {
        YAMLMapper.builder()
                .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
                .enable(YAMLWriteFeature.MINIMIZE_QUOTES)
                .enable(YAMLWriteFeature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .build()
                .writeValue(yaml, new JsonMapper().readValue(json, Object.class));
    }

    /** Databases of three are majorities, others Cassandra. */
    static MadeUpDump of(int nodes, int databases, int size) {
        Database kind = size == 3 ? Database.QUORUM : Database.CASSANDRA_30;
        return new MadeUpDump(nodes, databases, size, kind);
    }

    /** Writes all of it, by kind. */
    void write(Path file) throws IOException {
        first = true;
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            out.write("{\"apiVersion\":\"v1\",\"kind\":\"List\",\"metadata\":{},\"items\":[");
            for (int node = 0; node < nodes.count(); node++) {
                item(out, node(nodes, node));
            }
            forEachMember(out, Templates::runningPod);
            item(out, Templates.pendingPod(member(0, size - 1)));
            forEachMember(out, values -> Templates.filled("claim.json", values));
            item(out, Templates.filled("new-claim.json", member(0, size - 1)));
            forEachMember(out, values -> Templates.filled("volume.json", values));
            for (int database = 0; database < databases; database++) {
                Map<String, String> values = new HashMap<>(member(database, 0));
                values.put("SIZE", Integer.toString(size));
                values.put("ROLE", Policies.json(kind.role));
                item(out, Templates.filled("statefulset.json", values));
                item(out, Templates.filled("policy.json", values));
            }
            out.write("]}\n");
        }
    }

    private void forEachMember(Writer out, Function<Map<String, String>, String> json)
            throws IOException {
        for (int database = 0; database < databases; database++) {
            for (int ordinal = 0; ordinal < size; ordinal++) {
                if (database > 0 || ordinal < size - 1) {
                    item(out, json.apply(member(database, ordinal)));
                }
            }
        }
    }

    /** The request about the member that waits, with so many of the nodes. */
    byte[] request(int offered) {
        return Request.body(pending(), nodes, offered);
    }

    /** The member that waits, as JSON. */
    String pending() {
        return Templates.pendingPod(member(0, size - 1));
    }

    /** Whether a node is in the zone that the last member of a database belongs to. */
    boolean isInLastZone(String node) {
        return IntStream.iterate((size - 1) % ZONES, i -> i < nodes.count(), i -> i + ZONES)
                .anyMatch(i -> nodes.name(i).equals(node));
    }

    private void item(Writer out, String json) throws IOException {
        out.write(first ? "\n" : ",\n");
        out.write(json);
        first = false;
    }

    static String zone(int zone) {
        return "europe-west3-" + (char) ('a' + zone);
    }

    static String node(Nodes nodes, int node) {
        return Templates.filled(
                "node.json",
                Map.of(
                        "NAME", nodes.name(node),
                        "ZONE", zone(node % ZONES),
                        "UID", "6e0de000-6a3a-4b0e-9a55-%012x".formatted(node)));
    }

    private Map<String, String> member(int database, int ordinal) {
        String app = "store-" + database;
        int zone = ordinal % ZONES;
        Map<String, String> values = new HashMap<>();
        values.put("NAMESPACE", "team-" + database % NAMESPACES);
        values.put("APP", app);
        values.put("NAME", app + "-" + ordinal);
        values.put("ORDINAL", Integer.toString(ordinal));
        values.put("RACK", "r" + zone);
        values.put("CLAIM", "data-" + app + "-" + ordinal);
        values.put("NODE", nodes.name(nodes.inZone(zone, database * 7919 + ordinal / ZONES)));
        values.put("UID", "%08x-6a3a-4b0e-9a55-%012x".formatted(database, ordinal));
        return values;
    }
}
