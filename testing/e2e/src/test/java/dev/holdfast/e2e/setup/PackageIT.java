package dev.holdfast.e2e.setup;

import static dev.holdfast.e2e.fixture.Terminal.ROOT;
import static dev.holdfast.e2e.setup.Unpacked.asStranger;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.e2e.fixture.Terminal;
import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The archives of {@code scripts/package}, on a machine that has nothing else. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the runtime is one of Linux")
final class PackageIT {
    private static final String[] AS_OWNER = {};

    @TempDir private static Path folder;
    private static Terminal developer;
    private static Terminal bare;
    private static Unpacked archive;
    private static Unpacked portable;

    @BeforeAll
    static void makeAndUnpack() throws IOException {
        developer = Terminal.ofDeveloper(folder);
        bare = Terminal.bare(folder, "readlink");
        developer.succeed(
                new String[] {"sh", "-c", "umask 077 && exec \"$@\"", "sh"},
                ROOT.resolve("scripts/package"),
                new String[] {"--out", "release", "archive", "portable"});
        archive = unpacked("-linux-.*", "an archive");
        portable = unpacked("-portable.*", "a portable one");
    }

    private static Unpacked unpacked(String file, String directory) throws IOException {
        Path home = Files.createDirectory(folder.resolve(directory));
        Path packed = Unpacked.file(folder.resolve("release"), file);
        developer.succeed("tar", "-C", home, "--strip-components=1", "-xpzf", packed);
        developer.succeed("chmod", "a+rx", home);
        developer.succeed("chmod", "-R", "a-w", home);
        return new Unpacked(home);
    }

    @Test
    void theArchiveNeedsNoJavaAndNoRightToWrite() {
        archive.answersSurvive(bare, asStranger(), archive.launcher());
    }

    @Test
    void theLinesThatTheDemoPrintsWorkInAnotherFolder() throws IOException {
        Terminal user = Terminal.bare(folder, "sh", "curl");

        try (Terminal.Started demo =
                bare.start(asStranger(), archive.launcher(), "demo", Unpacked.freePorts())) {
            assertThat(demo.await("(?s)(.*)Ctrl-C").lines())
                    .filteredOn(line -> line.startsWith("  curl ") || line.contains(" why "))
                    .map(line -> user.succeed("sh", "-c", line))
                    .satisfiesExactly(
                            filter -> assertThat(filter).contains("\"NodeNames\":[\"c2\"]"),
                            scores -> assertThat(scores).contains("{\"Host\":\"c2\",\"Score\":10}"),
                            webhook -> assertThat(webhook).contains("\"patchType\":\"JSONPatch\""),
                            dryRun -> assertThat(dryRun).contains("db/pay-3", "\"node\" : \"c2\""),
                            wiki -> assertThat(wiki).contains("\"patchType\":\"JSONPatch\""),
                            copies -> assertThat(copies).contains("{\"Host\":\"a2\",\"Score\":10}"),
                            why -> assertThat(why).startsWith("db/pay-3 may run on: c2"));
        }
    }

    @Test
    @Tag("full")
    void thePortableArchiveRunsOnTheJavaOfTheMachine() throws IOException, InterruptedException {
        Path java = Path.of(System.getProperty("java.home"));

        portable.answersSurvive(
                bare.withOnPath(java.resolve("bin")), AS_OWNER, portable.launcher());
        portable.servesFilter(bare.with("JAVA_HOME", java), AS_OWNER, portable.launcher());
    }

    @Test
    @Tag("full")
    void worksThroughLinks() throws IOException {
        Path links = Files.createDirectory(folder.resolve("links"));
        Files.createSymbolicLink(links.resolve("first"), links.relativize(archive.launcher()));
        Files.createSymbolicLink(links.resolve("holdfast"), Path.of("first"));

        archive.answersSurvive(bare.withOnPath(links), AS_OWNER, "holdfast");
    }

    @Test
    @Tag("full")
    void worksInAFolderThatTheLocaleCannotName() {
        // This JVM may be in such a locale itself.
        String script =
                """
                home=$(printf 'h\\303\\274tte') && cp -R "$1" "$home" && chmod -R u+w "$home"
                LC_ALL=C "$home/bin/holdfast" --version && rm -r "$home"
                """;

        assertThat(developer.succeed("sh", "-c", script, "sh", archive.home()))
                .startsWith("holdfast ");
    }

    @Test
    @Tag("full")
    void kubectlRunsAndCompletesIt() {
        Terminal user =
                bare.withOnPath(developer.installed("testing/harness/binaries/build"))
                        .withOnPath(archive.home().resolve("bin"));

        archive.answersSurvive(user, AS_OWNER, "kubectl", "holdfast");
        assertThat(user.succeed("kubectl", "__complete", "holdfast", "survive", "--pol"))
                .isEqualTo("--policy\n:4\n");
    }

    @Test
    void bashCompletesIt() {
        String script =
                """
                source "$1"; COMP_WORDS=(holdfast drain-) COMP_CWORD=1 COMP_LINE='holdfast drain-'
                _complete_holdfast; echo "${COMPREPLY[@]}"
                """;
        Path completion = archive.home().resolve("completion/holdfast.bash");

        assertThat(developer.succeed("bash", "-c", script, "bash", completion))
                .isEqualTo("drain-check\n");
    }

    @Test
    void aJavaThatDoesNotStartGivesNoAnswer() {
        Run missing = bare.run(portable.launcher(), "drain-check", "a1");
        Run wrongOption =
                bare.with("JAVA_TOOL_OPTIONS", "-Xmx1k")
                        .run(archive.launcher(), "drain-check", "a1");

        assertThat(missing.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(missing.err()).contains("It needs Java 25");
        assertThat(wrongOption.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
        assertThat(wrongOption.err()).contains("Too small maximum heap");
    }

    @Test
    void aLauncherWithoutItsArchiveGivesNoAnswer() throws IOException {
        Path copy = Files.copy(archive.launcher(), folder.resolve("copied launcher"));

        Run run = bare.run(copy, "drain-check", "a1");

        assertThat(run.exitCode()).isEqualTo(ExitCode.BUG);
        assertThat(run.err()).contains("link to bin/holdfast instead of copying it");
    }

    @Test
    void aDamagedLibraryGivesNoAnswer() throws IOException {
        Path home = folder.resolve("damaged");
        developer.succeed("cp", "-R", portable.home(), home);
        developer.succeed("chmod", "-R", "u+w", home);
        Files.write(Unpacked.file(home.resolve("lib"), "/jackson-databind-.*"), new byte[0]);

        Run run =
                bare.with("JAVA_HOME", System.getProperty("java.home"))
                        .run(
                                home + "/bin/holdfast",
                                "drain-check",
                                "a1",
                                "--output=json",
                                "--state",
                                archive.cluster());

        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.BUG);
        assertThat(run.err()).contains("NoClassDefFoundError");
    }

    @Test
    void holdsNoToolOfTheBuild() throws IOException {
        assertThat(Files.readString(archive.home().resolve("lib/order")))
                .contains("holdfast-app.jar")
                .doesNotContain("jib", "holdfast-packaging", "holdfast-test-harness");
    }
}
