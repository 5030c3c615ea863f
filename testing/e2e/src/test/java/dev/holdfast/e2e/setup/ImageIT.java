package dev.holdfast.e2e.setup;

import static dev.holdfast.e2e.fixture.Terminal.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * What {@code scripts/image} makes starts with the classes of its training run, and never with
 * those of other jars: the JVM itself runs old classes from an archive, silently, when a jar
 * changed but kept its size and time.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the image is one of Linux")
final class ImageIT {
    private static final String CLASS = "dev/holdfast/app/service/Service.class";
    private static final String OLD = "listening";
    private static final String NEW = "new code!";
    private static final String JAR = "holdfast-app.jar";

    @TempDir private static Path folder;
    private static Terminal terminal;
    private static Path root;
    private static Path image;
    private static JsonNode configuration;

    /** Pushes under a strict umask and without objcopy. The tests run what a node would pull. */
    @BeforeAll
    static void pushAndPull() throws IOException, InterruptedException {
        terminal = Terminal.ofDeveloper(folder);
        root = Files.createDirectory(folder.resolve("an image"));
        try (Registry registry = new Registry(terminal)) {
            registry.loggedIn(withoutObjcopy())
                    .succeed(
                            new String[] {"sh", "-c", "umask 077 && exec \"$@\"", "sh"},
                            ROOT.resolve("scripts/image"),
                            new String[] {"-t", registry.image(), "--push", "--insecure"},
                            "--base",
                            Registry.base(terminal, Registry.architecture()),
                            "a layout");
            configuration = registry.pull(terminal, root);
        }
        terminal.succeed("chmod", "a+rx", root);
        image = root.resolve("opt/holdfast");
    }

    private static Terminal withoutObjcopy() throws IOException {
        Path bin = Files.createDirectory(folder.resolve("bin"));
        String script =
                "IFS=:; for each in $PATH; do ln -s \"$each\"/* bin; done; rm -f bin/objcopy";
        terminal.succeed("sh", "-c", script);
        return terminal.with("PATH", bin);
    }

    @Test
    void isWhatTheContainerfileDescribes() throws IOException {
        JsonNode config = configuration.path("config");
        String ports =
                config.path("ExposedPorts").propertyNames().stream()
                        .map(port -> Integer.valueOf(port.replace("/tcp", "")))
                        .sorted()
                        .map(String::valueOf)
                        .collect(Collectors.joining(" "));

        assertThat(Files.readAllLines(ROOT.resolve("manifests/image/Containerfile")))
                .endsWith(
                        "COPY . /opt/holdfast",
                        "ENV " + config.at("/Env/0").asString(),
                        "USER " + config.path("User").asString(),
                        "EXPOSE " + ports,
                        "ENTRYPOINT " + config.path("Entrypoint"),
                        "CMD " + config.path("Cmd"));
        assertThat(config.at("/Env/0").asString()).startsWith("PATH=/opt/holdfast/bin:");
        assertThat(configuration.path("architecture").asString())
                .isEqualTo(Registry.architecture());
        assertThat(root.resolve("etc/base")).exists();
    }

    @Test
    void answersAndServesAsAUserWhoOwnsNothing() throws IOException, InterruptedException {
        Terminal container = Terminal.bare(folder, "cat", "cut", "cksum", "sha256sum");
        Unpacked unpacked = new Unpacked(image);

        unpacked.answersSurvive(container, Unpacked.asStranger(), unpacked.launcher());
        unpacked.servesFilter(container, Unpacked.asStranger(), unpacked.launcher());
    }

    @Test
    void everybodyMayReadTheLayoutThatAnEngineCopies() {
        assertThat(terminal.succeed("find", "a layout", "!", "-perm", "-o=r")).isEmpty();
    }

    @Test
    void noJarHasASignatureThatKeepsItsClassesOutOfTheCache() throws IOException {
        for (String name : Files.readAllLines(image.resolve("lib/order"))) {
            try (ZipFile jar = new ZipFile(image.resolve("lib").resolve(name).toFile())) {
                assertThat(jar.stream().map(ZipEntry::getName))
                        .as(name)
                        .isNotEmpty()
                        .noneMatch(entry -> entry.endsWith(".SF"));
            }
        }
    }

    @Test
    void knowsItsVersion() {
        assertThat(terminal.succeed(image.resolve("bin/holdfast"), "--version"))
                .matches("holdfast \\d+\\.\\d+\\.\\d+.*\n");
    }

    @Test
    void startsWithTheClassesThatABindingNeedsFromTheTrainingRun() throws IOException {
        Start start = run(image, "serve");

        assertThat(start.log()).contains(OLD);
        // The JVM loads all classes of the archive at its start, although a dump needs none of
        // these.
        assertThat(start.ownClassesFromArchive())
                .contains(
                        "dev.holdfast.serving.TlsRenewal",
                        "dev.holdfast.guard.BindingDecisions",
                        "dev.holdfast.controller.ledger.Ledgers$Operation");
    }

    @Test
    void loadsNoSecurityProviderOfBouncyCastle() throws IOException {
        assertThat(run(image, "serve").classesFromArchive())
                .contains("org.bouncycastle.cert.X509v3CertificateBuilder")
                .noneMatch(name -> name.startsWith("org.bouncycastle.jcajce.provider.symmetric."));
    }

    @Test
    void theCollectorOfTheChartStartsWithTheseClassesToo() throws IOException {
        String options = Files.readString(ROOT.resolve("manifests/chart/files/g1.jvm"));

        Start start = run(image, Map.of("_JAVA_OPTIONS", options + " -Xlog:gc"), "serve");

        assertThat(start.log()).contains("Using G1", OLD);
        assertThat(start.ownClassesFromArchive()).isNotEmpty();
    }

    @Test
    @Tag("full")
    void aChangedJarOfTheSameSizeAndTimeRunsItsOwnCode() throws IOException {
        Path changed = copied("changed");
        Path jar = changed.resolve("lib").resolve(JAR);
        repack(jar, OLD);
        run(changed, "--train", "serve");
        Start before = run(changed, "serve");
        long size = Files.size(jar);

        repack(jar, NEW);
        Start after = run(changed, "serve");

        assertThat(before.log()).contains(OLD);
        assertThat(before.ownClassesFromArchive()).isNotEmpty();
        assertThat(jar).hasSize(size);
        assertThat(after.log()).contains(NEW).doesNotContain(OLD);
        assertThat(after.ownClassesFromArchive()).isEmpty();
    }

    @Test
    @Tag("full")
    void aChangedFlagMakesTheArchiveAnother() throws IOException {
        Path changed = copied("flags");
        Files.writeString(
                changed.resolve("serve.jvm"),
                Files.readString(changed.resolve("serve.jvm")) + "-XX:MaxHeapFreeRatio=40\n");

        assertThat(run(changed, "serve").ownClassesFromArchive()).isEmpty();
    }

    @Test
    @Tag("full")
    void startsWithoutAnArchive() throws IOException {
        Path bare = copied("bare");
        try (Stream<Path> archives = Files.list(bare.resolve("cache"))) {
            for (Path archive : archives.toList()) {
                Files.delete(archive);
            }
        }

        Start start = run(bare, "serve");

        assertThat(start.log()).contains(OLD);
        assertThat(start.ownClassesFromArchive()).isEmpty();
    }

    /** A copy of the image with jars of its own, of equal times as the image's. */
    private static Path copied(String name) {
        Path copy = folder.resolve(name);
        terminal.succeed("cp", "-a", image, copy);
        return copy;
    }

    /** Without compression, so that another text of the same length leaves the size as it is. */
    private static void repack(Path jar, String text) throws IOException {
        var time = Files.getLastModifiedTime(jar);
        Path repacked = Files.createTempFile(folder, "repacked", ".jar");
        try (ZipFile zip = new ZipFile(jar.toFile());
                ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(repacked))) {
            out.setLevel(Deflater.NO_COMPRESSION);
            for (ZipEntry entry : Collections.list(zip.entries())) {
                byte[] content = zip.getInputStream(entry).readAllBytes();
                out.putNextEntry(new ZipEntry(entry.getName()));
                out.write(entry.getName().equals(CLASS) ? saying(text, content) : content);
                out.closeEntry();
            }
        }
        Files.move(repacked, jar, StandardCopyOption.REPLACE_EXISTING);
        Files.setLastModifiedTime(jar, time);
    }

    private static byte[] saying(String text, byte[] code) {
        String latin = new String(code, StandardCharsets.ISO_8859_1);
        assertThat(latin).contains(OLD);
        return latin.replace(OLD, text).getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * What a start showed.
     *
     * @param log what it logged until it was warm
     * @param classesFromArchive the names of the classes that came from the archive
     */
    private record Start(String log, List<String> classesFromArchive) {
        List<String> ownClassesFromArchive() {
            return classesFromArchive.stream()
                    .filter(name -> name.startsWith("dev.holdfast."))
                    .toList();
        }
    }

    /** Starts a command, and ends it once it has said enough: when it listens, or is trained. */
    private static Start run(Path image, String... command) throws IOException {
        return run(image, Map.of(), command);
    }

    private static Start run(Path image, Map<String, String> variables, String... command)
            throws IOException {
        Predicate<String> enough =
                command[0].equals("--train")
                        ? said -> said.contains("\"warm\"")
                        : said -> said.contains(OLD) || said.contains(NEW);
        Path classes = Files.createTempFile(folder, "classes", ".log");
        Path log = Files.createTempFile(folder, "start", ".log");
        List<String> arguments = new ArrayList<>(List.of(image.resolve("bin/holdfast").toString()));
        arguments.addAll(List.of(command));
        arguments.addAll(
                List.of(
                        "--state=" + ROOT.resolve("manifests/examples/demo/cluster"),
                        "--extender-port=0",
                        "--probes-port=0",
                        "--page-port=0"));
        ProcessBuilder launcher =
                new ProcessBuilder(arguments)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        launcher.environment()
                .put(
                        "JAVA_TOOL_OPTIONS",
                        "-XX:TieredStopAtLevel=1 -Xlog:class+load:file=" + classes);
        launcher.environment().putAll(variables);
        Process process = launcher.start();
        try {
            long end = System.nanoTime() + Duration.ofMinutes(4).toNanos();
            while (!enough.test(Files.readString(log))) {
                assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
                assertThat(System.nanoTime()).as(Files.readString(log)).isLessThan(end);
                LockSupport.parkNanos(50_000_000);
            }
            try (Stream<String> lines = Files.lines(classes)) {
                List<String> shared =
                        lines.filter(line -> line.contains("source: shared objects file"))
                                .map(line -> line.replaceFirst(".* (\\S+) source: .*", "$1"))
                                .toList();
                return new Start(Files.readString(log), shared);
            }
        } finally {
            process.destroy();
            process.onExit().orTimeout(4, TimeUnit.MINUTES).join();
        }
    }
}
