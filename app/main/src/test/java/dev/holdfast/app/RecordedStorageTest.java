package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.Dump;
import dev.holdfast.view.ClusterView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The states in {@code field/longhorn}, each with one thing changed. The right answers are
 * model-labelled.
 */
final class RecordedStorageTest {
    static final Path STATES = Path.of("src/test/resources/field/longhorn");

    @TempDir private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    a disk that works | disk-lost | 'False', reason: DiskFilesystemChanged | 'True' | drain-check n3 --replace | 0 | may be replaced
                    a disk that was swapped | detached | diskUUID: 025e | diskUUID: new | drain-check n3 --replace | 1 | HF4003
                    a deleted node | attached | (?m)^.*v1, kind: Node, metadata: .name: n2,.*$ | "" | drain-check n3 | 1 | two/two
                    no CSINodes | node-without-longhorn | (?m)^.*kind: CSINode.*$ | "" | drain-check n3 | 0 | may be drained
                    no node lists the driver | node-without-longhorn | name: driver.longhorn.io, nodeID | name: other, nodeID | drain-check n3 | 0 | may be drained
                    the driver is named | node-without-longhorn | ^ | # | why two/two-648bd9d976-g7gfq | 0 | does not have the CSI driver
                    all copies of an empty volume | never-attached | ^ | # | drain-check n2 n3 --replace | 0 | may be replaced
                    replicas that held data once | never-attached | lastHealthyAt: '' | lastHealthyAt: '2026-12-30T05:00:00Z' | why two/two-6f4c4fcdd9-2wstp | 0 | n2 Rebuilding
                    a cordon moves the last copy | block-for-eviction | ^ | # | drain-check n4 | 1 | kubectl cordon n4
                    no node takes the last copy | block-for-eviction | allowScheduling: true | allowScheduling: false | drain n4 --dry-run | 1 | cannot be drained
                    strict-local is never moved | strict-local | block-if-contains-last-replica | block-for-eviction | drain n1 --dry-run | 1 | dataLocality: strict-local causes
                    peers that are connected | made-linstor-standalone | false, message: StandAlone | true, message: Connected | drain-check a1 --replace | 0 | may be replaced
                    only the writer is cut off | made-linstor-standalone | a1: .connected: false | a1: {connected: true | why db/db-1 | 0 | a1 Current, b1 Unknown
                    no side is in use | made-linstor-standalone | in_use: true | in_use: false | why db/db-1 | 0 | a1 Unknown, b1 Unknown
                    the writer wrote alone, and is offline | made-linstor-standalone | a1, connection_status: ONLINE | a1, connection_status: OFFLINE | why db/db-1 | 0 | a1 Unknown, b1 Unknown
                    the writer died while connected | made-linstor-standalone | (?s)(a1, connection_status:) ONLINE(.*b1: .connected:) false, message: StandAlone(.*)StandAlone | $1 OFFLINE$2 true$3Connecting | why db/db-1 | 0 | a1 Unknown, b1 Current
                    the idle side is destroyed | made-linstor-standalone | ^ | # | drain-check b1 --replace | 1 | may have writes that no other copy has
                    satellites have other names | made-linstor-standalone | name: (..), ([cf][ol][na]) | name: $1.lan, $2 | drain-check a1 --replace | 2 | is Ready, although
                    two of three copies resync | made-linstor-client | (node_name: [bc]1, flags:).*?disk_state: [A-Za-z]+ | $1 [], volumes: [{state: {disk_state: SyncTarget(45%) | drain-check a1 | 1 | under a Ready pod
                    one node does not tell of its disks | disk-lost | (?m)^.*DiskFilesystemChanged.*$ | "" | drain-check n3 --replace | 2 | idle/idle
                    a node whose copy must move goes last | block-for-eviction | ^ | # | drain n1 n2 n4 --dry-run | 0 | n4 is drained once its cordon
                    healthy replicas | made-mayastor-without-healthy | state: Online | state: Online, healthy: true | why db/db-1 | 0 | a1 Current, b1 Current
                    a proxy volume | made-portworx-storage-down | ha_level: '3'}, replica_sets | proxy_spec: {endpoint: nfs}}, none | why db/db-1 | 0 | outside the cluster
                    the delay after a node was deleted | offline-rebuild-attached | ^ | # | drain n3 --dry-run | 1 | replica-replenishment-wait-interval
                    no copy from before the wipe | filled-from-wiped | (?m)^.*-r-164b78f0.*$ | "" | drain-check n3 --replace | 2 | delete no replica of PVC det/d1
                    no disk takes the copy that would follow | follow-three-members | storageReserved: [0-9]+ | storageReserved: 270553174016 | drain n1 --dry-run | 1 | add a node that can take the member and the copy
                    a zone's only node | follow-three-members | ^ | # | drain n2 --dry-run | 1 | without making a goal worse
                    the copy's target stays out of the wave | follow-three-members | ^ | # | drain n1 n4 --dry-run | 0 | in 2 waves
                    the only copy is on a silent node | follow-three-members | (kind: Node, metadata: .*name: n1[,}].*)spec: .., (status: .*)status: 'True', type: Ready | $1spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoExecute}]}, $2status: Unknown, type: Ready | survive -n db | 0 | bring node n1 back Node n1 does not answer. The data of db/db-0 is only there. Bring the node back if you can.
                    advice counts on the copy that follows | follow-one-zone | ^ | # | survive -n q2 | 0 | move db-0 from n4 to n2
                    a stopped replica on a lost disk | offline-rebuild-lost-disk | ^ | # | drain-check n2 --replace | 2 | delete the replica of PVC det/d1 on n1
                    """)
    void answer(
            String name,
            String state,
            String pattern,
            String instead,
            String command,
            int exit,
            String text)
            throws IOException {
        String recorded = Files.readString(STATES.resolve(state + ".yaml"));
        String changed = recorded.replaceAll(pattern, instead);
        assertThat(changed).isNotEqualTo(recorded);
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.add("--state=" + Files.writeString(folder.resolve("state.yaml"), changed));

        Run run = Run.of(words.toArray(String[]::new));

        assertThat(run.out().replaceAll("\\s+", " ")).as(run.err()).contains(text);
        assertThat(run.exitCode()).as(run.out()).isEqualTo(exit);
    }

    static List<Path> states() throws IOException {
        try (Stream<Path> files = Files.list(STATES)) {
            return files.filter(file -> !file.endsWith("cases.yaml")).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("states")
    void aDumpKeepsAllThatProfilesRead(Path state) throws IOException {
        Path dump =
                Files.writeString(
                        folder.resolve("dump.json"),
                        Run.of("dump", "-o", "json", state.toString()).out());

        assertThat(storage(dump)).isEqualTo(storage(state));
    }

    private static Set<Object> storage(Path file) throws IOException {
        ClusterView view = Dump.read(file).view();
        Set<Object> read = new HashSet<>(view.nodes());
        read.addAll(view.storageSystems());
        view.forEachVolume(read::add);
        return read;
    }
}
