package dev.holdfast.web.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.serving.ServerShell;
import dev.holdfast.web.ServedPage;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How a browser signs in and out. */
final class SignInIT {
    private static final String KEY = "00112233445566778899aabbccddeeff";

    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final ServedPage page =
            new ServedPage(new TokenAccess(this::account, false, () -> KEY), ServedPage.DEMO);

    SignInIT() throws ServerShell.OpenFailed, UnreadableDocumentException {}

    @AfterEach
    void close() {
        page.close();
    }

    /** Only the token "admin" is known. */
    private Optional<Accounts.Account> account(String token) {
        asked.add(token);
        return token.equals("admin") ? Optional.of(new Admin("admin")) : Optional.empty();
    }

    private record Admin(String name) implements Accounts.Account {
        @Override
        public boolean mayListPods(String namespace) {
            return true;
        }
    }

    @Test
    void aBrowserGetsACookieThatIsNoToken() throws IOException, InterruptedException {
        HttpResponse<String> signedIn = page.ask("/sign-in", "token=admin&to=%2Fnodes");
        String cookie = signedIn.headers().firstValue("set-cookie").orElseThrow();

        assertThat(signedIn.statusCode()).isEqualTo(303);
        assertThat(signedIn.headers().firstValue("location")).contains("/nodes");
        assertThat(cookie).contains("; HttpOnly", "; SameSite=Strict").doesNotContain("admin");
        String mine = cookie.replaceFirst(";.*", "");
        assertThat(page.ask("/", "", "Cookie", "other=1; " + mine).statusCode()).isEqualTo(200);

        assertThat(
                        page.ask("/sign-out", "x=", "Cookie", mine)
                                .headers()
                                .firstValue("set-cookie")
                                .orElseThrow())
                .startsWith("holdfast=;")
                .endsWith("; Max-Age=0");
    }

    @Test
    void whoeverSignedInAtOneInstanceIsKnownToTheOthers()
            throws IOException,
                    InterruptedException,
                    ServerShell.OpenFailed,
                    UnreadableDocumentException {
        String cookie =
                page.ask("/sign-in", "token=admin")
                        .headers()
                        .firstValue("set-cookie")
                        .orElseThrow()
                        .replaceFirst(";.*", "");
        try (ServedPage other =
                        new ServedPage(
                                new TokenAccess(this::account, false, () -> KEY), ServedPage.DEMO);
                ServedPage stranger =
                        new ServedPage(
                                new TokenAccess(this::account, false, () -> "0".repeat(32)),
                                ServedPage.DEMO)) {
            assertThat(other.ask("/", "", "Cookie", cookie).statusCode()).isEqualTo(200);
            assertThat(stranger.ask("/", "", "Cookie", cookie).statusCode()).isEqualTo(401);
        }
    }

    @Test
    void aTokenThatTheClusterDoesNotKnowIsNotKept() throws IOException, InterruptedException {
        HttpResponse<String> nobody = page.ask("/sign-in", "token=nobody&to=%2Fnodes");
        HttpResponse<String> tooLong = page.ask("/sign-in", "token=" + "x".repeat(20_000));

        assertThat(nobody.statusCode()).isEqualTo(401);
        assertThat(nobody.body())
                .contains("the cluster does not know this token", "value=\"/nodes\"");
        assertThat(nobody.headers().firstValue("set-cookie")).isEmpty();
        assertThat(tooLong.statusCode()).isEqualTo(401);
        assertThat(tooLong.headers().firstValue("set-cookie")).isEmpty();
        assertThat(asked).as("only the short one is a question to the API server").hasSize(1);
    }

    @Test
    void nobodySignsInFromOrToAnotherSite() throws IOException, InterruptedException {
        assertThat(page.ask("/sign-in", "token=admin", "Sec-Fetch-Site", "cross-site").statusCode())
                .isEqualTo(403);
        for (String elsewhere :
                List.of("//evil.example", "https://evil.example", "/\\evil", "/%5Cx", "/x?%00")) {
            assertThat(
                            page.ask("/sign-in", "token=admin&to=" + elsewhere)
                                    .headers()
                                    .firstValue("location"))
                    .as(elsewhere)
                    .contains("/");
        }
    }

    @Test
    void aFormThatCannotBeDecodedIsRefused() throws IOException, InterruptedException {
        assertThat(page.ask("/sign-in", "token=%zz").statusCode()).isEqualTo(400);
    }
}
