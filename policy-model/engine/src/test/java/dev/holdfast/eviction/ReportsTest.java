package dev.holdfast.eviction;

import static dev.holdfast.testkit.Answers.NOW;
import static dev.holdfast.testkit.Answers.evict;
import static dev.holdfast.testkit.Answers.goal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.eviction.storage.NodeDrain;
import dev.holdfast.eviction.storage.StorageDrain;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.Remedy;
import dev.holdfast.status.Survival;
import dev.holdfast.testkit.Answers;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a report counts for goals and evictions, and what it changes. */
final class ReportsTest extends SixNodes {
    private static final String ZONE = ", survive: [{lose: {zone: 1}}]";
    private static final String UNCERTAIN = ", uncertain: {as: BestCase, because: queues differ}";
    private static final String IN_SYNC =
            "{name: topic orders, members: [db-0, db-1, db-2], read: 1, write: 2}";
    private static final String LAGGING = IN_SYNC.replace("}", ", behind: [db-2]}");

    private static SmallCluster spread(String role) {
        return cluster(THREE + ZONE + role)
                .db("db-0@a1", "db-1@b1", "db-2@c1")
                .local("db-0", "a1")
                .local("db-1", "b1")
                .local("db-2", "c1");
    }

    private static String spec(Instant time, String groups) {
        return """
        {observedAt: '%s', groups: [%s], members: [{pod: db-0, uid: db-0, current: true},
          {pod: db-1, uid: db-1, current: true}, {pod: db-2, uid: db-2, current: true}]}
        """
                .formatted(time, groups);
    }

    private static String with(String spec, String pod, String facts) {
        return spec.replace("uid: " + pod + ", current: true", "uid: " + pod + ", " + facts);
    }

    private static List<Remedy> remedies(EvictionAnswer answer) {
        return answer.reasons().getFirst().remedies();
    }

    @Test
    void aReadyMemberThatIsBehindKeepsTheOthersAndMayGoItself() {
        SmallCluster cluster = spread("").report("r", spec(NOW, LAGGING));

        assertThat(goal(cluster).result()).isEqualTo(Result.FAIL);
        assertThat(goal(cluster).reported()).containsExactly("db-2 is behind in topic orders");
        assertThat(refusal(cluster, "db-0")).contains("would lose Writes", "db-2 is behind in");
        assertThat(remedies(evict(cluster, "db-0")))
                .containsExactly(new Remedy.WaitToCatchUp(List.of("db-2")));
        assertThat(evict(cluster, "db-2").allowed()).isTrue();
    }

    @Test
    void aMemberThatIsBehindInOneGroupMayBeTheLastCopyOfAnother() {
        String other =
                "{name: topic logs, members: [db-1, db-2], behind: [db-1], read: 1, write: 1}";
        SmallCluster cluster = spread("").report("r", spec(NOW, LAGGING + "," + other));

        assertThat(refusal(cluster, "db-2")).contains("(topic logs) would lose Reads and Writes");
    }

    @Test
    void aGroupWithoutDataCanStopTheDatabaseAndLosesNothing() {
        String vote = "{name: the vote, members: [db-2], read: 1, write: 1, data: 0}";
        String goals = ", survive: [{lose: {zone: 1}}, {lose: {zone: 1}, keep: [Data, Acked]}]";
        SmallCluster cluster =
                spread("").enforce(THREE + goals).report("r", spec(NOW, IN_SYNC + "," + vote));

        assertThat(Answers.results(cluster)).containsExactly(Result.FAIL, Result.HOLD);
    }

    @Test
    void aRuleThatLacksCopiesIsGrantedNoShortOutage() {
        String rule = "{name: topic orders, members: [db-0, db-1, db-2], read: 1, write: 2, ";
        SmallCluster whole = spread("").report("r", spec(NOW, rule + "choose: 2}"));
        SmallCluster lacking = spread("").report("r", spec(NOW, rule + "choose: 1, lacks: 1}"));

        assertThat(restart(whole, "db-2").allowed()).isTrue();
        assertThat(restart(lacking, "db-2").allowed()).isFalse();
    }

    @Test
    void aCopyInMemoryGoesWithItsPodThoughTheVolumeStays() {
        String onDisk = "{name: stream orders, members: [db-2], read: 1, write: 1}";
        String inMemory = onDisk.replace("}", ", inMemory: true}");
        String goals =
                ", survive: [{lose: {node: 1}, after: Failover}, {lose: {node: 1}, keep: [Data]}]";
        SmallCluster cluster =
                cluster(THREE + goals)
                        .nodes("c2")
                        .db("db-0@a1", "db-1@b1", "db-2@c1")
                        .local("db-0", "a1")
                        .local("db-1", "b1")
                        .zonal("db-2", "c");

        assertThat(Answers.results(cluster.report("r", spec(NOW, onDisk))))
                .containsExactly(Result.HOLD, Result.HOLD);
        assertThat(Answers.results(cluster.report("r", spec(NOW, inMemory))))
                .containsExactly(Result.FAIL, Result.FAIL);
        assertThat(refusal(cluster, "db-2")).contains("would lose data for good");
        assertThat(remedies(evict(cluster, "db-2")).getFirst().text()).endsWith("store it on disk");
    }

    @Test
    void aGroupOfTheGuardRefusesAnEvictionAndFailsNoGoal() {
        String groups =
                "{name: copies, members: [db-0, db-1, db-2], read: 1, write: 1}, {name: vote, members: [db-0, db-1, db-2], behind: [db-0], read: 2, write: 2, data: 0, guardOnly: true}";
        SmallCluster cluster =
                cluster(THREE + ", survive: [{lose: {node: 1}}]")
                        .db("db-0@a1", "db-1@b1", "db-2@c1")
                        .report("r", spec(NOW, groups));

        assertThat(Answers.results(cluster)).containsExactly(Result.HOLD);
        assertThat(refusal(cluster, "db-2")).contains("vote");
    }

    @Test
    void aGroupWithOneCopyIsNamedWithItsPod() {
        String one = "{name: topic orders, members: [db-2], read: 1, write: 1}";
        SmallCluster cluster = spread("").report("r", spec(NOW, one));

        assertThat(goal(cluster).reported()).containsExactly("topic orders has one copy, on db-2");
        assertThat(refusal(cluster, "db-2")).contains("topic orders has one copy, on db-2");
        assertThat(restart(cluster, "db-2").outages()).hasSize(1);
    }

    @Test
    void aCarefulNoBecomesAYesWhileAMemberThatCanLeadIsLeft() {
        String group = "{name: the cluster, members: [db-0, db-1, db-2], read: 1, write: 1}";
        SmallCluster cluster = spread("").change("db-2", pod -> pod.ready = false);
        assertThat(goal(cluster).result()).isEqualTo(Result.FAIL);

        cluster.report("r", with(spec(NOW, group), "db-2", "current: true, electable: false"));
        assertThat(goal(cluster).result()).isEqualTo(Result.HOLD);
        assertThat(evict(cluster, "db-0").allowed()).isTrue();

        cluster.report("r", with(spec(NOW, group), "db-1", "current: true, electable: false"));
        assertThat(refusal(cluster, "db-0")).contains("db-1 cannot take over");
    }

    @ParameterizedTest
    @CsvSource({"0,true", "90,true", "91,false", "-5,true", "-6,false"})
    void aReportThatIsNotFreshLosesItsYesesAndKeepsItsNoes(int age, boolean fresh) {
        Instant time = NOW.minusSeconds(age);
        SmallCluster good = spread(UNCERTAIN).report("r", spec(time, IN_SYNC));
        SmallCluster bad = spread("").report("r", spec(time, LAGGING));

        assertThat(goal(good).result()).isEqualTo(fresh ? Result.HOLD : Result.UNKNOWN);
        assertThat(evict(good, "db-0").allowed()).isEqualTo(fresh);
        assertThat(goal(bad).result()).isEqualTo(Result.FAIL);
        assertThat(evict(bad, "db-0").result()).isEqualTo(EvictionResult.REFUSED);
        assertThat(evict(bad.put(new Change.ReportGone("ns", "r")), "db-0").allowed()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{observedAt | {failure: no answer, observedAt",
                "groups: [ | groups: [{name: typo, members: [db-7]}, "
            })
    void aFailedOrWrongReportIsAsAStaleOne(String good, String bad) {
        assertThat(
                        goal(spread(UNCERTAIN).report("r", spec(NOW, IN_SYNC).replace(good, bad)))
                                .result())
                .isEqualTo(Result.UNKNOWN);
        assertThat(goal(spread("").report("r", spec(NOW, LAGGING).replace(good, bad))).result())
                .isEqualTo(Result.FAIL);
    }

    @Test
    void aFreshReportDoesNotSpeakForAStaleOneAboutTheSamePods() {
        SmallCluster cluster =
                spread(", reports: Required")
                        .report("r", spec(NOW, IN_SYNC))
                        .report("s", spec(NOW.minusSeconds(91), IN_SYNC.replace("orders", "logs")));

        assertThat(goal(cluster).result()).isEqualTo(Result.UNKNOWN);
        assertThat(refusal(cluster, "db-0")).contains("report s is stale");
    }

    @Test
    void theNoOfAStaleReportSaysHowToGetRidOfIt() {
        SmallCluster cluster = spread("").report("r", spec(NOW.minusSeconds(91), LAGGING));

        assertThat(remedies(evict(cluster, "db-0")))
                .containsExactly(
                        new Remedy.WaitToCatchUp(List.of("db-2")),
                        new Remedy.WaitForReport("ns", "r", List.of("topic orders")));
    }

    @Test
    void aViewWithoutATimeTakesNoYesOfAReport() {
        SmallCluster cluster = spread(UNCERTAIN).report("r", spec(NOW, IN_SYNC));

        assertThat(Survival.goals(cluster.view(), cluster.members("p"), 0).getFirst().result())
                .isEqualTo(Result.UNKNOWN);
    }

    @Test
    void theNoOfAReportStaysBesideARoleWhoseNoesAreUncertain() {
        SmallCluster cluster =
                spread(", uncertain: {as: Guess, because: nobody knows}")
                        .report("r", spec(NOW.minusSeconds(600), LAGGING));

        assertThat(goal(cluster).result()).isEqualTo(Result.FAIL);
        assertThat(goal(cluster).reported().getLast()).startsWith("report r is stale");
    }

    @ParameterizedTest
    @CsvSource({"earlier,0", "db-1,10"})
    void theNextMemberWaitsForAReportMadeAfterTheLastOnesReturn(String uid, int readyLater) {
        Instant before = NOW.minusSeconds(20);
        SmallCluster cluster =
                spread("")
                        .change(
                                "db-1",
                                pod -> pod.readySince = before.getEpochSecond() + readyLater)
                        .report("r", spec(before, IN_SYNC).replace("uid: db-1", "uid: " + uid));

        assertThat(evict(cluster, "db-0").result()).isEqualTo(EvictionResult.UNKNOWN);
        assertThat(remedies(evict(cluster, "db-0")))
                .containsExactly(new Remedy.WaitForReport("ns", "r", List.of("db-1")));
        assertThat(evict(cluster, NOW.plusSeconds(3600), "db-0").allowed()).isFalse();
        assertThat(evict(cluster.report("r", spec(NOW, IN_SYNC)), "db-0").allowed()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"db-2,REFUSED", "earlier,ALLOWED"})
    void whatAFailedReportSaysAboutAPodEndsWithThatPod(String uid, EvictionResult result) {
        String failed =
                with(spec(NOW.minusSeconds(600), LAGGING), "db-2", "current: false")
                        .replace("uid: db-2", "uid: " + uid)
                        .replace("{observedAt", "{failure: expects TLS, observedAt");

        assertThat(evict(spread("").report("r", failed), "db-0").result()).isEqualTo(result);
    }

    @Test
    void theSuccessorOfASilentMemberHasNoVoteUntilAReportSaysSo() {
        String silent =
                with(
                                spec(
                                        NOW,
                                        "{name: all, members: [db-0, db-1, db-2], quorum: 2, read: 1, write: 1}"),
                                "db-2",
                                "current: false, silent: true")
                        .replace("uid: db-2", "uid: earlier");

        assertThat(evict(spread("").report("r", silent), "db-0").result())
                .isEqualTo(EvictionResult.UNKNOWN);
    }

    @Test
    void withoutARequiredReportOnlyAMemberThatIsDownMayGo() {
        SmallCluster cluster = spread(", reports: Required");
        assertThat(refusal(cluster, "db-0")).contains("requires a DataReport, and none names db-0");
        assertThat(goal(cluster).result()).isEqualTo(Result.UNKNOWN);

        cluster.report("r", spec(NOW, IN_SYNC));
        assertThat(evict(cluster, "db-0").allowed()).isTrue();
        assertThat(goal(cluster).result()).isEqualTo(Result.HOLD);

        Instant later = NOW.plusSeconds(91);
        assertThat(reasons(evict(cluster, later, "db-0")).getFirst()).contains("r is stale");
        cluster.change("db-0", pod -> pod.ready = false);
        assertThat(evict(cluster, later, "db-0").allowed()).isTrue();
    }

    @Test
    void aReportThatLeavesOutAMemberReplacesNothing() {
        SmallCluster cluster = spread(UNCERTAIN).db("db-3@a2").report("r", spec(NOW, IN_SYNC));

        assertThat(evict(cluster, "db-3").allowed()).isFalse();
        assertThat(evict(cluster, "db-0").allowed()).isFalse();
    }

    @Test
    void anAdditionalReportLoosensNothing() {
        String any = "{name: all, members: [db-0, db-1, db-2], read: 1, write: 1}";

        assertThat(evict(spread("").report("r", spec(NOW, any)), "db-0", "db-1").allowed())
                .isTrue();
        SmallCluster strict = spread(", reports: Additional").report("r", spec(NOW, any));
        assertThat(evict(strict, "db-0", "db-1").allowed()).isFalse();
    }

    @Test
    void noReportMakesAYesOfAPolicyWithAnError() {
        SmallCluster cluster = spread(", volume: {within: rack}").report("r", spec(NOW, IN_SYNC));

        assertThat(goal(cluster).result()).isEqualTo(Result.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"Majority,FAIL", "One,HOLD"})
    void whatAGroupLeavesOpenIsTheRolesQuorumOverItsOwnSize(String quorum, Result result) {
        String rule = "{name: keyspace shop, members: [db-0, db-1, db-2], choose: 2}";
        SmallCluster cluster = spread(", quorum: {read: %s, write: %1$s}".formatted(quorum));

        assertThat(goal(cluster.report("r", spec(NOW, rule))).result()).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource({"0,FAIL", "1,HOLD"})
    void aVoterWithoutAPodIsDownUnlessThePolicyDeclaresIt(int external, Result result) {
        String four =
                "{name: etcd, members: [db-0, db-1, db-2], withoutPod: [x], quorum: 3, read: 1, write: 3}";
        SmallCluster cluster =
                cluster("replication: {factor: 4, external: %d}".formatted(external) + ZONE)
                        .db("db-0@a1", "db-1@b1", "db-2@c1");

        assertThat(goal(cluster.report("r", spec(NOW, four))).result()).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource({"1,true,FAIL", "2,true,HOLD", "2,false,UNKNOWN"})
    void acknowledgedWritesSurviveWhileOneOfTheirCopiesDoes(
            int acked, boolean same, Result result) {
        String group = "{name: pay, members: [db-0, db-1, db-2], read: 1, write: 1, acked: %d}";
        SmallCluster cluster =
                cluster(THREE + ", survive: [{lose: {zone: 1}, keep: [Acked]}]")
                        .db("db-0@a1", "db-1@b1", "db-2@c1")
                        .change("db-2", pod -> pod.uid = same ? pod.uid : "new");

        assertThat(goal(cluster.report("r", spec(NOW, group.formatted(acked)))).result())
                .isEqualTo(result);
    }

    @Test
    void aGroupWithoutAnyPodFailsNow() {
        String offline = "{name: index old, lacks: 1, read: 1, write: 1}";
        SmallCluster cluster = spread("").report("r", spec(NOW, IN_SYNC + "," + offline));

        assertThat(goal(cluster).breakingFailure()).contains(List.of());
        assertThat(evict(cluster, "db-0").allowed()).isTrue();
    }

    @Test
    void aGroupThatNamesARoleCountsForThatRoleAlone() {
        String quorum =
                "{name: raft, role: controllers, members: [db-0, db-1, db-2], quorum: 2, read: 1, write: 2}";
        SmallCluster cluster =
                spread("")
                        .policy(
                                "p",
                                "{selector: {matchLabels: {app: db}}, roles: [{name: controllers, %s}, {name: brokers, %1$s}]}"
                                        .formatted(THREE))
                        .report("r", spec(NOW, quorum + "," + LAGGING));

        assertThat(Survival.of(cluster.view().at(NOW), cluster.members("p")))
                .extracting(role -> role.goals().getFirst().result())
                .containsExactly(Result.HOLD, Result.FAIL);
        assertThat(evict(cluster, "db-0").allowed()).isFalse();
    }

    @Test
    void eachShardMayHaveAReportOfItsOwnOrNone() {
        SmallCluster cluster =
                cluster("replication: {by: Labels, labels: [shard], factor: 3}" + UNCERTAIN);
        for (int i = 0; i < 6; i++) {
            String node = "abc".charAt(i % 3) + "1";
            cluster.pod("db-" + i, node, Map.of("app", "db", "shard", "s" + i / 3))
                    .local("db-" + i, node);
        }
        cluster.report("r", spec(NOW, IN_SYNC));

        assertThat(evict(cluster, "db-0").allowed()).isTrue();
        assertThat(evict(cluster, "db-3").result()).isEqualTo(EvictionResult.UNKNOWN);
        assertThat(goal(cluster).result()).isEqualTo(Result.UNKNOWN);
    }

    @Test
    void theLastCurrentCopyInMemoryIsNotDeleted() {
        String cache = "{name: shard 1, members: [db-0, db-1], behind: [db-1], read: 1, write: 1}";
        SmallCluster cluster =
                three().change("db-0", pod -> pod.ready = false).report("r", spec(NOW, cache));

        assertThat(refusal(cluster, "db-0")).startsWith("HF4009");
    }

    @Test
    void aStoragePodWaitsForAMemberThatIsBehind() {
        SmallCluster cluster =
                three().replicated("db-0", Amount.Word.One, "a1")
                        .replicated("db-1", Amount.Word.One, "b1")
                        .replicated("db-2", Amount.Word.One, "c1");
        assertThat(withoutCopiesOn("a1", cluster.report("r", spec(NOW, IN_SYNC)))).isTrue();
        assertThat(withoutCopiesOn("a1", cluster.report("r", spec(NOW, LAGGING)))).isFalse();
    }

    private static boolean withoutCopiesOn(String node, SmallCluster cluster) {
        return new StorageDrain(cluster.view(), _ -> true).ofNode(node, List.of(), NOW).allowed();
    }

    @Test
    void aRefusalNamesThreeGroupsOfHundreds() {
        StringBuilder groups = new StringBuilder();
        for (int i = 0; i < 300; i++) {
            groups.append(LAGGING.replace("orders", "t" + i)).append(',');
        }

        assertThat(evict(spread("").report("r", spec(NOW, groups.toString())), "db-0").reasons())
                .hasSize(3);
    }

    @Test
    void namesOfADatabaseSteerNoTerminal() {
        String odd = LAGGING.replace("topic orders", "\"a\\e[2J\\nb\"");

        assertThat(refusal(spread("").report("r", spec(NOW, odd)), "db-0"))
                .contains("a\\u001B[2J\\nb");
    }

    @Test
    void placementFollowsThePolicyAlone() {
        SmallCluster cluster = cluster(THREE + ZONE).db("db-0@a1", "db-1@b1", "db-2");
        String without = "{name: topic orders, members: [db-0], read: 1, write: 1}";

        assertThat(Answers.allowed(cluster.report("r", spec(NOW, without)), "db-2"))
                .containsExactly("c1", "c2");
    }

    private static String failing(Instant time) {
        return spec(NOW.minusSeconds(600), IN_SYNC)
                .replace(
                        "{observedAt",
                        "{failure: two lead, databaseFailedAt: '%s', observedAt".formatted(time));
    }

    @Test
    void aFailingDatabaseGetsNoYesAndItsRefusalNamesTheWayOut() {
        SmallCluster cluster = spread("").report("r", failing(NOW.minusSeconds(90)));

        assertThat(goal(cluster).result()).isEqualTo(Result.UNKNOWN);
        assertThat(evict(cluster, "db-0").result()).isEqualTo(EvictionResult.UNKNOWN);
        assertThat(refusal(cluster, "db-0")).contains("the database is failing: two lead");
        assertThat(remedies(evict(cluster, "db-0"))).contains(new Remedy.StopReport("ns", "db-0"));
        assertThat(evict(cluster.change("db-2", pod -> pod.ready = false), "db-2").allowed())
                .as("a member that is down")
                .isTrue();
    }

    @Test
    void aDatabaseIsNoLongerTakenToBeFailingOnceItsReporterIsDead() {
        assertThat(evict(spread("").report("r", failing(NOW.minusSeconds(91))), "db-0").allowed())
                .isTrue();
    }

    @Test
    void aSilentMemberGivesNoVoteAndOneThatIsBehindDoes() {
        String report =
                spec(NOW, "{name: all, members: [db-0, db-1, db-2], read: 1, write: 1, quorum: 2}");

        assertThat(
                        evict(
                                        spread("")
                                                .report(
                                                        "r",
                                                        with(report, "db-2", "current: false")),
                                        "db-0")
                                .allowed())
                .isTrue();
        SmallCluster silent =
                spread("").report("r", with(report, "db-2", "current: false, silent: true"));
        assertThat(evict(silent, "db-0").result()).isEqualTo(EvictionResult.REFUSED);
        assertThat(evict(silent, "db-2").allowed()).isTrue();
    }

    @Test
    void aDeadNodeKeepsItsDiskWhileItIsUnknownWhetherTheOthersAreAQuorum() {
        String all = "{name: all, members: [db-0, db-1, db-2], read: 1, write: 2, quorum: 2}";
        String report = spec(NOW, all);
        SmallCluster cluster =
                spread("")
                        .change("db-2", pod -> pod.ready = false)
                        .change(node -> node.notReady(600), "c1");

        assertThat(replace(cluster.report("r", report), "db-2").allowed()).isTrue();
        assertThat(
                        replace(
                                        cluster.report(
                                                "r", report.replace("uid: db-1", "uid: earlier")),
                                        "db-2")
                                .result())
                .isEqualTo(EvictionResult.UNKNOWN);
    }

    private static EvictionAnswer replace(SmallCluster cluster, String member) {
        PodState pod = cluster.pod(member);
        return NodeDrain.together(
                cluster.view(),
                StorageDrain::ofEverything,
                List.of(pod.node().orElseThrow()),
                List.of(pod),
                NOW,
                true);
    }
}
