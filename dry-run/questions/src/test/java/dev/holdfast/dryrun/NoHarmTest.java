package dev.holdfast.dryrun;

import static dev.holdfast.presets.testkit.ProtectedNamespace.ETCD;
import static dev.holdfast.testkit.Answers.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.advice.Suggestion;
import dev.holdfast.dryrun.survive.Survive;
import dev.holdfast.dryrun.waves.WaveOptions;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.ControlPlane;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.presets.testkit.ProtectedNamespace;
import dev.holdfast.reason.PolicyRemedy;
import dev.holdfast.reason.Reason;
import dev.holdfast.replica.FormerMembers;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.StatefulSetState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Ordinary situations in which generated policies and advice must leave nobody worse off. */
final class NoHarmTest {
    private final ProtectedNamespace db = new ProtectedNamespace();
    private final SmallCluster cluster = db.cluster;

    private static Map<String, String> bitnami(String name, String component) {
        return Map.of(
                "app.kubernetes.io/name",
                name,
                "app.kubernetes.io/instance",
                "x",
                "app.kubernetes.io/component",
                component);
    }

    /** What the guard answers. */
    private EvictionAnswer evict(String pod) {
        db.keep();
        return GuardedRoles.ofEnforcedRoles(
                cluster.view(),
                cluster.view().policies("db"),
                view -> Eviction.of(view, cluster.pod(pod), PodAction.MOVE, NOW));
    }

    private List<String> commands() throws Unanswerable {
        return Examples.about(db).survive("db").roles().stream()
                .flatMap(role -> role.advice().goals().stream())
                .flatMap(goal -> goal.suggestions().stream())
                .map(Suggestion::commands)
                .flatMap(List::stream)
                .toList();
    }

    private void scaleFromFourToThree(Map<String, String> labels) {
        db.set("kv", 3, labels, "a1", "b1", "c1");
        cluster.claim("data-kv-3", labels, Optional.empty());
    }

    @Test
    void aReportThatStillNamesAMemberWinsOverTheScaleDown() {
        scaleFromFourToThree(ETCD);
        String policy = db.policy().name();
        assertThat(FormerMembers.claims(cluster.view(), cluster.members(policy)))
                .containsExactly("data-kv-3");

        cluster.report(
                "r",
                "{observedAt: '%s', members: [{pod: kv-3, uid: old, current: false}]}"
                        .formatted(NOW));

        assertThat(FormerMembers.claims(cluster.view(), cluster.members(policy))).isEmpty();
    }

    @Test
    void inAPersonsPolicyALeftClaimCountsAndTheRefusalNamesIt() {
        scaleFromFourToThree(SmallCluster.DB);
        cluster.enforce("replication: {by: Any, factor: 3}");
        cluster.claim("data-kv-3", SmallCluster.DB, Optional.of("old"));

        assertThat(Reason.withFixes(evict("kv-0").reasons()))
                .contains(
                        "a scale-down removed", "delete the PVC data-kv-3, which cannot be undone");
    }

    @Test
    void thePoolOfAnOperatorTellsLeftClaimsFromThoseOfMissingPods() {
        String pool =
                "{apiVersion: kafka.strimzi.io/v1, kind: KafkaNodePool, metadata: {name: b, namespace: db, labels: {strimzi.io/cluster: bus}}, spec: {replicas: 3, roles: [broker]}}";
        db.having(pool);
        Map<String, String> labels =
                new HashMap<>(
                        Map.of(
                                "strimzi.io/cluster",
                                "bus",
                                "strimzi.io/name",
                                "bus-kafka",
                                "strimzi.io/pool-name",
                                "b"));
        List.of("data-bus-b-2", "data-bus-b-9", "data-bus-b-10")
                .forEach(claim -> cluster.claim(claim, labels, Optional.empty()));
        labels.put("strimzi.io/broker-role", "true");
        cluster.pod("bus-b-0", "a1", labels).pod("bus-b-1", "b1", labels);

        assertThat(db.policy().formerClaims()).containsExactly("data-bus-b-10", "data-bus-b-9");

        cluster.pod("bus-b-3", "c1", labels).pod("bus-b-4", "a2", labels);

        assertThat(db.policy().formerClaims())
                .as("while the operator holds a scale-down up")
                .isEmpty();
    }

    @Test
    void aRefusalSaysWhatAnEditDoesToAGeneratedPolicy() {
        StatefulSetState set = db.set("kv", 3, ETCD, "a1", "b1", "c1");
        db.keep();

        EvictionAnswer answer =
                ScaleDown.of(
                        cluster.view(),
                        ScaleDown.Request.of(set.withReplicas(2)),
                        List.of(cluster.pod("kv-2")),
                        NOW);

        assertThat(Reason.withFixes(answer.reasons()))
                .contains("if that is a number (" + PolicyRemedy.TAKEOVER);
    }

    @Test
    void aStandalonePrimaryIsNeverScaledWithOrWithoutAGeneratedPolicy() throws Unanswerable {
        db.set("pg", 1, bitnami("postgresql", "primary"), "a1");
        assertThat(commands()).isEmpty();

        db.keep();

        assertThat(commands()).isEmpty();
    }

    @Test
    void furtherPrimariesAreNoCopiesAndMayBeScaledAway() {
        db.set("pg", 3, bitnami("postgresql", "primary"), "a1", "b1", "c1");

        assertThat(db.shape()).isEqualTo("Warn primary=1");
    }

    @Test
    void aScaleCommandIsPrintedOnlyWhereNewPodsJoin() throws Unanswerable {
        Map.of("kv", ETCD, "galera", bitnami("mariadb-galera", "server"))
                .forEach((name, labels) -> {
                    StatefulSetState set = SmallCluster.statefulSet("db", name, 2, 0, labels);
                    cluster.put(new Change.StatefulSetPut(set))
                            .put(new Change.PodPut(set.pod(0).runningOn("a1")))
                            .put(new Change.PodPut(set.pod(1).runningOn("b1")));
                });

        assertThat(commands()).containsOnly("kubectl scale statefulset galera -n db --replicas=3");
    }

    @Test
    void theCertainRolesAreEnforcedBesideAnUncertainOne() {
        db.set("bus", 3, bitnami("kafka", "controller-eligible"), "a1", "b1", "c1");
        assertThat(db.policy().spec().enforcement()).isEqualTo(Enforcement.Enforce);
        assertThat(evict("bus-0").allowed()).isTrue();
        assertThat(evict("bus-0").warnings()).anyMatch(warning -> warning.contains("(brokers)"));

        cluster.change("bus-2", pod -> pod.ready = false);

        assertThat(Reason.withFixes(evict("bus-0").reasons()))
                .contains("(controllers) would lose")
                .doesNotContain("(brokers)");
    }

    @Test
    void aStoppedDatabaseWithoutAPolicyIsInTheAnswerWithItsClaims() throws Unanswerable {
        StatefulSetState set = db.set("kv", 3, ETCD, "a1", "b1", "c1");
        cluster.put(new Change.StatefulSetPut(set.withReplicas(0)));
        db.lose("kv-0", "kv-1", "kv-2");
        List.of("data-kv-0", "data-kv-1")
                .forEach(claim -> cluster.claim(claim, Map.of(), Optional.empty()));

        Survive.OfRole role = Examples.about(db).survive("db").roles().getFirst();

        assertThat(role.answers()).allMatch(goal -> goal.because().equals("it is stopped"));
        assertThat(role.report().conditions())
                .anyMatch(odd -> odd.text().contains("data-kv-0, data-kv-1"));
    }

    @Test
    void withAnExternalDatastoreAWaveStillLeavesOneControlPlaneNode() throws Unanswerable {
        List<String> nodes = List.of("cp1", "cp2", "cp3");
        nodes.forEach(node -> cluster.node(node, Map.of("node-role.kubernetes.io/master", "")));
        assertThat(
                        Examples.about(db)
                                .waves(new WaveOptions(nodes, WaveOptions.UNLIMITED, false))
                                .waves())
                .hasSize(3);

        cluster.node(
                "cp1",
                Map.of("node-role.kubernetes.io/master", "", "holdfast.dev/datastore", "external"));

        assertThat(
                        Examples.about(db)
                                .waves(new WaveOptions(nodes, WaveOptions.UNLIMITED, false))
                                .waves())
                .hasSize(2);
    }

    @Test
    void aControlPlaneNodeWithoutItsEtcdPodIsAMemberThatIsDown() throws Unanswerable {
        List.of("cp1", "cp2", "cp3")
                .forEach(node ->
                        cluster.node(node, Map.of("node-role.kubernetes.io/control-plane", "")));
        List.of("cp2", "cp3")
                .forEach(node ->
                        cluster.put(
                                new Change.PodPut(
                                        ControlPlane.voter(node)
                                                .with(pod ->
                                                        pod.labels =
                                                                Map.of(
                                                                        "component",
                                                                        "etcd",
                                                                        "tier",
                                                                        "control-plane")))));

        assertThat(Examples.about(db).drain("cp2").answer().allowed()).isFalse();
        assertThat(Examples.about(db).drain("cp1").answer().allowed()).isTrue();
    }

    @Test
    void theControlPlaneCountsWithoutPresetsAndBesideAnotherEtcd() throws Unanswerable {
        List<String> nodes = List.of("cp1", "cp2", "cp3");
        nodes.forEach(
                node -> cluster.node(node, Map.of("node-role.kubernetes.io/control-plane", "")));
        cluster.put(
                new Change.PodPut(
                        ControlPlane.voter("a1")
                                .with(pod ->
                                        pod.labels =
                                                Map.of("component", "etcd", "tier", "backend"))));

        assertThat(
                        new Questions(Examples.situation(cluster))
                                .waves(new WaveOptions(nodes, WaveOptions.UNLIMITED, true))
                                .waves())
                .hasSize(3);
    }
}
