package dev.holdfast.app.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that change a cluster, for a user who may only list its objects. */
final class MissingPermissionsTest {
    private final FlakyApiServer server;

    MissingPermissionsTest(@TempDir Path folder) throws IOException {
        this.server = new FlakyApiServer(LocalEtcd.cluster(), folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--yes", "--unattended"})
    void noPodIsRestartedWithoutTheLease(String option) {
        Run run = server.run("move", "--to-copies", "-A", option);

        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.err())
                .contains(
                        "you may not create leases in namespace kube-system",
                        "update leases in namespace kube-system",
                        "no pod was evicted");
        assertThat(server.asked).noneMatch(path -> path.endsWith("/eviction"));
    }
}
