package dev.holdfast.web.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.serving.ServerShell;
import dev.holdfast.web.ServedPage;
import dev.holdfast.web.access.LocalAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Where the {@code runbook_url} of an alert leads. */
final class RunbooksIT {
    @AutoClose private final ServedPage page = new ServedPage(new LocalAccess(), ServedPage.DEMO);

    RunbooksIT() throws ServerShell.OpenFailed, UnreadableDocumentException {}

    @Test
    void anAlertHasItsPage() throws IOException, InterruptedException {
        assertThat(page.ask("/runbook?alert=HoldfastDataAtRisk", "").body())
                .contains(
                        "<h1>"
                                + Files.readAllLines(
                                                Path.of("../../docs/alerts/HoldfastDataAtRisk.md"))
                                        .getFirst()
                                        .substring(2)
                                + "</h1>");
    }

    @Test
    void aCodeIsAPageWithoutDeadLinks() throws IOException, InterruptedException {
        assertThat(page.ask("/runbook?code=HF1011", "").body())
                .contains(
                        "<strong>What it means.</strong> The role sets <code>volume.within</code>")
                .doesNotContain(".md\"");
    }

    @Test
    void anyOtherNameIsNotFound() throws IOException, InterruptedException {
        for (String name : List.of("", "HoldfastOther", "../alerts/HoldfastDataAtRisk")) {
            assertThat(page.ask("/runbook?alert=" + name, "").statusCode()).as(name).isEqualTo(404);
        }
    }
}
