package dev.holdfast.controller.generated;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.policy.MoveBack;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the leader writes for protected namespaces, and what it leaves alone. */
final class GeneratedPoliciesIT extends GeneratingLeader {
    private static final String POLICIES = "/apis/holdfast.dev/v1alpha1/namespaces/ns/";

    GeneratedPoliciesIT() throws IOException {}

    private List<String> reasons() {
        return server.events.stream().map(event -> event.path("reason").asString()).toList();
    }

    private List<String> writes() {
        return server.calls.stream().filter(call -> !call.startsWith("GET")).toList();
    }

    private double count(String result) {
        return registry.get("holdfast.generated.writes").tag("result", result).counter().count();
    }

    private double gauge(String name) {
        return registry.get("holdfast.generated." + name)
                .tag("database_namespace", "ns")
                .gauge()
                .value();
    }

    @Test
    void aPolicyComesWithItsStatefulSetFollowsItAndGoesWithIt() {
        lead();
        assertThat(factor()).isEqualTo(3);
        assertThat(policy().spec().enforcement()).isEqualTo(Enforcement.Enforce);
        // GitOps tools take what has the label of a release for a part of it.
        assertThat(object().at("/metadata/labels").propertyNames())
                .containsExactly(WellKnown.GENERATED);

        edit(it -> it.withObject("/metadata/annotations").put("team", "a"));
        cluster.owner("kv", 5, ETCD);
        lead();
        assertThat(factor()).isEqualTo(5);
        assertThat(object().at("/metadata/annotations/team").asString()).isEqualTo("a");

        cluster.put(new Change.StatefulSetGone("ns", "kv"));
        lead();
        assertThat(server.policies).isEmpty();
        assertThat(reasons()).containsExactly("PolicyGenerated", "PolicyChanged", "PolicyDeleted");
        assertThat(List.of(count("made"), count("changed"), count("deleted"), count("failed")))
                .containsExactly(1.0, 1.0, 1.0, 0.0);
    }

    @Test
    void aSmallerSizeThatFailsAGoalGetsAWarning() {
        List<String> nodes = List.of("a1", "b1", "c1", "a2", "b2");
        for (int i = 0; i < nodes.size(); i++) {
            cluster.pod("kv-" + i, nodes.get(i), ETCD)
                    .local("kv-" + i, nodes.get(i))
                    .change(
                            "kv-" + i,
                            pod ->
                                    pod.owner =
                                            Optional.of(new PodState.Owner("StatefulSet", "kv")));
        }
        cluster.owner("kv", 5, ETCD);
        lead();

        scaleDown(5, 3);
        assertThat(reasons()).containsExactly("PolicyGenerated", "PolicyChanged");

        scaleDown(3, 1);
        assertThat(server.events)
                .filteredOn(event -> event.path("type").asString().equals("Warning"))
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.path("reason").asString()).isEqualTo("ScaleDownFailsGoal");
                    assertThat(event.path("note").asString())
                            .contains(
                                    "was scaled down. With factor 1,", "does not survive `lose 1 ");
                });
    }

    private void scaleDown(int from, int to) {
        cluster.owner("kv", to, ETCD);
        for (int i = to; i < from; i++) {
            cluster.put(new Change.PodGone("ns", "kv-" + i))
                    .put(new Change.ClaimGone("ns", "data-kv-" + i));
        }
        lead();
        assertThat(factor()).isEqualTo(to);
    }

    @Test
    void anEnforcedPolicyMovesMembersBackUnlessItsWorkloadOptsOut() {
        cluster.pod("kv-0", "a1", ETCD)
                .change(
                        "kv-0",
                        pod -> pod.owner = Optional.of(new PodState.Owner("StatefulSet", "kv")));
        annotateStatefulSet(Map.of(WellKnown.MOVE_BACK, "false"));
        lead();
        assertThat(policy().spec().moveBack()).isEmpty();

        annotateStatefulSet(Map.of());
        lead();
        assertThat(policy().spec().moveBack()).isPresent();
        // As the API server fills in the defaults.
        edit(it -> it.withObject("/spec/moveBack").put("after", "5m").put("maxPerHour", 12));
        lead();
        assertThat(policy().spec().moveBack()).contains(new MoveBack("5m", 12));

        protect("ns", Enforcement.Warn);
        lead();
        assertThat(policy().spec().moveBack()).isEmpty();
    }

    @Test
    void anUnchangedDatabaseCausesNoCallAndANewLeaderNoWrite() {
        cluster.pod("kv-0", "a1", ETCD);
        lead();
        assertThat(writes()).hasSize(1);
        server.calls.clear();

        cluster.change("kv-0", pod -> pod.ready = false);
        lead();
        assertThat(server.calls).isEmpty();

        task = leader();
        lead();
        assertThat(writes()).isEmpty();
    }

    @Test
    void policiesGoWhenTheNamespaceIsNotProtectedAlsoUnderANewLeader() {
        lead();
        assertThat(server.policies).hasSize(1);
        cluster.put(new Change.ProtectionPut("ns", Optional.empty()));
        task = leader();
        task.lead(view());

        assertThat(server.policies).isEmpty();
    }

    @Test
    void nothingIsWrittenWhileTheViewIsIncompleteOrStale() {
        lead();
        cluster.put(new Change.StatefulSetGone("ns", "kv")).put(new Change.HalfRead("", true));
        lead();
        mayWrite = false;
        cluster.put(new Change.HalfRead("", false));
        lead();
        assertThat(server.policies).hasSize(1);

        mayWrite = true;
        lead(view(), NamespacePolicies.SHORT_RETRY);
        assertThat(server.policies).isEmpty();
    }

    @Test
    void anEditedPolicyIsThePersonsAndLosesTheMarks() {
        lead();
        assertThat(policy().spec().moveBack()).isPresent();
        edit(it -> it.withObject("/spec").put("maxWait", "1m"));
        assertThat(policy().takenOver()).isTrue();
        cluster.owner("kv", 5, ETCD);
        lead();

        assertThat(factor()).isEqualTo(3);
        assertThat(policy().spec().moveBack()).as("which the person did not write").isEmpty();
        assertThat(object().at("/metadata/labels")).isEmpty();
        assertThat(object().at("/metadata/annotations")).isEmpty();
        assertThat(server.policies).hasSize(1);
        assertThat(reasons()).contains("PolicyTakenOver");

        server.policies.clear();
        lead();
        assertThat(factor()).isEqualTo(5);
    }

    @Test
    void anApplyOfTheSameSpecTakesItOverEvenIfTheViewHasNotSeenIt() {
        lead();
        cluster.owner("kv", 5, ETCD);
        ClusterView stale = view();
        edit(it ->
                it.withObject("/metadata")
                        .withArrayProperty("managedFields")
                        .addObject()
                        .put("operation", "Apply")
                        .putObject("fieldsV1")
                        .putObject("f:spec"));
        lead(stale, GeneratedPolicies.MIN_INTERVAL);
        cluster.put(new Change.ProtectionPut("ns", Optional.empty()));
        lead();

        assertThat(factor()).isEqualTo(3);
        assertThat(count("failed")).isZero();
    }

    @Test
    void marksThatAManifestHasAreLeftAloneSoThatNoToolFightsOverThem() {
        lead();
        edit(it ->
                it.withObject("/metadata/annotations")
                        .put("kubectl.kubernetes.io/last-applied-configuration", it.toString()));
        server.calls.clear();
        cluster.owner("kv", 5, ETCD);
        lead();

        assertThat(writes()).isEmpty();
        assertThat(policy().generated()).isFalse();
    }

    @Test
    void aPersonsPolicyForTheSamePodsReplacesIt() {
        lead();
        cluster.policy(
                "mine",
                "{selector: {matchLabels: {app.kubernetes.io/name: etcd}}, roles: [{name: a, replication: {factor: 3}}]}");
        lead();

        assertThat(server.policies).isEmpty();
        assertThat(server.events.getLast().path("note").asString())
                .contains("another policy selects its pods");
    }

    @Test
    void aRefusalIsToldOnceAndTriedAgainAndHarmsNoOtherNamespace() {
        server.failures.put("POST " + POLICIES, 403);
        protect("other", Enforcement.Warn)
                .put(
                        new Change.StatefulSetPut(
                                SmallCluster.statefulSet("other", "kv", 3, 0, ETCD)));
        cluster.pod("kv-0", Optional.empty(), ETCD, List.of());
        lead();
        lead(view(), NamespacePolicies.RETRY);

        assertThat(server.policies).containsOnlyKeys("other/etcd-kv");
        assertThat(reasons()).containsOnlyOnce("PolicyWriteFailed");
        assertThat(gauge("failing")).isEqualTo(1);
        assertThat(task.leavesOut(cluster.pod("kv-0"))).isTrue();

        server.failures.clear();
        lead(view(), NamespacePolicies.RETRY);
        assertThat(factor()).isEqualTo(3);
        assertThat(gauge("failing")).isZero();
        assertThat(task.leavesOut(cluster.pod("kv-0"))).isFalse();
    }

    @Test
    void whatIsWatchedIsNotListedAndItsChangeIsFollowed() {
        watched = PresetResources.NONE;
        cluster.pod("web-1", "a1", Map.of("app", "web", "pod-template-hash", "h"))
                .change(
                        "web-1",
                        pod -> pod.owner = Optional.of(new PodState.Owner("ReplicaSet", "web-h")));
        lead();
        assertThat(server.policies).hasSize(1);

        watched =
                PresetResources.of(
                        List.of(
                                Map.of(
                                        "apiVersion",
                                        "apps/v1",
                                        "kind",
                                        "Deployment",
                                        "metadata",
                                        Map.of(
                                                "namespace",
                                                "ns",
                                                "name",
                                                "web",
                                                "annotations",
                                                Map.of(WellKnown.DATA, "majority")),
                                        "spec",
                                        Map.of("replicas", 3))));
        lead();

        assertThat(server.policies).hasSize(2);
        assertThat(server.calls).noneMatch(call -> call.startsWith("GET /apis/apps"));
    }

    @Test
    void aListThatFailsChangesNothing() {
        lead();
        server.failures.put("GET /apis/apps/", 500);
        cluster.put(new Change.StatefulSetGone("ns", "kv"))
                .pod("web-1", "a1", Map.of("app", "web"))
                .change(
                        "web-1",
                        pod -> pod.owner = Optional.of(new PodState.Owner("ReplicaSet", "web")));
        lead();

        assertThat(server.policies).hasSize(1);
        assertThat(gauge("failing")).isEqualTo(1);
    }

    @Test
    void anEnforcedPolicyWarnsOnlyOnceAGuessHasLasted() {
        cluster.pod("kv-0", "a1", ETCD).pod("kv-1", "b1", ETCD).pod("kv-2", "c1", ETCD);
        lead();
        cluster.put(new Change.StatefulSetGone("ns", "kv"));
        lead();
        lead(view(), NamespacePolicies.STABILIZATION_WINDOW.dividedBy(2));
        assertThat(policy().spec().enforcement()).isEqualTo(Enforcement.Enforce);

        lead(view(), NamespacePolicies.STABILIZATION_WINDOW);
        lead();
        assertThat(policy().spec().enforcement()).isEqualTo(Enforcement.Warn);
        assertThat(object().at("/metadata/annotations").path(WellKnown.NOT_ENFORCED).asString())
                .contains("no owner's spec tells its size");
        assertThat(reasons()).containsOnlyOnce("PolicyNotEnforced");
        assertThat(gauge("not.enforced")).isEqualTo(1);
    }

    @Test
    void theWarningAboutAGuessNamesTheValueThatLetsHoldfastReadConfigMaps() {
        assertThat(
                        NamespacePolicies.whyNotEnforced(
                                Enforcement.Warn, "a guess", List.of("configmaps")))
                .contains("may not list configmaps (the chart's value readConfigMaps)");
        assertThat(NamespacePolicies.whyNotEnforced(Enforcement.Warn, "a guess", List.of()))
                .doesNotContain("list");
    }

    @Test
    void aWorkloadThatNoPresetKnowsGetsOneEventAndItsPodsNeedNotWait() {
        cluster.owner("db", 3, SmallCluster.DB).db("db-0");
        assertThat(task.leavesOut(cluster.pod("db-0"))).isFalse();
        lead();
        cluster.db("db-1");
        lead();

        assertThat(server.policies).containsOnlyKeys("ns/etcd-kv");
        assertThat(server.events)
                .filteredOn(event -> event.path("reason").asString().equals("PolicyNotGenerated"))
                .singleElement()
                .satisfies(event ->
                        assertThat(event.at("/regarding/name").asString()).isEqualTo("db"));
        assertThat(task.leavesOut(cluster.pod("db-0"))).isTrue();
        assertThat(gauge("left.out")).isEqualTo(1);

        task.standBy(view());
        assertThat(registry.find("holdfast.generated.left.out").gauges()).isEmpty();
    }

    @Test
    void aSinglePodGetsNoWarning() {
        cluster.owner("db", 1, SmallCluster.DB).db("db-0");
        lead();

        assertThat(task.leavesOut(cluster.pod("db-0"))).isTrue();
        assertThat(server.events)
                .noneMatch(event -> event.path("reason").asString().equals("PolicyNotGenerated"));
    }

    private void annotateStatefulSet(Map<String, String> annotations) {
        cluster.put(
                new Change.StatefulSetPut(
                        requireNonNull(cluster.view().owner("ns", "kv"))
                                .withTemplate(pod -> pod.annotations = annotations)));
    }
}
