package dev.holdfast.benchmarks;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A made-up cluster without policies, as {@code kubectl get -A -o json} would write it. Each team
 * has 100 pods, of which 79 are stateless. There is a node for every 30 pods, and disks are zonal.
 */
final class MixedDump {
    private static final int ZONES = 3;
    static final int PODS_OF_TEAM = 100;
    private static final int PODS_OF_NODE = 30;

    /** In labels, {@code ~} stands for the prefix of the recommended ones. */
    private static final String CHART = "~instance=@APP@,~managed-by=Helm,~name=";

    private enum Kind {
        STATELESS,
        DEPLOYMENT_WITH_DISK,
        STATEFUL_SET,
        /** CloudNativePG makes its pods itself. */
        OPERATOR
    }

    private record Workload(String name, Kind kind, int pods, String image, String labels) {}

    private static final List<Workload> TEAM = team();

    private final Nodes nodes;
    private final Writer out;
    private String separator = "\n";
    private int pods;

    private MixedDump(Nodes nodes, Writer out) {
        this.nodes = nodes;
        this.out = out;
    }

    private static List<Workload> team() {
        List<Workload> team = new ArrayList<>();
        team.add(
                new Workload(
                        "pg",
                        Kind.OPERATOR,
                        3,
                        "cloudnative-pg/postgresql",
                        "cnpg.io/cluster=@APP@,cnpg.io/podRole=instance"));
        team.add(set("redis", 3, "bitnami/redis", CHART + "redis,~component=node"));
        team.add(set("etcd", 3, "bitnami/etcd", CHART + "etcd,~component=etcd"));
        team.add(set("rabbitmq", 3, "bitnami/rabbitmq", CHART + "rabbitmq"));
        team.add(set("mysql", 1, "bitnami/mysql", CHART + "mysql,~component=primary"));
        team.add(set("ledger", 3, "acme/ledger", "app=@APP@"));
        team.add(set("index", 2, "acme/index", CHART + "index"));
        team.add(set("registry", 1, "acme/registry", CHART + "registry"));
        for (String name : List.of("wiki", "uploads")) {
            team.add(
                    new Workload(name, Kind.DEPLOYMENT_WITH_DISK, 1, "acme/" + name, CHART + name));
        }
        int left = PODS_OF_TEAM - team.stream().mapToInt(Workload::pods).sum();
        for (int i = 0; left > 0; i++) {
            int size = Math.min(left, 1 + i % 5);
            team.add(
                    new Workload(
                            "api" + i,
                            Kind.STATELESS,
                            size,
                            "acme/@APP@",
                            CHART + "@APP@,~component=server"));
            left -= size;
        }
        return team;
    }

    private static Workload set(String name, int pods, String image, String labels) {
        return new Workload(name, Kind.STATEFUL_SET, pods, image, labels);
    }

    /** {@code PODS many|one FILE [YAML-FILE]}: a namespace for each team, or one for all. */
    public static void main(String[] arguments) throws IOException {
        int pods = Integer.parseInt(arguments[0]);
        Path file = Path.of(arguments[2]);
        try (Writer out = Files.newBufferedWriter(file)) {
            new MixedDump(nodes(pods), out).write(pods / PODS_OF_TEAM, arguments[1].equals("one"));
        }
        if (arguments.length > 3) {
            MadeUpDump.asYaml(file, Path.of(arguments[3]));
        }
    }

    static Nodes nodes(int pods) {
        return new Nodes(pods / PODS_OF_NODE, ZONES);
    }

    private void write(int teams, boolean together) throws IOException {
        out.write("{\"apiVersion\":\"v1\",\"kind\":\"List\",\"metadata\":{},\"items\":[");
        for (int node = 0; node < nodes.count(); node++) {
            item(MadeUpDump.node(nodes, node));
        }
        // Without a pod of kube-system, a dump counts as a part of a cluster.
        write(
                "kube-system",
                "coredns",
                new Workload("coredns", Kind.STATELESS, 2, "coredns", "k8s-app=kube-dns"));
        for (int team = 0; team < teams; team++) {
            for (Workload workload : TEAM) {
                write(
                        "team-" + (together ? 0 : team),
                        "t" + team + "-" + workload.name(),
                        workload);
            }
        }
        out.write("]}\n");
    }

    private void write(String namespace, String app, Workload workload) throws IOException {
        String labels = workload.labels().replace("@APP@", app);
        Map<String, String> values = new HashMap<>();
        values.put("NAMESPACE", namespace);
        values.put("APP", app);
        values.put("IMAGE", workload.image().replace("@APP@", app));
        values.put("STATUS", Templates.filled("running.json", Map.of()));
        if (workload.kind() == Kind.STATEFUL_SET) {
            values.put("UID", uid(1));
            values.put("SIZE", Integer.toString(workload.pods()));
            values.put("LABELS", json(labels));
            item(Templates.filled("workload-statefulset.json", values));
        }
        // Every seventh workload has two pods in one zone.
        int zones = pods % 7 == 0 ? 2 : ZONES;
        int firstZone = pods % ZONES;
        for (int ordinal = 0; ordinal < workload.pods(); ordinal++) {
            int zone = (firstZone + ordinal % zones) % ZONES;
            values.put("ZONE", MadeUpDump.zone(zone));
            values.put("NODE", nodes.name(nodes.inZone(zone, ++pods * 7919)));
            values.put("UID", uid(0));
            pod(workload.kind(), app, ordinal, labels, values);
        }
    }

    private void pod(Kind kind, String app, int ordinal, String labels, Map<String, String> values)
            throws IOException {
        String owner =
                kind == Kind.STATEFUL_SET || kind == Kind.OPERATOR ? app : app + "-84868569c8";
        String name = owner + "-" + ordinal;
        values.put("OWNER", owner);
        values.put("NAME", name);
        values.put(
                "KIND",
                switch (kind) {
                    case STATELESS, DEPLOYMENT_WITH_DISK -> "ReplicaSet";
                    case STATEFUL_SET -> "StatefulSet";
                    case OPERATOR -> "Cluster";
                });
        String own =
                switch (kind) {
                    case STATELESS, DEPLOYMENT_WITH_DISK -> "pod-template-hash=84868569c8";
                    case STATEFUL_SET ->
                            "apps.kubernetes.io/pod-index=%d,statefulset.kubernetes.io/pod-name=%s"
                                    .formatted(ordinal, name);
                    case OPERATOR ->
                            "cnpg.io/instanceRole=" + (ordinal == 0 ? "primary" : "replica");
                };
        values.put("LABELS", json(labels + "," + own));
        if (kind == Kind.STATELESS) {
            values.put("VOLUME", "{\"name\":\"data\",\"emptyDir\":{}}");
        } else {
            String claim = kind == Kind.DEPLOYMENT_WITH_DISK ? app : "data-" + name;
            values.put("CLAIM", claim);
            values.put(
                    "VOLUME",
                    "{\"name\":\"data\",\"persistentVolumeClaim\":{\"claimName\":\""
                            + claim
                            + "\"}}");
            item(Templates.filled("claim.json", values));
            item(Templates.filled("zonal-volume.json", values));
        }
        item(Templates.filled("workload-pod.json", values));
    }

    private String uid(int kind) {
        return "%08x-6a3a-4b0e-9a55-%012x".formatted(kind, pods);
    }

    private static String json(String labels) {
        return Stream.of(labels.replace("~", "app.kubernetes.io/").split(",", -1))
                .map(label -> '"' + label.replace("=", "\":\"") + '"')
                .collect(joining(",", "{", "}"));
    }

    private void item(String json) throws IOException {
        out.write(separator);
        out.write(json);
        separator = ",\n";
    }
}
