package dev.holdfast.app.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Main;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The service and the questions pay nothing for the reporters. */
final class NoDriverIT {
    private static final List<String> UNWANTED =
            List.of(
                    "dev.holdfast.reporters.",
                    "dev.holdfast.dryrun.report.",
                    "org.apache.kafka.",
                    "com.mongodb.",
                    "org.bson.",
                    "com.datastax.",
                    "redis.clients.",
                    "org.postgresql.");

    @ParameterizedTest
    @CsvSource({
        "survive, cassandra/cassandra",
        "serve --host=127.0.0.1 --extender-port=0 --probes-port=0 --page-port=0, \"probes\""
    })
    void noClassOfAReporterIsLoaded(String command, String said, @TempDir Path folder)
            throws IOException, InterruptedException {
        Path classes = folder.resolve("classes");
        ProcessBuilder builder =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "@../../scripts/command.jvm",
                                "-Xlog:class+load:file=" + classes + ":none",
                                "-Dlog.level=INFO",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Main.class.getName())
                        .redirectErrorStream(true);
        builder.command().addAll(List.of(command.split(" ", -1)));
        builder.command().add("--state=../../manifests/examples/demo/cluster");
        Process process = builder.start();
        // A read from a pipe cannot be interrupted.
        CompletableFuture.delayedExecutor(90, TimeUnit.SECONDS).execute(process::destroyForcibly);
        try (BufferedReader out = process.inputReader()) {
            assertThat(out.lines().anyMatch(line -> line.contains(said))).isTrue();
        } finally {
            process.destroyForcibly().waitFor();
        }

        assertThat(Files.readAllLines(classes))
                .anyMatch(line -> line.startsWith(Main.class.getName()))
                .filteredOn(line -> UNWANTED.stream().anyMatch(line::startsWith))
                .isEmpty();
    }
}
