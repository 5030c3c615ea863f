package dev.holdfast.app.ask;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Acme;
import dev.holdfast.app.Run;
import dev.holdfast.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** How the questions end, on the example cluster and on what cannot be judged. */
final class QuestionTest {
    private static final String DEMO = "src/test/resources/two-pending/cluster";
    private static final JsonMapper JSON = new JsonMapper();

    private static final String SETTLING =
            """
            apiVersion: holdfast.dev/v1alpha1
            kind: DataPlacementPolicy
            metadata: {name: m, namespace: db}
            spec: {selector: {matchLabels: {app: m}}, roles: [{replication: {factor: 3}, disruption: {settle: 5m}}]}
            """;
    private static final String NODE_AND_MEMBER =
            """
            ---
            apiVersion: v1
            kind: Node
            metadata: {name: n%, labels: {topology.kubernetes.io/zone: z%}}
            status: {conditions: [{type: Ready, status: "True"}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: m-%, namespace: db, uid: u%, labels: {app: m}}
            spec: {nodeName: n%}
            status: {conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-01-31TSINCEZ"}]}
            """;

    @TempDir private Path folder;

    static Stream<String> questions() {
        return Stream.of("survive", "advise", "why %s db/pay-3", "drain-check %s db/pay-1");
    }

    private static Run ask(String question, String state, String... more) {
        String line = question.contains("%s") ? question : question + " %s";
        return Run.of(
                Stream.concat(
                                Stream.of(line.formatted("--state " + state).split(" ", -1)),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"survive", "drain-check %s db/pay-1", "drain-check %s c2"})
    void requiredEvidenceAddsNoFindingAboutAPolicy(String question) {
        Run run = ask(question, DEMO, "--require", "reported", "-o", "json");

        assertThat(JSON.readTree(run.out()).required("findings")).isEmpty();
    }

    @Test
    void aDatabaseOfWhichTooLittleIsKnownIsNotCalledDown() {
        Run run = ask("drain-check %s c2", DEMO, "--require", "reported", "-o", "json");

        assertThat(run.out())
                .contains("whether its database works without it is unknown")
                .doesNotContain("is down");
    }

    @ParameterizedTest
    @MethodSource("questions")
    void anAnswerIsATableOrOneJsonDocument(String question) {
        Run table = ask(question, DEMO);
        Run json = ask(question, DEMO, "-o", "json");

        int expected = question.startsWith("drain-check") ? ExitCode.NO : ExitCode.OK;
        assertThat(table.exitCode()).as(table.err()).isEqualTo(expected);
        assertThat(table.out()).isNotBlank();
        assertThat(json.exitCode()).as(json.err()).isEqualTo(expected);
        assertThat(JSON.readTree(json.out()).isObject()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"2026-01-31T12:04:59Z, false", "2026-01-31T12:05:00Z, true"})
    void whetherAMemberHasSettledIsJudgedAsOfNow(String now, boolean allowed) throws IOException {
        StringBuilder state = new StringBuilder(SETTLING);
        for (int i = 0; i < 3; i++) {
            state.append(
                    NODE_AND_MEMBER
                            .replace("%", String.valueOf(i))
                            .replace("SINCE", i == 0 ? "12:00:00" : "11:00:00"));
        }

        Run run =
                ask(
                        "drain-check db/m-1",
                        file("state.yaml", state.toString()),
                        "--now",
                        now,
                        "-o",
                        "json");

        assertThat(run.exitCode()).as(run.err()).isEqualTo(allowed ? ExitCode.OK : ExitCode.NO);
        assertThat(JSON.readTree(run.out()).get("allowed").booleanValue()).isEqualTo(allowed);
    }

    @ParameterizedTest
    @MethodSource("questions")
    void aStateThatIsNotThereIs65WithItsName(String question) {
        Run run = ask(question, folder.resolve("absent.yaml").toString());

        assertThat(run.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(run.err()).startsWith("holdfast: ").contains("absent.yaml");
        assertThat(run.out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"survive", "advise", "drain-check %s db/pay-1"})
    void aStateWithoutPolicyIs65AndSaysHowToGiveOne(String question) throws IOException {
        String state = file("nodes.yaml", "apiVersion: v1\nkind: Node\nmetadata: {name: n}\n");
        Run run = ask(question, state);

        assertThat(run.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(run.err()).contains("no DataPlacementPolicy was found", "--policy FILE");
    }

    @ParameterizedTest
    @MethodSource("questions")
    void aPolicyThatDoesNotDecodeIs65WithTheFieldsPath(String question) throws IOException {
        String policy =
                file(
                        "policy.yaml",
                        """
                        apiVersion: holdfast.dev/v1alpha1
                        kind: DataPlacementPolicy
                        metadata: {name: p, namespace: db}
                        spec:
                          selector: {matchLabels: {app: db}}
                          roles:
                          - replication: {factor: many}
                        """);
        Run run = ask(question, DEMO, "--policy", policy);

        assertThat(run.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(run.err()).contains("policy.yaml", "spec.roles[0].replication.factor");
        assertThat(run.out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"why", "drain-check"})
    void aPodThatIsNotThereIs65WithItsName(String question) {
        Run run = ask(question, DEMO, "db/no-such-pod");

        assertThat(run.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(run.err()).contains("db/no-such-pod");
    }

    @Test
    void anAdministratorsProfileSaysWhereTheCopiesLie() throws IOException {
        String state =
                file(
                        "state.yaml",
                        String.join(
                                "---\n",
                                "apiVersion: v1\n"
                                        + "kind: Node\n"
                                        + "metadata: {name: n1, labels: {topology.kubernetes.io/zone:"
                                        + " a}}\nstatus: {conditions: [{type: Ready, status: \"True\"}]}\n",
                                "apiVersion: v1\n"
                                        + "kind: Node\n"
                                        + "metadata: {name: n2, labels: {topology.kubernetes.io/zone:"
                                        + " a}}\nstatus: {conditions: [{type: Ready, status: \"True\"}]}\n",
                                Acme.policy("db"),
                                Acme.volume("disk", "db", "data-db-0"),
                                Acme.member("db"),
                                Acme.disk("disk", "n1", "n2")));
        String profile = file("acme.yaml", Acme.profile());

        String known = ask("why", state, "db/db-0", "--profile", profile).out();
        String unknown = ask("why", state, "db/db-0").out();

        assertThat(known)
                .startsWith(
                        "Not checked: the rules of its scheduler nobody. db/db-0 may run on: n1\n")
                .containsPattern("(?m)^ +n2 .* HF1005$");
        assertThat(unknown)
                .startsWith("db/db-0 may run on no node.\n")
                .containsPattern("(?m)^ +n1, n2 .* HF1006$");
    }

    @ParameterizedTest
    @MethodSource("questions")
    void aProfileThatIsNoneIs65WithItsName(String question) throws IOException {
        Run run = ask(question, DEMO, "--profile", file("bad.yaml", "name: bad\ncopy: {}\n"));

        assertThat(run.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(run.err()).contains("bad.yaml: not a profile of a storage system");
    }

    @Test
    void whyAgreesWithItselfInBothFormats() {
        JsonNode nodes =
                JSON.readTree(ask("why %s db/pay-3", DEMO, "-o", "json").out()).get("nodes");
        String text = ask("why %s db/pay-3", DEMO).out();

        assertThat(nodes).hasSize(9);
        assertThat(nodes.valueStream().filter(node -> node.get("allowed").booleanValue()))
                .extracting(node -> node.get("name").stringValue())
                .containsExactly("c2");
        assertThat(nodes).allMatch(node -> node.has("allowedAfterWait"));
        assertThat(text).startsWith("db/pay-3 may run on: c2\n");
    }

    @Test
    void surviveSaysWhatWouldMakeAFailingGoalHold() {
        String text = ask("survive", DEMO).out();
        JsonNode roles = JSON.readTree(ask("survive", DEMO, "-o", "json").out()).get("roles");

        assertThat(text).contains("To fix it: start pay-3 on c2 (zone c)");
        JsonNode advice = roles.get(1).get("advice");
        assertThat(advice).hasSize(1);
        JsonNode first = advice.get(0).get("suggestions").get(0);
        assertThat(advice.get(0).get("goal").intValue()).isZero();
        assertThat(first.get("kind").stringValue()).isEqualTo("Move");
        assertThat(first.get("steps").get(0).get("subject").stringValue()).isEqualTo("pay-3");
        assertThat(first.get("steps").get(0).get("to").stringValue()).isEqualTo("c2");
    }

    /** A node that was down for a minute when an old dump was taken may come back. */
    @Test
    void aStateIsJudgedAsOfItsNewestTime() throws IOException {
        StringBuilder state =
                new StringBuilder(SETTLING.replace("spec: {", "spec: {enforcement: Enforce, "));
        for (int i = 0; i < 3; i++) {
            state.append(
                    NODE_AND_MEMBER.replace("%", String.valueOf(i)).replace("SINCE", "11:00:00"));
        }
        String text =
                state.toString()
                        .replace(
                                "name: n2, labels: {topology.kubernetes.io/zone: z2}}\n"
                                        + "status: {conditions: [{type: Ready, status: \"True\"}]}",
                                "name: n2, labels: {topology.kubernetes.io/zone: z2}}\n"
                                        + "status: {conditions: [{type: Ready, status: Unknown,"
                                        + " lastTransitionTime: \"2026-01-31T10:59:00Z\"}]}")
                        .replace("spec: {nodeName: n2}", "spec: {}");
        assertThat(text).contains("status: Unknown", "spec: {}");
        String file = file("state.yaml", text);

        assertThat(ask("why %s db/m-2", file).out())
                .startsWith("db/m-2 may run on no node.\nTo do: bring n2 back\n");
        assertThat(ask("why %s db/m-2", file, "--now", "2026-01-31T12:00:00Z").out())
                .startsWith("db/m-2 may run on: n0, n1\n");
    }

    @ParameterizedTest
    @CsvSource({"survive, 65", "advise, 65", "why %s db/m-1, 65", "drain-check %s db/m-1, 2"})
    void aStateWithoutNodesAnswersNothingAndSaysWhatToRun(String question, int exitCode)
            throws IOException {
        String pods =
                NODE_AND_MEMBER.substring(NODE_AND_MEMBER.lastIndexOf("---")).replace("%", "1");
        Run run = ask(question, file("pods.yaml", SETTLING + pods.replace("SINCE", "11:00:00")));

        assertThat(run.exitCode()).isEqualTo(exitCode);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("no nodes", "kubectl get nodes,pods,pv,pvc");
    }

    @Test
    void aNodeIs2WhereNamespacesOrPoliciesAreMissing() {
        Run namespaces =
                ask(
                        "drain-check %s a2",
                        "src/test/resources/two-pending/cluster/nodes.yaml",
                        "--state",
                        "src/test/resources/two-pending/cluster/postgres.yaml");
        Run policies =
                ask(
                        "drain-check %s a2",
                        DEMO, "--policy", "src/test/resources/two-pending/cluster/postgres.yaml");

        assertThat(namespaces.exitCode()).as(namespaces.out()).isEqualTo(ExitCode.CANNOT_TELL);
        assertThat(namespaces.out()).contains("kube-system");
        assertThat(policies.exitCode()).as(policies.out()).isEqualTo(ExitCode.CANNOT_TELL);
    }

    @Test
    void aPodThatNoPolicyCoversIs2() {
        Run run =
                ask(
                        "drain-check %s db/pay-1",
                        DEMO, "--policy", "src/test/resources/two-pending/cluster/cassandra.yaml");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.out()).contains("HF4004");
    }

    @Test
    void aNodeIsAskedAboutByItsName() {
        Run busy = ask("drain-check", DEMO, "a1");
        Run nobody = ask("drain-check", DEMO, "pay-3");

        assertThat(busy.exitCode()).isEqualTo(ExitCode.NO);
        assertThat(busy.out()).startsWith("a1 must not be drained:\n");
        assertThat(nobody.exitCode()).isEqualTo(ExitCode.DATA);
        assertThat(nobody.err()).contains("there is no node pay-3; a pod is named NAMESPACE/POD");
    }

    @Test
    void theClusterMayStandWithoutAnOption() {
        assertThat(Run.of("survive", DEMO).out()).isEqualTo(ask("survive", DEMO).out());
        assertThat(Run.of("survive").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"why", "drain-check"})
    void aPodMayBeNamedAsForKubectl(String command) {
        String state = "--state=src/test/resources/two-pending/cluster";

        assertThat(Run.of(command, "pod/pay-1", "-n", "db", state).out())
                .isNotEmpty()
                .isEqualTo(Run.of(command, "db/pay-1", state).out());
    }

    @Test
    void aNameInPlaceOfADumpGetsAHint() {
        assertThat(Run.of("survive", "ledger").err()).contains("no such file", "write -n ledger");
    }

    @Test
    void versionIsACommandToo() {
        assertThat(Run.of("version").out()).isNotEmpty().isEqualTo(Run.of("--version").out());
    }
}
