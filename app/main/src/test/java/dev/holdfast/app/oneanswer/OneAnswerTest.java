package dev.holdfast.app.oneanswer;

import static dev.holdfast.app.oneanswer.SeededCluster.POLICY;
import static dev.holdfast.testkit.Answers.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.app.Run;
import dev.holdfast.app.service.Running;
import dev.holdfast.controller.status.Statuses;
import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.drain.BudgetHold;
import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.dryrun.drain.DrainTable;
import dev.holdfast.dryrun.overview.Overview;
import dev.holdfast.dryrun.plan.Manifests;
import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.plan.PlacementReview.Status;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.dryrun.survive.GoalAnswer;
import dev.holdfast.dryrun.waves.WaveOptions;
import dev.holdfast.dryrun.waves.Waves;
import dev.holdfast.dryrun.why.Why;
import dev.holdfast.eviction.DisruptionBudget;
import dev.holdfast.eviction.DisruptionBudgets;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.eviction.volume.StorageNode;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.Verdict;
import dev.holdfast.move.check.MoveCheck;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.operations.TrustedDatabases;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.reason.Reason;
import dev.holdfast.testkit.Effort;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Unread;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * On random clusters, the commands, the page, the status and the guard give one answer to one
 * question. Each property also checks that it has seen a yes and a no. {@code -Dholdfast.clusters}
 * asks for more.
 */
final class OneAnswerTest {
    private static final int CLUSTERS = Integer.getInteger("holdfast.clusters", Effort.of(8, 60));
    private static final int WITH_PRESETS = Math.max(Effort.of(10, 60), CLUSTERS / 2);
    private static final List<String> MEMBERS = List.of("db-0", "db-1", "db-2");

    /** Checks one cluster, and notes the answers that it has compared. */
    private interface Property {
        void check(SeededCluster cluster, Set<Result> seen) throws Exception;
    }

    private static void forAllClusters(Property property) {
        Set<Result> seen = EnumSet.noneOf(Result.class);
        for (int seed = 0; seed < CLUSTERS; seed++) {
            try {
                property.check(new SeededCluster(seed), seen);
            } catch (Exception | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertThat(seen).contains(Result.HOLD, Result.FAIL);
    }

    @Test
    void surviveTheStatusAndPlanSayTheSameOfEachGoal() {
        forAllClusters((cluster, seen) -> {
            List<Result> survive = goals(cluster.questions());
            assertThat(status(cluster.view())).isEqualTo(survive);
            assertThat(
                            plan(cluster.questions(), List.of(), List.of()).goals().stream()
                                    .map(goal -> goal.before().orElseThrow().result()))
                    .containsExactlyElementsOf(survive);
            seen.addAll(survive);
        });
    }

    @Test
    void thePageSaysOfTheWorstZoneAndNodeWhatSurviveSays() {
        forAllClusters((cluster, seen) -> {
            List<Result> survive = goals(cluster.questions());
            Overview.Database page = cluster.questions().overview().database(POLICY).orElseThrow();

            assertThat(List.of(page.anyZone().result(), page.anyNode().result()))
                    .isEqualTo(survive);
            seen.addAll(survive);
        });
    }

    @Test
    void planSaysOfALostZoneWhatThePageSays() {
        forAllClusters((cluster, seen) -> {
            Overview page = cluster.questions().overview();
            for (int zone = 0; zone < page.zones().size(); zone++) {
                String lose = "zone=" + page.zones().get(zone);
                Status plan = plan(cluster.questions(), List.of(), List.of(lose));
                if (plan.summary().contains("that is affected")) {
                    // The page also shows what is unknown without the loss. The plan leaves it out.
                    assertThat(page.database(POLICY).orElseThrow().now().result())
                            .isEqualTo(Result.UNKNOWN);
                    continue;
                }

                assertThat(plan.verdict().result())
                        .as("%s: %s", lose, plan.summary())
                        .isEqualTo(page.database(POLICY).orElseThrow().zones().get(zone).result());
                seen.add(plan.verdict().result());
            }
        });
    }

    @Test
    void theGuardAllowsTheEvictionsThatDrainCheckAllows() {
        forAllClusters((cluster, seen) -> {
            Guard guard =
                    new Guard(
                            new ViewAsApiServer(cluster.view(), PresetResources.NONE),
                            view -> view,
                            InstantSource.fixed(NOW),
                            Runnable::run);
            for (PodState pod : cluster.members()) {
                DrainCheck check = cluster.questions().evict(new PodName("ns", pod.name()));
                Verdict verdict =
                        Guard.await(guard.evict(cluster.view(), "ns", pod.name(), "", true));

                assertThat(
                                verdict instanceof Verdict.Refused refused
                                        ? refused.reasons()
                                        : List.<Reason>of())
                        .as(pod.name())
                        .isEqualTo(check.answer().reasons());
                assertThat(verdict instanceof Verdict.Refused)
                        .isEqualTo(check.verdict() != Result.HOLD);
                seen.add(check.verdict());
            }
        });
    }

    /** A table of all nodes leaves out the search for steps, which is slow. */
    private static void assertSameButForSteps(DrainCheck row, DrainCheck alone) {
        assertThat(row).usingRecursiveComparison().ignoringFields("notes").isEqualTo(alone);
        assertThat(alone.notes())
                .filteredOn(note -> !note.contains("do it in steps"))
                .isEqualTo(row.notes());
    }

    @Test
    void thePageShowsDrainCheckAndPlanIsNoBolder() {
        forAllClusters((cluster, seen) -> {
            Map<String, DrainCheck> shown = cluster.questions().drainOfEachNode();
            for (Overview.OfNode node : cluster.questions().overview().nodes()) {
                DrainCheck check = cluster.questions().drain(node.name());
                Result plan =
                        plan(cluster.questions(), List.of(node.name()), List.of())
                                .verdict()
                                .result();

                assertSameButForSteps(Objects.requireNonNull(shown.get(node.name())), check);
                assertThat(Result.worse(plan, check.verdict())).as(node.name()).isEqualTo(plan);
                seen.add(check.verdict());
            }
        });
    }

    @Test
    void aBudgetThatNeverAllowsAnEvictionIsANoEverywhere() {
        DisruptionBudget never =
                new DisruptionBudget(
                        "ns",
                        "never",
                        LabelSelector.EVERYTHING,
                        Optional.empty(),
                        Optional.of(new DisruptionBudget.Limit(0, false)),
                        false,
                        Optional.empty(),
                        false);
        forAllClusters((cluster, seen) -> {
            Questions held =
                    new Questions(
                            cluster.questions()
                                    .situation()
                                    .with(DisruptionBudgets.of(List.of(never))));
            Map<String, DrainCheck> shown = held.drainOfEachNode();
            for (String node : cluster.nodes()) {
                DrainCheck check = held.drain(node);
                Status plan = plan(held, List.of(node), List.of());
                assertThat(Objects.requireNonNull(shown.get(node)).verdict())
                        .as(node)
                        .isEqualTo(check.verdict());
                assertThat(plan.evictions().map(PlacementReview.Verdict::result))
                        .as(node)
                        .contains(check.verdict());
                if (cluster.members().stream()
                        .anyMatch(pod -> pod.isOn(node) && pod.ready() && !pod.terminating())) {
                    assertThat(List.of(check.verdict(), plan.verdict().result()))
                            .as(node)
                            .containsOnly(Result.FAIL);
                    assertThat(
                                    held.waves(
                                                    new WaveOptions(
                                                            List.of(node),
                                                            WaveOptions.UNLIMITED,
                                                            false))
                                            .found())
                            .as(node)
                            .isEmpty();
                }
                seen.add(check.verdict());
            }
        });
    }

    @Test
    void aBudgetThatOnlyWaitsForAPodIsADelayEverywhere() throws Unanswerable {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "b1", "c1")
                        .enforce("replication: {factor: 5}")
                        .db("db-0@a1", "db-1@b1", "db-2@b1", "db-3@c1", "db-4@c1");
        cluster.change("db-4", pod -> pod.ready = false);
        DisruptionBudget spent =
                new DisruptionBudget(
                        "ns",
                        "spent",
                        LabelSelector.EVERYTHING,
                        Optional.empty(),
                        Optional.of(new DisruptionBudget.Limit(1, false)),
                        false,
                        Optional.empty(),
                        false);
        Questions held =
                new Questions(
                        new Situation(
                                        cluster.view(),
                                        List.of(),
                                        PresetResources.NONE,
                                        NOW,
                                        true,
                                        List.of())
                                .with(DisruptionBudgets.of(List.of(spent))));

        DrainCheck check = held.drain("a1");
        Waves waves = held.waves(new WaveOptions(List.of("a1"), WaveOptions.UNLIMITED, false));

        assertThat(check.budgets())
                .extracting(BudgetHold::kind)
                .containsExactly(BudgetHold.Kind.SPENT);
        assertThat(
                        List.of(
                                check.verdict(),
                                plan(held, List.of("a1"), List.of())
                                        .evictions()
                                        .orElseThrow()
                                        .result()))
                .containsOnly(Result.HOLD);
        // A wave is for now, so the node has none yet.
        assertThat(waves.blocked())
                .singleElement()
                .matches(node -> node.blocker().passes(), "may go later");
    }

    @Test
    void theDrainOfANodeWithoutPodsOrCopiesIsAYesWhateverFailsElsewhere() {
        forAllClusters((cluster, seen) -> {
            Questions questions =
                    cluster.questions()
                            .supposing(
                                    List.of(
                                            new Change.NodePut(
                                                    NodeState.ready("empty", Map.of()))));
            if (questions.drain("empty").verdict() == Result.HOLD) {
                Status plan = plan(questions, List.of("empty"), List.of());
                assertThat(plan.verdict().result()).as(plan.summary()).isEqualTo(Result.HOLD);
                seen.addAll(goals(questions));
            }
        });
    }

    @Test
    void drainCheckOfSeveralNodesAndPlanSayTheSameOfTheEvictions() {
        forAllClusters((cluster, seen) -> {
            List<String> all = cluster.nodes().stream().sorted().toList();
            for (List<String> nodes :
                    List.of(
                            all.subList(0, 2),
                            List.of(all.getFirst(), all.getLast()),
                            all.subList(all.size() / 3, all.size()))) {
                Result check = cluster.questions().drain(nodes, false).verdict();
                Status plan = plan(cluster.questions(), nodes.reversed(), List.of());

                assertThat(plan.evictions().map(PlacementReview.Verdict::result))
                        .as("%s", nodes)
                        .contains(check);
                assertThat(Result.worse(plan.verdict().result(), check))
                        .as("%s", nodes)
                        .isEqualTo(plan.verdict().result());
                seen.add(check);
            }
        });
    }

    @Test
    void theTableOfNodesShowsDrainCheckOfEach() {
        forAllClusters((cluster, seen) -> {
            for (DrainTable.Row row : cluster.questions().drainEach(true).rows()) {
                assertSameButForSteps(
                        row.check(), cluster.questions().drain(List.of(row.node()), true));
                seen.add(row.check().verdict());
            }
        });
    }

    @Test
    void planMovesAMemberOnlyWhereWhyLetsItRun() {
        forAllClusters((cluster, seen) -> {
            for (PodState pod : aloneOnTheirNodes(cluster)) {
                String from = pod.node().orElseThrow();
                NodeState node = requireNonNull(cluster.view().node(cluster.view().nodeId(from)));
                Situation cordoned =
                        cluster.questions()
                                .situation()
                                .with(List.of(new Change.NodePut(node.cordoned())));
                List<String> allowed =
                        new Questions(cordoned)
                                .why(new PodName("ns", pod.name())).nodes().stream()
                                        .filter(Why.OfNode::allowed)
                                        .map(Why.OfNode::name)
                                        .toList();
                Member planned =
                        plan(cluster.questions(), List.of(from), List.of()).members().stream()
                                .filter(member -> member.name().equals(pod.key()))
                                .findFirst()
                                .orElseThrow();

                if (planned.change() == Move.NONE) {
                    assertThat(allowed).as(pod.name()).isEmpty();
                } else {
                    assertThat(allowed).as(pod.name()).contains(planned.node().orElseThrow());
                }
                seen.add(planned.change() == Move.NONE ? Result.FAIL : Result.HOLD);
            }
        });
    }

    @Test
    void nothingIsYesWhileSomethingCannotBeRead() {
        forAllClusters((cluster, seen) -> {
            Questions blind = cluster.questions(new Unread("persistentvolumes", true));
            String node = cluster.nodes().getFirst();
            List<Result> answers = new ArrayList<>(goals(blind));
            answers.add(blind.drain(node).verdict());
            answers.add(blind.drain(cluster.nodes().subList(0, 2), false).verdict());
            blind.drainEach(false).rows().forEach(row -> answers.add(row.check().verdict()));
            answers.add(
                    blind.evictStorage(
                                    "storage/agent",
                                    new StorageNode(node, Set.of(SmallCluster.DRIVER)))
                            .verdict());
            answers.add(blind.evict(new PodName("ns", "db-0")).verdict());
            answers.add(plan(blind, List.of(), List.of()).verdict().result());
            answers.add(blind.overview().database(POLICY).orElseThrow().now().result());

            assertThat(answers).doesNotContain(Result.HOLD);
            assertThatThrownBy(() -> blind.why(new PodName("ns", "db-0")))
                    .hasMessageContaining("you may not list persistentvolumes");
            seen.addAll(goals(cluster.questions()));
        });
    }

    /** Checks one cluster; true if what presets know has changed the answer. */
    private interface PresetProperty {
        boolean check(PresetCluster cluster) throws Exception;
    }

    /** Each kind of fact must decide some answer. */
    private static void forClustersWithPresets(Path folder, int count, PresetProperty property) {
        Set<PresetCluster.Kind> deciding = EnumSet.noneOf(PresetCluster.Kind.class);
        for (int seed = 0; seed < count; seed++) {
            try {
                if (property.check(new PresetCluster(seed, folder))) {
                    deciding.add(PresetCluster.kind(seed));
                }
            } catch (Exception | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertThat(deciding)
                .hasSizeGreaterThanOrEqualTo(Effort.of(1, PresetCluster.Kind.values().length));
    }

    @Test
    void theStatusKnowsWhatPresetsTellSurviveAndThePage(@TempDir Path folder) {
        forClustersWithPresets(
                folder,
                WITH_PRESETS,
                cluster -> {
                    Questions questions = cluster.questions();
                    List<Result> survive =
                            questions.surviveBy(POLICY).roles().getFirst().answers().stream()
                                    .map(GoalAnswer::result)
                                    .toList();
                    Overview.Database page = questions.overview().database(POLICY).orElseThrow();

                    assertThat(status(cluster.serviceView())).isEqualTo(survive);
                    assertThat(List.of(page.anyZone().result(), page.anyNode().result()))
                            .isEqualTo(survive);
                    return !status(cluster.plainView()).equals(survive);
                });
    }

    @Test
    void theGuardKnowsWhatPresetsTellDrainCheck(@TempDir Path folder) {
        forClustersWithPresets(
                folder,
                WITH_PRESETS,
                cluster -> {
                    Questions questions = cluster.questions();
                    // The watch has not shown the signs yet, so the guard must find them on the
                    // pods.
                    ClusterView seen = cluster.serviceView();
                    ClusterView late =
                            seen.apply(
                                    new Change.FactsPut(
                                            "ns",
                                            seen.facts("ns").with(DatabaseFacts.NONE.signs())));
                    Guard guard =
                            new Guard(
                                    new ViewAsApiServer(seen, cluster.resources()),
                                    view -> view,
                                    InstantSource.fixed(NOW),
                                    Runnable::run);
                    boolean decides = false;
                    for (String pod : MEMBERS) {
                        EvictionAnswer check = questions.evict(new PodName("ns", pod)).answer();
                        Verdict verdict = Guard.await(guard.evict(late, "ns", pod, "", true));

                        assertThat(
                                        verdict instanceof Verdict.Refused refused
                                                ? refused.reasons()
                                                : List.<Reason>of())
                                .as(pod)
                                .isEqualTo(check.reasons());
                        assertThat(check.reasons())
                                .as(pod)
                                .allMatch(reason -> !reason.remedies().isEmpty(), "has a way out");
                        decides |=
                                check.allowed()
                                        != Eviction.of(
                                                        cluster.plainView(),
                                                        requireNonNull(seen.pod("ns", pod)),
                                                        PodAction.MOVE,
                                                        NOW)
                                                .allowed();
                    }
                    return decides;
                });
    }

    @Test
    void moveAndParkTakeNoMemberThatMayNotGo(@TempDir Path folder) {
        forClustersWithPresets(
                folder,
                WITH_PRESETS,
                cluster -> {
                    boolean decides = false;
                    for (String name : MEMBERS) {
                        PodName pod = new PodName("ns", name);
                        PodState member = requireNonNull(cluster.plainView().pod("ns", name));
                        // A member on a cordoned node has a reason to move.
                        NodeState node =
                                requireNonNull(
                                        cluster.plainView().node(member.node().orElseThrow()));
                        Situation cordoned =
                                cluster.questions()
                                        .situation()
                                        .with(List.of(new Change.NodePut(node.cordoned())));
                        Questions questions = new Questions(cordoned);
                        boolean moves =
                                TrustedDatabases.only(
                                                        questions
                                                                .databases()
                                                                .view()
                                                                .policies(pod.namespace())
                                                                .stream()
                                                                .map(its -> its.policy().key())
                                                                .toList())
                                                .in(questions)
                                                .move(pod, MoveDecision.Aim.ANY_PLACE)
                                        instanceof MoveDecision.Go;

                        if (!questions.evict(pod).answer().allowed()) {
                            assertThat(moves).as(name).isFalse();
                        }
                        if (!Eviction.of(
                                        questions.databases().view(),
                                        List.of(member),
                                        PodAction.STOP,
                                        NOW)
                                .allowed()) {
                            assertThat(questions.park(pod))
                                    .as(name)
                                    .isInstanceOf(MoveDecision.Refused.class);
                        }
                        ClusterView plain = cordoned.view();
                        decides |=
                                moves
                                        != new MoveCheck(
                                                                plain,
                                                                new NodeFit(plain),
                                                                DisruptionBudgets.NONE,
                                                                NOW)
                                                        .of(member, MoveDecision.Aim.ANY_PLACE)
                                                instanceof MoveDecision.Go;
                    }
                    return decides;
                });
    }

    @Test
    void aServerAndItsPageKnowWhatPresetsTellTheCommandLine(@TempDir Path folder) {
        Set<PresetCluster.Kind> asked = EnumSet.noneOf(PresetCluster.Kind.class);
        int[] seed = {0};
        forClustersWithPresets(
                folder,
                WITH_PRESETS,
                cluster -> {
                    // A service takes long to start, so it gets one telling cluster of each kind.
                    PresetCluster.Kind kind = PresetCluster.kind(seed[0]++);
                    if (status(cluster.plainView()).equals(status(cluster.serviceView()))
                            || !asked.add(kind)) {
                        return false;
                    }
                    try (Running running = Running.onDump(cluster.file())) {
                        String server =
                                " --server http://127.0.0.1:" + running.service().pagePort();
                        for (String question :
                                List.of("survive", "drain-check ns/db-0", "drain-check a1")) {
                            assertThat(Run.of((question + server).split(" ", -1)))
                                    .isEqualTo(
                                            Run.of(
                                                    (question + " --state " + cluster.file())
                                                            .split(" ", -1)));
                        }
                        assertThat(
                                        running.service()
                                                .clusters()
                                                .read()
                                                .questions()
                                                .overview()
                                                .databases())
                                .isEqualTo(cluster.questions().overview().databases());
                    }
                    return true;
                });
    }

    private static List<Result> status(ClusterView view) {
        return Statuses.of(view, POLICY, NOW).roles().getFirst().goals().stream()
                .map(goal -> goal.now().orElseThrow().result())
                .toList();
    }

    private static List<PodState> aloneOnTheirNodes(SeededCluster cluster) {
        List<PodState> members = cluster.members();
        return members.stream()
                .filter(pod ->
                        members.stream().filter(other -> other.node().equals(pod.node())).count()
                                == 1)
                .toList();
    }

    private static List<Result> goals(Questions questions) throws Unanswerable {
        return questions.survive("").roles().getFirst().answers().stream()
                .map(GoalAnswer::result)
                .toList();
    }

    private static Status plan(Questions questions, List<String> drain, List<String> lose) {
        Spec spec =
                new Spec(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        drain,
                        lose);
        return ((PlacementReview.Conclusion.Answered) questions.plan(Manifests.of(List.of()), spec))
                .status();
    }
}
