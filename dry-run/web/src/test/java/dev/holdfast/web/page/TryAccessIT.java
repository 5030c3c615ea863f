package dev.holdfast.web.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.web.ServedPage;
import dev.holdfast.web.access.PageAccess;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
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
                            Files.readString(Path.of("../../manifests/examples/store.yaml")),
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

    @Test
    void objectsWithoutANamespaceGoToThatOfTheForm() throws Exception {
        String without = form.replace("%2C+namespace%3A+db", "");

        assertThat(page.ask("/try", without + "&namespace=db").body()).contains("db/store-0");
        assertThat(page.ask("/try", without).statusCode()).isEqualTo(403);
    }

    @Test
    void aNodesPageNeedsAllNamespaces() throws Exception {
        assertThat(page.ask("/node?name=a1", "").statusCode()).isEqualTo(403);
    }

    @Test
    void anotherMethodIsRefusedWithBothThatAreAllowed() throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> answer =
                    client.send(
                            HttpRequest.newBuilder(URI.create(page.url("/try"))).DELETE().build(),
                            HttpResponse.BodyHandlers.ofString());

            assertThat(answer.statusCode()).isEqualTo(405);
            assertThat(answer.headers().firstValue("Allow").orElse("")).contains("GET", "POST");
        }
    }
}
