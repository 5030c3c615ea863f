package dev.holdfast.web.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.eviction.volume.WipedCopies;
import dev.holdfast.eviction.volume.WipedNode;
import dev.holdfast.web.ServedPage;
import dev.holdfast.web.access.LocalAccess;
import dev.holdfast.web.snapshot.Snapshot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The page of the clusters that most users have, in a real browser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CommonClustersIT {
    private static final Path PICTURES = Path.of("target/page");
    private static final Path RECORDED =
            Path.of("../../app/main/src/test/resources/field/longhorn");
    private static final Path DEMO = Path.of("../../manifests/examples/demo/cluster");
    private static final String ETCD =
            "app.kubernetes.io/name: etcd, app.kubernetes.io/instance: kv";

    private Browser browser;

    @BeforeAll
    void start(@TempDir Path profile) throws Exception {
        Optional<String> program = Browser.program();
        assumeTrue(program.isPresent(), "Chromium is missing; scripts/chromium installs it");
        browser = new Browser(program.get(), profile);
        browser.look(1280, false);
        Files.createDirectories(PICTURES);
    }

    @AfterAll
    void end() {
        if (browser != null) {
            browser.close();
        }
    }

    private ServedPage open(Path cluster, String picture) throws Exception {
        ServedPage page = new ServedPage(new LocalAccess(), cluster);
        browser.open(page.url("/"));
        browser.picture(PICTURES.resolve(picture + ".png"));
        return page;
    }

    /** The texts of the elements that are shown, without their tooltips. */
    private List<String> texts(String selector) throws InterruptedException {
        return browser.eval(
                        "[...document.querySelectorAll(`%s`)].filter(it => it.getClientRects().length).map(it => it.tagName === 'text' ? it.lastChild.textContent : it.textContent)"
                                .formatted(selector))
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    @Test
    void twentyApplicationsOnThreeNodesLeadWithTheRemoteOnes(@TempDir Path folder)
            throws Exception {
        try (ServedPage page = open(LonghornCluster.home(8).writeTo(folder), "home")) {
            assertThat(texts("h1"))
                    .containsExactly("8 of 20 pods with replicated volumes do not run locally.");
            assertThat(texts(".wide [data-pod]")).hasSize(8).isEqualTo(texts(".wide .pod-remote"));
            assertThat(texts(".wide .folded text"))
                    .hasSize(3)
                    .containsOnly("+ 4 pods running locally");
            assertThat(texts(".grid tbody tr"))
                    .singleElement()
                    .asString()
                    .startsWith("20 applications of one pod");
            assertThat(texts("main").getFirst())
                    .contains("Helm value locality=Preferred")
                    .doesNotContain("database", "kubectl label");
            assertThat(texts(".wide .remote")).isEmpty();

            browser.eval(
                    "document.querySelector('.wide .pod-remote .pill').dispatchEvent(new Event('pointerover', {bubbles: true}))");

            assertThat(texts(".wide .remote")).hasSize(1);

            browser.open(
                    page.url(
                            browser.eval(
                                            "document.querySelector('.wide .node > a').getAttribute('href')")
                                    .asString()));
            browser.picture(PICTURES.resolve("home-node.png"));

            assertThat(texts(".lead"))
                    .containsExactly("It is Ready. Pods: 8. Copies of volumes: 13.");
            assertThat(texts("tbody tr")).hasSize(21);
        }
    }

    @Test
    void whereAllIsWellTheHeadlineSaysSo(@TempDir Path folder) throws Exception {
        try (ServedPage _ = open(LonghornCluster.home(0).writeTo(folder), "home-well")) {
            assertThat(texts("h1"))
                    .containsExactly("All 20 applications survive the loss of any one node.");
            assertThat(texts(".wide .folded text")).hasSize(3);
        }
    }

    @Test
    void namesThatDifferInTheMiddleStayApartAndADeadNodeReadsNothing(@TempDir Path folder)
            throws Exception {
        LonghornCluster cluster =
                new LonghornCluster()
                        .node("n1", "a", true)
                        .node("n2", "b", true)
                        .node("n3", "c", false)
                        .pod(
                                "m",
                                "prometheus-kube-prometheus-stack-prometheus-0",
                                "app: one",
                                "n1",
                                "n2")
                        .pod(
                                "m",
                                "prometheus-kube-prometheus-stack-longterm-prometheus-0",
                                "app: two",
                                "n2",
                                "n1",
                                "n2")
                        .pod("m", "dead-0", "app: dead", "n3", "n1", "n2");
        try (ServedPage _ = open(cluster.writeTo(folder), "long-names")) {
            assertThat(texts(".wide .label"))
                    .hasSize(3)
                    .doesNotHaveDuplicates()
                    .anyMatch(label -> label.contains("longterm"));
            assertThat(texts(".lead").getFirst())
                    .contains("2 of 3 applications do not survive the loss of a node.");
            assertThat(texts(".wide [data-pod='m/dead-0'] .mark")).containsExactly("not Ready");
            assertThat(texts(".wide .remote")).hasSize(1);
            assertThat(texts(".grid tbody tr"))
                    .filteredOn(row -> row.startsWith("m/dead"))
                    .singleElement()
                    .asString()
                    .doesNotContain("fails over");
        }
    }

    @Test
    void aLargeClusterDrawsWhatIsAtRiskAndCountsTheRest(@TempDir Path folder) throws Exception {
        LonghornCluster cluster = new LonghornCluster();
        IntStream.range(0, 300).forEach(node -> cluster.node("n" + node, "z" + node % 3, true));
        for (int team = 0; team < 150; team++) {
            for (int member = 0; member < 3; member++) {
                int node = (team == 77 ? 3 * member : 3 * team + member) % 300;
                cluster.pod(
                        "team-" + team,
                        "kv-" + member,
                        ETCD,
                        "n" + node,
                        "n" + node,
                        "n" + (node + 3) % 300);
            }
            cluster.pod(
                    "team-" + team,
                    "app-0",
                    "app: app",
                    "n" + team,
                    "n" + (team + 1),
                    "n" + (team + 2));
        }
        try (ServedPage _ = open(cluster.writeTo(folder), "large")) {
            assertThat(texts("h1"))
                    .containsExactly("1 of 150 databases does not survive the loss of a zone.");
            assertThat(texts(".lead + .causes li"))
                    .containsExactly(
                            "1 workload has too many members in one zone: team-77/etcd-kv");
            assertThat(texts(".overview > .scroll:has(+ .map) tbody th a").getFirst())
                    .isEqualTo("team-77/etcd-kv");
            assertThat(texts(".wide .pod-risk")).hasSize(3);
            assertThat(texts(".wide .column > .remark"))
                    .anyMatch(text -> text.endsWith("pods running remotely"));
            assertThat(browser.eval("document.documentElement.scrollHeight").asInt())
                    .isLessThan(3500);
        }
    }

    @Test
    void theDemoHasOneHealthyDatabaseAndNamesTheCauseForTheOther() throws Exception {
        try (ServedPage _ = open(DEMO, "demo")) {
            assertThat(texts("h1"))
                    .containsExactly(
                            "1 of 2 databases does not survive the loss of a zone: pay-3 does not run.");
            assertThat(texts(".causes li"))
                    .containsExactly("1 workload has a member that does not run: db/postgres");
            assertThat(texts(".wide .pod-risk .label")).containsExactly("pay-1", "pay-2");
            assertThat(texts(".grid tbody tr:last-child td"))
                    .hasSize(5)
                    .allMatch(cell -> cell.endsWith("works"));
        }
    }

    @Test
    void onAPhoneTheWholeTableComesBeforeTheMap() throws Exception {
        browser.look(390, false);
        try (ServedPage _ = open(DEMO, "demo-phone")) {
            assertThat(
                            browser.eval(
                                            "document.querySelector('.grid').getBoundingClientRect().bottom < document.querySelector('.map').getBoundingClientRect().top")
                                    .asBoolean())
                    .isTrue();
            assertThat(
                            browser.eval(
                                            "[...document.querySelectorAll('.grid td, .locality td')].every(cell => cell.getBoundingClientRect().right <= innerWidth)")
                                    .asBoolean())
                    .isTrue();
        } finally {
            browser.look(1280, false);
        }
    }

    @Test
    void theCopiesOfASharedVolumeAreDrawnOnce() throws Exception {
        try (ServedPage _ = open(RECORDED.resolve("rwx.yaml"), "shared")) {
            assertThat(texts("h1").getFirst()).startsWith("Nothing needs attention");
            assertThat(texts(".wide [data-copy]")).hasSize(2);
            assertThat(texts(".wide [data-pod] .remark")).hasSize(2).containsOnly("shared");
            assertThat(texts("main").getFirst()).doesNotContain("0 of 0");
        }
    }

    @Test
    void aCopyThatIsBeingFilledIsCalledRebuilding() throws Exception {
        try (ServedPage _ = open(RECORDED.resolve("rebuilding.yaml"), "rebuilding")) {
            assertThat(texts(".wide .is-rebuilding")).hasSize(1);
            assertThat(texts("figcaption").getFirst())
                    .contains("rebuilding copy")
                    .doesNotContain("stale");
        }
    }

    @Test
    void aLocalDiskThatADrainHasWipedIsNoCurrentCopy() throws Exception {
        try (ServedPage page =
                new ServedPage(
                        new LocalAccess(),
                        ServedPage.DEMO,
                        situation ->
                                Snapshot.of(
                                        situation.with(
                                                List.copyOf(
                                                        WipedCopies.corrections(
                                                                situation.view(),
                                                                List.of(
                                                                        WipedNode.of(
                                                                                situation.view(),
                                                                                "a1",
                                                                                situation
                                                                                        .now()))))),
                                        ""))) {
            browser.open(page.url("/database?name=cassandra/cassandra"));
            browser.picture(PICTURES.resolve("wiped.png"));

            assertThat(texts("h1").getFirst())
                    .startsWith("cassandra may be down, and does not survive the loss of a ");
            assertThat(texts(".wide [data-node='a1'] .is-unknown")).isNotEmpty();
            assertThat(texts(".wide [data-node='a1'] .is-current")).isEmpty();
            assertThat(texts(".wide .pod-risk .mark")).containsOnlyOnce("disk wiped?");
            assertThat(texts(".error"))
                    .containsExactly(
                            "A drain may have wiped the disk of: dc1-r1-sts-0",
                            "Not running: dc1-r3-sts-1");
            assertThat(texts("[aria-label=Members] tbody tr").getFirst())
                    .contains("runs, but its disk may be wiped");
        }
    }

    @Test
    void theFormDrainsANodeWithoutAZone(@TempDir Path folder) throws Exception {
        try (ServedPage page =
                new ServedPage(new LocalAccess(), LonghornCluster.home(8).writeTo(folder))) {
            browser.open(page.url("/try"));
            browser.eval(
                    "const f = document.forms[0]; f.manifest.value = ''; f.action.value = 'drain'; f.target.value = 'home-1'; f.querySelector('button').click()");
            browser.awaitLoad();
            browser.picture(PICTURES.resolve("home-drain.png"));

            assertThat(texts("h2")).contains("If you drain node home-1");
            assertThat(texts("#verdict").getFirst()).doesNotStartWith("Unknown");
            assertThat(texts("thead th")).contains("Node").doesNotContain("Domain");
            assertThat(texts("summary"))
                    .contains("All 16 failures are tolerated now and afterwards");
            assertThat(texts(".wide .node.gone .name")).containsExactly("node home-1");
            assertThat(texts(".wide .pod-changed .mark")).hasSize(6).containsOnly("moved");
        }
    }

    @Test
    void manyApplicationsWithTheirCopiesInOneZoneGetThatCauseAndNoMap(@TempDir Path folder)
            throws Exception {
        LonghornCluster cluster =
                new LonghornCluster()
                        .node("a1", "a", true)
                        .node("a2", "a", true)
                        .node("b1", "b", true);
        IntStream.range(0, 120)
                .forEach(
                        team -> cluster.pod("team-" + team, "app-0", "app: app", "b1", "a1", "a2"));
        try (ServedPage _ = open(cluster.writeTo(folder), "copies-together")) {
            assertThat(texts(".causes strong"))
                    .containsExactly(
                            "120 workloads have all current copies of a volume in one zone:");
            assertThat(texts(".map")).isEmpty();
            assertThat(texts(".locality tbody tr"))
                    .hasSize(100)
                    .noneMatch(row -> row.contains("not tried"));
            assertThat(texts(".note code"))
                    .contains("holdfast locality -A", "holdfast move --to-copies -A");
        }
    }
}
