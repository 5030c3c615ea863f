package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which pods without a policy hold up the drain of their node. */
final class UnknownDataTest {
    private static final String STATE =
            """
            apiVersion: v1
            kind: List
            items:
            - {apiVersion: v1, kind: Node, metadata: {name: a1}, status: {conditions: [{type: Ready, status: "True"}]}}
            - {apiVersion: v1, kind: Node, metadata: {name: b1}, status: {conditions: [{type: Ready, status: "True"}]}}
            - apiVersion: v1
              kind: Pod
              metadata:
                name: some-0
                namespace: kube-system
                ownerReferences: [{kind: OWNER, name: some}]
              spec:
                nodeName: a1
                containers: [{name: c, volumeMounts: [{name: data}, {name: time, readOnly: true}]}]
                volumes: [{name: VOLUME}]
              status: {phase: Running, conditions: [{type: Ready, status: "READY"}]}
            """;

    @Test
    void aStatefulSetOnAHostPathIsNamedWhenItsPodsAreGone(@TempDir Path folder) throws IOException {
        assertNamed(
                folder, "{template: {spec: {volumes: [{name: data, hostPath: {path: /data}}]}}}");
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aStatefulSetOfTwoBillionMissingPodsIsAnswered(@TempDir Path folder) throws IOException {
        assertNamed(
                folder, "{replicas: 2000000000, volumeClaimTemplates: [{metadata: {name: data}}]}");
    }

    private static void assertNamed(Path folder, String statefulSetSpec) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("state.yaml"),
"""
kind: List
items:
- {apiVersion: v1, kind: Node, metadata: {name: a1}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: some, namespace: db}
  spec: %s
"""
                                .formatted(statefulSetSpec));

        assertThat(Run.of("survive", file.toString()).out()).contains("db/some");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ReplicaSet, controller: true  | data, persistentVolumeClaim: {claimName: c} | True  | 2
                    Nobody                        | data, persistentVolumeClaim: {claimName: c} | True  | 2
                    StatefulSet, controller: true | data, hostPath: {path: /data}               | True  | 1
                    StatefulSet, controller: true | time, hostPath: {path: /etc/localtime}      | True  | 2
                    StatefulSet, controller: true | data, hostPath: {path: /dev/nvme1n1}        | True  | 1
                    ReplicaSet, controller: true  | data, hostPath: {path: /srv/mysql}          | True  | 1
                    ReplicaSet, controller: true  | data, hostPath: {path: /srv/mysql}          | False | 1
                    Nobody                        | data, hostPath: {path: /srv/mysql}          | True  | 1
                    Node, controller: true        | data, hostPath: {path: /srv/audit}          | True  | 0
                    ReplicaSet, controller: true  | data, hostPath: {path: /var/log}            | True  | 0
                    ReplicaSet, controller: true  | data, ephemeral: {volumeClaimTemplate: {}}  | True  | 0
                    """)
    void onlyTheNodeOfThePodIsInDoubt(
            String owner, String volume, String ready, int exitCode, @TempDir Path folder)
            throws IOException {
        Path file = folder.resolve("state.yaml");
        Files.writeString(
                file,
                STATE.replace("OWNER", owner).replace("VOLUME", volume).replace("READY", ready));

        Run there = Run.of("drain-check", "a1", "--state", file.toString());

        assertThat(there.exitCode()).as(there.out() + there.err()).isEqualTo(exitCode);
        assertThat(Run.of("drain-check", "b1", "--state", file.toString()).exitCode()).isZero();
    }
}
