package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.scaledown.OperatorKind;
import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.reason.Reason;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When fewer replicas of the StatefulSet {@code db} stop a database, and when they are a loss. */
class DatabaseStopTest {
    private static final EvictionCaller NAMED =
            new EvictionCaller("system:serviceaccount:ns:operator", Set.of());

    private final SmallCluster cluster =
            new SmallCluster()
                    .nodes("a1", "b1", "c1")
                    .owner("db", 3, SmallCluster.DB)
                    .db("db-0@a1", "db-1@b1", "db-2@c1")
                    .zonal("db-0", "a")
                    .zonal("db-1", "b")
                    .zonal("db-2", "c");

    private Optional<String> ownerKind = Optional.empty();
    private Optional<OperatorKind.Resource> resource = Optional.empty();
    private boolean deletesClaims;

    DatabaseStopTest() {
        policy("replication: {factor: 3}");
    }

    private void policy(String role) {
        cluster.policy(
                "p",
                "{enforcement: Enforce, selector: {matchLabels: {app: db}}, roles: [{name: db, %s}], operators: [{name: operator}, {namespace: kube-system, name: node-controller}]}"
                        .formatted(role));
    }

    private EvictionAnswer scale(int replicas, EvictionCaller caller) {
        StatefulSetState set = requireNonNull(cluster.view().owner("ns", "db"));
        StatefulSetState after =
                new StatefulSetState(
                        "ns",
                        "db",
                        replicas,
                        0,
                        set.template(),
                        List.of(),
                        Optional.empty(),
                        deletesClaims,
                        ownerKind,
                        true,
                        0);
        return ScaleDown.of(
                cluster.view(),
                new ScaleDown.Request(after, resource, caller),
                ScaleDown.leaving(cluster.view(), after, replicas),
                NOW);
    }

    private List<String> whyNoStop() {
        EvictionAnswer answer = scale(0, EvictionCaller.PERSON);
        assertThat(answer.allowed()).isFalse();
        return answer.reasons().stream()
                .map(Reason::message)
                .filter(message ->
                        message.startsWith("this does not count as stopping the database"))
                .toList();
    }

    /** The member db-2 becomes other-0, the only pod of another StatefulSet. */
    private void secondStatefulSet() {
        cluster.put(new Change.PodGone("ns", "db-2"))
                .put(new Change.ClaimGone("ns", "data-db-2"))
                .owner("db", 2, SmallCluster.DB)
                .owner("other", 1, SmallCluster.DB)
                .db("other-0@c1")
                .zonal("other-0", "c")
                .change(
                        "other-0",
                        pod -> pod.owner = Optional.of(new PodState.Owner("StatefulSet", "other")));
    }

    @Test
    void databaseOnClaimsMayStopWithAWarningButNotShrink() {
        assertThat(scale(0, EvictionCaller.PERSON).allowed()).isTrue();
        assertThat(scale(0, EvictionCaller.PERSON).warnings())
                .containsExactly(
                        "StatefulSet db stops: its PVCs keep the data, and ns/p may be down until its members run again");
        assertThat(scale(1, NAMED).allowed()).isFalse();
    }

    @Test
    void deadDatabaseMayStop() {
        cluster.change("db-0", pod -> pod.ready = false)
                .change(node -> node.notReady(0), "b1")
                .db("db-2")
                .unbound("db-2", "fast");

        assertThat(scale(0, EvictionCaller.PERSON).allowed()).isTrue();
    }

    @Test
    void dataThatDoesNotOutliveItsPodIsLost() {
        cluster.ephemeral("db-2");
        assertThat(whyNoStop())
                .containsExactly(
                        "this does not count as stopping the database: PVC data-db-2 is deleted with its pod");
        assertThat(scale(0, NAMED).allowed()).isFalse();

        cluster.db("db-2@c1").mount("db-2", "db-2-data");
        assertThat(whyNoStop())
                .containsExactly(
                        "this does not count as stopping the database: PVC db-2-data is deleted with its pod");

        cluster.db("db-2@c1").mount("db-2", "unread");
        assertThat(whyNoStop())
                .containsExactly(
                        "this does not count as stopping the database: PVC unread is not known");

        cluster.db("db-2@c1");
        assertThat(whyNoStop())
                .containsExactly(
                        "this does not count as stopping the database: db-2 has no PVC for its data");
    }

    @Test
    void witnessAndScratchVolumeNeedNotLast() {
        policy(
                "replication: {factor: 3, witness: {matchLabels: {is: arbiter}}}, volume: {claims: [data]}");
        cluster.db("db-2@c1")
                .change("db-2", pod -> pod.labels = Map.of("app", "db", "is", "arbiter"));
        PodState.Mount data = cluster.pod("db-0").claims().getFirst();
        cluster.change(
                "db-0", pod -> pod.claims = List.of(data, new PodState.Mount("tmp", "db-0-tmp")));

        assertThat(scale(0, EvictionCaller.PERSON).allowed()).isTrue();
    }

    @Test
    void claimsThatKubernetesDeletesAreLost() {
        deletesClaims = true;

        assertThat(whyNoStop())
                .containsExactly(
                        "this does not count as stopping the database: Kubernetes would delete the PVCs");
        assertThat(scale(0, NAMED).allowed()).isFalse();
    }

    @Test
    void onlyANamedOperatorStopsOneStatefulSetWhileAnotherRuns() {
        secondStatefulSet();
        String system = "system:serviceaccount:kube-system:node-controller";

        assertThat(whyNoStop())
                .containsExactly(
                        "this does not count as stopping the database: other-0 runs on, and may need these members");
        assertThat(scale(0, NAMED).allowed()).isTrue();
        assertThat(
                        scale(
                                        0,
                                        new EvictionCaller(
                                                "system:serviceaccount:else:operator", Set.of()))
                                .allowed())
                .isFalse();
        assertThat(scale(0, new EvictionCaller(system, Set.of())).allowed()).isFalse();
        assertThat(scale(0, new EvictionCaller("everywhere", Set.of("everywhere"))).allowed())
                .isTrue();
    }

    @Test
    void statefulSetThatIsStoppedOrDeadDoesNotRun() {
        secondStatefulSet();
        cluster.owner("other", 0, SmallCluster.DB);
        assertThat(scale(0, EvictionCaller.PERSON).allowed()).isTrue();

        cluster.owner("other", 1, SmallCluster.DB).change("other-0", pod -> pod.ready = false);
        cluster.change("db-0", pod -> pod.ready = false).change("db-1", pod -> pod.ready = false);
        assertThat(scale(0, EvictionCaller.PERSON).allowed()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "PerconaXtraDBCluster, unread, 0, true, true",
        "PerconaXtraDBCluster, running, 1, false, false",
        "PerconaXtraDBCluster, deleted, 1, true, true",
        "PerconaServerMongoDB, stopped, 2, false, true",
        "PerconaServerMongoDB, stopped, 0, true, true",
        "PerconaServerMongoDB, percona.com/delete-psmdb-pvc, 0, false, false",
        "PerconaServerMongoDB, unread, 0, false, false",
        "CassandraDatacenter, stopped, 0, true, true",
        "CassandraDatacenter, running, 0, false, false",
        "Elasticsearch, unread, 0, false, false",
        "postgresql, unread, 0, true, true",
        "OtherDatabase, unread, 0, false, true"
    })
    void operatorMustKeepTheClaimsUnlessItsResourceIsDeleted(
            String kind, String state, int replicas, boolean byAnybody, boolean byNamed) {
        ownerKind = Optional.of(kind);
        resource =
                switch (state) {
                    case "unread" -> Optional.empty();
                    case "running" ->
                            Optional.of(new OperatorKind.Resource(false, false, Set.of()));
                    case "stopped" -> Optional.of(new OperatorKind.Resource(false, true, Set.of()));
                    case "deleted" -> Optional.of(new OperatorKind.Resource(true, false, Set.of()));
                    default -> Optional.of(new OperatorKind.Resource(false, true, Set.of(state)));
                };

        assertThat(scale(replicas, EvictionCaller.PERSON).allowed()).isEqualTo(byAnybody);
        assertThat(scale(replicas, NAMED).allowed()).isEqualTo(byNamed);
    }

    @Test
    void aStopIsUnknownAndNotRefusedWhileItsOperatorsResourceWasNotRead() {
        ownerKind = Optional.of("PerconaServerMongoDB");

        assertThat(scale(0, EvictionCaller.PERSON).result()).isEqualTo(EvictionResult.UNKNOWN);
    }

    @Test
    void anotherStatefulSetCountsWhileItsMemberRestarts() {
        secondStatefulSet();

        cluster.change("other-0", pod -> pod.ready = false);
        assertThat(whyNoStop()).singleElement().asString().contains("other-0 runs on");
        cluster.put(new Change.PodGone("ns", "other-0"));
        assertThat(whyNoStop()).singleElement().asString().contains("StatefulSet other runs on");
    }
}
