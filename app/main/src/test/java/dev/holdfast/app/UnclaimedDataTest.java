package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Data on a replaced node that no PVC stands for. Each answer must hold on Holdfast's dump, too.
 */
final class UnclaimedDataTest {
    @TempDir private Path folder;
    private final List<String> objects = new ArrayList<>();
    private String specOfN1 = "";
    private String nodesCreated = "2026-03-01T00:00:00Z";
    private String path = "/srv/files";

    private void pod(
            String owner, String node, String phase, String created, String metadata, String spec) {
        objects.add(
                """
                {apiVersion: v1, kind: Pod, metadata: {name: files-x, namespace: shop, creationTimestamp: '2026-09-01T%sZ', \
                ownerReferences: [{kind: %s, name: files-29800000, controller: true}], %s}, \
                spec: {nodeName: %s, containers: [{name: app, image: files}], volumes: [{name: d, hostPath: {path: %s}}], %s}, \
                status: {phase: %s}}\
                """
                        .formatted(created, owner, metadata, node, path, spec, phase));
    }

    private Path write() throws IOException {
        List<String> all = new ArrayList<>(objects);
        for (String node : List.of("n1", "n2")) {
            all.add(
                    """
                    {apiVersion: v1, kind: Node, metadata: {name: %1$s, creationTimestamp: '%3$s', \
                    labels: {kubernetes.io/hostname: %1$s}}, spec: {%2$s}, status: {conditions: [{type: Ready, status: 'True'}]}}\
                    """
                            .formatted(node, node.equals("n1") ? specOfN1 : "", nodesCreated));
        }
        all.add("{apiVersion: v1, kind: Pod, metadata: {name: dns, namespace: kube-system}}");
        return Files.writeString(
                folder.resolve("state.yaml"), "kind: List\nitems:\n- " + String.join("\n- ", all));
    }

    private String replace(int exitCode) throws IOException {
        Path state = write();
        Path dump =
                Files.writeString(
                        folder.resolve("dump.json"), Run.of("dump", "--state=" + state).out());
        Run run = Run.of("drain-check", "n1", "--replace", "--state=" + state);
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
        Run again = Run.of("drain-check", "n1", "--replace", "--state=" + dump);
        assertThat(again.exitCode()).as(again.out() + again.err()).isEqualTo(exitCode);
        return run.out().replaceAll("\\s+", " ");
    }

    private void assertAcceptedBy(String name) throws IOException {
        Run run =
                Run.of(
                        "drain",
                        "n1",
                        "--replace",
                        "--dry-run",
                        "--force",
                        "--accept-data-loss",
                        name,
                        "--state=" + write(),
                        "--",
                        "true");
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        assertThat(run.err()).doesNotContain("accepts nothing");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Widget          | Running   | ''                                         | 2
                    Widget          | Running   | 'annotations: {holdfast.dev/data: none}'   | 0
                    Job             | Running   | ''                                         | 2
                    Job             | Succeeded | ''                                         | 2
                    Job             | Succeeded | 'annotations: {holdfast.dev/data: none}'   | 0
                    Job             | Succeeded | 'annotations: {holdfast.dev/stored: outside}' | 0
                    ReplicaSet      | Failed    | ''                                         | 2
                    DaemonSet       | Running   | ''                                         | 2
                    DaemonSet       | Running   | 'annotations: {holdfast.dev/data: none}'   | 0
                    Node            | Running   | ''                                         | 0
                    InstanceManager | Running   | ''                                         | 0
                    Job             | Succeeded | 'labels: {app: rook-ceph-osd-prepare}'     | 0
                    Job             | Succeeded | 'labels: {recurring-job.longhorn.io: x}'   | 0
                    """)
    void aHostPathCountsUnlessItsPodIsExempt(
            String owner, String phase, String metadata, int exitCode) throws IOException {
        pod(owner, "n1", phase, "00:00:00", metadata, "");

        replace(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"/", "/dev/sdb", "/var/log/backup"})
    void theSystemsPathsOfAJobDoNotCount(String system) throws IOException {
        path = system;
        pod("Job", "n1", "Succeeded", "00:00:00", "", "");

        replace(0);
    }

    @Test
    void oneNameAcceptsTheLossForAllRunsOfACronJob() throws IOException {
        pod("Job", "n1", "Succeeded", "00:00:00", "", "");

        assertThat(replace(2)).contains("--accept-data-loss shop/files ");
        assertAcceptedBy("shop/files");
    }

    /** Adds a Deployment, and its pod on n2. */
    private void deployment(String created, String podCreated, String spec) {
        objects.add(
                """
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: files, namespace: shop, creationTimestamp: '%sZ'}, \
                spec: {selector: {matchLabels: {app: files}}, template: {metadata: {labels: {app: files}}, \
                spec: {containers: [{name: app, image: files}], volumes: [{name: d, hostPath: {path: %s}}], %s}}}}\
                """
                        .formatted(created, path, spec));
        pod(
                "ReplicaSet",
                "n2",
                "Running",
                podCreated,
                "labels: {app: files, pod-template-hash: '29800000'}",
                spec);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    2026-08-01T00:00:00 | ''                                           | 2
                    2026-09-01T11:50:00 | ''                                           | 2
                    2026-09-01T11:54:58 | ''                                           | 0
                    2026-08-01T00:00:00 | 'nodeSelector: {kubernetes.io/hostname: n2}' | 0
                    """)
    void aPodThatIsYoungerThanItsWorkloadMayHaveLeftItsData(
            String created, String spec, int exitCode) throws IOException {
        deployment(created, "11:55:00", spec);

        replace(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"Widget, 2", "Job, 0", "DaemonSet, 0"})
    void aPodOfAnUnreadWorkloadHadAPredecessorUnlessItsKindHasNone(String owner, int exitCode)
            throws IOException {
        pod(owner, "n2", "Running", "11:55:00", "", "");

        replace(exitCode);
    }

    @Test
    void aNodeThatIsYoungerThanThePodHasNothingOfIt() throws IOException {
        nodesCreated = "2026-09-01T11:58:00Z";
        deployment("2026-08-01T00:00:00", "11:55:00", "");

        replace(0);
    }

    @ParameterizedTest
    @CsvSource({"node-role.kubernetes.io/control-plane, 0", "example.com/retired, 2"})
    void onlyTheTaintOfARoleShowsThatAPodNeverRanThere(String taint, int exitCode)
            throws IOException {
        specOfN1 = "taints: [{key: " + taint + ", effect: NoSchedule}]";
        deployment("2026-08-01T00:00:00", "11:55:00", "");

        replace(exitCode);
    }

    @Test
    void trustClearsWhatWasLeftButNoDirectoryInUse() throws IOException {
        deployment("2026-08-01T00:00:00", "11:55:00", "");
        String state = "--state=" + write();

        assertThat(replace(2))
                .contains("may still be on n1", "--trust shop/files")
                .doesNotContain("--accept-data-loss");
        assertThat(Run.of("drain-check", "n1", "--replace", "--trust=shop/files", state).exitCode())
                .isZero();
        assertThat(Run.of("drain-check", "n2", "--replace", "--trust=shop/files", state).exitCode())
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    disk | ''                                                           | 0
                    disk | 'pv.kubernetes.io/provisioned-by: local-volume-provisioner-n1' | 0
                    disk | 'pv.kubernetes.io/provisioned-by: rancher.io/local-path'     | 2
                    disk | 'pv.kubernetes.io/bound-by-controller: "yes"'                | 2
                    pvc-0b1e6f0a-3c52-4a55-9d1e-2f6c7a8b9c0d | ''                       | 2
                    """)
    void anAvailableVolumeIsEmptyOnlyIfItNeverHadAClaim(
            String name, String annotations, int exitCode) throws IOException {
        objects.add(
                """
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: %s, annotations: {%s}}, spec: {local: {path: /d}, \
                nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n1]}]}]}}}, \
                status: {phase: Available}}\
                """
                        .formatted(name, annotations));

        replace(exitCode);
    }
}
