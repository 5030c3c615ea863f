package dev.holdfast.reason;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.document.Committed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReasonPagesTest {
    private static final Path PAGES = Committed.path("docs/codes");

    @ParameterizedTest
    @EnumSource(ReasonCode.class)
    void everyReasonHasAPageWithItsCodeAndItsText(ReasonCode reason) throws IOException {
        Path page = PAGES.resolve(reason.code() + ".md");

        assertThat(page).exists();
        assertThat(Files.readString(page))
                .startsWith("# " + reason.code() + ": ")
                .contains("`" + reason.text())
                .contains("**What it means.**", "**What to do.**");
    }

    @ParameterizedTest
    @EnumSource(PolicyCode.class)
    void everyFindingHasAPageThatSaysWhetherThePolicyIsRefused(PolicyCode code) throws IOException {
        String subject = code.name().startsWith("REPORT") ? "report" : "policy";
        String refused = subject.equals("policy") ? "refused" : "wrong";
        String kind = code.severity() == Severity.Refused ? refused : "accepted with a warning";

        assertThat(Files.readString(PAGES.resolve(code.id() + ".md")))
                .startsWith("# " + code.id() + ": ")
                .contains("The " + subject + " is " + kind + ".")
                .contains("**What it means.**", "**What to do.**");
    }

    @Test
    void everyCodeIsThereOnce() {
        assertThat(
                        Stream.concat(
                                Stream.of(PolicyCode.values()).map(PolicyCode::id),
                                Stream.of(ReasonCode.values()).map(ReasonCode::code)))
                .doesNotHaveDuplicates();
    }

    @Test
    void theIndexListsEveryPageUnderItsTitle() throws IOException {
        String index = Files.readString(PAGES.resolve("README.md"));
        try (Stream<Path> files = Files.list(PAGES)) {
            List<Path> pages =
                    files.filter(file -> file.getFileName().toString().startsWith("HF")).toList();

            assertThat(pages).isNotEmpty();
            for (Path page : pages) {
                String title = Files.readAllLines(page).getFirst().substring(2);
                String code = title.substring(0, title.indexOf(':'));
                assertThat(index)
                        .contains("- [%s](%s.md)%s\n".formatted(code, code, title.substring(6)));
            }
        }
    }
}
