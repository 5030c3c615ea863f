package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the options of survive add to the answer. */
final class SurviveCommandTest {
    private static final String DEMO = "src/test/resources/two-pending/cluster";

    @Test
    void aNamespaceIsChosenFromADump() {
        assertThat(Run.of("survive", DEMO, "-n", "db").out())
                .startsWith("db/postgres: ")
                .doesNotContain("cassandra");
        assertThat(Run.of("survive", DEMO, "-n", "shop").err())
                .contains("there is no database in namespace shop");
        assertThat(Run.of("survive", DEMO, "--context", "x").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void exposureAndAllAdviceAreAskedFor() {
        String plain = Run.of("survive", DEMO).out();
        String exposure = Run.of("survive", DEMO, "--exposure").out();
        String advice = Run.of("survive", DEMO, "--advice").out();

        assertThat(plain)
                .contains("--advice (other fixes)")
                .doesNotContain("Data now:")
                .doesNotContain("To survive");
        assertThat(exposure)
                .containsIgnoringWhitespaces(
                        "Data now: 0 % unavailable, 50 % one loss from an outage, 50 % with a margin");
        assertThat(advice).contains("To survive `lose 1 zone`");
    }

    @Test
    void jsonHasTheExposureOfAllAdmissibleGroups() {
        Run run = Run.of("survive", DEMO, "-o", "json");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        JsonNode cassandra = new JsonMapper().readTree(run.out()).get("roles").get(0);
        JsonNode exposure = cassandra.get("exposure");
        assertThat(exposure.get("setsAtTheLimit").doubleValue()).isEqualTo(0.5);
        assertThat(exposure.get("setsWithSlack").doubleValue()).isEqualTo(0.5);
        assertThat(exposure.get("setsUnknown").doubleValue()).isZero();
        assertThat(exposure.get("nodesToLoseWrite").intValue()).isEqualTo(1);
        assertThat(cassandra.get("goals").get(0).get("breakingFailure").get(0).stringValue())
                .isEqualTo("zone/a");
    }

    @Test
    void aWrittenSelectorCountsAnExporterAndAConditionNamesIt(@TempDir Path files)
            throws IOException {
        StorageDump dump =
                new StorageDump(files, "csi: {driver: disk, volumeHandle: h}", "a1", "b1", "c1")
                        .add(
                                "{apiVersion: v1, kind: Pod, metadata: {name: exporter, namespace: db, labels: {app: db}}, spec: {nodeName: a2}}");

        assertThat(dump.run("survive", "-o=json").out())
                .contains("\"members\" : 4", "PodWithoutData: ", "another owner: exporter.")
                .doesNotContain("rack");
    }

    @Test
    void anExemptionEnlargesNoWave(@TempDir Path files) throws IOException {
        StorageDump dump =
                new StorageDump(
                                files,
                                "storageClassName: data, nfs: {server: nas, path: /}",
                                "a1",
                                "b1",
                                "c1")
                        .withClass("nfs", "outside")
                        .replace(
                                "namespace: db, labels",
                                "namespace: db, annotations: {holdfast.dev/may-go-until: '2999-01-01T00:00:00Z', holdfast.dev/may-go-because: upgrade}, labels");

        assertThat(dump.run("waves").out()).contains("3 waves");
    }
}
