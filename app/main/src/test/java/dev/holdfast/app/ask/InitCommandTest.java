package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code holdfast init} says what a policy cannot, and what the reader must do. */
final class InitCommandTest {
    private static final String FIELD = "src/test/resources/field/";
    private static final String NODES = FIELD + "general/nodes.yaml";

    @TempDir Path folder;

    @Test
    void podsThatAnImageTellsAreSelectedByTheirCommonLabels() throws IOException {
        String pod =
                """
                ---
                {apiVersion: v1, kind: Pod, metadata: {name: zk-%d, namespace: infra, labels: {app: zk},
                   ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: zk, uid: u, controller: true}]},
                 spec: {containers: [{name: zk, image: "zookeeper:3.9"}],
                   volumes: [{name: data, persistentVolumeClaim: {claimName: data-zk-%1$d}}]}}
                """;
        String pods =
                "---\n{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: zk, namespace: infra}, spec: {replicas: 3, template: {metadata: {labels: {app: zk}}}}}\n"
                        + pod.formatted(0)
                        + pod.formatted(1)
                        + pod.formatted(2);
        Run init = Run.of("init", NODES, file("pods.yaml", pods));

        assertThat(init.out())
                .contains("ZooKeeper", "\nkind: DataPlacementPolicy\n", "app: zk")
                .doesNotContain("chosen.holdfast.dev");
    }

    @Test
    void unknownWorkloadGetsASkeleton() throws IOException {
        String cluster = FIELD + "general/spread.yaml";
        Run init = Run.of("init", NODES, cluster);
        String completed = file("policy.yaml", init.out().replaceAll("(?m)^#", ""));

        assertThat(init.out().lines()).allMatch(line -> line.startsWith("#"));
        assertThat(init.out())
                .contains("kubectl annotate -n db statefulset/store holdfast.dev/data=VALUE");
        assertThat(init.err()).contains("skeleton in comments: db/store", "only comments");
        assertThat(
                        Run.of(
                                        "lint",
                                        "--fail-on",
                                        "warning",
                                        "--policy",
                                        completed,
                                        NODES,
                                        cluster)
                                .out())
                .isEqualTo("1 policy, 0 errors, 0 warnings\n");
    }

    @Test
    void annotatedWorkloadGetsAPolicy() {
        Run init = Run.of("init", NODES, FIELD + "general/majority.yaml");

        assertThat(init.out()).contains("\nkind: DataPlacementPolicy\n", "factor: 3");
        assertThat(init.err()).isEmpty();
    }

    @Test
    void podsWithoutLabelsGetNoPolicyThatCouldBeApplied() throws IOException {
        String annotated =
                read("general/no-labels.yaml")
                        .replace(
                                "kind: Pod, metadata: {",
                                "kind: Pod, metadata: {annotations: {holdfast.dev/data: majority}, ");
        Run init = Run.of("init", NODES, file("pods.yaml", annotated));

        assertThat(init.out().lines()).allMatch(line -> line.startsWith("#") || line.equals("---"));
        assertThat(words(init)).contains("The pods lack a label that tells them apart");
        assertThat(init.err()).contains("their policies are in comments: db/one, db/two");
    }

    @Test
    void goalThatNoPlacementHoldsStaysInThePolicy() throws IOException {
        String twoZones =
                file("nodes.yaml", read("general/nodes.yaml").replace("zone: c", "zone: b"));
        String cluster = FIELD + "general/majority.yaml";
        Run init = Run.of("init", twoZones, cluster);
        String policy = file("policy.yaml", init.out());

        assertThat(init.out()).contains("{lose: {zone: 1}, mayFail: true}");
        assertThat(Run.of("survive", twoZones, cluster, "--policy", policy).out()).contains("NO");
    }

    @Test
    void withoutZonesNoGoalNamesOne() throws IOException {
        String nodes =
                read("general/nodes.yaml").replaceAll(", topology.kubernetes.io/zone: .", "");
        Run init = Run.of("init", file("nodes.yaml", nodes), FIELD + "general/majority.yaml");

        assertThat(init.out()).contains("survive: [{lose: {node: 1}}]");
    }

    @Test
    void warningThatOnlyTheClusterCanMendIsAComment() throws IOException {
        String nodes =
                read("general/nodes.yaml").replace("a2, topology.kubernetes.io/zone: a", "a2");
        Run init = Run.of("init", file("nodes.yaml", nodes), FIELD + "general/majority.yaml");

        assertThat(words(init)).contains("lint warns (HF7006)", "label them");
    }

    @Test
    void anyMembersMayBeTheMastersOfARedisCluster() {
        assertThat(Run.of("init", FIELD + "operators/redis-3+3.yaml").out())
                .contains("name: masters", "by: Any, factor: 3", "as: WorstCase")
                .doesNotContain("redis-role:");
    }

    @Test
    void aPolicyOnRookNeedsNoWordAboutItsVolumes() {
        Run init = Run.of("init", FIELD + "incidents/postgres-on-rook-volumes/cluster.yaml");

        assertThat(words(init))
                .contains("name: postgres-main")
                .doesNotContain("copies: 0", "Nothing says where the volumes");
    }

    @Test
    void aLabelCannotEndItsScalar() throws IOException {
        String hostile =
                read("general/spread.yaml")
                        .replace(
                                "{app: store}", "{app: \"x\\\"\\nkind: Secret\\u2028kind: Role\"}");
        Run init = Run.of("init", NODES, file("pods.yaml", hostile));

        assertThat(init.out()).contains("kind: Secret");
        assertThat(init.out().split("\\R")).allMatch(line -> line.startsWith("#"));
    }

    private static String words(Run run) {
        return run.out().replaceAll("\n#+ ", " ");
    }

    private static String read(String name) throws IOException {
        return Files.readString(Path.of(FIELD + name));
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }
}
