package dev.holdfast.app.oneanswer;

import static dev.holdfast.testkit.Answers.NOW;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.autoscaling.NodeRemoval;
import dev.holdfast.controller.autoscaler.Hints;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.dryrun.plan.Manifests;
import dev.holdfast.dryrun.plan.PlacementReview;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.plan.PlacementReview.Spec;
import dev.holdfast.dryrun.plan.PlacementReview.Status;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.dryrun.waves.DrainPlan;
import dev.holdfast.dryrun.waves.WaveOptions;
import dev.holdfast.dryrun.waves.Waves;
import dev.holdfast.eviction.members.Eviction;
import dev.holdfast.eviction.members.GuardedRoles;
import dev.holdfast.eviction.members.PodAction;
import dev.holdfast.fit.NodeFit;
import dev.holdfast.fit.Successor;
import dev.holdfast.guard.Guard;
import dev.holdfast.move.Moves;
import dev.holdfast.move.StayReason;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.reason.Reason;
import dev.holdfast.testkit.Effort;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.web.page.Tabs;
import dev.holdfast.whatif.PodOutcome;
import dev.holdfast.whatif.Simulation;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * On random clusters, all commands and pages name the same outcome and cause for each pod of a
 * drain, and hints and moves predict the guard. {@code -Dholdfast.clusters} asks for more.
 */
final class OneOutcomeTest {
    private static final int CLUSTERS = Integer.getInteger("holdfast.clusters", Effort.of(30, 200));

    /** Words of each outcome and of each usual cause. The clusters must show them all. */
    private static final List<String> KINDS =
            List.of(
                    "preempts",
                    "autoscaler",
                    "its operator",
                    "too little cpu",
                    "topologySpreadConstraints",
                    "attach its volumes");

    private final Set<String> said = new HashSet<>();

    private interface Property {
        void check(CrowdedCluster cluster) throws Exception;
    }

    private static void forAllClusters(Property property) {
        for (int seed = 0; seed < CLUSTERS; seed++) {
            try {
                property.check(new CrowdedCluster(seed));
            } catch (Exception | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    @Test
    void allCommandsAndPagesSayTheSameOfEachDrainedPod() {
        forAllClusters(cluster -> {
            Questions questions = cluster.questions();
            String tab = Tabs.nodes(questions);
            checkShortcut(cluster);
            for (String node : cluster.nodes()) {
                compare(questions, List.of(node))
                        .forEach(sentence -> assertThat(tab).contains(sentence));
            }
            var _ =
                    compare(
                            questions,
                            cluster.nodes().stream().filter(node -> node.startsWith("a")).toList());
        });
        assertThat(KINDS).allMatch(kind -> said.stream().anyMatch(it -> it.contains(kind)));
    }

    private static void checkShortcut(CrowdedCluster cluster) {
        ClusterView view = cluster.view();
        for (PodState pod : cluster.members()) {
            List<NodeState> node = List.of(requireNonNull(view.node(pod.node().orElseThrow())));
            if (Simulation.surelyStarts(view, pod, node, NOW)) {
                assertThat(
                                Simulation.ofDrain(view, node, Simulation.Surroundings.NONE, NOW)
                                        .get(pod.key()))
                        .as("sure start of %s", pod.name())
                        .isInstanceOf(PodOutcome.Starts.class);
            }
        }
    }

    /** Compares the answers about one drain, and returns their sentences about its pods. */
    private List<String> compare(Questions questions, List<String> nodes) throws Unanswerable {
        DrainCheck check = questions.drain(nodes, false);
        Status plan = plan(questions, nodes);
        List<String> refusals = check.answer().reasons().stream().map(Reason::message).toList();
        List<String> sentences = aboutPods(check.warnings().stream());
        said.addAll(sentences);

        for (Member row : plan.members()) {
            if (row.change() == Move.NONE
                    && refusals.stream()
                            .noneMatch(it -> it.startsWith(row.name() + " would stay Pending"))) {
                assertThat(sentences)
                        .as("%s of %s", row.name(), nodes)
                        .anyMatch(it ->
                                it.contains(row.name())
                                        && it.contains(row.because().orElseThrow()));
            } else if (row.change() != Move.NONE) {
                assertThat(check.stranded().orElseThrow()).doesNotContain(row.name());
            }
        }
        assertThat(
                        aboutPods(
                                plan.notes().stream()
                                        .map(note -> note.replaceAll("^In the drain, |[.]$", ""))))
                .as("plan of %s", nodes)
                .isEqualTo(sentences);
        String tried = Tabs.tried(plan);
        sentences.forEach(sentence -> assertThat(tried).contains(sentence));
        if (check.verdict() == Result.HOLD) {
            assertThat(
                            plan.verdict() == Verdict.YES
                                    ? List.<String>of()
                                    : Stream.concat(
                                                    Stream.of(plan.summary()),
                                                    plan.moreReasons().stream())
                                            .toList())
                    .as("a pod that waits makes no allowed drain a no")
                    .noneMatch(it -> it.matches(".*(stays down|ha(s|ve) no node).*"));
            if (plan.verdict() == Verdict.YES && !check.stranded().orElseThrow().isEmpty()) {
                assertThat(plan.summary())
                        .startsWith("Yes: the drain is allowed, but")
                        .doesNotContain("every member has a node");
            }
        }

        WaveOptions options = new WaveOptions(nodes, WaveOptions.UNLIMITED, false);
        for (Waves waves :
                List.of(
                        questions.waves(options),
                        DrainPlan.of(questions.situation(), questions.databases(), options, true)
                                .waves())) {
            for (Waves.Wave wave : waves.found()) {
                DrainCheck same = questions.drain(wave.nodes(), false);
                // Otherwise the drain takes steps first, which change the cluster.
                if (same.verdict() == Result.HOLD
                        && waves.notes().stream().noneMatch(it -> it.contains("is drained once"))) {
                    assertThat(aboutPods(wave.warnings().stream()))
                            .as("wave %s", wave.nodes())
                            .isEqualTo(aboutPods(same.warnings().stream()));
                    assertThat(wave.waiting()).containsAll(same.stranded().orElseThrow());
                }
            }
        }
        return sentences;
    }

    private static List<String> aboutPods(Stream<String> sentences) {
        return sentences
                .filter(it ->
                        it.matches(
                                ".*(no other node takes .* now|preempts|would stay down|would be down until an autoscaler|may get no other node).*"))
                .sorted()
                .toList();
    }

    private static Status plan(Questions questions, List<String> drain) {
        Spec spec =
                new Spec(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        drain,
                        List.of());
        return ((PlacementReview.Conclusion.Answered) questions.plan(Manifests.of(List.of()), spec))
                .status();
    }

    @Test
    void hintsAndMovesExpectWhatTheGuardAnswers() {
        Set<List<Boolean>> seen = new HashSet<>();
        forAllClusters(cluster -> {
            ClusterView view = cluster.view();
            Guard guard =
                    new Guard(
                            new ViewAsApiServer(view, PresetResources.NONE),
                            same -> same,
                            InstantSource.fixed(NOW),
                            Runnable::run);
            for (PodState pod : cluster.members()) {
                if (GuardedRoles.enforcing(view, pod).isEmpty()) {
                    continue;
                }
                boolean refused =
                        Guard.await(guard.evict(view, "ns", pod.name(), "", true))
                                instanceof dev.holdfast.guard.Verdict.Refused;
                Optional<NodeRemoval> removal = NodeRemoval.of(view, pod, NOW);
                boolean keepsNode =
                        removal.isPresent() && !Hints.listed(view).haveRoomFor(removal.get());
                assertThat(Hints.keepNodeOf(view, pod, NOW))
                        .as("hint of %s", pod.name())
                        .isEqualTo(refused || keepsNode);

                Optional<StayReason.Cause> stay =
                        new Moves(view, view.policiesOf(pod).getFirst(), (_, _) -> true, NOW)
                                .obstacle(pod, cluster.nodes())
                                .map(StayReason::cause);
                if (stay.isEmpty() || stay.get() == StayReason.Cause.EVICTION_REFUSED) {
                    // A move also heeds the roles that only warn, as drain-check does.
                    boolean warned = !Eviction.of(view, pod, PodAction.MOVE, NOW).allowed();
                    assertThat(stay.isPresent())
                            .as("move of %s", pod.name())
                            .isEqualTo(refused || warned);
                }
                if (new Moves(view, view.policiesOf(pod).getFirst(), new NodeFit(view)::takes, NOW)
                                .of(pod)
                        instanceof dev.holdfast.move.Move move) {
                    Simulation eviction = new Simulation(view, Simulation.Surroundings.NONE, NOW);
                    eviction.evict(List.of(pod));
                    assertThat(eviction.place(pod).host().map(NodeState::name))
                            .as("node of %s", pod.name())
                            .get()
                            .isIn(move.to());
                }
                // An autoscaler checks spread constraints itself.
                if (removal.isPresent() && !keepsNode && pod.needs().spread().isEmpty()) {
                    ClusterView left =
                            view.apply(new Change.PodPut(Successor.of(view, pod)))
                                    .apply(new Change.NodeGone(pod.node().orElseThrow()));
                    Simulation scaleDown = new Simulation(left, Simulation.Surroundings.NONE, NOW);
                    assertThat(scaleDown.place(pod))
                            .as("room for %s", pod.name())
                            .isNotInstanceOf(PodOutcome.Pending.class);
                }
                seen.add(List.of(refused, keepsNode));
            }
        });
        assertThat(seen)
                .contains(List.of(false, false), List.of(false, true), List.of(true, false));
    }
}
