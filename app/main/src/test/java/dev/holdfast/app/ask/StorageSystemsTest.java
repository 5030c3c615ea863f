package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What storage systems say besides their copies. The expected answers are model-labelled. */
final class StorageSystemsTest {
    @TempDir private Path folder;

    private static String answer(String source, String request, String body) {
        return "{apiVersion: holdfast.dev/v1alpha1, kind: StorageAnswer, source: %s, request: %s, answer: %s}"
                .formatted(source, request, body);
    }

    /**
     * One member on a1 with copies on a1 and b1.
     *
     * @param nodes names, each with a status and more fields after colons where it is not OK
     */
    private StorageDump portworx(String nodes) {
        List<String> listed = new ArrayList<>();
        for (String node : nodes.split(" ", -1)) {
            String[] parts = node.split(":", -1);
            listed.add(
                    "{id: %s, scheduler_node_name: %1$s, status: STATUS_%s%s}"
                            .formatted(
                                    parts[0],
                                    parts.length > 1 ? parts[1] : "OK",
                                    switch (parts.length > 2 ? parts[2] : "") {
                                        case "nopools" -> "";
                                        case "novote" -> ", non_quorum_member: true";
                                        default -> ", pools: [{ID: 0}]";
                                    }));
        }
        return new StorageDump(folder, "csi: {driver: pxd.portworx.com, volumeHandle: v}", "a1")
                .add(answer("portworx", "nodes", "{nodes: " + listed + "}"))
                .add(
                        answer(
                                "portworx",
                                "volumes",
                                "{volumes: [{volume: {id: v, status: VOLUME_STATUS_UP, spec: {ha_level: '2'}, replica_sets: [{nodes: [a1, b1]}], runtime_state: [{runtime_state: {ReplicaSetCurrMid: 'a1,b1'}}]}}]}"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "a1 b1 c1 | hold hold",
                "a1 b1:STORAGE_REBALANCE c1 | hold hold",
                "a1 a2 b1 | fail hold",
                "a1 b1 | fail fail",
                "a1 a2 b1 c1 | fail hold",
                "a1 b1 c1:OFFLINE | fail fail",
                "a1 b1 c1:MAINTENANCE | unknown unknown",
                "a1 b1 outside | unknown hold",
                "a1 b1 outside:OFFLINE | fail fail",
                "a1 b1 c1 c2:DECOMMISSION | hold hold",
                "a1 a2 b1 c1:OK:nopools c2:OK:nopools | fail hold",
                "a1 b1 c1 a2:OFFLINE:novote | hold hold",
                "a1 b1 c1 a2:OFFLINE:nopools | unknown unknown"
            })
    void portworxServesOnlyWithAMajorityOfItsStorageNodes(String nodes, String answers)
            throws IOException {
        assertThat(portworx(nodes).survives()).isEqualTo(answers);
    }

    @Test
    void storageNodeWithoutAnyCopyStaysWhileTheQuorumNeedsIt() throws IOException {
        StorageDump tight = portworx("a1 b1 c1 c2:OFFLINE");

        Run refused = tight.run("drain-check", "c1");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.out())
                .containsIgnoringWhitespaces(
                        "without the vote of node c1 in the quorum of portworx");
        assertThat(tight.run("drain-check", "storage/agent", "--storage-node=c1").exitCode())
                .isEqualTo(1);
        assertThat(tight.run("drain-check", "b2").exitCode()).isZero();
        assertThat(portworx("a1 b1 c1").run("drain-check", "c1").exitCode()).isZero();
    }

    @Test
    void quorumIsKeptForVolumesThatNoPolicyCovers() throws IOException {
        StorageDump dump =
                portworx("a1 b1 c1 c2:OFFLINE")
                        .replace("matchLabels: {app: db}", "matchLabels: {app: other}")
                        .replace("kind: StatefulSet", "kind: Job");

        Run run = dump.run("drain-check", "c1");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).containsIgnoringWhitespaces("the quorum of portworx needs c1");
    }

    @Test
    void votersThatAreDrainedTogetherCountTogether() throws IOException {
        StorageDump four = portworx("a1 b1 c1 c2");

        assertThat(four.run("plan", "--drain=c1").out()).doesNotContain("quorum of portworx");
        assertThat(four.run("plan", "--drain=c1", "--drain=c2").out())
                .containsIgnoringWhitespaces("in the quorum of portworx");
    }

    @Test
    void noThatComesFromTheQuorumNamesItsNodes() throws IOException {
        assertThat(portworx("a1 a2 b1").run("survive").out())
                .containsIgnoringWhitespaces("unless 2 of its 3 storage nodes run");
    }

    private StorageDump longhorn(String setting) {
        StorageDump dump =
                new StorageDump(folder, "csi: {driver: driver.longhorn.io, volumeHandle: v}", "a1");
        for (String node : List.of("a1", "b1", "c1")) {
            dump.add(
                    "{apiVersion: longhorn.io/v1beta2, kind: Replica, metadata: {name: r-%s, namespace: longhorn-system}, spec: {volumeName: v, nodeID: %1$s, active: true, healthyAt: t}}"
                            .formatted(node));
        }
        return setting.isEmpty()
                ? dump
                : dump.add(
                        "{apiVersion: longhorn.io/v1beta2, kind: Setting, metadata: {name: node-down-pod-deletion-policy, namespace: longhorn-system}, value: %s}"
                                .formatted(setting));
    }

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "do-nothing, true",
        "delete-deployment-pod, true",
        "delete-statefulset-pod, false",
        "delete-both-statefulset-and-deployment-pod, false"
    })
    void failoverOnLonghornIsManualUnlessItsSettingCoversTheOwner(String setting, boolean manual)
            throws IOException {
        StorageDump dump = longhorn(setting);

        assertThat(dump.survives()).isEqualTo("hold hold");
        assertThat(dump.run("survive").out().contains("node-down-pod-deletion-policy"))
                .isEqualTo(manual);
        assertThat(dump.run("survive", "-o", "json").out().contains("ManualFailover"))
                .isEqualTo(manual);
    }

    @Test
    void failoverOnOtherStorageIsManualToo() throws IOException {
        assertThat(portworx("a1 b1 c1").run("survive").out())
                .containsOnlyOnce("Failover does not come by itself")
                .contains("kubectl taint node NODE node.kubernetes.io/out-of-service")
                .doesNotContain("Longhorn");
    }

    @ParameterizedTest
    @CsvSource({"true, hold hold", "false, fail fail"})
    void mayastorReplicaThatIsOnlineButNotHealthyIsNoCopy(boolean healthy, String answers)
            throws IOException {
        StorageDump dump =
                new StorageDump(
                                folder,
                                "csi: {driver: io.openebs.csi-mayastor, volumeHandle: v}",
                                "a1")
                        .add(answer("mayastor", "nodes", "[]"))
                        .add(
                                answer(
                                        "mayastor",
                                        "volumes",
                                        "{entries: [{spec: {uuid: v, num_replicas: 2}, state: {replica_topology: {x: {node: a1, state: Online, healthy: true}, y: {node: b1, state: Online, healthy: %s}}}}]}"
                                                .formatted(healthy)));

        assertThat(dump.survives()).isEqualTo(answers);
    }
}
