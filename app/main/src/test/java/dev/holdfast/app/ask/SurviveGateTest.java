package dev.holdfast.app.ask;

import static dev.holdfast.app.ask.PlannedCluster.said;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What {@code survive} says about many databases, to people and to a CI job. */
final class SurviveGateTest {
    private static final String MAJORITY = "annotations: {holdfast.dev/data: majority}";
    private static final String[] NODES = {"a1", "a2", "b1", "c1"};

    private final PlannedCluster cluster;

    SurviveGateTest(@TempDir Path folder) {
        cluster = new PlannedCluster(folder);
    }

    private int exitCode(String failOn) {
        return cluster.ask("survive", "--fail-on", failOn).exitCode();
    }

    private Element junit(String failOn) throws Exception {
        String xml = cluster.ask("survive", "-o", "junit", "--fail-on", failOn).out();
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(xml)))
                .getDocumentElement();
    }

    @Test
    void aPlanNamesWhatItAssumesAndWhatTheDrainLeavesAlone() {
        cluster.nodes(NODES).statefulSet("odd", "app: odd", "", "a2", "b1", "c1");
        cluster.statefulSet("good", "app: good", MAJORITY, "a1", "b1", "c1");

        assertThat(said(cluster.plan("--drain", "a2")))
                .contains("No policy covers db/odd.", "do not count: db/good.");
    }

    @Test
    void whatAGivenPolicyLeavesOutIsUnknown(@TempDir Path folder) throws Exception {
        cluster.nodes(NODES).statefulSet("one", "app: one", "", "a1", "b1", "c1");
        cluster.statefulSet("two", "app: two", MAJORITY, "a1", "b1", "c1");
        Path policy =
                Files.writeString(
                        folder.resolve("policy.yaml"),
                        "---\n{apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: one, namespace: db}, spec: {selector: {matchLabels: {app: one}}, roles: [{replication: {factor: 3}}]}}");

        assertThat(said(cluster.ask("survive", "--policy", policy.toString(), "--fail-on=unknown")))
                .startsWith("2 ")
                .contains("presets are off, as with --policy: db/two");
    }

    @Test
    void theSummaryMarksAYesAfterARestart() {
        cluster.nodes(NODES).statefulSet("good", "app: good", MAJORITY, "a1", "b1", "c1");
        cluster.statefulSet("wiki", "app: wiki", "", "a1");
        cluster.add(
                "{apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: wiki, namespace: db}, spec: {selector: {matchLabels: {app: wiki}}, roles: [{replication: {factor: 1}, volume: {copies: 0}}]}}");
        cluster.volume("wiki-0", "nfs: {server: nas, path: /}");

        assertThat(said(cluster.ask("survive")))
                .contains(
                        "db/good yes yes declared",
                        "db/wiki not asked yes* declared",
                        "* After a restart");
    }

    @Test
    void aYesWithoutEvidenceIsNotCalledAnAssumption() {
        cluster.nodes(NODES).statefulSet("wiki", "app: wiki", "", "a1");
        cluster.volume(
                "wiki-0",
                "csi: {driver: ebs.csi.aws.com, volumeHandle: x}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}");

        assertThat(said(cluster.ask("survive", "--require", "assumed")))
                .contains("a yes would rest on the general rules alone");
    }

    @Test
    void aDrainCheckNamesEveryUnknownAndHowToAnnotate() {
        cluster.nodes(NODES).statefulSet("odd", "app: odd", "", "a1", "b1", "c1");
        cluster.statefulSet("wiki", "app: wiki", "", "b1");
        cluster.volume("wiki-0", "csi: {driver: odd.example, volumeHandle: x}");

        assertThat(said(cluster.ask("drain-check", "a1")))
                .contains(
                        "whether db/odd keeps working is unknown",
                        "the copies of db/wiki-0 are unknown",
                        "Any node may hold one of them",
                        "kubectl annotate --overwrite statefulset/odd -n db holdfast.dev/data=VALUE");
        assertThat(said(cluster.ask("drain-check", "a1", "cluster.yaml")))
                .startsWith("64 ")
                .contains("--state cluster.yaml");
    }

    @Test
    void theWorstDatabaseComesFirstInEightyColumns() {
        cluster.nodes(NODES).statefulSet("good", "app: good", MAJORITY, "a1", "b1", "c1");
        cluster.statefulSet("odd", "app: odd", "", "a1", "b1", "c1");
        cluster.statefulSet(
                "packed" + "-long".repeat(10), "app: packed", MAJORITY, "a1", "a2", "b1");

        Run run = cluster.ask("survive", "--verbose");
        assertThat(said(run))
                .startsWith("0 ")
                .containsSubsequence(
                        "NO yes declared",
                        "db/odd unknown unknown none",
                        "db/good yes yes declared",
                        "3 databases: 1 NO, 1 unknown, 1 yes.",
                        "db/packed",
                        "db/odd:",
                        "db/good:");
        assertThat(run.out().lines())
                .allMatch(line -> line.length() <= 80 || line.contains("kubectl"));
        JsonNode json = new JsonMapper().readTree(cluster.ask("survive", "-o", "json").out());
        assertThat(json.at("/roles/0/policy").asString()).isEqualTo("db/good");
        assertThat(json.at("/summary/databases/2/policy").asString()).isEqualTo("db/good");
        assertThat(exitCode("no")).isEqualTo(1);
        assertThat(exitCode("unknown")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 60})
    void manyDatabasesFitOneScreenUnlessAllIsAskedFor(int good) {
        cluster.nodes(NODES);
        for (int i = 10; i < 10 + good; i++) {
            cluster.statefulSet("good" + i, "app: good" + i, MAJORITY, "a1", "b1", "c1");
        }
        cluster.statefulSet("packed", "app: packed", MAJORITY, "a1", "a2", "b1");

        Run brief = cluster.ask("survive");

        assertThat(brief.out().lines()).hasSizeLessThanOrEqualTo(40);
        assertThat(said(brief))
                .containsSubsequence(
                        "db/packed NO",
                        "and " + (good - 9) + " more",
                        (good + 1) + " databases: 1 NO",
                        "db/packed:",
                        "NO: without zone a",
                        "--verbose")
                .doesNotContain("db/good10:");
        assertThat(cluster.ask("survive", "--verbose").out()).contains("db/good10:", "db/good39:");
    }

    @Test
    void drainCheckSpeaksOnlyOfTheDatabasesThatAreInTheWay() {
        cluster.nodes(NODES).statefulSet("good", "app: good", MAJORITY, "a1", "b1", "c1");
        cluster.statefulSet("packed", "app: packed", MAJORITY, "a1", "a1", "b1");

        assertThat(said(cluster.ask("drain-check", "a1")))
                .contains("No policy covers db/packed-0", "--verbose")
                .doesNotContain("No policy covers db/good-0");
        assertThat(said(cluster.ask("drain-check", "a1", "--verbose")))
                .contains("No policy covers db/good-0");
    }

    @Test
    void anUnknownFailsAJobOnlyOnRequest() throws Exception {
        cluster.nodes(NODES).statefulSet("odd", "app: odd", "", "a1", "b1", "c1");

        assertThat(exitCode("no")).isZero();
        assertThat(exitCode("unknown")).isEqualTo(2);
        assertThat(junit("no").getAttribute("skipped")).isEqualTo("2");
        assertThat(junit("unknown").getAttribute("failures")).isEqualTo("2");
    }

    @Test
    void withoutZonesOnlyAWrittenZoneGoalCounts() {
        for (String node : NODES) {
            cluster.node(node, "", "");
        }
        cluster.statefulSet("one", "app: one", MAJORITY, "a1", "b1", "c1");
        cluster.statefulSet("two", "app: two", MAJORITY, "a1", "b1", "c1");

        assertThat(said(cluster.ask("survive")))
                .containsOnlyOnce("zone label")
                .doesNotContain("ZONE", "any 1 zone");
        assertThat(exitCode("unknown")).isZero();

        cluster.add(
                "{apiVersion: holdfast.dev/v1alpha1, kind: DataPlacementPolicy, metadata: {name: two, namespace: db}, spec: {selector: {matchLabels: {app: two}}, roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]}}");
        assertThat(exitCode("unknown")).isEqualTo(2);
    }

    @Test
    void aReportKeepsMarkupAndControlCharactersAsText() throws Exception {
        cluster.nodes(NODES)
                .statefulSet(
                        "odd",
                        "app: odd",
                        "annotations: {holdfast.dev/data: \"<a>&]]>\\e\\0\\u00e9\"}",
                        "a1",
                        "b1");

        assertThat(junit("unknown").getTextContent())
                .contains("<a>&]]>", "\u00e9")
                .doesNotContain("\u001b");
    }

    @Test
    void theReportSaysWhichNamespacesItCovers() {
        cluster.nodes(NODES).statefulSet("one", "app: one", MAJORITY, "a1", "b1", "c1");
        cluster.add("{apiVersion: holdfast.dev/v1alpha1, kind: DumpInfo, namespaces: [db]}");

        assertThat(said(cluster.ask("survive", "-o", "junit", "--fail-on", "unknown")))
                .startsWith("0 ")
                .contains(
                        "<skipped message=\"unknown: This covers only namespaces db, kube-system.");
    }

    @Test
    void aDatabaseWithOnlyZoneGoalsAndNoZonesFailsTheReportLikeTheJob(@TempDir Path folder)
            throws Exception {
        Path preset =
                Files.writeString(
                        folder.resolve("preset.yaml"),
                        """
                        name: queue
                        database: Queue
                        each: [queue]
                        roles: [{assumed: A majority serves., role: {name: all, replication: {factor: <members>}, survive: [{lose: {zone: 1}}]}}]
                        """);
        for (String node : NODES) {
            cluster.node(node, "", "");
        }
        cluster.statefulSet("q", "queue: q", "", "a1", "b1", "c1");

        assertThat(
                        said(
                                cluster.ask(
                                        "survive",
                                        "--preset=" + preset,
                                        "-o",
                                        "junit",
                                        "--fail-on",
                                        "unknown")))
                .startsWith("2 ")
                .contains("<failure type=\"unknown\"");
    }

    @Test
    void onlySurviveHasAReport() {
        assertThat(said(cluster.ask("drain-check", "a1", "-o", "junit")))
                .startsWith("64 ")
                .contains("[table, json, yaml]");
    }

    @Test
    void anUnknownWorkloadShowsItsSpreadAndItsBudget() {
        cluster.nodes(NODES).statefulSet("odd", "app: odd", "", "a1", "a2", "b1");
        cluster.add(
                "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: odd, namespace: db}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: odd}}}}");

        assertThat(said(cluster.ask("survive")))
                .contains(
                        "zone a: 2, zone b: 1",
                        "Without zone a: no, if it needs a majority.",
                        "PodDisruptionBudget odd lets 1 of 3 pods be down. There are more in zone a.",
                        "kubectl annotate --overwrite statefulset/odd -n db holdfast.dev/data=VALUE")
                .doesNotContain("Not checked");
    }

    @Test
    void aSinglePodGetsNoAdviceToAddMembers() {
        cluster.nodes(NODES).statefulSet("wiki", "app: wiki", "", "a1");

        assertThat(said(cluster.ask("survive", "--advice")))
                .contains("it is tied to node a1")
                .doesNotContain("add member", "factor");
        assertThat(said(cluster.ask("advise"))).doesNotContain("add member", "factor");
    }
}
