package dev.holdfast.dryrun.waves;

import static dev.holdfast.dryrun.Examples.fields;
import static dev.holdfast.dryrun.Examples.withRole;
import static dev.holdfast.testkit.Answers.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.dryrun.drain.DrainCheckText;
import dev.holdfast.dryrun.situation.NamespaceScope;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.testkit.Effort;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import dev.holdfast.view.SchedulingConstraints;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.pod.HostPathVolume;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class WavesTest {

    private static final String RACKS = "replication: {by: Any, factor: 3, rack: {domain: zone}}";
    private static final String[] NINE = {"a1", "a2", "a3", "b1", "b2", "b3", "c1", "c2", "c3"};

    private final List<DisruptionBudget> budgets = new ArrayList<>();
    private boolean everyPod = true;
    private NamespaceScope scope = NamespaceScope.ALL;

    private Questions questions(SmallCluster cluster) {
        return new Questions(
                new Situation(
                        cluster.view(),
                        List.of(),
                        PresetResources.NONE,
                        NOW,
                        everyPod,
                        List.of(),
                        DisruptionBudgets.of(budgets),
                        scope));
    }

    private static List<String> names(SmallCluster cluster) {
        return cluster.view().nodes().stream().map(NodeState::name).toList();
    }

    private Waves waves(SmallCluster cluster, int max, boolean replace) throws Unanswerable {
        return questions(cluster).waves(new WaveOptions(names(cluster), max, replace));
    }

    private Waves waves(SmallCluster cluster) throws Unanswerable {
        return waves(cluster, WaveOptions.UNLIMITED, false);
    }

    private static List<String> sets(Waves answer) {
        return answer.waves().stream().map(wave -> String.join(" ", wave.nodes())).toList();
    }

    /** A member with a local volume on each of these nodes. */
    private static SmallCluster on(SmallCluster cluster, String... nodes) {
        for (int i = 0; i < nodes.length; i++) {
            cluster.db("db-" + i + "@" + nodes[i]).local("db-" + i, nodes[i]);
        }
        return cluster;
    }

    private static SmallCluster ring() {
        return on(withRole(RACKS).nodes(NINE), NINE);
    }

    private void budget(String app, int maxUnavailable) {
        budgets.add(
                new DisruptionBudget(
                        "db",
                        app,
                        new LabelSelector(Map.of("app", app), List.of()),
                        Optional.empty(),
                        Optional.of(new DisruptionBudget.Limit(maxUnavailable, false)),
                        false,
                        Optional.empty(),
                        false));
    }

    private static void web(SmallCluster cluster, String name, String node, long cpu) {
        cluster.pod(name, node, Map.of("app", "web"))
                .change(
                        name,
                        pod -> {
                            pod.owner = Optional.of(new PodState.Owner("ReplicaSet", "web"));
                            pod.needs =
                                    new PodNeeds(Map.of("cpu", cpu), List.of(), List.of(), false);
                        });
    }

    private static SmallCluster withCpu(SmallCluster cluster, long cpu) {
        for (String name : names(cluster)) {
            cluster.put(
                    new Change.NodePut(
                            new NodeState(
                                    name,
                                    SmallCluster.labels(name),
                                    true,
                                    0,
                                    true,
                                    List.of(),
                                    Map.of("cpu", cpu),
                                    List.of())));
        }
        return cluster;
    }

    private static void keepApart(SmallCluster cluster, String topologyKey, String... pods) {
        var term =
                new PodNeeds.AffinityTerm(
                        new LabelSelector(Map.of("app", "web"), List.of()), topologyKey, List.of());
        for (String name : pods) {
            cluster.change(
                    name,
                    pod -> pod.needs = new PodNeeds(Map.of(), List.of(term), List.of(), false));
        }
    }

    @Test
    void aPodThatAntiAffinityKeepsFromAllOtherNodesWaitsForItsOwn() throws Unanswerable {
        SmallCluster cluster = withRole(RACKS).nodes("a1", "b1");
        web(cluster, "web-x", "a1", 0);
        web(cluster, "web-y", "b1", 0);
        keepApart(cluster, Domain.ZONE.key(), "web-x", "web-y");

        Waves answer = waves(cluster, 1, false);

        assertThat(answer.blocked()).isEmpty();
        assertThat(answer.waves())
                .flatExtracting(Waves.Wave::waiting)
                .containsExactly("db/web-x", "db/web-y");
    }

    @Test
    void twoPodsThatMustBeApartDoNotCountOnTheSameFreeZone() throws Unanswerable {
        SmallCluster cluster = withRole(RACKS).nodes("a1", "b1", "c1");
        web(cluster, "web-x", "a1", 0);
        web(cluster, "web-y", "b1", 0);
        WaveOptions both = new WaveOptions(List.of("a1", "b1"), WaveOptions.UNLIMITED, false);
        assertThat(sets(questions(cluster).waves(both))).containsExactly("a1 b1");

        keepApart(cluster, Domain.ZONE.key(), "web-x", "web-y");

        assertThat(sets(questions(cluster).waves(both))).containsExactly("a1", "b1");
    }

    @Test
    void aLargePodLeavesTheOnlyPossibleNodeToOneWithAntiAffinity() throws Unanswerable {
        SmallCluster cluster = withCpu(withRole(RACKS).nodes("a1", "b1", "c1"), 4);
        web(cluster, "web-x", "a1", 0);
        web(cluster, "web-y", "b1", 0);
        keepApart(cluster, Domain.ZONE.key(), "web-x", "web-y");
        cluster.change(
                "web-x",
                pod ->
                        pod.needs =
                                new PodNeeds(
                                        Map.of("cpu", 1L),
                                        pod.needs.antiAffinity(),
                                        List.of(),
                                        false));
        web(cluster, "batch", "a1", 4);
        cluster.change("batch", pod -> pod.labels = Map.of());

        assertThat(sets(questions(cluster).waves(new WaveOptions(List.of("a1"), 1, false))))
                .containsExactly("a1");
    }

    @Test
    void whoReadOneNamespaceOfARunningClusterIsToldToReadAll() throws Unanswerable {
        everyPod = false;
        scope = NamespaceScope.askedFor(List.of("db"));

        assertThat(waves(ring()).unknown()).singleElement().asString().endsWith("add -A");
    }

    @Test
    void theShortAnswerSaysWhenTheNextWaveMayBegin() throws Unanswerable {
        assertThat(WavesBrief.of(waves(ring())).text())
                .contains("Begin a wave when", "Pods that stay Pending");
    }

    @Test
    void theShortAnswerGivesEachReasonOnce() throws Unanswerable {
        budget("db", 0);

        String text = WavesBrief.of(waves(ring())).text();

        assertThat(text.lines()).hasSizeLessThanOrEqualTo(40);
        assertThat(text)
                .containsOnlyOnce("kubectl edit pdb")
                .contains("No node may be drained now.", "5 more reasons", "--verbose");
    }

    @Test
    void aWholeRackGoesTogether() throws Unanswerable {
        Waves answer = waves(ring());

        assertThat(sets(answer)).containsExactly("a1 a2 a3", "b1 b2 b3", "c1 c2 c3");
        assertThat(answer.lines().text())
                .startsWith(
                        """
                        9 nodes may be drained in 3 waves.

                        Wave 1: 3 nodes in zone a, with 3 members
                          a1 a2 a3
                          Pods that stay Pending during the wave: db/db-0, db/db-1, db/db-2
                          warning: no other node takes db/db-0, db/db-1, db/db-2 now, so they would be
                            down until a node is uncordoned or added (no remaining node can attach its
                            volumes)
                          Not together with wave 2: HF4001: db/db\
                        """);
        assertThat(answer.waves().getLast().border()).isEmpty();
    }

    @Test
    void anEnforcedMemberThatCouldMoveIsNamedAsDownWhileItsZoneIs() throws Unanswerable {
        SmallCluster cluster =
                withRole("replication: {factor: 3}")
                        .nodes("a1", "b1", "c1")
                        .db("db-0@a1", "db-1@b1", "db-2@c1");

        assertThat(waves(cluster).waves().getFirst().waiting()).containsExactly("db/db-0");
    }

    @Test
    void theLimitSplitsARackAndIsNamedAsTheBorder() throws Unanswerable {
        Waves answer = waves(ring(), 2, false);

        assertThat(sets(answer)).containsExactly("a1 a2", "a3", "b1 b2", "b3", "c1 c2", "c3");
        assertThat(answer.waves().getFirst().border()).contains(new WaveBlocker.Full(2));
    }

    @Test
    void aBudgetLimitsTheWavesAndIsNamed() throws Unanswerable {
        budget("db", 1);

        Waves answer = waves(ring());

        assertThat(answer.waves()).hasSize(9);
        assertThat(answer.slower()).contains(new Waves.Slower(List.of("db/db"), 3, List.of()));
    }

    @Test
    void aBudgetThatCostsNoWaveIsNotNamed() throws Unanswerable {
        budget("db", 3);

        assertThat(waves(ring()).slower()).isEmpty();
    }

    @Test
    void aBudgetThatAllowsNothingKeepsItsNodesForEver() throws Unanswerable {
        SmallCluster cluster = ring();
        web(cluster, "web-x", "b2", 0);
        budget("web", 0);

        Waves answer = waves(cluster);

        assertThat(sets(answer)).containsExactly("a1 a2 a3", "b1 b3", "c1 c2 c3");
        assertThat(answer.verdict()).isEqualTo(Result.FAIL);
        assertThat(answer.lines().text())
                .contains("Only 8 of 9 nodes", "b2 cannot be drained until", "db/web never allows");
    }

    @Test
    void podsOfOneBudgetGoInTurnOnlyIfTheyCanMove() throws Unanswerable {
        SmallCluster cluster =
                on(withRole("replication: {factor: 5}").nodes(NINE), "a1", "a1", "b1", "b2", "c1");
        web(cluster, "web-x", "c3", 0);
        web(cluster, "web-y", "c3", 0);
        budget("db", 1);
        budget("web", 1);

        assertThat(waves(cluster).blocked()).extracting(Waves.Blocked::node).containsExactly("a1");
    }

    @Test
    void aMemberThatIsDownKeepsTheOtherRacksForNow() throws Unanswerable {
        Waves answer = waves(ring().change("db-0", pod -> pod.ready = false));

        assertThat(sets(answer)).containsExactly("a1 a2 a3");
        assertThat(answer.blocked()).hasSize(6).allMatch(one -> one.blocker().passes());
    }

    @Test
    void aWaveLeavesRoomForWhatHasToMove() throws Unanswerable {
        SmallCluster cluster = withCpu(ring(), 5);
        // Each node has room for one more, and gives four away.
        for (String node : NINE) {
            IntStream.range(0, 4).forEach(i -> web(cluster, "web-" + node + "x" + i, node, 1));
        }

        Waves answer = waves(cluster);

        assertThat(answer.waves()).hasSize(9);
        assertThat(answer.waves().getFirst().border().orElseThrow().cause().word())
                .isEqualTo("room");
    }

    @Test
    void aNodeStaysIfNoOtherHasRoomForItsPod() throws Unanswerable {
        SmallCluster cluster = withCpu(withRole(RACKS).nodes("a1", "b1"), 4);
        web(cluster, "web-x", "a1", 3);
        web(cluster, "web-y", "b1", 3);

        assertThat(waves(cluster).blocked())
                .flatExtracting(one -> one.blocker().reasons())
                .containsExactly(
                        "no other node has free capacity for db/web-x",
                        "no other node has free capacity for db/web-y");
    }

    @Test
    void aSingleMemberKeepsANodeInTheZoneOfItsVolume() throws Unanswerable {
        SmallCluster cluster =
                withRole("replication: {factor: 1}")
                        .nodes("a1", "a2", "b1")
                        .db("db-0@a1")
                        .zonal("db-0", "a");

        Waves answer = waves(cluster);

        assertThat(sets(answer)).hasSize(2).noneMatch(set -> set.contains("a1 a2"));
        assertThat(answer.lines().text()).contains("warning: db/db is down");
        assertThat(questions(cluster).drain(List.of("a1", "a2"), false).verdict())
                .isEqualTo(Result.FAIL);
    }

    @Test
    void theLeaderGoesLast() throws Unanswerable {
        SmallCluster cluster =
                on(withRole("replication: {factor: 3}").nodes("a1", "b1", "c1"), "a1", "b1", "c1")
                        .report(
                                "r",
                                "{observedAt: '%s', members: [{pod: db-0, uid: db-0, current: true, leader: true}, {pod: db-1, uid: db-1, current: true}, {pod: db-2, uid: db-2, current: true}], groups: [{name: all, members: [db-0, db-1, db-2], read: 2, write: 2}]}"
                                        .formatted(NOW));

        Waves answer = waves(cluster);

        assertThat(sets(answer)).containsExactly("b1", "c1", "a1");
        assertThat(answer.waves().getLast().leaders()).containsExactly("db/db-0");
    }

    @Test
    void theCopiesOfOneVolumeNeverGoTogether() throws Unanswerable {
        SmallCluster cluster =
                withRole("replication: {factor: 1}")
                        .nodes("a1", "a2", "b1", "b2")
                        .db("db-0@b1")
                        .replicated("db-0", Amount.Word.One, "a1", "a2");

        assertThat(sets(waves(cluster))).hasSize(2).noneMatch(set -> set.contains("a1 a2"));
    }

    @Test
    void aReplacedNodeTakesItsLocalVolumesWithIt() throws Unanswerable {
        DrainCheck rack = questions(ring()).drain(List.of("a1", "a2", "a3"), true);

        assertThat(DrainCheckText.of(rack, true).text())
                .startsWith("a1 to a3 may be replaced together.");
        assertThat(rack.answer().losses())
                .singleElement()
                .asString()
                .contains("is deleted with their nodes");
    }

    @Test
    void theNodeWithTheOnlyCopyIsNeverReplacedAlthoughItsMemberIsDown() throws Unanswerable {
        SmallCluster running =
                on(withRole("replication: {factor: 1}").nodes("a1", "b1"), "a1")
                        .change("db-0", pod -> pod.ready = false);
        SmallCluster pending =
                withRole("replication: {factor: 1}")
                        .nodes("a1", "b1")
                        .db("db-0")
                        .local("db-0", "a1");

        for (SmallCluster cluster : List.of(running, pending)) {
            assertThat(waves(cluster).blocked()).isEmpty();
            assertThat(waves(cluster, 9, true).blocked())
                    .singleElement()
                    .satisfies(one -> {
                        assertThat(one.node()).isEqualTo("a1");
                        assertThat(one.blocker().reasons().getFirst())
                                .contains("would lose data for good");
                    });
        }
    }

    @Test
    void aLocalVolumeThatNoPodUsesMakesAReplacementUnknown() throws Unanswerable {
        SmallCluster cluster = ring().nodes("a4").pod("old", "a4", Map.of()).local("old", "a4");
        cluster.put(new Change.PodGone("db", "old"));

        assertThat(questions(cluster).drain(List.of("a4"), false).verdict()).isEqualTo(Result.HOLD);
        assertThat(questions(cluster).drain(List.of("a4"), true).verdict())
                .isEqualTo(Result.UNKNOWN);
    }

    @Test
    void aZonalVolumeOutlivesTheOnlyNodeOfItsZone() throws Unanswerable {
        SmallCluster cluster =
                withRole("replication: {factor: 3}")
                        .nodes("a1", "b1", "c1")
                        .db("db-0@a1", "db-1@b1", "db-2@c1")
                        .zonal("db-0", "a");

        assertThat(questions(cluster).drain(List.of("a1"), true).answer().warnings()).isEmpty();
    }

    @Test
    void noWaveMayBeTakenWhilePodsAreUnread() throws Unanswerable {
        everyPod = false;

        Waves answer = waves(ring());

        assertThat(answer.lines().text())
                .startsWith("Which nodes may be drained together is unknown:");
        assertThat(fields(WavesJson.of(answer)))
                .containsEntry("result", "unknown")
                .containsEntry("waves", List.of())
                .containsKey("tentative");
    }

    @Test
    void aLargeRingNeedsAWaveForEachRack() throws Unanswerable {
        String[] nodes =
                IntStream.range(0, 180)
                        .mapToObj(i -> "abc".charAt(i % 3) + "" + i)
                        .toArray(String[]::new);

        assertThat(waves(on(withRole(RACKS).nodes(nodes), nodes)).waves())
                .extracting(Waves.Wave::zones)
                .containsExactly(List.of("a"), List.of("b"), List.of("c"));
    }

    private static void own(SmallCluster cluster, String pod, String kind, String name) {
        cluster.change(pod, it -> it.owner = Optional.of(new PodState.Owner(kind, name)));
    }

    private void budget(String name, Map<String, String> labels, int minAvailable) {
        budgets.add(
                new DisruptionBudget(
                        "db",
                        name,
                        new LabelSelector(labels, List.of()),
                        Optional.of(new DisruptionBudget.Limit(minAvailable, false)),
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        false));
    }

    @Test
    void noWaveStopsTheDnsOrTheApiServer() throws Unanswerable {
        for (Map<String, String> labels :
                List.of(Map.of("k8s-app", "kube-dns"), Map.of("component", "kube-apiserver"))) {
            SmallCluster cluster =
                    new SmallCluster("kube-system")
                            .nodes("a1", "a2", "a3")
                            .pod("x", "a1", labels)
                            .pod("y", "a2", labels);

            Waves answer = waves(cluster);

            assertThat(sets(answer)).containsExactly("a1 a3", "a2");
            assertThat(answer.lines().text()).contains("would have no Ready pod");
        }
    }

    @Test
    void aWaveWithAllPodsOfADeploymentSaysSo() throws Unanswerable {
        SmallCluster cluster = ring();
        web(cluster, "web-x", "a1", 0);
        web(cluster, "web-y", "a2", 0);

        assertThat(waves(cluster).waves())
                .map(wave ->
                        wave.warnings().stream()
                                .filter(it -> it.contains("db/web"))
                                .collect(Collectors.joining()))
                .containsExactly(
                        "all pods of db/web are in this wave; holdfast drain evicts the last once another is Ready, but kubectl drain needs a PodDisruptionBudget for that",
                        "",
                        "");
    }

    @Test
    void membersThatGoInTurnKeepANodeInTheirZone() throws Unanswerable {
        SmallCluster cluster =
                withRole("replication: {factor: 5}")
                        .nodes("a1", "a2", "b1", "b2", "c1")
                        .db("db-0@a1", "db-1@a1", "db-2@b1", "db-3@b2", "db-4@c1")
                        .zonal("db-0", "a")
                        .zonal("db-1", "a")
                        .zonal("db-2", "b")
                        .zonal("db-3", "b")
                        .zonal("db-4", "c");
        budget("db", 1);

        assertThat(sets(waves(cluster))).hasSize(4).noneMatch(set -> set.contains("a1 a2"));
    }

    @Test
    void aSingleMemberKeepsANodeWithTheCopyThatItRequires() throws Unanswerable {
        SmallCluster cluster =
                withRole("replication: {factor: 1}, dataLocality: {mode: Required}")
                        .nodes("a1", "a2", "b1", "c1")
                        .db("db-0@a1")
                        .replicated("db-0", Amount.Word.One, "a1", "a2", "b1")
                        .taint("storage", "NoSchedule", "b1");

        assertThat(sets(waves(cluster))).hasSize(2).noneMatch(set -> set.contains("a1 a2"));
    }

    @Test
    void anInstanceManagerOfLonghornNeedsNoRoomElsewhere() throws Unanswerable {
        SmallCluster cluster = withCpu(new SmallCluster("db").nodes("a1", "b1"), 4);
        for (String node : List.of("a1", "b1")) {
            web(cluster, "manager-" + node, node, 3);
            own(cluster, "manager-" + node, "InstanceManager", node);
        }

        assertThat(waves(cluster).blocked()).isEmpty();
    }

    private Result replacing(SmallCluster cluster, String node) throws Unanswerable {
        Result verdict = questions(cluster).drain(List.of(node), true).verdict();
        assertThat(questions(cluster).waves(new WaveOptions(List.of(node), 1, true)).verdict())
                .isEqualTo(verdict);
        return verdict;
    }

    @Test
    void aLocalVolumeIsLostAlthoughThePolicyTakesVolumesAsAlwaysThere() throws Unanswerable {
        SmallCluster cluster =
                on(
                                withRole("replication: {factor: 1}, volume: {copies: 0}")
                                        .nodes("a1", "b1"),
                                "a1")
                        .change("db-0", pod -> pod.ready = false);

        assertThat(replacing(cluster, "a1")).isEqualTo(Result.FAIL);
    }

    @Test
    void aLocalClaimThatIsNotTheDataOfItsMemberMakesAReplacementUnknown() throws Unanswerable {
        SmallCluster cluster =
                on(withRole(RACKS + ", volume: {claims: [other]}").nodes(NINE), NINE);

        assertThat(replacing(cluster, "a1")).isEqualTo(Result.UNKNOWN);
    }

    @Test
    void anEphemeralVolumeKeepsNoNodeFromBeingReplaced() throws Unanswerable {
        SmallCluster cluster =
                ring().pod("job", "a1", Map.of())
                        .local("job", "a1")
                        // Kubernetes names the claim of an ephemeral volume after the pod and the
                        // volume.
                        .put(new Change.ClaimGone("ns", "data-job"))
                        .claim("job-data", Map.of(), Optional.of("pv-data-job"))
                        .change(
                                "job",
                                pod -> pod.claims = List.of(new PodState.Mount("data", "job-data")))
                        .ephemeral("job");
        own(cluster, "job", "Job", "job");

        assertThat(replacing(cluster, "a1")).isEqualTo(Result.HOLD);
    }

    @Test
    void aMemberThatWaitsForTheNodeOfItsHostPathLosesItsDataWithIt() throws Unanswerable {
        SmallCluster cluster =
                withRole("replication: {factor: 1}")
                        .nodes("a1", "b1")
                        .db("db-0")
                        .change(
                                "db-0",
                                pod -> {
                                    pod.constraints =
                                            new SchedulingConstraints(
                                                    NodeAffinity.only("a1"), List.of());
                                    pod.needs =
                                            new PodNeeds(
                                                            Map.of(),
                                                            List.of(),
                                                            List.of(PodNeeds.HOST_DATA),
                                                            false)
                                                    .withHostVolumes(
                                                            List.of(
                                                                    new HostPathVolume(
                                                                            "/srv/db", "data", true,
                                                                            List.of())));
                                });

        assertThat(replacing(cluster, "a1")).isEqualTo(Result.FAIL);
        assertThat(replacing(cluster, "b1")).isEqualTo(Result.HOLD);
    }

    @Test
    void aVolumeThatMayLieOnItsMembersNodeMakesAReplacementUnknown() throws Unanswerable {
        SmallCluster cluster =
                withRole("replication: {factor: 1}")
                        .nodes("a1", "b1")
                        .db("db-0@a1")
                        .change("db-0", pod -> pod.ready = false)
                        .mount("db-0", "data")
                        .claim("data", Map.of(), Optional.of("pv"));
        assertThat(replacing(cluster, "a1")).isEqualTo(Result.UNKNOWN);

        cluster.put(
                new Change.VolumePut(
                        new VolumeState(
                                "pv",
                                NodeAffinity.ANYWHERE,
                                new Copies.FromAffinity(),
                                "hostPath")));
        assertThat(replacing(cluster, "a1")).isEqualTo(Result.UNKNOWN);
    }

    @Test
    void aCopyOnANodeThatIsGoneDoesNotOutliveAReplacement() throws Unanswerable {
        SmallCluster cluster =
                ring().pod("old", "a1", Map.of()).replicated("old", Amount.Word.One, "a1", "d1");
        cluster.put(new Change.PodGone("db", "old"));

        assertThat(replacing(cluster, "a1")).isEqualTo(Result.UNKNOWN);
    }

    private static SmallCluster withCopies(Copy.State second, int wanted) {
        List<Copy> copies = List.of(new Copy("a1", Copy.State.Current), new Copy("b1", second));
        return withRole("replication: {factor: 1}")
                .nodes("a1", "b1", "c1")
                .db("db-0@c1")
                .volume(
                        "db-0",
                        NodeAffinity.ANYWHERE,
                        new Copies.Listed(copies, wanted, Amount.Word.One, "storage"));
    }

    @Test
    void theNodeWithTheLastCopyWaitsOnlyIfAnotherCopyIsWanted() throws Unanswerable {
        assertThat(waves(withCopies(Copy.State.Stale, 2)).lines().text())
                .contains("a1 cannot be drained now");
        assertThat(waves(withCopies(Copy.State.Stale, 1)).lines().text())
                .contains("a1 cannot be drained until");
    }

    @Test
    void wavesSayThatCopiesOfVolumesMustBeRebuilt() throws Unanswerable {
        Waves answer = waves(withCopies(Copy.State.Current, 2), 1, true);

        assertThat(
                        String.join(
                                "",
                                answer.waves().stream()
                                        .flatMap(it -> it.warnings().stream())
                                        .toList()))
                .contains("must rebuild them");
        assertThat(answer.notes()).anyMatch(note -> note.contains("has rebuilt the copies"));
    }

    /** Some databases with random volumes, on six nodes. */
    private static SmallCluster random(Random random) {
        List<String> nodes = new ArrayList<>(List.of("a1", "a2", "b1", "b2", "c1", "c2"));
        SmallCluster cluster = new SmallCluster("db").nodes(nodes.toArray(String[]::new));
        for (int database = random.nextInt(3); database >= 0; database--) {
            int kind = random.nextInt(4);
            int size = new int[] {1, 3, 5, 6}[kind];
            String app = "d" + database;
            cluster.policy(
                    app,
                    "{selector: {matchLabels: {app: %s}}, roles: [{%s}]}"
                            .formatted(
                                    app,
                                    size == 6 ? RACKS : "replication: {factor: " + size + "}"));
            Collections.shuffle(nodes, random);
            for (int i = 0; i < size; i++) {
                String pod = app + "-" + i;
                String node = nodes.get(i);
                boolean ready = random.nextInt(25) > 0;
                cluster.pod(pod, node, Map.of("app", app))
                        .change(
                                pod,
                                it -> {
                                    it.owner = Optional.of(new PodState.Owner("StatefulSet", app));
                                    it.ready = ready;
                                });
                switch (random.nextInt(4)) {
                    case 0 -> cluster.local(pod, node);
                    case 1 ->
                            cluster.replicated(
                                    pod,
                                    Amount.Word.One,
                                    nodes.get((i + 1) % 6),
                                    nodes.get((i + 2) % 6));
                    default -> cluster.zonal(pod, node.substring(0, 1));
                }
            }
        }
        return cluster;
    }

    @Test
    void everyWavePassesDrainCheckAndNoSplitHasFewer() throws Unanswerable {
        for (int seed = 0;
                seed < Integer.getInteger("holdfast.clusters", Effort.of(4, 30));
                seed++) {
            SmallCluster cluster = random(new Random(seed));
            boolean replace = seed % 3 == 0;
            Questions questions = questions(cluster);
            Waves answer = waves(cluster, WaveOptions.UNLIMITED, replace);
            List<String> going = new ArrayList<>();
            for (Waves.Wave wave : answer.waves()) {
                assertThat(questions.drain(wave.nodes(), replace).verdict())
                        .as("seed %d: %s", seed, wave)
                        .isEqualTo(Result.HOLD);
                going.addAll(wave.nodes());
            }
            for (Waves.Blocked blocked : answer.blocked()) {
                assertThat(questions.drain(List.of(blocked.node()), replace).verdict())
                        .as("seed %d: %s", seed, blocked)
                        .isNotEqualTo(Result.HOLD);
            }
            assertThat(going).doesNotHaveDuplicates().hasSize(6 - answer.blocked().size());
            assertThat(answer.waves())
                    .as("seed %d", seed)
                    .hasSize(fewest(questions, going, replace));
        }
    }

    /** By trying every split. */
    private static int fewest(Questions questions, List<String> nodes, boolean replace)
            throws Unanswerable {
        int[] fewest = new int[1 << nodes.size()];
        Arrays.fill(fewest, 1, fewest.length, nodes.size());
        for (int set = 1; set < fewest.length; set++) {
            int chosen = set;
            List<String> some =
                    IntStream.range(0, nodes.size())
                            .filter(i -> (chosen >> i & 1) == 1)
                            .mapToObj(nodes::get)
                            .toList();
            if (questions.drain(some, replace).answer().allowed()) {
                fewest[set] = 1;
            }
            for (int part = (set - 1) & set; part > 0; part = (part - 1) & set) {
                fewest[set] = Math.min(fewest[set], fewest[part] + fewest[set ^ part]);
            }
        }
        return fewest[fewest.length - 1];
    }

    @Test
    void whereDrainCheckSaysNoItTellsOfTheStepsThatADrainTakes() throws Unanswerable {
        SmallCluster cluster =
                withRole("replication: {factor: 3}")
                        .nodes("a1", "a2", "b1")
                        .db("db-0@a1", "db-1@a1", "db-2@b1")
                        .zonal("db-0", "a")
                        .zonal("db-1", "a")
                        .zonal("db-2", "b");

        assertThat(questions(cluster).drain("a1").answer().allowed()).isFalse();
        assertThat(questions(cluster).drain("a1").notes().getFirst())
                .contains("in steps", "left it in turn");
        assertThat(questions(cluster).drain(List.of("a1", "b1"), false).notes().getFirst())
                .contains("one after the other");
        assertThat(questions(cluster.change(NodeState::cordoned, "a2")).drain("a1").notes())
                .noneMatch(note -> note.contains("in steps"));
    }

    private static SmallCluster withCopiesOn(String... nodes) {
        return withRole("replication: {factor: 1}")
                .nodes("a1", "b1", "c1", "d1")
                .db("db-0@d1")
                .replicated("db-0", Amount.Word.One, nodes);
    }

    @Test
    void replacedNodesWithCopiesOfOneVolumeGoInDifferentWaves() throws Unanswerable {
        Questions cluster = questions(withCopiesOn("a1", "b1", "c1"));
        List<String> nodes = List.of("a1", "b1");

        Waves replaced = cluster.waves(new WaveOptions(nodes, WaveOptions.UNLIMITED, true));

        assertThat(sets(replaced)).containsExactly("a1", "b1");
        assertThat(sets(cluster.waves(new WaveOptions(nodes, WaveOptions.UNLIMITED, false))))
                .containsExactly("a1 b1");
    }

    @Test
    void aWaveThatStopsAllCopiesOfAVolumeInUseElsewhereSaysSo() throws Unanswerable {
        SmallCluster cluster =
                withRole("replication: {factor: 3}")
                        .nodes(NINE)
                        .db("db-0@a1", "db-1@b1", "db-2@c1")
                        .replicated("db-0", Amount.Word.One, "a2", "a3")
                        .local("db-1", "b1")
                        .local("db-2", "c1");

        Waves both =
                questions(cluster)
                        .waves(new WaveOptions(List.of("a2", "a3"), WaveOptions.UNLIMITED, false));

        assertThat(sets(both)).containsExactly("a2 a3");
        assertThat(WavesBrief.of(both).text().replaceAll("\\s+", " "))
                .contains("stops all copies of a volume of db/db-0");
        assertThat(questions(cluster).waves(new WaveOptions(List.of("a2", "a3"), 1, false)).waves())
                .allMatch(wave -> wave.alerts().isEmpty());
    }
}
