package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The node of one member is dead, and is to be replaced. The other member is down, so its volume
 * counts as no copy. The right answers are model-labelled.
 */
final class UnstartedMembersTest {
    private static final String POLICY =
            """
            kind: List
            items:
            - {apiVersion: v1, kind: Pod, metadata: {name: dns, namespace: kube-system}}
            - {apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: db, namespace: db},
               spec: {enforcement: Enforce, selector: {matchLabels: {app: db}}, roles: [{name: db, replication: {factor: 2}}]}}
            """;

    /** Takes the ordinal, the status of the node's Ready condition, and the pod's status. */
    private static final String MEMBER =
            """
            - {apiVersion: v1, kind: Node, metadata: {name: n%1$d, labels: {kubernetes.io/hostname: n%1$d}},
               status: {conditions: [{type: Ready, status: '%2$s', lastTransitionTime: '2026-06-03T00:00:00Z'}]}}
            - {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-%1$d},
               spec: {local: {path: /d}, claimRef: {namespace: db, name: data-db-%1$d},
                 nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n%1$d]}]}]}}}}
            - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-%1$d, namespace: db}, spec: {volumeName: pv-%1$d}}
            - {apiVersion: v1, kind: Pod, status: {%3$s},
               metadata: {name: db-%1$d, namespace: db, labels: {app: db}, ownerReferences: [{kind: StatefulSet, name: db, controller: true}]},
               spec: {nodeName: n%1$d, volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-%1$d}}]}}
            """;

    /** The status of a pod that a kubelet took on the first of June. */
    private static String unready(String phase, int sinceDay) {
        return "phase: %s, startTime: '2026-06-01T00:00:00Z', conditions: [{type: Ready, status: 'False', reason: ContainersNotReady, lastTransitionTime: '2026-06-0%dT00:00:00Z'}]"
                .formatted(phase, sinceDay);
    }

    /**
     * @param unreadySinceDay 0 if the status does not tell
     */
    @ParameterizedTest
    @CsvSource({"Running, 2", "Pending, 2", "Running, 1", "Pending, 1", "Running, 0", "Pending, 0"})
    void aMemberThatIsDownIsNoCopyWhateverItsPast(
            String phase, int unreadySinceDay, @TempDir Path folder) throws IOException {
        String other = unreadySinceDay == 0 ? "phase: " + phase : unready(phase, unreadySinceDay);
        Path state =
                Files.writeString(
                        folder.resolve("state.yaml"),
                        POLICY
                                + MEMBER.formatted(0, "Unknown", unready("Running", 3))
                                + MEMBER.formatted(1, "True", other));

        Run run = Run.of("drain-check", "n0", "--replace", "--state=" + state);

        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(1);
        assertThat(run.out()).contains("HF4009", "--accept-data-loss db/db-0");
    }
}
