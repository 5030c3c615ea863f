package dev.holdfast.app.ask;

import static dev.holdfast.app.ask.PlannedCluster.said;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a plan expects of new volumes, and of the other objects of a chart. */
final class PlanStorageTest {
    private static final String NOTES =
            """
            {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: notes}, spec: {template: {spec: {containers: [{name: main, image: notes}]}},
             volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: new, resources: {requests: {storage: 10Gi}}}}]}}
            """;
    private final PlannedCluster cluster;

    PlanStorageTest(@TempDir Path folder) {
        this.cluster = new PlannedCluster(folder).nodes("a1", "a2", "b1", "b2", "c1", "c2");
    }

    private PlannedCluster withClass(String driver, String parameters) {
        return cluster.add(
                "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: new}, volumeBindingMode: WaitForFirstConsumer, provisioner: %s, parameters: {%s}}"
                        .formatted(driver, parameters));
    }

    private void addDisks(Map<String, Integer> gibibytes) {
        for (String node : List.of("a1", "a2", "b1", "b2", "c1", "c2")) {
            cluster.add(
                    "{apiVersion: longhorn.io/v1beta2, kind: Node, metadata: {name: %s, namespace: longhorn-system}, status: {diskStatus: {d: {diskUUID: d, conditions: [{type: Ready, status: 'True'}], storageMaximum: %d, storageScheduled: 0}}}}"
                            .formatted(node, (long) gibibytes.getOrDefault(node, 1) << 30));
        }
        cluster.add(
                "{apiVersion: longhorn.io/v1beta2, kind: Setting, metadata: {name: default-replica-count, namespace: longhorn-system}, value: '{\"v1\":\"2\"}'}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    driver.longhorn.io | numberOfReplicas: 2 | yes | yes
                    driver.longhorn.io | numberOfReplicas: 1 | NO | NO
                    driver.longhorn.io | dataLocality: strict-local, numberOfReplicas: 1 | NO | NO
                    driver.longhorn.io | diskSelector: ssd | ? | ?
                    linstor.csi.linbit.com | placementCount: 2 | ? | yes
                    linstor.csi.linbit.com | placementCount: 2, replicasOnDifferent: topology.kubernetes.io/zone | yes | yes
                    linstor.csi.linbit.com | placementCount: 2, replicasOnSame: topology.kubernetes.io/zone | NO | yes
                    io.openebs.csi-mayastor | repl: 2 | ? | yes
                    pxd.portworx.com | repl: 3 | yes | yes
                    kubernetes.io/aws-ebs | type: gp2 | NO | yes
                    disks.example.com | type: any | ? | ?
                    rancher.io/local-path | type: any | NO | NO
                    nfs.csi.k8s.io | server: nas | ? | ?
                    """)
    void aGoalHoldsOnlyIfItDoesForEveryPlaceOfTheCopies(
            String driver, String parameters, String zone, String node) {
        assertThat(said(withClass(driver, parameters).applyToDump(NOTES)))
                .contains(
                        "any 1 zone, after failover - " + zone,
                        "any 1 node, after failover - " + node);
    }

    @Test
    void longhornPutsCopiesOnlyOnDisksWithRoom() {
        addDisks(Map.of("a1", 50, "a2", 50));

        assertThat(said(withClass("driver.longhorn.io", "").applyToDump(NOTES)))
                .contains("any 1 zone, after failover - NO", "any 1 node, after failover - yes")
                .doesNotContain("default of");
    }

    @Test
    void aVolumeThatFitsNoDiskKeepsItsPodFromStarting() {
        addDisks(Map.of());

        assertThat(withClass("driver.longhorn.io", "").apply(NOTES).out())
                .startsWith("Do all pods get a node? No.")
                .containsIgnoringWhitespaces("no node has a schedulable disk with free space");
    }

    @Test
    void unknownDataDoesNotHideThatThePodsStart() {
        Run run = withClass("nfs.csi.k8s.io", "").apply(NOTES);

        assertThat(run.out().lines())
                .startsWith("Do all pods get a node? Yes.", "Does the data survive?  Unknown.");
        assertThat(run.exitCode()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ReplicationSource | restic: {storageClassName: new} | 0 | Of no concern: 1
                    ReplicationDestination | restic: {storageClassName: new} | 0 | Of no concern: 1
                    ScheduledBackup | cluster: {name: pg} | 0 | Of no concern: 1
                    RabbitmqCluster | replicas: 3 | 2 | Not planned: RabbitmqCluster
                    Vault      | resources: {requests: {memory: 64Gi}} | 1 | no node has the memory
                    KafkaTopic | replicas: 3 | 0 | Of no concern: 1
                    """)
    void aCustomResourceCountsByThePodsThatItMakes(
            String kind, String spec, String exit, String text) {
        assertThat(
                        said(
                                withClass("driver.longhorn.io", "")
                                        .apply(
                                                NOTES,
                                                "{apiVersion: example.com/v1, kind: %s, metadata: {name: x}, spec: {%s}}"
                                                        .formatted(kind, spec))))
                .startsWith(exit)
                .contains(text);
    }

    @Test
    void aWorkloadThatKeepsNoDataIsOnlyPlaced() {
        assertThat(
                        said(
                                withClass("rancher.io/local-path", "")
                                        .apply(
                                                NOTES.replace(
                                                        "name: notes",
                                                        "name: notes, annotations: {holdfast.dev/data: none}"))))
                .startsWith("0 Yes: every pod has a node");
    }

    @Test
    void aNewDatabaseOfAProtectedNamespaceGetsAnEnforcedPolicy() {
        String three =
                NOTES.replace(
                        "notes}, spec: {template: {",
                        "notes, annotations: {holdfast.dev/data: majority}}, spec: {replicas: 3, template: {metadata: {labels: {app: notes}}, ");
        assertThat(said(withClass("rancher.io/local-path", "").apply(three)))
                .startsWith("2 Probably");

        cluster.add(
                "{apiVersion: v1, kind: Namespace, metadata: {name: db, labels: {holdfast.dev/protect: Enforce}}}");

        assertThat(said(cluster.apply(three))).startsWith("0 Yes");
    }

    @Test
    void aChartWithManyPodsAndLongNamesFitsOnAScreen() {
        Run run =
                withClass("driver.longhorn.io", "")
                        .add("{apiVersion: v1, kind: Namespace, metadata: {name: db}}")
                        .apply(
                                NOTES,
                                "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a-release-name-and-a-long-component}, spec: {replicas: 30, template: {spec: {containers: [{name: web, image: web}]}}}}");

        assertThat(run.out().lines())
                .hasSizeLessThanOrEqualTo(25)
                .allMatch(line -> line.length() <= 80)
                .anyMatch(line -> line.endsWith("30 new"));
    }

    @Test
    void aResourceOfADeviceClassIsNotCheckedAgainstTheNodes() {
        String gpu =
                "{apiVersion: v1, kind: Pod, metadata: {name: infer}, spec: {containers: [{name: main, resources: {limits: {example.com/gpu: 1}}}]}}";
        assertThat(said(cluster.apply(gpu)))
                .startsWith("1 No")
                .contains("install what provides example.com/gpu")
                .doesNotContain("larger");

        cluster.add(
                "{apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: gpu}, spec: {extendedResourceName: example.com/gpu}}");

        assertThat(said(cluster.applyToDump(gpu)))
                .startsWith("2 Unknown: not checked: which nodes have a free device");
    }

    @ParameterizedTest
    @CsvSource({
        "dataEngine: v2, No",
        "'dataLocality: strict-local, numberOfReplicas: 1', Unknown",
        "dataEngine: v1, Yes"
    })
    void aPodStartsOnlyIfLonghornHasADiskOfItsKind(String parameter, String answer) {
        addDisks(Map.of("a1", 50, "b1", 50));

        assertThat(withClass("driver.longhorn.io", parameter).apply(NOTES).out())
                .startsWith("Do all pods get a node? " + answer);
    }

    @Test
    void aTolerationThatTheManifestLacksIsNotTakenForGranted() {
        cluster.node("t1", "pool: t", "taints: [{key: team, effect: NoSchedule}]")
                .add(
                        "{apiVersion: v1, kind: Pod, metadata: {name: web-h-x, namespace: db, labels: {pod-template-hash: h}, ownerReferences: [{kind: ReplicaSet, name: web-h, controller: true}]}, spec: {nodeName: t1, tolerations: [{key: team, operator: Exists}], containers: [{name: web, image: web}]}}");

        assertThat(
                        said(
                                cluster.apply(
                                        "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2, template: {spec: {containers: [{name: web, image: web}]}}}}")))
                .startsWith("2 Unknown:")
                .contains("not checked: whether admission adds a toleration for team");
    }
}
