package dev.holdfast.dryrun;

import static dev.holdfast.presets.testkit.ProtectedNamespace.ETCD;
import static dev.holdfast.testkit.Answers.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.plan.Manifests;
import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.dryrun.survive.Survive;
import dev.holdfast.eviction.scaledown.ScaleDown;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.document.Documents;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.presets.generate.Init;
import dev.holdfast.presets.generate.UnreadSettings;
import dev.holdfast.presets.testkit.ProtectedNamespace;
import dev.holdfast.status.PolicyReview;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.pod.Software;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the engine, the answers and {@code init} make of a policy that the leader keeps. */
final class GeneratedAnswersTest {
    private static final String MINE =
            "{selector: {matchLabels: {%s}}, roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]}";

    private final ProtectedNamespace db = new ProtectedNamespace();
    private final SmallCluster cluster = db.cluster;

    private List<String> policiesOf(PodState pod) {
        return cluster.view().policiesOf(pod).stream().map(it -> it.policy().name()).toList();
    }

    private boolean mayScale(StatefulSetState set, int replicas) {
        ClusterView view = cluster.view();
        return ScaleDown.of(
                        view,
                        ScaleDown.Request.of(set.withReplicas(replicas)),
                        ScaleDown.leaving(view, set, replicas),
                        NOW)
                .allowed();
    }

    @Test
    void itsEvidenceIsThatOfThePreset() throws Unanswerable {
        db.set("kv", 3, ETCD, "a1", "b1", "c1");
        db.keep();

        Survive.OfRole role = Examples.about(db).survive("db").roles().getFirst();
        assertThat(role.evidence()).isEqualTo(Evidence.ASSUMED);
        assertThat(role.notes())
                .containsExactly(
                        "Holdfast generated the policy db/etcd-kv for etcd. Assumed: A majority elects the leader, and all members vote.");
    }

    @Test
    void aCommandJudgesByTheSettingsThatTheLeaderMayNotRead() throws Unanswerable {
        db.set(
                "logs",
                3,
                pod -> {
                    pod.labels =
                            Map.of(
                                    "app.kubernetes.io/name",
                                    "loki",
                                    "app.kubernetes.io/instance",
                                    "logs",
                                    "app.kubernetes.io/component",
                                    "write");
                    pod.software =
                            new Software(
                                    List.of(
                                            new Software.Container(
                                                    "grafana/loki",
                                                    List.of(),
                                                    Map.of(),
                                                    List.of())),
                                    List.of("loki"),
                                    Map.of());
                },
                "a1",
                "b1",
                "c1");
        db.resources = (_, _) -> Optional.empty();
        assertThat(db.shape()).isEqualTo("Enforce ingesters=3");
        db.having();
        assertThat(UnreadSettings.applied(cluster.view(), Presets.builtIn(), db.resources))
                .isSameAs(cluster.view());

        db.having(
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: loki, namespace: db}, data: {config.yaml: \"common:\\n  replication_factor: 1\"}}");
        DataPlacementPolicy read =
                UnreadSettings.applied(cluster.view(), Presets.builtIn(), db.resources)
                        .generatedPolicies("db")
                        .getFirst();
        assertThat(read.spec().roles().getFirst().replication().factor()).isOne();
        assertThat(read.spec().enforcement()).isEqualTo(Enforcement.Enforce);
        cluster.put(new Change.PolicyPut(read));
        assertThat(Examples.about(db).survive("db").roles().getFirst().notes())
                .anyMatch(note -> note.contains("its status and its guard may differ"));
    }

    @Test
    void itGivesWayToAPersonsPolicyAtOnceAndComesBackWithoutIt() {
        db.set("kv", 3, ETCD, "a1", "b1", "c1");
        db.keep();

        cluster.policy("mine", MINE.formatted("app.kubernetes.io/name: etcd"));
        assertThat(cluster.view().policies("db")).hasSize(1);
        assertThat(policiesOf(cluster.pod("kv-0"))).containsExactly("mine");
        assertThat(new PolicyReview(cluster.view()).of(cluster.members("mine"))).isEmpty();

        cluster.put(new Change.PolicyGone("db", "mine"));
        assertThat(policiesOf(cluster.pod("kv-0"))).containsExactly("etcd-kv");
    }

    @Test
    void aNewPodThatBothSelectHasOnlyThePersonsPolicy() {
        db.set("kv", 3, ETCD, "a1", "b1", "c1");
        db.keep();
        cluster.policy(
                "mine",
                MINE.formatted(
                        "app.kubernetes.io/name: etcd, app.kubernetes.io/instance: kv, tier: gold"));
        Map<String, String> both = new HashMap<>(ETCD);
        both.put("tier", "gold");
        PodState pod =
                PodState.pending("db", "new")
                        .with(its -> {
                            its.labels = both;
                            its.claims = List.of(new PodState.Mount("data", "data-new"));
                        });

        assertThat(db.keep()).isZero();
        assertThat(new PolicyReview(cluster.view()).of(cluster.members("mine"))).isEmpty();
        assertThat(policiesOf(pod)).containsExactly("mine");
        cluster.put(new Change.PodPut(pod));
        assertThat(policiesOf(cluster.pod("kv-0"))).isEmpty();
    }

    @Test
    void aScaleDownIsJudgedByTheSizeThatThePolicyWillHave() {
        StatefulSetState set = db.set("kv", 5, ETCD, "a1", "b1", "c1", "a2", "b2");
        db.keep();

        assertThat(List.of(mayScale(set, 4), mayScale(set, 3), mayScale(set, 2), mayScale(set, 1)))
                .containsExactly(false, true, false, false);
    }

    @Test
    void aPlanOfAScaleUpHasThePolicyFollow() {
        StatefulSetState set = SmallCluster.statefulSet("db", "kv", 3, 0, ETCD);
        cluster.put(new Change.StatefulSetPut(set));
        List<String> nodes = List.of("a1", "b1", "c1");
        for (int i = 0; i < nodes.size(); i++) {
            cluster.put(new Change.PodPut(set.pod(i).runningOn(nodes.get(i))));
        }
        cluster.change(
                node ->
                        new NodeState(
                                node.name(),
                                node.labels(),
                                true,
                                node.notReadySince(),
                                true,
                                node.taints(),
                                Map.of("pods", 110_000L),
                                node.storageDown()),
                "a1",
                "a2",
                "a3",
                "b1",
                "b2",
                "b3",
                "c1",
                "c2",
                "c3");
        db.keep();
        PlacementReview.Spec five =
                new PlacementReview.Spec(
                        Optional.of(new PlacementReview.Subject("db", "kv")),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(5),
                        List.of(),
                        List.of());

        PlacementReview.Conclusion answer = Examples.about(db).plan(Manifests.of(List.of()), five);
        assertThat(((PlacementReview.Conclusion.Answered) answer).status().summary())
                .startsWith("Yes");
    }

    @Test
    void initPrintsItWithItsNameAndEnforcement() throws Unanswerable {
        db.set("kv", 3, ETCD, "a1");
        DataPlacementPolicy stored = db.policy();

        DataPlacementPolicy printed =
                Documents.decoded(Documents.yaml(Examples.about(db).init(Enforcement.Warn).text()));
        assertThat(printed.key()).isEqualTo(stored.key());
        assertThat(printed.spec())
                .usingRecursiveComparison()
                .ignoringFields("moveBack")
                .isEqualTo(stored.spec());
        assertThat(stored.spec().moveBack()).isPresent();
        assertThat(printed.spec().moveBack())
                .as("a person's policy has only the moves that they ask for")
                .isEmpty();
        assertThat(printed.generated()).isFalse();

        db.set("kv", 0, ETCD);
        db.lose("kv-0");
        assertThat(
                        Documents.decoded(
                                        Documents.yaml(
                                                Examples.about(db).init(Enforcement.Warn).text()))
                                .spec())
                .isEqualTo(stored.spec());
    }

    @Test
    void initEnforcesNoGuess() throws Unanswerable {
        db.set("kv", 3, ETCD, "a1");
        cluster.pod("pg-1", "a1", Map.of("cnpg.io/cluster", "pg", "cnpg.io/podRole", "instance"));

        Init init = Examples.about(db).init(Enforcement.Enforce);
        assertThat(init.guesses()).containsExactly("db/postgres-pg");
        assertThat(init.text())
                .containsOnlyOnce("enforcement: Enforce")
                .contains("# Not enforced, because no owner's spec");
        assertThat(Examples.about(db).init(Enforcement.Warn).text()).doesNotContain("nforce");
    }
}
