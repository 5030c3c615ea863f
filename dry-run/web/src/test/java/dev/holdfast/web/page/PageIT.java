package dev.holdfast.web.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.serving.ServerShell;
import dev.holdfast.web.ServedPage;
import dev.holdfast.web.access.LocalAccess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What people see and do in a real browser. */
final class PageIT {
    private static final Path PICTURES = Path.of("target/page");
    private static final String DATABASE = "/database?name=cassandra%2Fcassandra";
    private static final int TAB = 9;
    private static final int ENTER = 13;
    private static final int RIGHT = 39;
    private static final int DOWN = 40;

    private static ServedPage page;
    private static Browser browser;

    @BeforeAll
    static void start(@TempDir Path profile)
            throws IOException,
                    InterruptedException,
                    ServerShell.OpenFailed,
                    UnreadableDocumentException {
        Optional<String> program = Browser.program();
        assumeTrue(
                program.isPresent(),
                "Chromium is missing, so nobody looks at the page; scripts/chromium installs it");
        page = new ServedPage(new LocalAccess(), ServedPage.DEMO);
        browser = new Browser(program.get(), profile);
        Files.createDirectories(PICTURES);
    }

    @AfterAll
    static void end() {
        if (browser != null) {
            browser.close();
            page.close();
        }
    }

    private static String text(String selector) throws InterruptedException {
        return browser.eval("document.querySelector('" + selector + "').innerText").asString();
    }

    @ParameterizedTest
    @CsvSource({
        "zones, /",
        "nodes, /nodes",
        "pod, /pod?name=db%2Fpay-3",
        "node, /node?name=a1",
        "try, /try",
        "database, " + DATABASE + "&lose=zone%2Fa",
        "missing, /database?name=db%2Fnobody"
    })
    void everybodyCanReadItInLightAndDarkAndOnAPhone(String name, String path)
            throws IOException, InterruptedException {
        for (String look : new String[] {"light", "dark", "narrow"}) {
            browser.look(look.equals("narrow") ? 390 : 1280, look.equals("dark"));
            browser.open(page.url(path));
            browser.picture(PICTURES.resolve(name + "-" + look + ".png"));
            assertThat(findings()).as("%s, %s", name, look).isEmpty();
            assertThat(
                            browser.eval("document.documentElement.scrollWidth <= innerWidth")
                                    .asBoolean())
                    .as("%s, %s: the page itself does not scroll sideways", name, look)
                    .isTrue();
        }
    }

    @Test
    void theWorstDatabaseIsFirstAndTheAnswerCountsThem()
            throws IOException,
                    InterruptedException,
                    ServerShell.OpenFailed,
                    UnreadableDocumentException {
        Path seven = Path.of("src/test/resources/clusters/seven-databases.yaml");
        try (ServedPage other = new ServedPage(new LocalAccess(), seven)) {
            browser.look(1000, false);
            browser.open(other.url("/"));
            browser.picture(PICTURES.resolve("databases-light.png"));

            assertThat(text("h1")).isEqualTo("2 of 7 databases do not survive the loss of a zone.");
            assertThat(text(".grid tbody tr")).startsWith("config/etcd-config").contains("down");
            assertThat(browser.eval("document.querySelectorAll('.grid .bad').length").asInt())
                    .isEqualTo(4);

            browser.eval(
                    "const box = document.getElementById('filter'); box.value = 'ETCD down'; box.dispatchEvent(new Event('input', {bubbles: true}))");
            browser.picture(PICTURES.resolve("filtered-light.png"));
            assertThat(text("#matches")).isEqualTo("1 of 7 rows");
            assertThat(text(".grid tbody")).contains("etcd-config").doesNotContain("kafka");
        }
    }

    @Test
    void among200DatabasesOn500NodesTheOneAtRiskIsSeenFirst(@TempDir Path folder)
            throws IOException,
                    InterruptedException,
                    ServerShell.OpenFailed,
                    UnreadableDocumentException {
        Path dump = Files.writeString(folder.resolve("large.yaml"), largeCluster());
        try (ServedPage large = new ServedPage(new LocalAccess(), dump)) {
            browser.look(1280, false);
            browser.complaints.clear();
            browser.open(large.url("/nodes"));
            browser.pictureOfWindow(PICTURES.resolve("large-nodes.png"));
            assertThat(rows()).isEqualTo(500);

            browser.open(large.url("/"));
            browser.pictureOfWindow(PICTURES.resolve("large-databases.png"));
            assertThat(rows()).isEqualTo(200);
            assertThat(text("h1"))
                    .isEqualTo("1 of 200 databases does not survive the loss of a zone.");
            assertThat(text(".grid tbody tr")).startsWith("team-77/etcd-store");

            browser.eval("document.querySelector('.grid .bad').closest('a').focus()");
            browser.press("Enter", ENTER);
            browser.awaitLoad();
            browser.pictureOfWindow(PICTURES.resolve("large-database.png"));
            assertThat(text(".compare")).contains("Without zone z1");
            assertThat(browser.complaints).isEmpty();
        }
    }

    private static int rows() throws InterruptedException {
        return browser.eval("document.querySelectorAll('tbody tr').length").asInt();
    }

    /** Five zones. Only team 77 has all its members in one. */
    private static String largeCluster() {
        StringBuilder text = new StringBuilder();
        for (int node = 0; node < 500; node++) {
            text.append(
                    """
                    ---
                    apiVersion: v1
                    kind: Node
                    metadata: {name: node-%d, labels: {topology.kubernetes.io/zone: z%d}}
                    status: {conditions: [{type: Ready, status: "True"}]}
                    """
                            .formatted(node, node % 5));
        }
        for (int member = 0; member < 600; member++) {
            int team = member / 3;
            int node = team == 77 ? 1 + 5 * (member % 3) : member % 500;
            text.append(
                    """
                    ---
                    apiVersion: v1
                    kind: Pod
                    metadata:
                      name: store-%d
                      namespace: team-%d
                      labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: store}
                    spec: {nodeName: node-%d}
                    status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
                    """
                            .formatted(member % 3, team, node));
        }
        return text.toString();
    }

    /** What axe-core finds that is serious or critical. */
    private static String findings() throws IOException, InterruptedException {
        try (InputStream axe = PageIT.class.getResourceAsStream("/axe.min.js")) {
            browser.eval(
                    new String(Objects.requireNonNull(axe).readAllBytes(), StandardCharsets.UTF_8));
        }
        JsonNode found =
                browser.eval(
                        """
                        axe.run().then((r) => r.violations
                          .filter((v) => v.impact === "serious" || v.impact === "critical")
                          .map((v) => v.id + ": " + v.nodes.map((n) => n.html + " " + n.failureSummary).join("; "))
                          .join("\\n"))
                        """);
        return found.asString();
    }

    @Test
    void theGridIsOneStopForTheTabKeyAndArrowsMoveInIt() throws InterruptedException {
        browser.open(page.url("/"));
        browser.eval("document.querySelector('.grid a').focus()");
        browser.press("ArrowRight", RIGHT);
        browser.press("ArrowRight", RIGHT);
        browser.press("ArrowDown", DOWN);
        assertThat(browser.eval("document.activeElement.closest('td').cellIndex").asInt())
                .isEqualTo(2);
        assertThat(browser.eval("document.activeElement.closest('tr').sectionRowIndex").asInt())
                .isEqualTo(1);
        browser.press("Tab", TAB);
        assertThat(browser.eval("document.activeElement.closest('.grid') === null").asBoolean())
                .isTrue();

        browser.eval("document.querySelector('.grid td a[href*=zone]').focus()");
        browser.press("Enter", ENTER);
        browser.awaitLoad();
        assertThat(text(".compare")).contains("Now", "Without zone a");
    }

    @Test
    void everythingIsThereWithoutScripts() throws InterruptedException {
        browser.open(page.url("/"));
        // Only the filter needs a script.
        browser.eval("document.querySelector('.filter').hidden = true");
        String with = text("main");
        browser.scripts(false);
        try {
            browser.open(page.url("/"));
            assertThat(text("main")).isEqualTo(with).contains("do not survive the loss of a zone");
        } finally {
            browser.scripts(true);
        }
    }

    @Test
    void namesFromTheClusterStayText(@TempDir Path folder)
            throws IOException,
                    InterruptedException,
                    ServerShell.OpenFailed,
                    UnreadableDocumentException {
        String hostile = "<img src=x onerror=document.title=1>\\\"'&{}";
        Path copy = Files.createDirectory(folder.resolve("cluster"));
        for (String file : new String[] {"nodes.yaml", "cassandra.yaml", "postgres.yaml"}) {
            Files.writeString(
                    copy.resolve(file),
                    Files.readString(ServedPage.DEMO.resolve(file))
                            .replaceAll(
                                    "(zone|name|nodeName): (a|a1)\n",
                                    "$1: \"$2"
                                            + java.util.regex.Matcher.quoteReplacement(hostile)
                                            + "\"\n"));
        }
        try (ServedPage other = new ServedPage(new LocalAccess(), copy)) {
            for (String path : new String[] {"/", "/nodes", DATABASE}) {
                browser.complaints.clear();
                browser.open(other.url(path));

                assertThat(text("main")).as(path).contains("<img src=x onerror=");
                assertThat(browser.eval("document.querySelectorAll('main img').length").asInt())
                        .isZero();
                assertThat(browser.complaints).isEmpty();
            }
        }
    }
}
