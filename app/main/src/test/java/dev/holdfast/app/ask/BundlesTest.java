package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The bundles of other tools are read as they are, and what they lack is unknown. */
final class BundlesTest {
    private static final String YES = "\"result\" : \"hold\"";
    private static final String NO = "\"result\" : \"fail\"";
    private static final String UNKNOWN = "\"result\" : \"unknown\"";
    private static final String BROKEN = "{\"apiVersion\": \"v1\", \"kind\": ";
    private static final String POLICY =
            """
            apiVersion: holdfast.dev/v1alpha1
            kind: DataPlacementPolicy
            metadata: {name: p, namespace: db}
            spec:
              selector: {matchLabels: {cnpg.io/cluster: main}}
              roles:
              - replication: {factor: 3}
                quorum: {read: 2, write: 2}
                survive: [{lose: {zone: 1}}]
            """;

    @TempDir private Path folder;

    private static Map<String, String> of(String maker) throws IOException {
        return switch (maker) {
            case "troubleshoot" -> MadeUpBundles.troubleshoot();
            case "rancher" -> MadeUpBundles.rancher();
            case "must-gather" -> MadeUpBundles.mustGather();
            case "velero" -> MadeUpBundles.velero();
            default -> MadeUpBundles.clusterInfo(MadeUpBundles::json);
        };
    }

    private String write(String name, Map<String, String> files) throws IOException {
        return MadeUpBundles.write(folder.resolve(name), files).toString();
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private Run survive(String state) throws IOException {
        return Run.of("survive", state, "--policy", file("policy.yaml", POLICY), "-o", "json");
    }

    private static void assertYes(Run run) {
        assertThat(run.out()).as(run.err()).contains(YES).doesNotContain(NO, UNKNOWN);
    }

    private static void assertUnknown(Run run, String cause) {
        assertThat(run.out()).as(run.err()).contains(UNKNOWN, cause).doesNotContain(YES, NO);
    }

    @ParameterizedTest(name = "{0} as {1}")
    @CsvSource({
        "troubleshoot,folder", "troubleshoot,b.tgz", "rancher,folder", "rancher,b.zip",
        "must-gather,folder", "must-gather,b.tar", "velero,folder", "velero,no-ending-tgz"
    })
    void bundleIsReadWithoutAWarning(String maker, String name) throws IOException {
        Run run = survive(write(name, of(maker)));

        assertYes(run);
        assertThat(run.err()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"troubleshoot", "rancher", "must-gather", "velero", "cluster-info"})
    void dumpOfABundleAnswersAsTheBundleDoes(String maker) throws IOException {
        String bundle = write("b.tgz", of(maker));

        String dump = file("dump.yaml", Run.of("dump", bundle).out());

        assertThat(survive(dump)).isEqualTo(survive(bundle));
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "troubleshoot,cluster-resources/pods/db.json",
        "troubleshoot,cluster-resources/pvs.json",
        "troubleshoot,cluster-resources/custom-resources/replicas.longhorn.io/longhorn-system.yaml",
        "troubleshoot,mine.yaml",
        "troubleshoot,logs/pods.yaml",
        "rancher,yamls/namespaced/db/v1/pods.yaml",
        "must-gather,image/namespaces/db/core/persistentvolumeclaims.yaml",
        "velero,resources/nodes/cluster/n4.json"
    })
    void unreadableFileThatTheAnswerMayNeedMakesItUnknown(String maker, String path)
            throws IOException {
        Map<String, String> files = of(maker);
        files.put(path, BROKEN);

        Run run = survive(write("b.tgz", files));

        assertUnknown(run, path + " cannot be read");
        assertThat(run.err()).contains(path, "the file is skipped");
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "troubleshoot,cluster-resources/events/db.json",
        "troubleshoot,cluster-resources/pods/shop.json",
        "troubleshoot,cluster-resources/statefulsets/db.json",
        "troubleshoot,cluster-resources/custom-resources/issuers.cert-manager.io/db.yaml",
        "troubleshoot,host-collectors/system/cpu.json",
        "rancher,yamls/namespaced/db/v1/services.yaml",
        "must-gather,image/namespaces/db/core/events.yaml",
        "velero,resources/secrets/namespaces/db/s.json"
    })
    void unreadableFileOfOtherThingsIsOnlyNamed(String maker, String path) throws IOException {
        Map<String, String> files = of(maker);
        files.put(path, BROKEN);

        Run run = survive(write("b.zip", files));

        assertYes(run);
        assertThat(run.err()).contains(path);
    }

    @Test
    void nodeIsNotDrainedWhileThePodsOfAnyNamespaceAreUnread() throws IOException {
        Map<String, String> files = of("troubleshoot");
        String policy = file("policy.yaml", POLICY);
        Run whole =
                Run.of("drain-check", "n2", "--state", write("whole", files), "--policy", policy);
        files.put("cluster-resources/pods/shop.json", "");

        Run run = Run.of("drain-check", "n2", "--state", write("b", files), "--policy", policy);

        assertThat(whole.exitCode()).as(whole.out()).isEqualTo(ExitCode.OK);
        assertThat(run.exitCode()).isEqualTo(ExitCode.CANNOT_TELL);
        assertThat(run.out()).contains("shop.json");
    }

    @Test
    void answerSaysFirstThatDatabasesMayBeMissing() throws IOException {
        Map<String, String> files = of("troubleshoot");
        files.put("cluster-resources/pods/shop.json", BROKEN);
        String bundle = write("b", files);

        assertThat(Run.of("survive", bundle).out())
                .startsWith("Databases may be missing from this result:")
                .contains("shop.json");
        assertThat(Run.of("survive", bundle, "-n", "db").out()).doesNotContain("shop.json");
    }

    @Test
    void folderOfResourcesCanBeNamedItself() throws IOException {
        assertYes(survive(write("b", of("troubleshoot")) + "/cluster-resources"));
    }

    @Test
    void halfAFileIsNotHalfApplied() throws IOException {
        Map<String, String> files = of("troubleshoot");
        files.compute(
                "cluster-resources/pods/db.json",
                (_, pods) ->
                        "{\"kind\":\"PodList\",\"apiVersion\":\"v1\",\"items\":"
                                + pods.substring(0, pods.length() / 2));

        Run run = survive(write("b", files));

        assertUnknown(run, "db.json cannot be read");
        assertThat(run.out()).contains("\"members\" : 0").doesNotContain("add member");
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(
            delimiter = '|',
            value = {
                "troubleshoot|cluster-resources/pods-errors.json|{\"db\": \"forbidden\"}",
                "troubleshoot|cluster-resources/pvs-errors.json|[\"timeout\"]",
                "troubleshoot|cluster-resources/custom-resources/custom-resources-errors.json|{\"replicas.longhorn.io\": \"x\"}",
                "rancher|bundleGenerationError.log|Failed to get /apis/longhorn.io/v1beta2/namespaces/longhorn-system/replicas: x"
            })
    void whatABundleCouldNotCollectIsUnknown(String maker, String path, String text)
            throws IOException {
        Map<String, String> files = of(maker);
        files.put(path, text);

        assertUnknown(survive(write("b.tar", files)), "could not be collected");
    }

    @Test
    void podOnARedactedNodeIsUnknown() throws IOException {
        Map<String, String> files = of("troubleshoot");
        files.compute(
                "cluster-resources/pods/db.json",
                (_, pods) -> pods.replace("\"n1\"", "\"***HIDDEN***\""));

        assertUnknown(survive(write("b", files)), "redacted");
    }

    @Test
    void clusterInfoHasNoVolumesAndOnlySomeNamespaces() throws IOException {
        Map<String, String> files = of("cluster-info");
        Map<String, String> yaml =
                MadeUpBundles.clusterInfo(
                        list -> MadeUpBundles.yaml(new TreeMap<Object, Object>((Map<?, ?>) list)));

        for (String dump :
                new String[] {
                    write("dump", files),
                    file("out.txt", String.join("", files.values())),
                    file("out.yaml", String.join("", yaml.values()).substring("---\n".length()))
                }) {
            Run run = survive(dump);

            assertThat(run.out())
                    .as(run.err())
                    .contains("\"members\" : 3", UNKNOWN)
                    .doesNotContain(YES, NO);
            assertThat(run.err()).isEmpty();
            assertThat(Run.of("survive", dump).out())
                    .contains("This covers only namespaces db, kube-system.");
            assertThat(Run.of("drain-check", "logged", "--state", dump).err())
                    .contains("there is no node");
        }
    }

    @Test
    void policyOfANamespaceThatWasNotCollectedIsUnknown() throws IOException {
        Map<String, String> files = of("rancher");
        files.keySet().removeIf(path -> path.contains("/db/"));
        String bundle = write("b", files);

        assertUnknown(survive(bundle), "namespace db is not in the dump");
        assertThat(Run.of("drain-check", "n1", "--state", bundle).exitCode())
                .isEqualTo(ExitCode.CANNOT_TELL);
    }

    @Test
    void backupOfANamespaceNeedsTheNodes() throws IOException {
        Map<String, String> files = of("velero");
        files.keySet().removeIf(path -> path.startsWith("resources/nodes/"));
        String backup = write("b.tgz", files);
        String nodes =
                file("nodes.json", Objects.requireNonNull(of("cluster-info").get("nodes.json")));

        assertThat(survive(backup).err()).contains("the backup has no nodes", "kubectl get nodes");
        assertYes(
                Run.of("survive", backup, nodes, "--policy", file("p.yaml", POLICY), "-o", "json"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"b.tar", "b.tgz", "b.zip"})
    void truncatedArchiveIsRefused(String name) throws IOException {
        Path archive = Path.of(write(name, of("troubleshoot")));
        byte[] bytes = Files.readAllBytes(archive);

        for (int length : new int[] {bytes.length / 2, bytes.length - 1024}) {
            Run run = survive(Files.write(archive, Arrays.copyOf(bytes, length)).toString());

            assertThat(run.exitCode()).as(run.out()).isEqualTo(ExitCode.DATA);
            assertThat(run.err()).contains(name);
        }
    }

    @Test
    void oddNamesInAnArchiveAreOnlyText() throws IOException {
        Map<String, String> files = of("troubleshoot");
        files.put("../logs/\u001b[2J.json", BROKEN);
        files.put("__MACOSX/cluster-resources/._nodes.json", "\0\5");

        Run run = survive(write("b.tar", files));

        assertYes(run);
        assertThat(run.err()).doesNotContain("\u001b", "MACOSX");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("b.tar", "policy.yaml");
    }

    @Test
    void folderOfPoliciesMustBeReadableWhole() throws IOException {
        String policies = write("policies", Map.of("good.yaml", POLICY, "bad.json", BROKEN));
        String state = write("b", of("troubleshoot"));

        assertThat(Run.of("survive", state, "--policy", policies).exitCode())
                .isEqualTo(ExitCode.DATA);
        assertThat(Run.of("lint", policies).exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(Run.of("lint", policies, state).exitCode()).isEqualTo(ExitCode.DATA);
    }
}
