package dev.holdfast.web.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.web.ServedPage;
import dev.holdfast.web.access.PageAccess;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may use the form of the dry run, and the page of a pod. */
final class TryAccessIT {
    /** The caller may see only the namespace db. */
    private final ServedPage page =
            new ServedPage(
                    (_, namespace) ->
                            namespace.orElse("db").equals("db")
                                    ? new PageAccess.Decision.Granted()
                                    : new PageAccess.Decision.Denied("not yours"),
                    ServedPage.DEMO);

    private final String form =
            "manifest="
                    + URLEncoder.encode(
                            Files.readString(Path.of("../manifests/examples/store.yaml")),
                            StandardCharsets.UTF_8);

    TryAccessIT() throws Exception {}

    @AfterEach
    void close() {
        page.close();
    }

    @Test
    void aTenantMayAskOnlyAboutItsNamespace() throws Exception {
        assertThat(page.ask("/try", form).statusCode()).isEqualTo(200);
        assertThat(page.ask("/pod?name=db/pay-1", "").statusCode()).isEqualTo(200);

        assertThat(
                        List.of(
                                page.ask("/try", form.replace("+db", "+wiki")),
                                page.ask("/try", form + "&target=a1"),
                                page.ask("/pod?name=wiki/wiki-0", "")))
                .allMatch(answer ->
                        answer.statusCode() == 403 && answer.body().contains("not yours"));
    }

    @ParameterizedTest
    @CsvSource({
        "Sec-Fetch-Site, cross-site",
        "Sec-Fetch-Site, same-site",
        "Origin, https://other.example",
        "Origin, http://127.0.0.1:1",
        "Origin, null"
    })
    void aRequestFromAnotherOriginIsRefused(String header, String value) throws Exception {
        assertThat(page.ask("/try", form, header, value).statusCode()).isEqualTo(403);
    }

    @Test
    void thePagesOwnOriginIsAnswered() throws Exception {
        assertThat(page.ask("/try", form, "Origin", page.url("")).statusCode()).isEqualTo(200);
    }
}
