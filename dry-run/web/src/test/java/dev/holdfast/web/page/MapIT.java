package dev.holdfast.web.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.web.ServedPage;
import dev.holdfast.web.access.LocalAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The map and the form of the dry run, in a real browser without scripts. */
final class MapIT {
    private static final Path PICTURES = Path.of("target/page");
    private static final String HOSTILE = "</textarea></text><b id='x'>&";

    private final Browser browser;
    private final ServedPage page;

    MapIT(@TempDir Path profile) throws Exception {
        Optional<String> program = Browser.program();
        assumeTrue(program.isPresent(), "Chromium is missing; scripts/chromium installs it");
        page = new ServedPage(new LocalAccess(), ServedPage.DEMO);
        browser = new Browser(program.get(), profile);
        browser.scripts(false);
        browser.look(1280, false);
        Files.createDirectories(PICTURES);
    }

    @AfterEach
    void end() {
        browser.close();
        page.close();
    }

    private List<String> each(String selector, String expression) throws InterruptedException {
        return browser.eval(
                        "[...document.querySelectorAll(`%s`)].map(it => %s)"
                                .formatted(selector, expression))
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    private List<String> nodesOf(String selector) throws InterruptedException {
        return each(".wide " + selector, "it.closest('.node').dataset.node");
    }

    private JsonNode json(String path, String body) throws Exception {
        return JsonMapper.shared()
                .readTree(page.ask(path, body, "Accept", "application/json").body());
    }

    private void submit(String manifest, String action, String target) throws InterruptedException {
        browser.open(page.url("/try"));
        browser.eval(
                "const f = document.forms[0]; [f.manifest.value, f.action.value, f.target.value] = %s; f.querySelector('button').click()"
                        .formatted(
                                JsonMapper.shared()
                                        .writeValueAsString(List.of(manifest, action, target))));
        browser.awaitLoad();
    }

    @Test
    void theOverviewShowsPodsAndCopiesWhereTheJsonHasThem() throws Exception {
        browser.open(page.url("/"));

        JsonNode pods = json("/locality", "").path("pods");
        assertThat(pods).hasSize(4);
        for (JsonNode pod : pods) {
            String key = pod.path("pod").asString();
            assertThat(nodesOf("[data-pod='" + key + "']"))
                    .containsExactly(pod.path("node").asString(""));
            assertThat(nodesOf("[data-copy='" + key + "']"))
                    .containsExactlyInAnyOrderElementsOf(
                            pod.path("volumes").findValuesAsString("node"));
        }
        assertThat(nodesOf(".is-stale")).containsExactly("c3");
        assertThat(each(".wide .remote", "it.tagName")).hasSize(1);
    }

    @Test
    void eachNodeShowsItsScoreOrItsRefusalForAPendingPod() throws Exception {
        browser.open(page.url("/pod?name=db/pay-3"));

        JsonNode nodes = json("/why?pod=db/pay-3", "").path("nodes");
        assertThat(nodes).hasSize(9);
        for (JsonNode node : nodes) {
            assertThat(
                            String.join(
                                    " ",
                                    each(
                                            ".wide [data-node='"
                                                    + node.path("name").asString()
                                                    + "'] > .remark",
                                            "it.textContent")))
                    .isEqualTo(
                            node.path("allowed").asBoolean()
                                    ? "allowed, score " + node.path("score")
                                    : node.at("/reasons/0/message").asString());
        }
    }

    @Test
    void aLostZoneIsGreyedOut() throws Exception {
        browser.open(page.url("/database?name=cassandra/cassandra"));

        browser.open(page.url(each(".wide .column > a", "it.getAttribute('href')").getFirst()));

        assertThat(nodesOf(".node.gone")).containsExactly("a1", "a2", "a3");
    }

    @Test
    void aMemberWhoseCopiesAreAllInTheLostZoneDoesNotRun(@TempDir Path folder) throws Exception {
        Files.copy(ServedPage.DEMO.resolve("nodes.yaml"), folder.resolve("nodes.yaml"));
        Files.writeString(
                folder.resolve("postgres.yaml"),
                Files.readString(ServedPage.DEMO.resolve("postgres.yaml"))
                        .replace("nodeID: b", "nodeID: a"));
        page.become(folder);

        browser.open(page.url("/database?name=db/postgres&lose=zone/a"));
        browser.picture(PICTURES.resolve("volume-lost.png"));

        assertThat(nodesOf(".pod-pending[data-pod='db/pay-2']")).containsExactly("b1");
        assertThat(nodesOf("[data-copy='db/pay-2'] .is-stale")).containsExactly("a1", "a3");
        assertThat(each("td .bad", "it.textContent")).contains("✕volume lost");
    }

    @Test
    void theFormMarksNewAndMovedPodsWhereTheEndpointPutsThem() throws Exception {
        String manifest = Files.readString(Path.of("../../manifests/examples/store.yaml"));
        submit(manifest, "lose", "");
        browser.picture(PICTURES.resolve("try-answer.png"));

        JsonNode status = json(PlacementReview.PATH, manifest).path("status");
        assertThat(each("#verdict", "it.textContent"))
                .containsExactly(status.path("summary").asString());
        assertThat(nodesOf(".pod-changed"))
                .hasSize(3)
                .containsExactlyInAnyOrderElementsOf(
                        status.path("members").findValuesAsString("node"));

        submit("", "drain", "zone=c");

        assertThat(nodesOf(".node.gone")).containsExactly("c1", "c2", "c3");

        submit("", "drain", "a1");

        assertThat(each(".wide [data-pod='db/pay-1'] .mark", "it.textContent"))
                .containsExactly("moved");
    }

    @Test
    void aBadManifestStaysInTheFormAsText() throws Exception {
        submit("\na: [" + HOSTILE, "drain", "a1");

        assertThat(each("[role=alert]", "it.textContent"))
                .singleElement()
                .asString()
                .contains("line 2: expected");
        assertThat(each("textarea, select, input", "it.value"))
                .containsExactly("\na: [" + HOSTILE, "", "drain", "a1");
        assertThat(each("#x", "it.id")).isEmpty();

        submit("", "drain", "\">" + HOSTILE);

        assertThat(each("#target", "it.value")).containsExactly("\">" + HOSTILE);
        assertThat(each("#x", "it.id")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "5000, 5"})
    void theMapStaysSmallAndNamesStayText(int nodes, int zones, @TempDir Path folder)
            throws Exception {
        StringBuilder dump = new StringBuilder();
        for (int i = 0; i < nodes; i++) {
            dump.append(
                    "---%n{apiVersion: v1, kind: Node, metadata: {name: ip-10-0-%d.eu-west-1.compute.internal, labels: {%s}}, status: {conditions: [{type: Ready, status: 'True'}]}}%n"
                            .formatted(
                                    i,
                                    zones == 0
                                            ? ""
                                            : "topology.kubernetes.io/zone: eu-" + i % zones));
        }
        for (int i = 0; i < Math.min(nodes, 60); i++) {
            dump.append(
                    "---%n{apiVersion: v1, kind: Pod, metadata: {name: \"%s-%d\", namespace: team-%d, labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: store}}, spec: {nodeName: ip-10-0-%d.eu-west-1.compute.internal}, status: {conditions: [{type: Ready, status: 'False'}]}}%n"
                            .formatted(i == 0 ? "<b id='x'>" : "store", i % 3, i / 3, i));
        }
        try (ServedPage other =
                new ServedPage(
                        new LocalAccess(), Files.writeString(folder.resolve("dump.yaml"), dump))) {
            browser.open(other.url("/"));
            browser.pictureOfWindow(PICTURES.resolve("map-of-" + nodes + ".png"));

            assertThat(nodesOf(".node")).hasSize(Math.min(nodes, PlacementMap.SMALL));
            assertThat(each(".wide .label", "it.textContent")).contains("<b id='x'>-0");
            assertThat(each(".wide .column > .remark", "it.textContent"))
                    .filteredOn(text -> text.matches("1000 nodes, . drawn"))
                    .hasSize(zones);
        }
    }

    @Test
    void aPastedReviewGreysOutWhatItDrainsAndLoses() throws Exception {
        submit(
                "--- {apiVersion: review.holdfast.dev/v1alpha1, kind: PlacementReview, spec: {drain: [a3], lose: [zone=c]}}",
                "lose",
                "");

        assertThat(nodesOf(".node.gone")).containsExactly("a3", "c1", "c2", "c3");
    }

    @Test
    void theAllowedNodeOfAPendingPodStandsOutAndCodesLeadToTheirPages() throws Exception {
        browser.open(page.url("/pod?name=db/pay-3"));

        assertThat(nodesOf(".node.allowed"))
                .containsExactlyElementsOf(
                        json("/why?pod=db/pay-3", "")
                                .path("nodes")
                                .valueStream()
                                .filter(node -> node.path("allowed").asBoolean())
                                .map(node -> node.path("name").asString())
                                .toList());
        assertThat(page.ask(each("td a", "it.getAttribute('href')").getFirst(), "").body())
                .contains("<h1>HF1011: ");
    }

    @Test
    void aManifestWithADrainAlsoShowsTheDatabasesThatRunThere() throws Exception {
        submit(Files.readString(Path.of("../../manifests/examples/store.yaml")), "drain", "a1");
        browser.picture(PICTURES.resolve("try-drain.png"));

        assertThat(each(".verdict", "it.id + ' ' + it.className"))
                .containsExactly("verdict verdict is-no");
        assertThat(each("#verdict", "it.textContent").getFirst()).contains("cassandra");
        assertThat(each(".part", "it.textContent").getFirst())
                .startsWith("Yes")
                .doesNotContain("Not checked");
        assertThat(nodesOf("[data-pod='db/pay-1']")).hasSize(1);
    }

    @Test
    void probablyLooksDifferentFromYes() throws Exception {
        submit(
                Files.readString(Path.of("../../manifests/examples/store.yaml"))
                                .replace("Enforce", "Warn")
                                .replace("storageClassName: longhorn", "storageClassName: disk")
                        + "---\n{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer}",
                "lose",
                "");

        assertThat(each(".verdict", "it.className + ' ' + it.textContent").getFirst())
                .startsWith("verdict is-probably Probably");
    }

    @ParameterizedTest
    @CsvSource({
        "'# only a comment', '', it has no Kubernetes object",
        "'', d, 'There is no node or zone d. Nodes: a1'",
        "'a: b', '', 'each object needs apiVersion, kind and metadata'"
    })
    void errorsSpeakOfTheFormAndNotOfTheApi(String manifest, String target, String error)
            throws Exception {
        submit(manifest, "drain", target);

        assertThat(each("[role=alert]", "it.textContent").getFirst())
                .contains(error)
                .doesNotContain("spec.", "body");
    }

    @Test
    void aNameAloneMayBeAZone() throws Exception {
        submit("", "lose", "c");
        browser.picture(PICTURES.resolve("try-lose.png"));

        assertThat(each("h2", "it.textContent")).contains("If you lose zone c");
        assertThat(nodesOf("[data-pod]")).contains("a1", "b1");

        assertThat(nodesOf(".node.gone")).containsExactly("c1", "c2", "c3");
    }

    @Test
    void theFormNamesTheLineOfAWrongIndentation() throws Exception {
        submit("apiVersion: v1\nkind: Pod\nmetadata:\n    name: a\n  namespace: b\n", "drain", "");

        assertThat(browser.eval("document.querySelector('.error').textContent").asString())
                .isEqualTo(
                        "The manifest cannot be planned: line 5: this line does not fit the lines above it; check its indentation and its quotes.");
    }
}
