package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.exit.ExitCode;
import dev.holdfast.testkit.Effort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Common charts, settings of operators and rebuilt incidents get the right answer, and their dumps
 * have all that the questions need.
 */
final class FieldCasesTest {
    @TempDir private static Path folder;

    /** By the command that takes each, for several cases ask about one cluster. */
    private static final Map<List<String>, Run> DUMPS = new HashMap<>();

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.holdfast.app.FieldCase#all")
    void answerIsRightAndTheSameFromADump(FieldCase one) throws IOException {
        List<String> command = new ArrayList<>(one.command());
        if (!one.survives().isEmpty()) {
            command.addAll(List.of("-o", "json"));
        }

        Run run = run(command);

        if (one.survives().isEmpty()) {
            endsRight(one, run);
        } else {
            survivesRight(one, run);
        }
        if (Effort.triesAllCases()) {
            Run fromDump = fromDump(command);
            // A dump lacks most of a pod template. Where that matters, its plan must say so.
            if (fromDump.out()
                    .replaceAll("\\s+", " ")
                    .contains("cannot tell whether this replaces")) {
                assertThat(fromDump.exitCode())
                        .as("%s from its dump", one)
                        .isIn(run.exitCode(), ExitCode.CANNOT_TELL);
                return;
            }
            assertThat(fromDump.out())
                    .as("%s from its dump %s", one, fromDump.err())
                    .isEqualTo(run.out());
            assertThat(fromDump.exitCode()).as("%s from its dump", one).isEqualTo(run.exitCode());
        }
    }

    private static Run run(List<String> command) {
        return Run.of(command.toArray(String[]::new));
    }

    private static Run fromDump(List<String> command) throws IOException {
        List<String> take = new ArrayList<>(List.of("dump", "-o", "json"));
        List<String> ask = new ArrayList<>();
        String before = "";
        for (String word : command) {
            if (Files.exists(Path.of(word)) && !before.matches("-f|--preset")) {
                take.add(word);
            } else if (!word.equals("--state")) {
                ask.add(word);
            }
            before = word;
        }
        Run dump = DUMPS.computeIfAbsent(take, FieldCasesTest::run);
        Path file = Files.writeString(Files.createTempFile(folder, "dump", ".json"), dump.out());
        ask.addAll(List.of("--state", file.toString()));
        return dump.exitCode() == 0 ? run(ask) : dump;
    }

    private static void survivesRight(FieldCase one, Run run) {
        Map<String, String> answers = new TreeMap<>();
        one.survives()
                .keySet()
                .forEach(domain -> answers.put(domain, FieldCase.survived(run, domain)));
        assertThat(answers).as("%s %s", one, run.err()).isEqualTo(one.survives());
    }

    private static void endsRight(FieldCase one, Run run) {
        String text = (run.out() + run.err()).replaceAll("\\s+", " ");
        assertThat(Integer.toString(run.exitCode()))
                .as("%s: %s", one, text)
                .isIn(one.texts("exit"));
        one.texts("contains").forEach(part -> assertThat(text).as("%s", one).contains(part));
        one.texts("lacks").forEach(part -> assertThat(text).as("%s", one).doesNotContain(part));
    }
}
