package dev.holdfast.presets.discovery;

import static dev.holdfast.presets.testkit.PresetExamples.CASSANDRA;
import static dev.holdfast.presets.testkit.PresetExamples.nodes;
import static dev.holdfast.presets.testkit.PresetExamples.results;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.presets.Presets;
import dev.holdfast.presets.facts.RestartCautions;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Durability;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.Software;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which pods are taken for a database without a policy. */
final class DatabasesTest {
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

        Databases databases = Databases.of(cluster.view(), Presets.builtIn(), PresetResources.NONE);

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

        Databases databases = Databases.of(view, Presets.builtIn(), PresetResources.NONE);

        assertThat(databases.unknown()).containsExactly("db/c-0");
        assertThat(results(databases.view(), databases.view().policy("db/c-0").orElseThrow()))
                .containsEntry("members", List.of("UNKNOWN", "UNKNOWN"));
    }

    private static Map<String, String> with(Map<String, String> labels, String key, String value) {
        Map<String, String> more = new TreeMap<>(labels);
        more.put(key, value);
        return more;
    }

    @Test
    void aStatefulSetThatNobodyKnowsIsNamedWithOrWithoutVolumes() {
        SmallCluster cluster =
                nodes().db("db-0@a1", "db-1@b1").local("db-0", "a1").local("db-1", "b1");
        cluster.pod("web-0", "a1", Map.of("app", "web"))
                .change(
                        "web-0",
                        pod -> pod.owner = Optional.of(new PodState.Owner("StatefulSet", "web")));

        Databases databases = Databases.of(cluster.view(), Presets.builtIn(), PresetResources.NONE);

        assertThat(databases.unknown()).containsExactly("db/db", "db/web");
    }

    @Test
    void clickHouseFillsANewKeeperButNoNewServer() {
        SmallCluster cluster = nodes();
        for (String component : List.of("keeper", "clickhouse")) {
            cluster.pod(
                    component + "-0",
                    "a1",
                    Map.of(
                            "app.kubernetes.io/name",
                            "clickhouse",
                            "app.kubernetes.io/instance",
                            "logs",
                            "app.kubernetes.io/component",
                            component));
        }

        Databases databases = Databases.of(cluster.view(), Presets.builtIn(), PresetResources.NONE);

        assertThat(unfilled(databases)).containsExactly("clickhouse-0");
    }

    @ParameterizedTest
    @CsvSource({
        "cassandra, CASSANDRA_SEEDS, 'a,b', db-0 db-1",
        "cassandra, OTHER, x, db-0 db-1 db-2",
        "mysql, MYSQL_REPLICATION_SLAVE_DUMP, true, ''",
        "mysql, OTHER, x, db-0 db-1 db-2"
    })
    void aVariableTellsWhichMembersResync(
            String chart, String variable, String value, String unfilled) {
        SmallCluster cluster = nodes().db("db-0@a1", "db-1@b1", "db-2@c1");
        Software software =
                new Software(
                        List.of(
                                new Software.Container(
                                        chart,
                                        List.of(),
                                        Map.of(variable, new Software.Value.Text(value)),
                                        List.of())),
                        List.of(),
                        Map.of());
        for (String name : List.of("db-0", "db-1", "db-2")) {
            cluster.change(
                    name,
                    pod -> {
                        pod.labels =
                                Map.of(
                                        "app.kubernetes.io/name",
                                        chart,
                                        "app.kubernetes.io/instance",
                                        "db",
                                        "app.kubernetes.io/component",
                                        "secondary");
                        pod.software = software;
                    });
        }

        Databases databases = Databases.of(cluster.view(), Presets.builtIn(), PresetResources.NONE);

        assertThat(unfilled(databases).sorted().collect(Collectors.joining(" ")))
                .isEqualTo(unfilled);
    }

    private static Stream<String> unfilled(Databases databases) {
        return databases.view().pods("db").stream()
                .filter(pod -> !Durability.of(databases.view(), pod).resyncs())
                .map(PodState::name);
    }

    @Test
    void aVaultServerThatIsNotKnownToUnsealItselfIsNotRestartedUnasked() {
        SmallCluster cluster = nodes();
        cluster.pod(
                "vault-0",
                "a1",
                Map.of(
                        "app.kubernetes.io/name",
                        "vault",
                        "app.kubernetes.io/instance",
                        "vault",
                        "component",
                        "server"));
        ClusterView view =
                Databases.of(cluster.view(), Presets.builtIn(), PresetResources.NONE).view();

        assertThat(
                        new RestartCautions(view, PresetResources.NONE, List.of(), true)
                                .of(view.pods("db").getFirst(), _ -> true))
                .containsExactly("after a restart it is sealed until a person acts");
    }
}
