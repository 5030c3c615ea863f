package dev.holdfast.e2e.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./holdfast} of a clone, in surroundings that it was not written for. */
@EnabledOnOs(OS.LINUX)
final class LauncherIT {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    @TempDir private Path folder;
    private Path clone;

    @BeforeEach
    void copy() throws IOException {
        clone = Files.createDirectory(folder.resolve("a clone"));
        Files.copy(ROOT.resolve("holdfast"), clone.resolve("holdfast"));
        Files.createSymbolicLink(clone.resolve("scripts"), ROOT.resolve("scripts"));
    }

    private void borrowTheBuild() throws IOException {
        Path target = Files.createDirectories(clone.resolve("app/main/target"));
        for (String built : new String[] {"holdfast-app.jar", "lib"}) {
            Files.createSymbolicLink(
                    target.resolve(built), ROOT.resolve("app/main/target").resolve(built));
        }
        Files.createFile(target.resolve("dump.aot"));
    }

    private Run run(Path launcher, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(launcher.toString());
        builder.command().addAll(List.of(arguments));
        builder.environment().clear();
        builder.environment().put("PATH", System.getProperty("java.home") + "/bin:/usr/bin:/bin");
        builder.environment().put("LC_ALL", "C");
        builder.environment().put("JAVA_HOME", "/nowhere");
        builder.environment().put("CLICOLOR_FORCE", "1");
        Path err = folder.resolve("err");
        Process process = builder.directory(folder.toFile()).redirectError(err.toFile()).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.waitFor(), out, Files.readString(err));
    }

    @Test
    void worksThroughALinkWithoutHomeAndWithAWrongJavaHome()
            throws IOException, InterruptedException {
        borrowTheBuild();
        Path link = folder.resolve("kubectl-holdfast");
        Files.createSymbolicLink(link, clone.resolve("holdfast"));

        Run run = run(link, "survive", ROOT + "/manifests/examples/demo/cluster");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).contains("cassandra/cassandra: 6 members", "\u001b[31mNO");
        assertThat(run.err()).isEmpty();
    }

    @Test
    void aJavaThatDoesNotStartGivesNoAnswer() throws IOException {
        borrowTheBuild();

        Run run =
                Terminal.ofDeveloper(folder)
                        .with("JAVA_TOOL_OPTIONS", "-Xmx1k")
                        .run(clone.resolve("holdfast"), "drain-check", "a1");

        assertThat(run.exitCode()).isEqualTo(69);
        assertThat(run.err()).contains("Too small maximum heap");
    }

    @Test
    void theHelpDoesNotWaitForCaches() throws IOException, InterruptedException {
        borrowTheBuild();
        Files.delete(clone.resolve("app/main/target/dump.aot"));

        Run run = run(clone.resolve("holdfast"), "plan", "--help");

        assertThat(run.out()).contains("--replicas");
        assertThat(run.err()).isEmpty();
        assertThat(clone.resolve("app/main/target/dump.aot")).doesNotExist();
    }

    @Test
    void aFailureOfTheScriptGivesNoAnswer() throws IOException {
        Files.createDirectories(clone.resolve("target/build.lock"));

        Run run = Terminal.ofDeveloper(folder).run(clone.resolve("holdfast"), "drain-check", "a1");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(70);
    }

    @Test
    void aCloneThatCannotBeBuiltIsNamed() throws IOException, InterruptedException {
        Files.createFile(clone.resolve("target"));

        Run run = run(clone.resolve("holdfast"), "--version");

        assertThat(run.exitCode()).isEqualTo(70);
        assertThat(run.err())
                .isEqualTo(
                        "holdfast: there is no build yet, and "
                                + clone
                                + " cannot be written; copy it to where you may write\n");
    }
}
