package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Volumes whose copies no storage system lists. The expected answers are model-labelled. */
final class VolumePlaceTest {
    private static final String NFS = "nfs: {server: nas.example, path: /}";

    @TempDir private Path folder;

    private static String affine(String driver, String key, String operator, String values) {
        return "%s, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: %s, values: %s}]}]}}"
                .formatted(
                        driver.equals("local")
                                ? "local: {path: /d}"
                                : "csi: {driver: " + driver + ", volumeHandle: h}",
                        key,
                        operator,
                        values);
    }

    @ParameterizedTest(name = "{0}: {1} {2} {3}")
    @CsvSource(
            delimiter = '|',
            value = {
                "acme.example | topology.kubernetes.io/region | In | [r] | unknown unknown",
                "acme.example | kubernetes.io/os | In | [linux] | unknown unknown",
                "acme.example | topology.kubernetes.io/zone | Exists | [] | unknown unknown",
                "acme.example | topology.kubernetes.io/zone | NotIn | [c] | unknown unknown",
                "acme.example | topology.kubernetes.io/zone | In | [a, b, c] | unknown unknown",
                "acme.example | kubernetes.io/hostname | In | [a1, b1] | unknown unknown",
                "acme.example | acme.example/hall | In | [h] | unknown unknown",
                "acme.example | acme.example/zone | In | [a] | fail hold",
                "acme.example | acme.example/site | In | [a] | fail hold",
                "acme.example | acme.example/box | In | [box-a1] | fail fail",
                "local | topology.kubernetes.io/zone | In | [a] | fail unknown",
                "local | acme.example/site | In | [a] | fail unknown",
                "pd.csi.storage.gke.io | acme.example/zone | In | [a, b] | hold hold",
                "disk.csi.azure.com | topology.disk.csi.azure.com/zone | In | [\"\"] | fail hold",
                "topolvm.io | kubernetes.io/os | In | [linux] | unknown unknown"
            })
    void affinityTellsWhereDataIsOnlyIfItNamesANodeOrAZone(
            String driver, String key, String operator, String values, String answers)
            throws IOException {
        assertThat(new StorageDump(folder, affine(driver, key, operator, values), "a1").survives())
                .isEqualTo(answers);
    }

    @Test
    void diskOfACloudWithOneDataCentreInARegionOutlivesItsNode() throws IOException {
        String disk = affine("dobs.csi.digitalocean.com", "region", "In", "[r]");

        assertThat(new StorageDump(folder, disk, "a1").survives()).endsWith(" hold");
    }

    @Test
    void disksWithoutAZoneMayAllBeInTheSameOne() throws IOException {
        String disk =
                affine("disk.csi.azure.com", "topology.disk.csi.azure.com/zone", "In", "['']");

        assertThat(new StorageDump(folder, disk, "a1", "b1", "c1").survives())
                .isEqualTo("unknown hold");
    }

    @ParameterizedTest
    @CsvSource({
        "outside, hold hold",
        "node/b1, fail fail",
        "by-affinity, unknown unknown",
        "outsde, unknown unknown",
        "node/, unknown unknown"
    })
    void annotationOfTheClassSaysWhereVolumesOfUnknownPlaceAre(String value, String answers)
            throws IOException {
        assertThat(
                        new StorageDump(folder, NFS, "a1", "b1", "c1")
                                .withClass("nfs.example", value)
                                .survives())
                .isEqualTo(answers);
    }

    @Test
    void annotationCanVouchForAnAffinityOfSeveralZones() throws IOException {
        String mirrored = affine("acme.example", "acme.example/zone", "In", "[a, b]");

        assertThat(
                        new StorageDump(folder, mirrored, "a1")
                                .withClass("acme.example", "by-affinity")
                                .survives())
                .isEqualTo("hold hold");
    }

    @Test
    void annotationOfAVolumeStandsAboveThatOfItsClass() throws IOException {
        StorageDump dump =
                new StorageDump(folder, NFS, "a1")
                        .replace("annotations: {}", "annotations: {holdfast.dev/stored: node/c1}");

        assertThat(dump.withClass("nfs.example", "outside").survives()).isEqualTo("fail fail");
    }

    @Test
    void annotationDoesNotOverrideAnAffinityThatNamesANode() throws IOException {
        String local = affine("local", "kubernetes.io/hostname", "In", "[NODE]");

        assertThat(
                        new StorageDump(folder, local, "a1")
                                .withClass("local.example", "outside")
                                .survives())
                .isEqualTo("fail fail");
    }

    @ParameterizedTest
    @CsvSource({"nfs.example, hold hold", "driver.longhorn.io, fail fail"})
    void unboundClaimFollowsTheAnnotationUnlessAStorageSystemListsItsCopies(
            String provisioner, String answers) throws IOException {
        StorageDump dump =
                new StorageDump(folder, NFS, "a1")
                        .replace("volumeName: pv-a1, ", "")
                        .replace("Bound", "Pending");

        assertThat(dump.withClass(provisioner, "outside").survives()).isEqualTo(answers);
    }

    @Test
    void silentStorageSystemIsNeitherOfferedTheAnnotationNorOverriddenByIt() throws IOException {
        StorageDump dump =
                new StorageDump(folder, "csi: {driver: driver.longhorn.io, volumeHandle: h}", "a1")
                        .replace("annotations: {}", "annotations: {holdfast.dev/stored: outside}");

        assertThat(dump.survives()).isEqualTo("unknown unknown");
        assertThat(dump.run("survive").out() + dump.run("drain-check", "a1").out())
                .contains("replicas.longhorn.io")
                .doesNotContain("holdfast.dev/stored");
    }

    @Test
    void drainCheckNamesTheCommandForTheClassOrElseForTheVolume() throws IOException {
        StorageDump dump = new StorageDump(folder, NFS, "a1");
        assertThat(dump.run("drain-check", "a1").out())
                .contains(
                        "kubectl annotate persistentvolume pv-a1 --overwrite holdfast.dev/stored=outside");

        Run run = dump.withClass("nfs.example", "").run("drain-check", "a1");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.out())
                .contains(
                        "kubectl annotate storageclass data --overwrite holdfast.dev/stored=outside");
    }

    @Test
    void withoutZonesOnlyAWrittenZoneGoalAsksForLabels() throws IOException {
        StorageDump dump =
                new StorageDump(folder, NFS, "a1")
                        .replace("topology.kubernetes.io/zone", "acme.example/unused");
        assertThat(dump.run("drain-check", "a1").out()).contains("label all nodes");

        dump.replace("matchLabels: {app: db}", "matchLabels: {app: other}");

        assertThat(dump.run("drain-check", "a1").out())
                .contains("holdfast.dev/stored=outside")
                .doesNotContain("label all nodes");
    }

    @Test
    void surviveNamesTheCommandOnceForAllVolumesOfAClass() throws IOException {
        StorageDump dump =
                new StorageDump(folder, NFS, "a1", "b1", "c1").withClass("nfs.example", "");

        assertThat(dump.run("survive").out())
                .containsOnlyOnce(
                        "kubectl annotate storageclass data --overwrite holdfast.dev/stored=outside");
    }

    @Test
    void yesThatRestsOnTheAnnotationSaysSo() throws IOException {
        StorageDump dump =
                new StorageDump(folder, NFS, "a1", "b1", "c1").withClass("nfs.example", "outside");

        for (Run run :
                List.of(
                        dump.run("survive"),
                        dump.run("survive", "-o", "json"),
                        dump.run("drain-check", "a1"),
                        dump.run("drain-check", "db/db-a1"))) {
            assertThat(run.exitCode()).isZero();
            assertThat(run.out())
                    .containsIgnoringWhitespaces(
                            "Some volumes",
                            "as the annotation holdfast.dev/stored of StorageClass data says");
        }
    }

    @Test
    void nodeOfAnNfsServerInTheClusterMustNotBeDrained() throws IOException {
        StorageDump dump =
                new StorageDump(folder, NFS, "a1", "b1", "c1").withClass("nfs.example", "node/c2");

        assertThat(dump.run("drain-check", "c2").exitCode()).isEqualTo(1);
        assertThat(dump.run("drain-check", "a1").exitCode()).isZero();

        dump.replace("matchLabels: {app: db}", "matchLabels: {app: other}")
                .replace("kind: StatefulSet", "kind: Job");
        assertThat(dump.run("drain-check", "c2").exitCode()).as("without a policy").isEqualTo(1);
    }
}
