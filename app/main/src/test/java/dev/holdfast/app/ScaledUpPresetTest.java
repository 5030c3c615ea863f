package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A database without a policy whose StatefulSet wants more members than have started. */
final class ScaledUpPresetTest {
    @ParameterizedTest
    @ValueSource(strings = {"bitnami-etcd", "cockroachdb"})
    void threeOfSevenAreNoOutage(String chart, @TempDir Path folder) throws IOException {
        String three =
                Files.readString(
                        Path.of("src/test/resources/field/charts", chart + ".spread.yaml"));
        Path seven =
                Files.writeString(
                        folder.resolve("seven.yaml"), three.replace("replicas: 3", "replicas: 7"));

        Run run = Run.of("survive", seven.toString(), "-o", "json");

        assertThat(FieldCase.survived(run, "zone")).isEqualTo("unknown");
        assertThat(FieldCase.survived(run, "node")).isEqualTo("unknown");
        assertThat(run.out()).contains("may be new");
    }
}
