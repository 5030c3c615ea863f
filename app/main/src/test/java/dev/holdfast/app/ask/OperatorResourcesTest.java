package dev.holdfast.app.ask;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.cluster.Dump;
import dev.holdfast.cluster.document.ObjectSink;
import dev.holdfast.cluster.storage.StorageProfiles;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.operations.state.OperatorResources;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.format.Preset;
import dev.holdfast.status.Survival;
import dev.holdfast.view.PolicyMembers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** What presets read of the resources of real operators. */
final class OperatorResourcesTest {
    private static final List<Preset> PRESETS = Presets.builtIn();

    record Example(
            String on,
            int volumes,
            Map<String, String> labels,
            Map<String, Object> resource,
            String role,
            String read,
            List<String> survives) {
        @Override
        public String toString() {
            return read;
        }
    }

    static List<Example> examples() throws IOException {
        try (InputStream in = OperatorResourcesTest.class.getResourceAsStream("/operators.yaml")) {
            return new YAMLMapper()
                    .readValue(requireNonNull(in), new TypeReference<List<Example>>() {});
        }
    }

    private static void feed(Example example, ObjectSink sink) {
        for (String node : List.of("a1", "a2", "b1", "b2", "c1", "c2")) {
            Map<String, String> labels =
                    Map.of(
                            "topology.kubernetes.io/zone",
                            node.substring(0, 1),
                            "kubernetes.io/hostname",
                            node);
            sink.accept(
                    object("v1", "Node", Map.of("name", node, "labels", labels), Map.of()), "", 0);
        }
        String[] on = example.on().split(" ", -1);
        for (int i = 0; i < on.length; i++) {
            String pod = "member-" + i;
            List<Map<String, Object>> volumes =
                    IntStream.range(0, example.volumes())
                            .mapToObj(volume -> "data" + volume + "-" + pod)
                            .map(claim ->
                                    Map.<String, Object>of(
                                            "name",
                                            claim,
                                            "persistentVolumeClaim",
                                            Map.of("claimName", claim)))
                            .toList();
            for (Map<String, Object> volume : volumes) {
                claim(String.valueOf(volume.get("name")), on[i], sink);
            }
            Map<String, Object> metadata =
                    Map.of("name", pod, "namespace", "db", "labels", example.labels());
            sink.accept(
                    object("v1", "Pod", metadata, Map.of("nodeName", on[i], "volumes", volumes)),
                    "",
                    0);
        }
        sink.accept(example.resource(), "", 0);
    }

    /** A claim, and its volume on this node. */
    private static void claim(String name, String node, ObjectSink sink) {
        Map<String, Object> term =
                Map.of(
                        "matchExpressions",
                        List.of(
                                Map.of(
                                        "key", "kubernetes.io/hostname",
                                        "operator", "In",
                                        "values", List.of(node))));
        sink.accept(
                object(
                        "v1",
                        "PersistentVolumeClaim",
                        Map.of("name", name, "namespace", "db"),
                        Map.of("volumeName", name)),
                "",
                0);
        sink.accept(
                object(
                        "v1",
                        "PersistentVolume",
                        Map.of("name", name),
                        Map.of(
                                "local",
                                Map.of("path", "/disk"),
                                "nodeAffinity",
                                Map.of("required", Map.of("nodeSelectorTerms", List.of(term))))),
                "",
                0);
    }

    private static Map<String, Object> object(
            String version, String kind, Map<String, ?> metadata, Map<String, ?> spec) {
        return Map.of(
                "apiVersion",
                version,
                "kind",
                kind,
                "metadata",
                metadata,
                "spec",
                spec,
                "status",
                Map.of(
                        "phase",
                        "Running",
                        "conditions",
                        List.of(Map.of("type", "Ready", "status", "True"))));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void theResourceOfADumpSaysHowItsDatabaseIsSetUp(Example example) {
        Dump read =
                Dump.of(
                        sink -> feed(example, sink),
                        StorageProfiles.builtIn(),
                        OperatorResources.types(PRESETS));
        assertThat(read.errors()).isEmpty();

        Databases databases = Databases.of(read.view(), PRESETS, OperatorResources.of(read));

        assertThat(databases.known()).hasSize(1);
        assertThat(databases.known().values().iterator().next().basis(example.role()).read())
                .isEqualTo(example.read());
        List<PolicyMembers> policies = new ArrayList<>();
        databases.view().forEachPolicy(policies::add);
        assertThat(Survival.of(databases.view(), policies.getFirst()))
                .filteredOn(role -> role.name().equals(example.role()))
                .flatExtracting(role -> role.goals())
                .extracting(goal -> goal.result().name())
                .isEqualTo(example.survives());
    }

    @Test
    void aPathThatIsNoneIsRefusedWithThePreset(@TempDir Path folder) throws IOException {
        Path preset =
                Files.writeString(
                        folder.resolve("own.yaml"),
                        """
                        name: own
                        database: Our own
                        each: [app]
                        resource: {group: acme.example, kind: Own, plural: owns, name: <app>}
                        roles:
                        - role: {replication: {factor: 3}}
                          read: [{assumed: 3 copies., from: [{path: "spec[", says: <value> copies}]}]
                        """);

        Run run =
                Run.of(
                        "survive",
                        "src/test/resources/two-pending/cluster",
                        "--preset",
                        preset.toString());

        assertThat(run.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(run.err()).contains("own.yaml: not a preset: \"spec[\" is no path");
    }
}
