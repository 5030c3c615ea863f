package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No answer counts on a volume that a pod cannot get. */
final class VolumeTroubleTest {
    private static final String EBS = "ebs.csi.aws.com";
    private static final String LONG_AGO = "'2026-03-02T09:00:00Z'";
    private static final String MOUNTS =
            "volumes: [{name: d, persistentVolumeClaim: {claimName: data}}], containers: [{name: c, image: 'wiki:1'}]";
    private static final String OF_DEPLOYMENT =
            "labels: {app: wiki, pod-template-hash: h}, ownerReferences: [{kind: ReplicaSet, name: wiki-h, controller: true}]";
    private static final String REFUSED =
            "conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: no node}]";

    @TempDir private Path folder;
    private final List<String> objects = new ArrayList<>();

    @BeforeEach
    void addNodes() {
        Stream.of("n1", "n2", "n3").forEach(name -> addNode(name, "True"));
        objects.add(object("v1", "Pod", "dns, namespace: kube-system", "spec: {nodeName: n1}"));
    }

    private static String object(String version, String kind, String metadata, String rest) {
        return "---\napiVersion: %s\nkind: %s\nmetadata: {name: %s}\n%s\n"
                .formatted(version, kind, metadata, rest);
    }

    private void addNode(String name, String ready) {
        objects.add(
                object(
                        "v1",
                        "Node",
                        "%1$s, labels: {kubernetes.io/hostname: %1$s, topology.kubernetes.io/zone: a}"
                                .formatted(name),
                        "status: {allocatable: {pods: 9}, conditions: [{type: Ready, status: '%s', lastHeartbeatTime: '2026-03-02T10:00:00Z'}]}"
                                .formatted(ready)));
    }

    private void addClass(String driver, String parameters) {
        objects.add(
                object(
                        "storage.k8s.io/v1",
                        "StorageClass",
                        "disk",
                        "provisioner: %s\nvolumeBindingMode: WaitForFirstConsumer\nparameters: {%s}"
                                .formatted(driver, parameters)));
    }

    private static String claim(String metadata, String spec, String phase) {
        return object(
                "v1",
                "PersistentVolumeClaim",
                metadata + ", namespace: db",
                "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}, %s}\nstatus: {phase: %s}"
                        .formatted(spec, phase));
    }

    private static String newClaim() {
        return claim("data", "storageClassName: disk", "Pending");
    }

    private void addVolume(String spec, String phase) {
        objects.add(
                object(
                        "v1",
                        "PersistentVolume",
                        "pv",
                        "spec: {accessModes: [ReadWriteOnce], %s}\nstatus: {phase: %s}"
                                .formatted(spec, phase)));
    }

    private void addBound(String claim, String driver) {
        objects.add(claim(claim, "volumeName: pv", "Bound"));
        addVolume("csi: {driver: %s, volumeHandle: pv}".formatted(driver), "Bound");
    }

    private void attachTo(String node) {
        objects.add(
                object(
                        "storage.k8s.io/v1",
                        "VolumeAttachment",
                        "a",
                        "spec: {nodeName: %s, source: {persistentVolumeName: pv}}\nstatus: {attached: true}"
                                .formatted(node)));
    }

    private void addPod(String metadata, String node, String status) {
        objects.add(
                object(
                        "v1",
                        "Pod",
                        "wiki-0, namespace: db, creationTimestamp: %s, %s"
                                .formatted(LONG_AGO, metadata),
                        "spec: {nodeName: '%s', %s}\nstatus: {%s}"
                                .formatted(node, MOUNTS, status)));
    }

    private static String deployment(String fields) {
        return object(
                "apps/v1",
                "Deployment",
                "wiki, namespace: db, annotations: {holdfast.dev/data: none}",
                "spec: {%stemplate: {metadata: {labels: {app: wiki}}, spec: {%s}}}"
                        .formatted(fields, MOUNTS));
    }

    private String ask(String... words) throws IOException {
        Path state = Files.writeString(folder.resolve("cluster.yaml"), String.join("", objects));
        Run run =
                Run.of(
                        Stream.concat(Stream.of(words), Stream.of("--state=" + state))
                                .toArray(String[]::new));
        return (run.fromVerdict() + run.err()).replaceAll("\\s+", " ");
    }

    private String plan(String manifest) throws IOException {
        return ask(
                "plan", "-f", Files.writeString(folder.resolve("new.yaml"), manifest).toString());
    }

    private String why() throws IOException {
        return ask("why", "db/wiki-0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "data | volumeName: pv | Lost | is Lost",
                "data, deletionTimestamp: "
                        + LONG_AGO
                        + " | volumeName: pv | Bound | is being deleted",
                "data | storageClassName: typo | Pending | has no volume, and there is no StorageClass typo",
                "data | volumeMode: Filesystem | Pending | has no volume, and no StorageClass"
            })
    void aClaimThatKubeSchedulerRefusesLeavesNoNode(
            String metadata, String spec, String phase, String cause) throws IOException {
        addClass(EBS, "");
        objects.add(claim(metadata, spec, phase));
        addPod(OF_DEPLOYMENT, "", REFUSED);

        assertThat(why()).startsWith("db/wiki-0 may run on no node: PVC data " + cause);
    }

    @ParameterizedTest
    @CsvSource({"storageClassName: typo, StorageClass", "volumeName: pv, volume"})
    void whatAClaimNamesAndTheStateLacksIsSaidFirst(String spec, String what) throws IOException {
        addClass(EBS, "");
        objects.add(claim("data", spec, "Pending"));
        addPod(OF_DEPLOYMENT, "", "");

        assertThat(why()).startsWith("Not checked: the " + what + " of its PVC data");
    }

    @Test
    void withoutAttachmentsTheStorageSystemTellsTheDeadNodeThatHoldsAVolume() throws IOException {
        addNode("n4", "Unknown");
        addBound("data", "driver.longhorn.io");
        addPod(OF_DEPLOYMENT, "", "");
        objects.add(
                object(
                        "longhorn.io/v1beta2",
                        "Replica",
                        "r, namespace: longhorn-system",
                        "spec: {volumeName: pv, nodeID: n2, active: true, failedAt: '', healthyAt: %s}\nstatus: {currentState: running}"
                                .formatted(LONG_AGO)));
        assertThat(why()).contains("Assumed: No other node holds its volumes");

        objects.add(
                object(
                        "longhorn.io/v1beta2",
                        "Volume",
                        "pv, namespace: longhorn-system",
                        "spec: {numberOfReplicas: 1}\nstatus: {currentNodeID: n4}"));
        assertThat(why())
                .startsWith("db/wiki-0 may run on no node")
                .contains("attached to n4")
                .doesNotContain("No other node holds");
    }

    @Test
    void noNodeGetsAVolumeOfMayastorWhileItsEtcdIsDown() throws IOException {
        addBound("data", "io.openebs.csi-mayastor");
        addPod(OF_DEPLOYMENT, "", "");
        objects.add(
                object("v1", "Pod", "openebs-etcd-0, namespace: openebs", "spec: {nodeName: n1}"));

        assertThat(why()).startsWith("db/wiki-0 may run on no node: Mayastor's etcd is down");
    }

    @Test
    void aDiskThatWentWithItsNodeIsNamedFirst() throws IOException {
        objects.add(claim("data", "volumeName: pv", "Bound"));
        addPod(OF_DEPLOYMENT, "", REFUSED);
        addVolume(
                "local: {path: /d}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n9]}]}]}}",
                "Bound");

        assertThat(why())
                .startsWith("db/wiki-0 does not start")
                .contains("gone or fenced: n9")
                .doesNotContain("add a node");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "n2"})
    void noAnswerIsAYesWhileADeletedNodeHoldsTheVolume(String node) throws IOException {
        addBound("data", EBS);
        attachTo("n9");
        addPod(OF_DEPLOYMENT, node, "phase: Pending");

        assertThat(ask("survive")).contains("any 1 node, after failover NO");
        assertThat(plan(deployment(""))).startsWith("No:").contains("n9, which was deleted");
    }

    @Test
    void aPodThatCrashesWithAnOldTemplateIsToBeDeleted() throws IOException {
        addBound("data", EBS);
        objects.add(
                deployment("").replace("Deployment", "StatefulSet")
                        + "status: {updateRevision: new}\n");
        addPod(
                "labels: {app: wiki, controller-revision-hash: old}, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: wiki, controller: true}]",
                "n1",
                "phase: Running");

        assertThat(why()).contains("its template is outdated", "delete pod wiki-0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "storageClassName: disk | Available | Yes",
                "storageClassName: other | Available | Unknown",
                "storageClassName: other, claimRef: {namespace: db, name: data} | Available | Yes",
                "storageClassName: disk, claimRef: {namespace: db, name: data} | Released | No",
                "storageClassName: disk, capacity: {storage: 1Gi} | Available | Unknown",
                "storageClassName: disk, volumeMode: Block | Available | Unknown"
            })
    void aNewClaimGetsTheVolumeThatItNamesOnlyIfThatFits(String spec, String phase, String verdict)
            throws IOException {
        addVolume(spec, phase);

        assertThat(
                        plan(
                                deployment("")
                                        + claim(
                                                "data",
                                                "storageClassName: disk, volumeName: pv",
                                                "Pending")))
                .startsWith(verdict);
    }

    @Test
    void aClassWithoutAProvisionerNeedsAFreeVolumeOfTheClaimsMode() throws IOException {
        addClass("kubernetes.io/no-provisioner", "");
        addVolume("storageClassName: disk, volumeMode: Block", "Available");

        assertThat(plan(deployment("") + newClaim()))
                .startsWith("No:")
                .contains("add a PersistentVolume");
    }

    @Test
    void aNewClaimDoesNotGetTheVolumeOfAnother() throws IOException {
        addBound("other", EBS);

        assertThat(plan(deployment("") + claim("data", "volumeName: pv", "Pending")))
                .startsWith("No: PVC db/data names the volume pv");
    }

    @ParameterizedTest
    @CsvSource({
        "ebs.csi.aws.com, '', Once, Yes",
        "ebs.csi.aws.com, '', Many, Unknown",
        "rancher.io/local-path, '', Many, Unknown",
        "pd.csi.storage.gke.io, '', Many, Unknown",
        "disk.csi.azure.com, '', Many, Unknown",
        "diskplugin.csi.alibabacloud.com, '', Many, Unknown",
        "linodebs.csi.linode.com, '', Many, Unknown",
        "blockvolume.csi.oraclecloud.com, '', Many, Unknown",
        "vpc.block.csi.ibm.io, '', Many, Unknown",
        "csi.scaleway.com, '', Many, Unknown",
        "csi.proxmox.sinextra.dev, '', Many, Unknown",
        "rook-ceph.rbd.csi.ceph.com, '', Many, Unknown",
        "topolvm.io, '', Many, Unknown",
        "cluster.local/local-path-provisioner, '', Many, Unknown",
        "efs.csi.aws.com, '', Many, Yes",
        "filestorage.csi.scaleway.com, '', Many, Yes",
        "rook-ceph.cephfs.csi.ceph.com, '', Many, Yes",
        "cluster.local/shared-files, '', Many, Yes",
        "io.openebs.csi-mayastor, repl: 3, Once, Yes",
        "io.openebs.csi-mayastor, repl: 4, Once, Unknown",
        "driver.longhorn.io, numberOfReplicas: 4, Many, Yes"
    })
    void aClassMustBeAbleToMakeTheVolume(
            String driver, String parameters, String access, String verdict) throws IOException {
        addClass(driver, parameters);

        assertThat(plan(deployment("") + newClaim().replace("Once", access))).startsWith(verdict);
    }

    @Test
    void aClassWhoseDriverRunsNowhereGivesNoYes() throws IOException {
        addClass(EBS, "");
        Stream.of("n1", "n2", "n3")
                .forEach(node ->
                        objects.add(
                                object(
                                        "storage.k8s.io/v1",
                                        "CSINode",
                                        node,
                                        "spec: {drivers: []}")));

        assertThat(plan(deployment("") + newClaim()))
                .startsWith("Unknown:")
                .contains("no node has its driver");
    }

    @ParameterizedTest
    @CsvSource({"ebs.csi.aws.com, Unknown", "rancher.io/local-path, Yes"})
    void replicasShareANewVolumeOnlyIfThatTiesThemToOneNode(String driver, String verdict)
            throws IOException {
        addClass(driver, "");

        assertThat(plan(deployment("replicas: 2, ") + newClaim())).startsWith(verdict);
    }

    @Test
    void aRollingUpdateFollowsItsVolumeOnlyWithLocality() throws IOException {
        addBound("data", EBS);
        addPod(OF_DEPLOYMENT, "n2", "conditions: [{type: Ready, status: 'True'}]");
        String update = deployment("").replace("wiki:1", "wiki:2");

        assertThat(plan(update))
                .startsWith("Unknown: db/wiki-new-1 starts only on the node of wiki-0");
        assertThat(plan(update.replace("template:", "strategy: {type: Recreate}, template:")))
                .startsWith("Yes");
        assertThat(
                        plan(
                                update
                                        + object(
                                                "v1",
                                                "Namespace",
                                                "db, labels: {holdfast.dev/locality: Preferred}",
                                                "")))
                .startsWith("Yes")
                .contains("wiki-new-1 n2");
    }
}
