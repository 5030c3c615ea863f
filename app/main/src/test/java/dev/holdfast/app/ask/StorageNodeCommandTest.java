package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code drain-check --storage-node} where only the node affinity of the volumes is known. */
final class StorageNodeCommandTest {
    private static final String PROFILE =
            """
            name: mirror
            drivers: [mirror.example]
            join: {by: VolumeHandle}
            copies:
              resource: {group: mirror.example, version: v1, plural: copies, kind: Copy, namespaced: false}
              key: spec.volume
              node: spec.node
              states: [{state: Current, when: [{path: status.state, in: [current]}]}]
              usable: One
            pods: {namespace: mirror, prefix: server-}
            """;

    private static final String POLICY =
            """
            {apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: db, namespace: db},
             spec: {enforcement: Enforce, selector: {matchLabels: {app: db}}, roles: [{name: db, replication: {factor: 3}}]}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: dns, namespace: kube-system}, spec: {nodeName: a}}
            """;

    /** A node, and a member there whose volume only that node can attach. */
    private static final String MEMBER =
            """
            ---
            {apiVersion: v1, kind: Node,
             metadata: {name: NODE, labels: {kubernetes.io/hostname: NODE, topology.kubernetes.io/zone: NODE}},
             status: {conditions: [{type: Ready, status: "True"}]}}
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: db-NODE, namespace: db, labels: {app: db}},
             spec: {nodeName: NODE, volumes: [{name: data, persistentVolumeClaim: {claimName: data-NODE}}]},
             status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
            ---
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-NODE, namespace: db},
             spec: {volumeName: pv-NODE}, status: {phase: Bound}}
            ---
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-NODE},
             spec: {csi: {driver: DRIVER, volumeHandle: NODE}, claimRef: {name: data-NODE, namespace: db},
               nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
                 {key: kubernetes.io/hostname, operator: In, values: [NODE]}]}]}}}}
            """;

    @TempDir private Path files;

    private Run ask(String pod, String driver) throws IOException {
        StringBuilder dump = new StringBuilder("---\n").append(POLICY);
        for (String node : new String[] {"a", "b", "c"}) {
            dump.append(MEMBER.replace("NODE", node).replace("DRIVER", driver));
        }
        Path state = Files.writeString(files.resolve("cluster.yaml"), dump);
        Path profile = Files.writeString(files.resolve("mirror.yaml"), PROFILE);
        return Run.of(
                "drain-check", pod, "--storage-node=a", "--state=" + state, "--profile=" + profile);
    }

    @Test
    void theAnswerIsUnknownWhileTheStorageSystemDoesNotSayWhereItsCopiesAre() throws IOException {
        Run run = ask("mirror/server-a", "mirror.example");

        assertThat(run.out())
                .containsIgnoringWhitespaces("does not say where the copies of db/db-a are");
        assertThat(run.exitCode()).isEqualTo(2);
    }

    @Test
    void aPodThatNoProfileNamesMayBeOfAnySystemThatKeepsCopies() throws IOException {
        assertThat(ask("storage/agent", "mirror.example").exitCode()).isEqualTo(2);
    }

    @Test
    void localVolumesOfAnotherDriverDoNotNeedThePod() throws IOException {
        assertThat(ask("mirror/server-a", "topolvm.io").exitCode()).isZero();
        assertThat(ask("storage/agent", "disks.example").exitCode()).isZero();
    }
}
