package dev.holdfast.presets.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.move.Primaries;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.discovery.Databases;
import dev.holdfast.presets.testkit.ProtectedNamespace;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Durability;
import dev.holdfast.view.pod.Software;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the presets say about the restart of a member that nobody watches. */
final class RestartCautionsTest {
    private static final String NAME = "app.kubernetes.io/name";
    private static final String INSTANCE = "app.kubernetes.io/instance";
    private static final String COMPONENT = "app.kubernetes.io/component";

    private final ProtectedNamespace db = new ProtectedNamespace();

    private ClusterView judged() {
        return Databases.of(db.cluster.view(), Presets.builtIn(), db.resources).view();
    }

    private List<String> cautions() {
        ClusterView view = judged();
        RestartCautions cautions =
                new RestartCautions(view, db.resources, List.of(), /* namesOthers= */ false);
        return view.pods("db").stream()
                .flatMap(pod ->
                        cautions.of(pod, _ -> true).stream().map(why -> pod.name() + ": " + why))
                .toList();
    }

    @Test
    void mongoDbsOperatorNamesThePrimary() {
        db.set(
                "doc-rs0",
                3,
                Map.of(
                        NAME,
                        "percona-server-mongodb",
                        INSTANCE,
                        "doc",
                        COMPONENT,
                        "mongod",
                        "app.kubernetes.io/replset",
                        "rs0"),
                "a1",
                "b1",
                "c1");
        db.having(
                """
                {apiVersion: psmdb.percona.com/v1, kind: PerconaServerMongoDB, metadata: {name: doc, namespace: db},
                 status: {replsets: {rs0: {members: {doc-rs0-1: {stateStr: PRIMARY}, doc-rs0-2: {stateStr: SECONDARY}}}}}}
                """);

        assertThat(cautions()).containsExactly("doc-rs0-1: it is the primary");
        assertThat(judged().pods("db"))
                .as("a status proves no data")
                .noneMatch(pod -> Durability.of(judged(), pod).primary());
    }

    @Test
    void xtraDbsProxyPrefersTheFirstPodWhichAPersonMayMove() {
        db.set(
                "sql-pxc",
                3,
                Map.of(NAME, "percona-xtradb-cluster", INSTANCE, "sql", COMPONENT, "pxc"),
                "a1",
                "b1",
                "c1");

        assertThat(cautions()).containsExactly("sql-pxc-0: its proxy sends all writes to it");
        assertThat(judged().pods("db")).noneMatch(pod -> Primaries.isPrimary(judged(), pod));
    }

    @Test
    void elasticsearchWaitsForItsReplicas() {
        db.set(
                "es",
                3,
                Map.of(
                        "elasticsearch.k8s.elastic.co/cluster-name",
                        "es",
                        "elasticsearch.k8s.elastic.co/node-data",
                        "true"),
                "a1",
                "b1",
                "c1");
        db.having(
                "{apiVersion: elasticsearch.k8s.elastic.co/v1, kind: Elasticsearch, metadata: {name: es, namespace: db}, status: {health: green}}");

        assertThat(judged().policies("db"))
                .singleElement()
                .satisfies(policy -> assertThat(policy.members()).hasSize(3));
        assertThat(cautions()).isEmpty();
    }

    @Test
    void pulsarWaitsForTwoBookies() {
        db.set(
                "bookie",
                3,
                pod -> {
                    pod.labels = Map.of("cluster", "mq", "component", "bookie");
                    pod.software =
                            new Software(
                                    List.of(
                                            new Software.Container(
                                                    "apachepulsar/pulsar",
                                                    List.of(),
                                                    Map.of(),
                                                    List.of())),
                                    List.of(),
                                    Map.of());
                },
                "a1",
                "b1",
                "c1");

        assertThat(judged().pods("db"))
                .allMatch(pod ->
                        Durability.of(judged(), pod).writes()
                                == Durability.Writes.BY_RUNNING_COPIES);
        assertThat(cautions()).isEmpty();
    }
}
