package dev.holdfast.app.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code report} and {@code --ask} refuse, and what a dump does not have for their sake. */
final class ReportOptionsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "report | give either -n NAME or -A",
                "report -A -n db | give either -n NAME or -A",
                "report --namespace= | -n needs the name of a namespace",
                "report -A --dry-run | --dry-run and -o need --once",
                "report -A -o json | --dry-run and -o need --once",
                "report -A --probes-port 65536 | from 0 to 65535",
                "report -A | there is no kubeconfig",
                "survive --ask cluster.yaml | a dump cannot be asked",
                "drain-check a1 --ask --state cluster.yaml | a dump cannot be asked",
                "survive --ask --server http://localhost:1 | --ask does not go with --server",
                "drain-check db/a --ask --server http://localhost:1 | --ask does not go with --server",
                "survive --ask --now 2026-01-31T12:00:00Z | leave out --now",
                "survive --allow-host-network | need --ask"
            })
    void optionsThatDoNotGoTogetherAreRefused(String words, String message) {
        Run run = Run.of(words.split(" ", -1));

        assertThat(run.err()).contains(message);
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void aDumpHasNoPasswordThatAReporterWouldRead(@TempDir Path folder) throws IOException {
        Path state =
                Files.writeString(
                        folder.resolve("state.yaml"),
                        """
                        apiVersion: v1
                        kind: Node
                        metadata: {name: a1}
                        ---
                        apiVersion: v1
                        kind: Pod
                        metadata:
                          name: store-0
                          namespace: db
                          labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: store}
                          annotations: {holdfast.dev/report-password-secret: hunter2}
                        spec:
                          nodeName: a1
                          containers:
                          - image: etcd
                            env:
                            - {name: ETCD_ROOT_PASSWORD, value: hunter2}
                            - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://hunter2:2379'}
                        """);

        Run dump = Run.of("dump", state.toString());

        assertThat(dump.out()).as(dump.err()).contains("store-0").doesNotContain("hunter2");
    }
}
