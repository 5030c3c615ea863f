package dev.holdfast.app.ask;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * One member on a1 with a LINSTOR volume, in kube-system so that the dump counts as whole. The
 * letter of a node is its zone. LINSTOR has lost contact with c2, and the node c3 is not Ready.
 */
final class TieBreakerTest {
    private static final String STATE =
"""
kind: List
items:
%s
- apiVersion: v1
  kind: Pod
  metadata: {name: db-0, namespace: kube-system, labels: {app: db}}
  spec: {nodeName: a1, volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}
  status: {conditions: [{type: Ready, status: "True"}]}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: kube-system}, spec: {volumeName: pv}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv}, spec: {csi: {driver: linstor.csi.linbit.com, volumeHandle: pv}}}
- apiVersion: holdfast.dev/v1alpha1
  kind: DataPlacementPolicy
  metadata: {name: db, namespace: kube-system}
  spec:
    selector: {matchLabels: {app: db}}
    roles: [{replication: {factor: 1}, survive: [%s], volume: {%s}}]
""";
    private static final String NODE =
            "- {apiVersion: v1, kind: Node, metadata: {name: %s, labels: {topology.kubernetes.io/zone: %.1s}}, status: {conditions: [{type: Ready, status: \"%s\"}]}}";
    private static final String SATELLITE = "{name: %s, connection_status: %s}";
    private static final String RESOURCE =
            "{name: pv, node_name: %s, flags: [%s], volumes: [{state: {disk_state: %s}}]}";
    private static final String ANSWER =
            "{apiVersion: holdfast.dev/v1alpha1, kind: StorageAnswer, source: linstor, request: %s, answer: [%s]}";

    @TempDir private Path folder;

    @ParameterizedTest(name = "copies on {0}, no disk on {1}, {2}: {3}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a1 b1    | c1    | {lose: {zone: 1}}                 | hold
                    a1 b1    | a2    | {lose: {zone: 1}}                 | fail
                    a1 b1    | a2    | {lose: {node: 1}}                 | hold
                    a1 b1    | c3    | {lose: {node: 1}}                 | fail
                    a1 b1    | c2    | {lose: {node: 1}}                 | unknown
                    a1 b1    | a2 c1 | {lose: {zone: 1}}                 | unknown
                    a1 b1    | ''    | {lose: {zone: 1}}                 | hold
                    a1 b1    | a2    | '{lose: {zone: 1}, keep: [Data]}' | hold
                    a1 a2    | b1    | '{lose: {zone: 1}, keep: [Data]}' | fail
                    a1 a2 b1 | c1    | {lose: {zone: 1}}                 | fail
                    a1       | b1    | {lose: {node: 1}}                 | fail
                    """)
    void aTieBreakerHasAVoteAndNoData(String copies, String diskless, String goal, String result)
            throws IOException {
        write(copies, diskless, goal, "");
        assertSurvives(result);
    }

    private void assertSurvives(String result) {
        Run run = Run.of("survive", folder.toString(), "-o", "json");

        assertThat(JsonMapper.shared().readTree(run.out()).findValuesAsString("result"))
                .as(run.out() + run.err())
                .containsOnly(result);
    }

    @ParameterizedTest(name = "usable: {0}, copies on {1}, no disk on {2}, one {3}: {4}")
    @CsvSource({
        "All, a1 b1, c1, node, fail",
        "Any, a1 b1, a2, zone, hold",
        "Any, a1 a2, b1, zone, fail"
    })
    void aTieBreakerIsNoCopyWhereThePolicyCountsCopies(
            String usable, String copies, String diskless, String domain, String result)
            throws IOException {
        write(copies, diskless, "{lose: {" + domain + ": 1}}", "usable: " + usable);
        assertSurvives(result);
    }

    @Test
    void theNodeOfATieBreakerIsNeededWhileACopyIsDown() throws IOException {
        write("a1 b1", "c1", "{lose: {node: 1}}", "");
        assertThat(Run.of("drain-check", "c1", "--state", folder.toString()).exitCode()).isZero();

        write("a1 c3", "c1", "{lose: {node: 1}}", "");
        assertThat(Run.of("drain-check", "c1", "--state", folder.toString()).exitCode()).isOne();
    }

    private void write(String copies, String diskless, String goal, String volume)
            throws IOException {
        String all = "a1 a2 b1 c1 c2 c3";
        String nodes =
                names(all)
                        .map(name ->
                                NODE.formatted(name, name, name.equals("c3") ? "False" : "True"))
                        .collect(joining("\n"));
        Files.writeString(folder.resolve("state.yaml"), STATE.formatted(nodes, goal, volume));
        answer(
                "nodes",
                names(all)
                        .map(name ->
                                SATELLITE.formatted(
                                        name, name.equals("c2") ? "OFFLINE" : "ONLINE")));
        answer(
                "resources",
                Stream.concat(
                        names(copies).map(name -> RESOURCE.formatted(name, "", "UpToDate")),
                        names(diskless)
                                .map(name ->
                                        RESOURCE.formatted(name, "DRBD_DISKLESS", "Diskless"))));
    }

    private void answer(String request, Stream<String> items) throws IOException {
        Files.writeString(
                folder.resolve(request + ".yaml"),
                "---\n" + ANSWER.formatted(request, items.collect(joining(", "))));
    }

    private static Stream<String> names(String words) {
        return Stream.of(words.split(" ")).filter(word -> !word.isEmpty());
    }
}
