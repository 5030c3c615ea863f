package dev.holdfast.e2e.setup;

import static dev.holdfast.e2e.fixture.Terminal.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Terminal;
import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code scripts/image} refuses before it makes anything. */
@EnabledOnOs(OS.LINUX)
final class ImageScriptIT {
    private static final Path SCRIPT = ROOT.resolve("scripts/image");
    private static final String[] TO_FILE = {"-t", "holdfast:1", "--tar", "image.tar", "layout"};

    @TempDir private Path folder;
    private Terminal terminal;

    @BeforeEach
    void open() {
        terminal = Terminal.ofDeveloper(folder);
    }

    @ParameterizedTest
    @CsvSource({"Darwin,aarch64,default", "Linux,x86_64,musl"})
    void aJdkOfAnotherSystem(String system, String processor, String library) throws IOException {
        Path jdk = folder.resolve("jdk");
        Files.createSymbolicLink(
                Files.createDirectories(jdk.resolve("bin")).resolve("javac"), Path.of("/bin/sh"));
        Files.writeString(
                jdk.resolve("release"),
                "JAVA_VERSION=\"25\"\nOS_NAME=\"%s\"\nOS_ARCH=\"%s\"\nLIBC=\"%s\"\n"
                        .formatted(system, processor, library));

        Run run = terminal.with("JAVA_HOME", jdk).run(SCRIPT, TO_FILE);

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(run.err()).contains("is for " + system + " " + processor + " " + library);
        assertThat(folder.resolve("layout")).doesNotExist();
    }

    @Test
    void aBaseForAnotherProcessor() throws IOException {
        Run run = terminal.run(SCRIPT, "--base", Registry.base(terminal, "mips64le"), TO_FILE);

        assertThat(run.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(run.err()).contains("is not for " + Registry.architecture());
    }

    @Test
    void aDirectoryWithOtherFiles() throws IOException {
        Path mine = Files.createFile(Files.createDirectory(folder.resolve("mine")).resolve("file"));

        Run run = terminal.run(SCRIPT, "mine");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(mine).exists();
    }
}
