package dev.holdfast.app.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** {@code holdfast move} never replaces a PVC with a smaller one. */
final class ExpandedClaimTest {
    private final Path folder;

    ExpandedClaimTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private static Recorded cluster(String ofClaims, String ofTemplate) {
        Recorded cluster = LocalEtcd.cluster();
        cluster.ofKind("PersistentVolumeClaim").forEach(claim -> resize(claim, "", ofClaims));
        resize(
                cluster.ofKind("StatefulSet").getFirst(),
                "/spec/volumeClaimTemplates/0",
                ofTemplate);
        return cluster;
    }

    private static void resize(ObjectNode object, String claim, String size) {
        ((ObjectNode) object.at(claim + "/spec/resources/requests")).put("storage", size);
    }

    /** Runs a dry run on the output of {@code holdfast dump}, which must keep the sizes. */
    private Run inADump(FlakyApiServer server) throws IOException {
        Path dump = Files.writeString(folder.resolve("dump.yaml"), server.run("dump", "-A").out());
        return Run.of("move", "db/keys-0", "--dry-run", "--yes", "--state=" + dump);
    }

    @ParameterizedTest
    @CsvSource({"50Gi, 8Gi", "8193Mi, 8Gi", "8Gi, 8G", "2Ti, 1500Gi"})
    void refusesAndNamesBothSizes(String ofClaims, String ofTemplate) throws IOException {
        try (FlakyApiServer server = new FlakyApiServer(cluster(ofClaims, ofTemplate), folder)) {
            for (Run run : List.of(server.run("move", "db/keys-0", "--yes"), inADump(server))) {
                assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(ExitCode.NO);
                assertThat(run.err().replaceAll("\\s+", " "))
                        .contains(
                                "PVC data-keys-0 requests " + ofClaims + ",",
                                "would recreate it with " + ofTemplate + ",",
                                "kubectl delete statefulset keys -n db --cascade=orphan");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"50Gi, 50Gi", "8192Mi, 8Gi", "8Gi, 50Gi"})
    void allowsATemplateThatIsAtLeastAsLarge(String ofClaims, String ofTemplate)
            throws IOException {
        try (FlakyApiServer server = new FlakyApiServer(cluster(ofClaims, ofTemplate), folder)) {
            Run run = inADump(server);

            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(run.out()).contains("These PVCs are deleted", "data-keys-0");
        }
    }
}
