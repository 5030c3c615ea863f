package dev.holdfast.app.fuzz;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The inputs in {@code src/test/resources/fuzz}, which has a folder for each harness. */
final class Corpus {
    private Corpus() {}

    static List<Path> of(String harness) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/fuzz", harness))) {
            return files.sorted().toList();
        }
    }

    /**
     * Jazzer instruments each class when it is loaded. That would use up the time of a short run.
     */
    static void loadClasses(String harness, Consumer<byte[]> run) throws IOException {
        for (Path input : of(harness)) {
            run.accept(Files.readAllBytes(input));
        }
    }
}
