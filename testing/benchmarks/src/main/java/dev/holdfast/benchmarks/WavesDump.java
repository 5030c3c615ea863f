package dev.holdfast.benchmarks;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * A made-up cluster that is to be upgraded, as {@code kubectl get -A -o json} would write it. It
 * has about one member and three stateless pods for each node. All pods have requests.
 */
final class WavesDump {
    private static final int ZONES = 3;
    private static final int NAMESPACES = 50;
    private static final int PODS_OF_DEPLOYMENT = 20;

    private final Nodes nodes;
    private final Writer out;
    private final int[] placedInZone = new int[ZONES];
    private String separator = "\n";
    private int workloads;
    private int objects;

    private WavesDump(Nodes nodes, Writer out) {
        this.nodes = nodes;
        this.out = out;
    }

    /** {@code NODES FILE}. */
    public static void main(String[] arguments) throws IOException {
        try (Writer out = Files.newBufferedWriter(Path.of(arguments[1]))) {
            new WavesDump(new Nodes(Integer.parseInt(arguments[0]), ZONES), out).write();
        }
    }

    private void write() throws IOException {
        out.write("{\"apiVersion\":\"v1\",\"kind\":\"List\",\"metadata\":{},\"items\":[");
        for (int node = 0; node < nodes.count(); node++) {
            item(MadeUpDump.node(nodes, node));
        }
        for (int i = 0; i < nodes.count() / 1000; i++) {
            database(Database.CASSANDRA_300, "volume.json");
        }
        for (int i = 0; i < nodes.count() / 250; i++) {
            database(Database.CASSANDRA_30, "volume.json");
        }
        for (int i = 0; i < nodes.count() / 5; i++) {
            Map<String, String> values =
                    database(Database.QUORUM, i % 3 == 0 ? "volume.json" : "zonal-volume.json");
            if (i % 2 == 0) {
                budget(values, Database.QUORUM.members, 1);
            }
        }
        for (int i = 0; i < 3 * nodes.count() / PODS_OF_DEPLOYMENT; i++) {
            Map<String, String> values = workload("api");
            if (i == 0) {
                // Without a pod of kube-system, a dump counts as a part of a cluster.
                values.put("NAMESPACE", "kube-system");
            }
            deployment(values);
            if (i % 2 == 0) {
                budget(values, PODS_OF_DEPLOYMENT, PODS_OF_DEPLOYMENT / 4);
            }
        }
        out.write("]}\n");
    }

    private Map<String, String> workload(String prefix) {
        Map<String, String> values = new HashMap<>();
        values.put("NAMESPACE", "team-" + workloads % NAMESPACES);
        values.put("APP", prefix + "-" + workloads++);
        values.put("UID", uid());
        return values;
    }

    private Map<String, String> database(Database kind, String volume) throws IOException {
        Map<String, String> values = workload("store");
        values.put("SIZE", Integer.toString(kind.members));
        values.put("ROLE", Policies.json(kind.role));
        item(Templates.filled("statefulset.json", values));
        item(Templates.filled("policy.json", values));
        for (int ordinal = 0; ordinal < kind.members; ordinal++) {
            place(values, ordinal);
            item(Templates.runningPod(values));
            item(Templates.filled("claim.json", values));
            item(Templates.filled(volume, values));
        }
        return values;
    }

    private void deployment(Map<String, String> values) throws IOException {
        values.put("KIND", "ReplicaSet");
        values.put("OWNER", values.get("APP") + "-84868569c8");
        values.put("LABELS", "{\"app\":\"" + values.get("APP") + "\"}");
        values.put("IMAGE", "acme/api");
        values.put("VOLUME", "{\"name\":\"data\",\"emptyDir\":{}}");
        values.put("STATUS", Templates.filled("running.json", Map.of()));
        for (int ordinal = 0; ordinal < PODS_OF_DEPLOYMENT; ordinal++) {
            place(values, ordinal);
            item(Templates.filled("workload-pod.json", values));
        }
    }

    /** Pods take the zones in turn. A prime step scatters them over the nodes of a zone. */
    private void place(Map<String, String> values, int ordinal) {
        int zone = ordinal % ZONES;
        String name = values.get("APP") + "-" + ordinal;
        values.put("NAME", name);
        values.put("CLAIM", "data-" + name);
        values.put("ORDINAL", Integer.toString(ordinal));
        values.put("RACK", "r" + zone);
        values.put("ZONE", MadeUpDump.zone(zone));
        values.put("NODE", nodes.name(nodes.inZone(zone, placedInZone[zone]++ * 7919)));
        values.put("UID", uid());
    }

    private void budget(Map<String, String> values, int pods, int maxUnavailable)
            throws IOException {
        item(
                """
                {"apiVersion":"policy/v1","kind":"PodDisruptionBudget",\
                "metadata":{"name":"%1$s","namespace":"%2$s","generation":1},\
                "spec":{"maxUnavailable":%3$d,"selector":{"matchLabels":{"app":"%1$s"}}},\
                "status":{"observedGeneration":1,"disruptionsAllowed":%3$d,\
                "currentHealthy":%4$d,"expectedPods":%4$d,"desiredHealthy":%5$d}}\
                """
                        .formatted(
                                values.get("APP"),
                                values.get("NAMESPACE"),
                                maxUnavailable,
                                pods,
                                pods - maxUnavailable));
    }

    private String uid() {
        return "00000000-6a3a-4b0e-9a55-%012x".formatted(objects++);
    }

    private void item(String json) throws IOException {
        out.write(separator);
        out.write(json);
        separator = ",\n";
    }
}
