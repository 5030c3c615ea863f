package dev.holdfast.web.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The cookie that stands for a token. */
final class SignInTest {
    private static final Instant START = Instant.parse("2026-01-31T12:00:00Z");

    private Instant now = START;
    private final SignIn signIn =
            new SignIn(
                    () -> now,
                    true,
                    () -> "00112233445566778899aabbccddeeff",
                    _ -> new PageAccess.Decision.Granted());

    private Optional<String> token(String cookie) {
        return signIn.token(Map.of("theme", "dark", "holdfast", cookie));
    }

    private String cookie(String token) {
        return signIn.begin(token).replaceFirst("holdfast=([^;]*);.*", "$1");
    }

    @Test
    void cookieIsGoodForAnHour() {
        String cookie = cookie("secret");

        assertThat(signIn.begin("secret")).endsWith("; HttpOnly; SameSite=Strict; Secure");
        now = START.plus(Duration.ofMinutes(59));
        assertThat(token(cookie)).hasValue("secret");
        now = START.plus(Duration.ofHours(1));
        assertThat(token(cookie)).isEmpty();
    }

    @Test
    void cookieThatSomebodyChangedIsWorthNothing() {
        String cookie = cookie("secret");
        int middle = cookie.length() / 2;
        char other = cookie.charAt(middle) == 'A' ? 'B' : 'A';

        for (String wrong :
                List.of(
                        cookie.substring(0, middle) + other + cookie.substring(middle + 1),
                        cookie.substring(0, 20),
                        "",
                        "?")) {
            assertThat(token(wrong)).as(wrong).isEmpty();
        }
    }

    @Test
    void tokenThatFitsIntoNoCookieIsRefused() {
        String longest = "x".repeat(2_900);

        assertThat(signIn.check(longest)).isInstanceOf(PageAccess.Decision.Granted.class);
        assertThat(signIn.begin(longest)).hasSizeLessThan(4096);
        assertThat(signIn.check(longest + "x")).isInstanceOf(PageAccess.Decision.Unknown.class);
    }
}
