package dev.holdfast.web.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.web.ServedPage;
import dev.holdfast.web.access.Accounts;
import dev.holdfast.web.access.LocalAccess;
import dev.holdfast.web.access.TokenAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What happens to a page that stays open in a real browser, while its cluster or its user changes.
 */
final class OpenPageIT {
    private static final Path PICTURES = Path.of("target/page");
    private static final Path SEVEN = Path.of("src/test/resources/clusters/seven-databases.yaml");

    /** The namespace in which each token may list pods; empty for all. */
    private final Map<String, String> tokens =
            new ConcurrentHashMap<>(Map.of("admin", "", "clerk", "shop"));

    private final Browser browser;

    private record User(String name, String namespace) implements Accounts.Account {
        @Override
        public boolean mayListPods(String wanted) {
            return namespace.isEmpty() || namespace.equals(wanted);
        }
    }

    OpenPageIT(@TempDir Path profile) throws Exception {
        Optional<String> program = Browser.program();
        assumeTrue(program.isPresent(), "Chromium is missing; scripts/chromium installs it");
        browser = new Browser(program.get(), profile);
        browser.look(1280, false);
        Files.createDirectories(PICTURES);
    }

    @AfterEach
    void end() {
        browser.close();
    }

    private ServedPage withTokens() throws Exception {
        Accounts accounts =
                token ->
                        Optional.ofNullable(tokens.get(token))
                                .map(namespace -> new User(token, namespace));
        return new ServedPage(new TokenAccess(accounts, false, () -> "0".repeat(32)), SEVEN);
    }

    private String text(String selector) throws InterruptedException {
        return browser.eval("document.querySelector('" + selector + "').innerText").asString();
    }

    /** Runs a script that leaves the page, and waits for the next one. */
    private void leaveBy(String script) throws InterruptedException {
        browser.eval("setTimeout(() => { " + script + " }, 100)");
        browser.awaitLoad();
    }

    private void signIn(String token) throws InterruptedException {
        leaveBy(
                "const form = document.forms[0]; form.token.value = '%s'; form.submit()"
                        .formatted(token));
    }

    private void filter(String words) throws InterruptedException {
        browser.eval(
                "{ const box = document.getElementById('filter'); box.value = '%s'; box.dispatchEvent(new Event('input', {bubbles: true})) }"
                        .formatted(words));
    }

    @Test
    void whoSignsInGetsThePageThatWasAskedForUntilTheTokenExpires() throws Exception {
        try (ServedPage page = withTokens()) {
            browser.open(page.url("/nodes"));
            browser.picture(PICTURES.resolve("sign-in.png"));
            assertThat(text("body")).doesNotContain("etcd");

            signIn("admin");
            assertThat(browser.eval("location.pathname").asString()).isEqualTo("/nodes");
            assertThat(text("body")).contains("etcd");

            tokens.remove("admin");
            leaveBy("refresh()");
            assertThat(text("body")).contains("it has expired").doesNotContain("etcd");
        }
    }

    @Test
    void aUserOfOneNamespaceSeesNothingOfTheOthers() throws Exception {
        try (ServedPage page = withTokens()) {
            browser.open(page.url("/?namespace=shop"));
            signIn("clerk");
            browser.picture(PICTURES.resolve("one-namespace.png"));
            assertThat(text("main")).contains("only the namespace shop", "shop/");
            assertThat(browser.eval("document.documentElement.outerHTML").asString())
                    .doesNotContain("etcd-config", "payments", "ledger");

            for (String path :
                    new String[] {
                        "/",
                        "/nodes",
                        "/?namespace=config",
                        "/database?name=config/etcd-config",
                        "/pod?name=config/etcd-0"
                    }) {
                browser.open(page.url(path));
                assertThat(text("main"))
                        .as(path)
                        .contains("clerk may not list pods")
                        .doesNotContain("survive");
            }
        }
    }

    @Test
    void aChangeOfTheClusterAppearsAndTheFilterStays(@TempDir Path folder) throws Exception {
        try (ServedPage page = new ServedPage(new LocalAccess(), SEVEN)) {
            browser.open(page.url("/"));
            filter("shop");
            assertThat(text("#matches")).isEqualTo("1 of 7 rows");

            page.become(
                    Files.writeString(
                            folder.resolve("later.yaml"),
                            Files.readString(SEVEN)
                                    .replace("namespace: ledger", "namespace: shop")
                                    .replace("namespace: search", "namespace: shop-2")));
            browser.eval("refresh()");

            assertThat(text("#matches")).isEqualTo("2 of 7 rows");
            assertThat(text(".grid tbody")).doesNotContain("shop-2");
        }
    }

    @Test
    void aNoticeThatHoldfastHasStoppedIsInSight() throws Exception {
        try (ServedPage page = new ServedPage(new LocalAccess(), ServedPage.DEMO)) {
            browser.open(page.url("/"));
        }
        browser.eval("scrollTo(0, 400); refresh()");
        browser.pictureOfWindow(PICTURES.resolve("stopped.png"));

        assertThat(text("#state")).startsWith("Holdfast does not answer.");
        assertThat(
                        browser.eval("document.getElementById('state').getBoundingClientRect().top")
                                .asInt())
                .isZero();
    }

    @Test
    void backLeadsToTheResultOfATryAndSendsNothing() throws Exception {
        try (ServedPage page = new ServedPage(new LocalAccess(), ServedPage.DEMO)) {
            browser.open(page.url("/try"));
            leaveBy(
                    "const form = document.forms[0]; form.target.value = 'zone a'; form.querySelector('button').click()");
            browser.picture(PICTURES.resolve("try-lost-zone.png"));
            String verdict = text("#verdict");
            assertThat(verdict).contains("zone a").doesNotContain("`");

            browser.open(page.url("/nodes"));
            leaveBy("history.back()");

            assertThat(text("#verdict")).isEqualTo(verdict);
        }
    }
}
