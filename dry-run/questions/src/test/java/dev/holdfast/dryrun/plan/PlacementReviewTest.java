package dev.holdfast.dryrun.plan;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.SmallCluster.DB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import dev.holdfast.dryrun.plan.PlacementReview.Conclusion;
import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.plan.PlacementReview.Status;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.presets.Presets;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PlacementReviewTest extends Planned {
    @Test
    void membersOfANewStatefulSetGetAPlaceInEachZone() {
        Status status = answer(NOTHING, set(3, ONE_CPU));

        assertThat(status.summary())
                .isEqualTo(
                        "Yes: every member has a node, and db/db survives the loss of any 1 zone.");
        assertThat(status.verdict()).isEqualTo(Verdict.YES);
        assertThat(status.members())
                .extracting(member -> member.domains().get("zone"))
                .containsExactlyInAnyOrder("a", "b", "c");
        assertThat(status.goals()).hasSize(1).allMatch(goal -> goal.before().isEmpty());
    }

    @Test
    void whatIsNotLookedAtMakesAYesUnknown() {
        PodNeeds ports = new PodNeeds(Map.of(), List.of(), List.of("its host ports"), false);

        Status status = answer(NOTHING, set(3, ports));

        assertThat(status.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(status.notModelled()).containsExactly("its host ports");
        assertThat(status.members()).allMatch(member -> member.node().isPresent());
    }

    @Test
    void podAntiAffinityKeepsMembersApart() {
        cluster.pod("other", "c1", DB).change("other", pod -> pod.ready = false);

        Status status = answer(NOTHING, set(3, apart("kubernetes.io/hostname")));

        assertThat(places(status)).contains("db/db-0 new a1").doesNotContain("db/db-2 new c1");
        assertThat(status.verdict()).isEqualTo(Verdict.NO);
    }

    @Test
    void nodeWithoutRoomIsNamedWithWhatIsLeft() {
        cluster.pod("big", "c1", Map.of())
                .change("big", pod -> pod.needs = requesting(Map.of("cpu", 3500L)));

        Status status = answer(NOTHING, set(3, ONE_CPU));

        assertThat(status.summary())
                .startsWith(
                        "No: db/db-2 has no node; not on c1: the node has too little cpu left; after maxWait it may start on a1, a2, b1. There is 1 more reason.");
        assertThat(status.members().getLast().refused())
                .filteredOn(refusal -> refusal.nodes().contains("c1"))
                .singleElement()
                .satisfies(refusal -> {
                    assertThat(refusal.observed()).hasValue("1");
                    assertThat(refusal.limit()).hasValue("0.5");
                });
    }

    @Test
    void policyThatOnlyWarnsPromisesNothing() {
        cluster.policy(
                "db", "{selector: {matchLabels: {app: db}}, roles: [{%s}]}".formatted(THREE));

        Status status = answer(NOTHING, set(3, ONE_CPU));

        assertThat(status.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(status.summary())
                .isEqualTo(
                        "Probably: every member has a node, and db/db survives the loss of any 1 zone."
                                + " But no policy is enforced, so kube-scheduler may choose other nodes."
                                + " With `enforcement: Enforce` it is a yes.");
        assertThat(status.next()).hasValue("set enforcement: Enforce in the policy");
    }

    @Test
    void policyThatOnlyWarnsIsEnoughWhereEveryNodeIsSafe() {
        cluster.policy(
                "db", "{selector: {matchLabels: {app: db}}, roles: [{%s}]}".formatted(THREE));
        PodNeeds inEachZone = apart("topology.kubernetes.io/zone");

        assertThat(answer(NOTHING, set(3, inEachZone)).verdict()).isEqualTo(Verdict.YES);
        assertThat(answer(NOTHING, set(3, apart("kubernetes.io/hostname"))).verdict())
                .isEqualTo(Verdict.UNKNOWN);

        cluster.db("db-0@a1", "db-1@b1", "db-2@c1")
                .change("db-0", pod -> pod.needs = inEachZone)
                .put(set(3, inEachZone));
        assertThat(answer(spec(Optional.empty(), List.of("a1"), List.of())).verdict())
                .isEqualTo(Verdict.YES);
    }

    @Test
    void theProbableNodesOfOneDatabaseDoNotMakeAnotherSafe() {
        Map<String, String> tier = Map.of("tier", "data");
        String[] nodes = {"a1", "a2", "b1", "b2", "c1", "c2"};
        cluster = new SmallCluster("db").nodes(nodes).change(PlacementReviewTest::large, nodes);
        List<Change> sets = new ArrayList<>();
        for (String name : List.of("db", "log")) {
            cluster.policy(
                    name,
                    "{selector: {matchLabels: {app: %s}}, roles: [{%s}]}".formatted(name, THREE));
            sets.add(
                    set(
                            name,
                            Map.of("app", name, "tier", "data"),
                            3,
                            apart("kubernetes.io/hostname", tier)));
        }

        assertThat(answer(NOTHING, sets.toArray(Change[]::new)).summary()).startsWith("Probably");
    }

    @Test
    void nothingIsProbableWhereThePolicyAllowsNoNode() {
        cluster.policy(
                "db",
                """
                {selector: {matchLabels: {app: db}}, roles: [{replication: {factor: 3}, survive: [{lose: {node: 1}}],
                  spread: [{domain: zone, max: 1, mode: Required}]}]}
                """);
        cluster.change(NodeState::cordoned, "c1");

        assertThat(answer(NOTHING, set(3, ONE_CPU)).summary())
                .startsWith("Unknown: the policy allows no node that db/db-2 can use.");
    }

    @Test
    void aStopThatTheGuardAllowsIsSaidToBeAllowed() {
        cluster.db("db-0@a1", "db-1@b1", "db-2@c1").put(set(3, ONE_CPU));
        cluster.zonal("db-0", "a").zonal("db-1", "b").zonal("db-2", "c");

        assertThat(answer(NOTHING, set(0, ONE_CPU)).summary())
                .startsWith("Yes: the stop of db/db is allowed");
    }

    @Test
    void noReplicasAreNotTakenForNoPolicy() {
        assertThat(answer(NOTHING, set(0, ONE_CPU)).summary())
                .isEqualTo("Unknown: db/db has no member to check with 0 replicas.");
    }

    @Test
    void withoutAPolicyNothingIsPromised() {
        cluster.put(new Change.PolicyGone("db", "db"));

        assertThat(answer(NOTHING, set(3, ONE_CPU)).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void noSelectorIsBlamedWhereThereIsNoPolicy() {
        assertThat(
                        answer(NOTHING, set("log", Map.of("app", "log"), 3, ONE_CPU))
                                .next()
                                .orElseThrow())
                .endsWith("check the selectors of db/db");

        cluster.put(new Change.PolicyGone("db", "db"));
        assertThat(answer(NOTHING, set(3, ONE_CPU)).next().orElseThrow())
                .doesNotContain("selector");
    }

    @Test
    void aPresetJudgesTheMembersThatStayByTheirOwnNumber() {
        Map<String, String> labels =
                Map.of(
                        "app.kubernetes.io/name",
                        "percona-server-mongodb",
                        "app.kubernetes.io/instance",
                        "docs",
                        "app.kubernetes.io/component",
                        "mongod",
                        "app.kubernetes.io/replset",
                        "rs0");
        cluster =
                new SmallCluster("db")
                        .nodes("a1", "a2", "b1", "b2", "c1")
                        .db("db-0@a1", "db-1@b1", "db-2@c1", "db-3@a2", "db-4@b2")
                        .owner("db", 5, labels);
        for (int i = 0; i < 5; i++) {
            cluster.change("db-" + i, pod -> pod.labels = labels);
        }
        Situation situation =
                new Situation(
                        cluster.view(),
                        Presets.builtIn(),
                        PresetResources.NONE,
                        NOW,
                        true,
                        List.of());

        assertThat(
                        IntStream.of(3, 2, 0)
                                .mapToObj(replicas ->
                                        PlacementReview.answer(
                                                situation,
                                                Manifests.of(List.of()),
                                                spec(Optional.of(replicas), List.of(), List.of())))
                                .map(answer -> ((Conclusion.Answered) answer).status().verdict()))
                .containsExactly(Verdict.YES, Verdict.NO, Verdict.NO);
    }

    @Test
    void aPolicyWithoutARoleForThePodsPromisesNothing() {
        cluster.policy(
                "db",
                """
                {enforcement: Enforce, selector: {matchLabels: {app: db}},
                 roles: [{name: data, selector: {matchLabels: {role: data}}, %s}]}
                """
                        .formatted(THREE));

        Status status = answer(NOTHING, set(3, ONE_CPU));

        assertThat(status.goals()).isEmpty();
        assertThat(status.verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void moreReplicasThanAnybodyCanPlaceAreRefused() {
        assertThat(ask(NOTHING, set(1001, ONE_CPU)))
                .asInstanceOf(type(Conclusion.Refused.class))
                .satisfies(refused ->
                        assertThat(refused.problems())
                                .extracting(Problem::toString)
                                .containsExactly(
                                        "spec: 1001 replicas are too many for one question;"
                                                + " the most are 1000"));
    }

    @Test
    void drainMovesMembersWithinTheirZone() {
        cluster.db("db-0@a1", "db-1@b1", "db-2@c1").put(set(3, ONE_CPU));

        Status status = answer(spec(Optional.empty(), List.of("a1"), List.of()));

        assertThat(status.verdict()).isEqualTo(Verdict.YES);
        assertThat(places(status))
                .containsExactly("db/db-0 moved a2", "db/db-1 keep b1", "db/db-2 keep c1");
    }

    @Test
    void moreReplicasThanZonesAreJudgedByThePolicy() {
        cluster.db("db-0@a1", "db-1@b1", "db-2@c1").put(set(3, ONE_CPU));

        Status status = answer(spec(Optional.of(5), List.of(), List.of()));

        assertThat(status.members()).hasSize(5);
        assertThat(status.summary())
                .isEqualTo("No: in db/db, without zone a, some data cannot be read or written.");
    }

    @Test
    void fewerReplicasThanTheDataNeedsAreRefused() {
        cluster.db("db-0@a1", "db-1@b1", "db-2@c1").put(set(3, ONE_CPU));

        Status status = answer(spec(Optional.of(1), List.of(), List.of()));

        assertThat(status.verdict()).isEqualTo(Verdict.NO);
        assertThat(places(status)).contains("db/db-2 gone nowhere", "db/db-0 keep a1");
    }

    @Test
    void volumeThatIsMadeBeforeThePodHasANodeLeavesItOpen() {
        cluster.storageClass("early", true, "a", "b", "c");
        PodState template =
                PodState.pending("db", StatefulSetState.POD)
                        .with(pod -> {
                            pod.labels = DB;
                            pod.claims =
                                    List.of(
                                            new PodState.Mount(
                                                    "data", "data-" + StatefulSetState.POD));
                        });
        ClaimState claim =
                new ClaimState(
                        "db",
                        "data-" + StatefulSetState.POD,
                        DB,
                        Optional.empty(),
                        Optional.of("early"),
                        false);

        Status status =
                answer(
                        NOTHING,
                        new Change.StatefulSetPut(
                                new StatefulSetState(
                                        "db",
                                        "db",
                                        3,
                                        0,
                                        template,
                                        List.of(claim),
                                        Optional.empty())));

        assertThat(status.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(status.notModelled())
                .containsExactly(
                        "where StorageClass early makes volumes: it does not wait for the pod");
    }

    @Test
    void whatIsNotThereIsNamedWithItsField() {
        assertThat(ask(spec(Optional.empty(), List.of("z9"), List.of("zone=z"))))
                .asInstanceOf(type(Conclusion.Refused.class))
                .satisfies(refused ->
                        assertThat(refused.problems())
                                .extracting(Problem::toString)
                                .containsExactly(
                                        "spec.subject: there is no StatefulSet db/db",
                                        "spec.drain: there is no node z9; there is a1, a2, b1, c1",
                                        "spec.lose[0]: there is no zone z; there is a, b, c"));
    }

    @Test
    void aStatefulSetMayBeInANamespaceThatWasNotRead() {
        Situation some =
                new Situation(
                        cluster.view(), List.of(), PresetResources.NONE, NOW, false, List.of());

        assertThat(
                        PlacementReview.answer(
                                some,
                                Manifests.of(List.of()),
                                spec(Optional.empty(), List.of(), List.of())))
                .asString()
                .contains("there is no StatefulSet db/db; not all namespaces were read");
    }

    @Test
    void everyDatabaseIsAskedAboutWithoutASubject() {
        cluster.db("db-0@a1", "db-1@b1", "db-2@c1");

        Status status =
                answer(
                        new Spec(
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                List.of(),
                                List.of("node=b1")));

        assertThat(status.verdict()).isEqualTo(Verdict.YES);
        assertThat(places(status)).containsExactly("db/db-1 moved a2");
    }

    @Test
    void everyDatabaseIsNotKnownWhileNamespacesAreUnread() {
        cluster.db("db-0@a1", "db-1@b1", "db-2@c1").put(set(3, ONE_CPU));
        Situation some =
                new Situation(
                        cluster.view(), List.of(), PresetResources.NONE, NOW, false, List.of());
        Spec all =
                new Spec(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of("zone=a"));

        assertThat(PlacementReview.answer(some, Manifests.of(List.of()), all))
                .asInstanceOf(type(Conclusion.Answered.class))
                .satisfies(answered ->
                        assertThat(answered.status().verdict()).isEqualTo(Verdict.UNKNOWN));
        assertThat(
                        PlacementReview.answer(
                                some,
                                Manifests.of(List.of()),
                                spec(Optional.empty(), List.of(), List.of("zone=a"))))
                .asInstanceOf(type(Conclusion.Answered.class))
                .satisfies(
                        answered -> assertThat(answered.status().verdict()).isEqualTo(Verdict.YES));
    }
}
