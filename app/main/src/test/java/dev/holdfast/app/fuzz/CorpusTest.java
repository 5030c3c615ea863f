package dev.holdfast.app.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What fuzzing found once, and inputs that reach far, in every build. */
final class CorpusTest {
    /** Called as the folders in {@code src/test/resources/fuzz}. */
    enum Harness {
        EXTENDER(ExtenderFuzz::fuzzerTestOneInput),
        REVIEW(ReviewFuzz::fuzzerTestOneInput),
        POLICY(PolicyFuzz::fuzzerTestOneInput),
        DUMP(DumpFuzz::fuzzerTestOneInput),
        PLAN(PlanFuzz::fuzzerTestOneInput);

        @SuppressWarnings("ImmutableEnumChecker")
        private final Consumer<byte[]> run;

        Harness(Consumer<byte[]> run) {
            this.run = run;
        }
    }

    @ParameterizedTest
    @EnumSource
    void everyInputIsAnswered(Harness harness) throws IOException {
        List<Path> inputs = Corpus.of(harness.name().toLowerCase(Locale.ROOT));

        assertThat(inputs).isNotEmpty();
        for (Path input : inputs) {
            byte[] bytes = Files.readAllBytes(input);
            assertThatCode(() -> harness.run.accept(bytes))
                    .as("%s", input)
                    .doesNotThrowAnyException();
        }
    }
}
