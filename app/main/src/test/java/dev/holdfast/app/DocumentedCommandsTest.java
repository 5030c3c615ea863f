package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Commands in the documents print what the documents show, up to a line {@code ...}. */
final class DocumentedCommandsTest {
    private static final Path ROOT = Path.of("../..");
    private static final Pattern SHOWN =
            Pattern.compile("```console\n\\$ \\./holdfast ([^\n]+)\n(.*?)```", Pattern.DOTALL);

    /** A command as it stands in a page, and what stands below it. */
    record Shown(Path page, String command, String output) {
        @Override
        public String toString() {
            return page + ": " + command;
        }
    }

    static List<Shown> shown() throws IOException {
        List<Shown> all = new ArrayList<>();
        try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            for (Path page :
                    Stream.concat(Stream.of(ROOT.resolve("README.md")), docs)
                            .filter(path -> path.toString().endsWith(".md"))
                            .toList()) {
                SHOWN.matcher(Files.readString(page))
                        .results()
                        .map(found ->
                                new Shown(ROOT.relativize(page), found.group(1), found.group(2)))
                        .forEach(all::add);
            }
        }
        return all;
    }

    @ParameterizedTest
    @MethodSource("shown")
    void commandPrintsWhatThePageShows(Shown shown) {
        Run run = Run.of(shown.command().replace("manifests/", "../../manifests/").split(" ", -1));

        String output = shown.output();
        if (output.endsWith("\n...\n")) {
            assertThat(run.out()).startsWith(output.substring(0, output.length() - 4));
        } else {
            assertThat(run.out()).isEqualTo(output);
        }
    }
}
