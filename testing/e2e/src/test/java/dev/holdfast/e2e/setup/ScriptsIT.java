package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Terminal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts behind {@code ./holdfast} and {@code ./verify}. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "it names the programs of Linux")
final class ScriptsIT {
    private final Path folder;
    private final Terminal terminal;

    ScriptsIT(@TempDir Path folder) {
        this.folder = folder;
        this.terminal = Terminal.ofDeveloper(folder);
    }

    private static Path script(String name) {
        return Terminal.ROOT.resolve("scripts/" + name);
    }

    private Path jdk(String version) throws IOException {
        Path home = folder.resolve("jdk-" + version);
        terminal.succeed("install", "-D", "/dev/null", home.resolve("bin/javac"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        return home;
    }

    @ParameterizedTest
    @CsvSource({"1.8.0, false", "21.0.25, false", "25, true", "26-ea, true", "31.0.1, true"})
    void aJdkServesFrom25On(String version, boolean serves) throws IOException {
        Path home = jdk(version);

        assertThat(
                        terminal.with("JAVA_HOME", home)
                                .run(script("jdk"))
                                .out()
                                .strip()
                                .equals(home.toString()))
                .isEqualTo(serves);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void adoptiumsArchiveIsUnpackedOnlyWithItsChecksum(boolean intact) throws IOException {
        terminal.succeed("tar", "-czf", "jdk.tar.gz", jdk("25").getFileName());
        Files.writeString(
                folder.resolve("jdk.tar.gz.sha256.txt"),
                terminal.succeed("sha256sum", intact ? "jdk.tar.gz" : "/dev/null"));
        HttpServer server =
                SimpleFileServer.createFileServer(
                        new InetSocketAddress("127.0.0.1", 0),
                        folder,
                        SimpleFileServer.OutputLevel.NONE);
        server.createContext(
                "/v3/binary/latest/25/ga/linux/",
                HttpHandlers.of(307, Headers.of("Location", "/jdk.tar.gz"), ""));
        server.start();
        try {
            Run run =
                    Terminal.bare(
                                    folder,
                                    "curl",
                                    "uname",
                                    "sed",
                                    "mkdir",
                                    "rm",
                                    "sha256sum",
                                    "tar",
                                    "gzip",
                                    "ln")
                            .with(
                                    "ADOPTIUM_API",
                                    "http://127.0.0.1:" + server.getAddress().getPort())
                            .run(script("install-jdk"), folder.resolve("a cache"));

            assertThat(run.exitCode()).as(run.err()).isEqualTo(intact ? 0 : 1);
            assertThat(run.err())
                    .contains(
                            intact ? "installing one from Adoptium" : "does not have its checksum");
            assertThat(Files.exists(folder.resolve("a cache/home/bin/javac"))).isEqualTo(intact);
            assertThat(Files.exists(folder.resolve("a cache/files"))).isEqualTo(intact);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aTestInstallsNothing() {
        Run run =
                terminal.with("XDG_CACHE_HOME", folder)
                        .run(Terminal.ROOT.resolve("testing/harness/servers/install"), "etcd");

        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(run.err()).endsWith(": testing/harness/servers/install etcd\n");
    }

    @ParameterizedTest
    @CsvSource({
        "holds(Mode)[1], '', ''",
        "holdsNot, '', a promise without",
        "holds, <skipped/>, skipped: OneKT#holds",
        "holds, <failure/>, a promise without"
    })
    void aSkippedTestOrAPromiseThatDidNotPassIsNamed(String test, String outcome, String said)
            throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("testing/e2e")).resolve("README.md"),
                "| It holds | `OneKT#holds` |\n");
        Files.writeString(
                Files.createDirectories(folder.resolve("testing/e2e/target/failsafe-reports"))
                        .resolve("TEST-one.xml"),
                "  <testcase name=\"%s\" classname=\"dev.OneKT\">%n    %s%n  </testcase>%n"
                        .formatted(test, outcome));

        Run run = terminal.run(script("untested"));

        assertThat(run.exitCode()).as(run.err()).isEqualTo(said.isEmpty() ? 0 : 1);
        assertThat(run.out()).startsWith(said);
    }
}
