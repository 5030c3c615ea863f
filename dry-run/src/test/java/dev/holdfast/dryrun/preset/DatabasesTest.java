package dev.holdfast.dryrun.preset;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.dryrun.lint.Lint;
import dev.holdfast.dryrun.preset.Resources.Answer;
import dev.holdfast.policy.document.Committed;
import dev.holdfast.policy.document.Decoded;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.reason.Severity;
import dev.holdfast.status.Survival;
import dev.holdfast.status.Survival.RoleReport;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.PolicyMembers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.dataformat.yaml.YAMLMapper;

final class DatabasesTest {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Map<String, String> CASSANDRA =
            Map.of(
                    "cassandra.datastax.com/cluster", "shop",
                    "cassandra.datastax.com/datacenter", "dc1");

    /**
     * A database as its operator labels it, and what it survives.
     *
     * @param resource what its resource has on the page about it, by paths
     */
    record Example(
            String preset,
            List<Pods> pods,
            Map<String, List<String>> survives,
            Map<String, String> resource) {
        @Override
        public String toString() {
            return preset;
        }
    }

    /** Pods with the same labels. */
    record Pods(String on, Map<String, String> labels, int volumes, Optional<String> prefix) {}

    static List<Example> examples() throws IOException {
        try (InputStream in = DatabasesTest.class.getResourceAsStream("databases.yaml")) {
            return YAML.readValue(requireNonNull(in), new TypeReference<List<Example>>() {});
        }
    }

    private static Example example(String preset) throws IOException {
        return examples().stream()
                .filter(example -> example.preset().equals(preset))
                .findFirst()
                .orElseThrow();
    }

    private static SmallCluster nodes() {
        return new SmallCluster("db").nodes("a1", "a2", "a3", "b1", "b2", "b3", "c1", "c2", "c3");
    }

    private static ClusterView cluster(Example example) {
        SmallCluster cluster = nodes();
        for (int group = 0; group < example.pods().size(); group++) {
            Pods pods = example.pods().get(group);
            String[] on = pods.on().split(" ", -1);
            for (int i = 0; i < on.length; i++) {
                String name = pods.prefix().orElse("set" + group) + "-" + i;
                cluster.pod(name, on[i], pods.labels());
                for (int volume = 0; volume < pods.volumes(); volume++) {
                    cluster.local(name, on[i]);
                }
            }
        }
        return cluster.view();
    }

    private static Map<String, List<String>> results(ClusterView view, PolicyMembers policy) {
        Map<String, List<String>> results = new TreeMap<>();
        for (RoleReport role : Survival.of(view, policy)) {
            results.put(
                    role.name(), role.goals().stream().map(goal -> goal.result().name()).toList());
        }
        return results;
    }

    private static List<PolicyMembers> policies(ClusterView view) {
        List<PolicyMembers> policies = new ArrayList<>();
        view.forEachPolicy(policies::add);
        return policies;
    }

    @ParameterizedTest
    @MethodSource("examples")
    void aDatabaseIsKnownByItsLabelsAndJudged(Example example) {
        Databases databases = Databases.of(cluster(example), Presets.builtIn(), Resources.NONE);

        assertThat(databases.known().values())
                .extracting(known -> known.preset().name())
                .containsExactly(example.preset());
        assertThat(results(databases.view(), policies(databases.view()).getFirst()))
                .isEqualTo(new TreeMap<>(example.survives()));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void thePrintedPolicyIsAcceptedWhereTheDatabaseRuns(Example example) {
        ClusterView view = cluster(example);
        String printed = Init.text(Databases.of(view, Presets.builtIn(), Resources.NONE));

        assertThat(printed.lines()).allMatch(line -> line.length() <= 100);
        Map<String, Object> document = YAML.readValue(printed, new TypeReference<>() {});
        assertThat(PolicyDecoder.decode(document))
                .isInstanceOfSatisfying(
                        Decoded.Ok.class,
                        ok -> {
                            ClusterView applied = view.apply(new Change.PolicyPut(ok.policy()));
                            assertThat(Lint.of(applied).count(Severity.Refused))
                                    .as(printed + Lint.of(applied).lines().text())
                                    .isZero();
                            assertThat(
                                            Databases.of(applied, Presets.builtIn(), Resources.NONE)
                                                    .known())
                                    .isEmpty();
                        });
    }

    /** The policy on a page is what {@code init} prints for the example. */
    @ParameterizedTest
    @CsvSource({
        "cassandra, cassandra",
        "postgresql, postgres",
        "kafka, kafka",
        "elasticsearch, elasticsearch",
        "mongodb, mongodb",
        "minio, minio",
        "etcd, etcd"
    })
    void thePagesShowThePoliciesOfThePresets(String page, String preset) throws IOException {
        Example example = example(preset);
        Resources resources =
                example.resource() == null ? Resources.NONE : having(example.resource());
        String policy = Init.text(Databases.of(cluster(example), Presets.builtIn(), resources));
        String file = "docs/how-to/databases/" + page + ".md";
        String text = Files.readString(Committed.path(file));

        Committed.mustBe(
                file,
                text.replaceFirst(
                        "(?s)```yaml\n.*?```",
                        Matcher.quoteReplacement("```yaml\n" + policy + "```")));
    }

    /** The resource of every database has these values at these paths. */
    private static Resources having(Map<String, String> values) {
        return (_, _, _) -> new Answer.Found(path -> values.getOrDefault(path, ""));
    }

    @ParameterizedTest
    @CsvSource({
        "opensearch.org, cluster_manager, a2, 1, FAIL",
        "opensearch.org, master, a2 b2 c2, 2, HOLD",
        "opster.io, master, a2, 1, FAIL",
        "opster.io, cluster_manager, a2 b2 c2, 2, HOLD"
    })
    void dedicatedManagersOfOpenSearchHoldNoData(
            String prefix, String role, String dataOn, int factor, String result) {
        String name = prefix + "/opensearch-cluster";
        String pool = prefix + "/opensearch-nodepool";
        SmallCluster cluster = nodes();
        for (String node : List.of("a1", "b1", "c1")) {
            cluster.pod("m-" + node, node, Map.of(name, "lg", pool, "m", "opensearch.role", role));
        }
        for (String node : dataOn.split(" ", -1)) {
            cluster.pod("d-" + node, node, Map.of(name, "lg", pool, "d"));
        }
        Resources resources = having(Map.of("spec.nodePools[roles=" + role + "].component", "m"));

        ClusterView view = Databases.of(cluster.view(), Presets.builtIn(), resources).view();

        PolicyMembers policy = policies(view).getFirst();
        assertThat(results(view, policy)).containsEntry("data", List.of(result, result));
        assertThat(policy.roles().get(1).role().replication().factor()).isEqualTo(factor);
    }

    private static Databases kafka(Resources resources) throws IOException {
        return Databases.of(cluster(example("kafka")), Presets.builtIn(), resources);
    }

    private static List<String> brokers(Databases databases) {
        return requireNonNull(
                results(databases.view(), policies(databases.view()).getFirst()).get("brokers"));
    }

    private static Basis basis(Databases databases) {
        return requireNonNull(databases.known().get("db/kafka-bus")).basis("brokers");
    }

    @Test
    void whatTheResourceSaysTakesThePlaceOfAssumptions() throws IOException {
        Databases databases =
                kafka(
                        having(
                                Map.of(
                                        "spec.kafka.config['default.replication.factor']", "3",
                                        "spec.kafka.rack.topologyKey",
                                                "topology.kubernetes.io/zone")));

        assertThat(brokers(kafka(Resources.NONE))).containsExactly("FAIL", "HOLD");
        assertThat(brokers(databases)).containsExactly("HOLD", "HOLD");
        assertThat(basis(databases).text())
                .isEqualTo(
                        "Read from Kafka db/bus: replication factor 3, min.insync.replicas 1,"
                                + " copies spread over the zones."
                                + " Assumed: All topics have the cluster's defaults; kubectl get"
                                + " kafkatopics shows others."
                                + " All partitions were created or reassigned since"
                                + " spec.kafka.rack was set.");
    }

    @Test
    void aValueThatThePresetDoesNotKnowIsSaidAndChangesNothing() throws IOException {
        Databases databases =
                kafka(
                        having(
                                Map.of(
                                        "spec.kafka.config['default.replication.factor']", "${RF}",
                                        "spec.kafka.config['min.insync.replicas']", "2",
                                        "spec.kafka.rack.topologyKey", "kubernetes.io/hostname")));

        assertThat(brokers(databases)).containsExactly("FAIL", "HOLD");
        assertThat(basis(databases).read())
                .isEqualTo("Read from Kafka db/bus: min.insync.replicas 2.");
        assertThat(basis(databases).assumed())
                .contains(
                        "3 copies of each partition. Kafka db/bus has"
                                + " spec.kafka.config['default.replication.factor']: ${RF}, which"
                                + " the preset does not know.",
                        "spec.kafka.rack.topologyKey: kubernetes.io/hostname, which");
    }

    @Test
    void aValueCannotWriteIntoThePrintedPolicy() throws IOException {
        Resources resources =
                having(
                        Map.of(
                                "spec.kafka.config['min.insync.replicas']",
                                "2\nmetadata: {name: other}\u001b[2J"));

        assertThat(Init.text(kafka(resources)).lines())
                .noneMatch(line -> line.startsWith("metadata: {name: other}"))
                .noneMatch(line -> line.contains("\u001b"));
    }

    @Test
    void whoeverMayNotListTheResourceHearsWhichRightWouldHelp() throws IOException {
        Databases databases = kafka((_, _, _) -> new Answer.Unlisted());

        assertThat(basis(databases).assumed())
                .endsWith(
                        "You could not list kafkas.kafka.strimzi.io, which have the real settings.");
        assertThat(requireNonNull(databases.known().get("db/kafka-bus")).basis("controllers"))
                .isEqualTo(
                        new Basis(
                                "",
                                "A majority of the controllers elects the leader. A node whose pod is gone is known by its claim."));
    }

    @Test
    void aResourceThatNobodyReadIsNamed() throws IOException {
        assertThat(basis(kafka(Resources.NONE)).assumed())
                .contains("3 copies of each partition.")
                .endsWith("Kafka db/bus has the real settings, and was not read.");
    }

    /** Tenants write these files, and whoever asks about all databases waits for the answer. */
    @ParameterizedTest
    @ValueSource(strings = {"\n", "\nlocation-labels = ["})
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aConfigurationFileIsReadInLinearTime(String line) throws IOException {
        Example example = example("tidb-v1");

        Databases databases =
                Databases.of(
                        cluster(example),
                        Presets.builtIn(),
                        having(Map.of("spec.pd.config", line.repeat(200_000))));

        assertThat(databases.known()).hasSize(1);
    }

    @Test
    void settingsThatContradictEachOtherHoldNothingAndAreNamedInThePolicy() throws IOException {
        Databases databases =
                kafka(
                        having(
                                Map.of(
                                        "spec.kafka.config['default.replication.factor']", "2",
                                        "spec.kafka.config['min.insync.replicas']", "3")));

        assertThat(brokers(databases)).containsExactly("FAIL", "FAIL");
        assertThat(Init.text(databases))
                .contains("# Change this first: quorum.write asks for 3 units of a replica group");
    }

    @Test
    void everyPresetHasAnExample() throws IOException {
        assertThat(examples())
                .extracting(Example::preset)
                .hasSameElementsAs(Presets.builtIn().stream().map(Preset::name).toList());
    }

    @Test
    void aMissingMemberOfAStatefulSetCountsAsDown() {
        Map<String, String> labels =
                Map.of("app.kubernetes.io/name", "etcd", "app.kubernetes.io/instance", "e");
        SmallCluster three =
                nodes().pod("e-0", "a1", labels).pod("e-1", "b1", labels).pod("e-2", "c1", labels);

        ClusterView small = Databases.of(three.view(), Presets.builtIn(), Resources.NONE).view();
        ClusterView large =
                Databases.of(three.owner("e", 5, labels).view(), Presets.builtIn(), Resources.NONE)
                        .view();

        assertThat(results(small, policies(small).getFirst()).get("etcd"))
                .containsExactly("HOLD", "HOLD");
        assertThat(results(large, policies(large).getFirst()).get("etcd"))
                .containsExactly("FAIL", "FAIL");
    }

    @Test
    void databasesWithLongNamesAreToldApart() {
        SmallCluster cluster = nodes();
        for (String datacenter : new String[] {"zone-a", "zone-b"}) {
            cluster.pod(
                    datacenter,
                    "a1",
                    Map.of(
                            "cassandra.datastax.com/cluster",
                            "customer-profiles-production",
                            "cassandra.datastax.com/datacenter",
                            "europe-west1-production-" + datacenter));
        }

        Databases databases = Databases.of(cluster.view(), Presets.builtIn(), Resources.NONE);

        assertThat(databases.known()).hasSize(2);
    }

    @Test
    void whereAPolicyCoversAMemberNoPresetSpeaks() {
        ClusterView view =
                nodes().pod("c-0", "a1", CASSANDRA)
                        .pod("c-1", "b1", CASSANDRA)
                        .change("c-1", pod -> pod.labels = with(CASSANDRA, "own", "yes"))
                        .policy(
                                "p",
                                "{selector: {matchLabels: {own: yes}}, roles: [{replication: {factor: 1}}]}"
                                        .replace("yes", "\"yes\""))
                        .view();

        assertThat(Databases.of(view, Presets.builtIn(), Resources.NONE).known()).isEmpty();
    }

    private static Map<String, String> with(Map<String, String> labels, String key, String value) {
        Map<String, String> more = new TreeMap<>(labels);
        more.put(key, value);
        return more;
    }

    @Test
    void aStatefulSetWithVolumesThatNobodyKnowsIsNamed() {
        SmallCluster cluster =
                nodes().db("db-0@a1", "db-1@b1").local("db-0", "a1").local("db-1", "b1");
        cluster.pod("web-0", "a1", Map.of("app", "web"))
                .change(
                        "web-0",
                        pod -> pod.owner = Optional.of(new PodState.Owner("StatefulSet", "web")));

        Databases databases = Databases.of(cluster.view(), Presets.builtIn(), Resources.NONE);

        assertThat(databases.known()).isEmpty();
        assertThat(databases.unknown()).containsExactly("db/db");
    }

    @Test
    void anAdministratorsPresetComesFirst(@TempDir Path folder) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("own.yaml"),
                        """
                        name: own
                        database: Our own
                        each: [app]
                        roles:
                        - assumed: One copy is enough.
                          role: {name: all, replication: {factor: <members>}, quorum: {read: One, write: One}}
                        """);

        Databases databases =
                Databases.of(
                        nodes().db("db-0@a1", "db-1@b1").view(),
                        Presets.with(List.of(file)),
                        Resources.NONE);

        assertThat(databases.known()).containsOnlyKeys("db/own-db");
        assertThat(results(databases.view(), policies(databases.view()).getFirst()))
                .isEqualTo(Map.of("all", List.of("HOLD")));
    }

    @Test
    void aReadingThatMakesNoPolicyIsRefusedWithTheField(@TempDir Path folder) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("own.yaml"),
                        """
                        name: own
                        database: Our own
                        each: [app]
                        resource: {group: acme.example, kind: Own, plural: owns, name: <app>}
                        roles:
                        - role: {replication: {factor: 3}}
                          read:
                          - {assumed: 3 copies., from: [{path: spec.copies, says: <value> copies, role: {replication: {factors: <value>}}}]}
                        """);

        assertThatThrownBy(() -> Presets.with(List.of(file)))
                .isInstanceOf(InvalidPresetException.class)
                .hasMessageContaining("spec.roles[0].replication.factors");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "selector: {matchLabels: {component: }} | component has an empty value",
                "selector: &a {x: *a} | x is nested too deeply, or contains itself",
                "roles: [{asumed: x, role: {}}] | roles[0].asumed: unknown field; did you mean assumed?",
                "roles: [{role: {}, read: [{from: [{path: a, find: (}]}]}] | roles[0].read[0].from[0].find: Unclosed group"
            })
    void aMistakeInAPresetIsNamed(String text, String message, @TempDir Path folder)
            throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("own.yaml"), "name: a\ndatabase: A\neach: [app]\n" + text);

        assertThatThrownBy(() -> Presets.with(List.of(file)))
                .isInstanceOf(InvalidPresetException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aPresetThatMakesNoPolicyIsRefusedWithTheField(@TempDir Path folder) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("own.yaml"),
                        """
                        name: own
                        database: Our own
                        each: [app]
                        roles: [{assumed: x, role: {replication: {factors: 3}}}]
                        """);

        assertThatThrownBy(() -> Presets.with(List.of(file)))
                .isInstanceOf(InvalidPresetException.class)
                .hasMessageContaining("own.yaml")
                .hasMessageContaining("spec.roles[0].replication.factors");
    }

    @Test
    void aStatefulSetWithoutPodsIsStillADatabaseUnlessItIsToHaveNone() {
        ClusterView down = nodes().owner("dc1", 3, CASSANDRA).view();
        ClusterView off = nodes().owner("dc1", 0, CASSANDRA).view();

        assertThat(Databases.of(down, Presets.builtIn(), Resources.NONE).known()).hasSize(1);
        assertThat(Databases.of(off, Presets.builtIn(), Resources.NONE).known()).isEmpty();
    }

    /** Strimzi makes its pods itself, and its claims do not have the labels of roles. */
    private static SmallCluster kafka(String... idleClaims) {
        Map<String, String> common =
                Map.of("strimzi.io/cluster", "k", "strimzi.io/name", "k-kafka");
        SmallCluster cluster = nodes();
        for (String role : List.of("controller", "broker")) {
            Map<String, String> labels = new TreeMap<>(common);
            labels.put("strimzi.io/" + role + "-role", "true");
            for (int i = 0; i < 3; i++) {
                cluster.pod("k-" + role + "-" + i, "abc".charAt(i) + "1", labels);
                cluster.local("k-" + role + "-" + i, "abc".charAt(i) + "1");
            }
        }
        List.of(idleClaims).forEach(claim -> cluster.claim(claim, common, Optional.empty()));
        return cluster;
    }

    @ParameterizedTest(name = "{0}: controllers {1}, brokers {2}")
    @CsvSource({
        "data-k-broker-3, HOLD, FAIL",
        "data-0-k-broker-3 data-1-k-broker-3, HOLD, FAIL",
        "data-k-controller-3 data-k-controller-4, FAIL, HOLD",
        "data-k-other-3, FAIL, FAIL",
        "data-1-k-broker-0, HOLD, HOLD"
    })
    void aKafkaNodeWhosePodIsGoneCountsAsDown(String claims, String controllers, String brokers) {
        ClusterView view =
                Databases.of(kafka(claims.split(" ", -1)).view(), Presets.builtIn(), Resources.NONE)
                        .view();

        assertThat(results(view, policies(view).getFirst()))
                .isEqualTo(
                        Map.of(
                                "controllers",
                                List.of(controllers, controllers),
                                "brokers",
                                List.of(brokers, brokers)));
    }

    @Test
    void aKafkaWhoseControllersAreAllGoneIsDown() {
        SmallCluster cluster = kafka();
        List.of("0", "1", "2")
                .forEach(i -> cluster.put(new Change.PodGone("db", "k-controller-" + i)));
        Map<String, String> labels =
                Map.of("strimzi.io/cluster", "k", "strimzi.io/name", "k-kafka");
        List.of("0", "1", "2")
                .forEach(i -> cluster.claim("data-k-controller-" + i, labels, Optional.empty()));

        ClusterView view = Databases.of(cluster.view(), Presets.builtIn(), Resources.NONE).view();

        assertThat(results(view, policies(view).getFirst()))
                .containsEntry("controllers", List.of("FAIL", "FAIL"));
    }
}
