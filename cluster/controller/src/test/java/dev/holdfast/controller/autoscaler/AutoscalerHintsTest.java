package dev.holdfast.controller.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.LeaderTask.Changed;
import dev.holdfast.controller.Scene;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.AutoscalerHint;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.pod.PodTrait;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Who is marked for autoscalers, and how often that is written. */
final class AutoscalerHintsTest implements AutoscalerHints.Pods {
    private static final Instant START = Instant.parse("2026-01-31T12:00:00Z");
    private static final String THREE = "replication: {factor: 3}\n    volume: {copies: 0}";

    private final Set<String> marked = new TreeSet<>();
    private final Set<String> drifted = new HashSet<>();
    private long nanos;
    private int writes;
    private int calls;
    private boolean forbidden;
    private ClusterView view = Scene.empty("Enforce", "Off");
    private ClusterView seen = ClusterView.EMPTY;
    private AutoscalerHints marks = leader(true);

    AutoscalerHintsTest() {
        apply(Scene.policyOf("Enforce", THREE));
        List<String> nodes = List.of("n-a", "n-b", "n-c");
        for (int i = 0; i < 3; i++) {
            add("db-" + i, nodes.get(i));
        }
        List.of("a", "b", "c").forEach(zone -> apply(Scene.node("spare-" + zone, zone)));
    }

    private AutoscalerHints leader(boolean enabled) {
        return new AutoscalerHints(
                this,
                _ -> List.of(),
                drifted::contains,
                enabled,
                () -> true,
                () -> nanos,
                this::now);
    }

    private Instant now() {
        return START.plusNanos(nanos);
    }

    @Override
    public List<PodState> marked(Optional<String> namespace) {
        return marked.stream().map(name -> Scene.member(name, Optional.empty())).toList();
    }

    @Override
    public boolean mark(PodState pod, Set<AutoscalerHint> hints) throws IOException {
        boolean wanted = !hints.isEmpty();
        calls++;
        nanos += Duration.ofMillis(5).toNanos();
        if (forbidden) {
            throw new IOException("forbidden");
        }
        if (!(wanted ? marked.add(pod.name()) : marked.remove(pod.name()))) {
            return false;
        }
        writes++;
        if (view.pod("db", pod.name()) != null) {
            change(
                    pod.name(),
                    fields -> {
                        fields.labels = new HashMap<>(fields.labels);
                        fields.labels.compute(WellKnown.MARKS, (_, _) -> wanted ? "both" : null);
                    });
        }
        return true;
    }

    private void add(String name, String node) {
        view = Scene.withMember(view, name, Optional.of(node));
        change(name, pod -> pod.readySince = START.getEpochSecond() - 3600);
    }

    private void apply(Change change) {
        view = view.apply(change);
    }

    private void change(String name, Consumer<PodState.Fields> change) {
        apply(new Change.PodPut(Objects.requireNonNull(view.pod("db", name)).with(change)));
    }

    private void ready(String name, boolean ready) {
        change(
                name,
                pod -> {
                    pod.ready = ready;
                    pod.readySince = now().getEpochSecond();
                });
    }

    @SuppressWarnings("ReferenceEquality")
    private void run(int seconds) {
        long end = nanos + Duration.ofSeconds(seconds).toNanos();
        while (nanos < end) {
            if (view != seen) {
                marks.changed(new Changed(seen, view, Set.of("db"), Set.of("db"), Set.of()));
                seen = view;
            }
            marks.lead(view);
            nanos += Duration.ofMillis(250).toNanos();
        }
    }

    private void withOneDown() {
        ready("db-0", false);
        run(3);
        assertThat(marked).containsExactly("db-1", "db-2");
    }

    @Test
    void membersAreMarkedWhileAnotherIsDown() {
        run(3);
        assertThat(writes).isZero();
        withOneDown();
        assertThat(marks.marked()).isEqualTo(2);
        ready("db-0", true);
        run(10);
        assertThat(marked).isEmpty();
        assertThat(marks.marked()).isZero();
        assertThat(marks.written()).isEqualTo(4);
    }

    @Test
    void aHintThatKeepsADriftedNodeIsReported() {
        NodeState node = Objects.requireNonNull(view.node("n-b"));
        Map<String, String> labels = new HashMap<>(node.labels());
        labels.put("karpenter.sh/nodepool", "default");
        apply(new Change.NodePut(NodeState.ready("n-b", labels)));
        withOneDown();
        assertThat(marks.keptNodes()).isEmpty();

        drifted.add("n-b");
        run(120);
        assertThat(marks.keptNodes()).isEqualTo(Map.of("db/db-1", "n-b"));

        ready("db-0", true);
        run(10);
        assertThat(marks.keptNodes()).isEmpty();
    }

    @Test
    void aMemberIsMarkedWhileItsNodeIsTheLastOfItsZone() {
        apply(Scene.policyOf("Enforce", THREE + "\n    survive: [{lose: {zone: 1}}]"));
        apply(new Change.NodeGone("spare-c"));
        run(3);
        assertThat(marked).containsExactly("db-2");

        apply(Scene.node("spare-c", "c"));
        run(20);
        assertThat(marked).isEmpty();
    }

    @Test
    void aMemberThatGoesDownLosesItsMarks() {
        withOneDown();
        ready("db-1", false);
        run(3);
        assertThat(marked).containsExactly("db-2");
    }

    @Test
    void anUnknownAnswerMarksToo() {
        apply(Scene.policyOf("Enforce", THREE + "\n    reports: Required"));
        run(3);
        assertThat(marked).hasSize(3);
    }

    @Test
    void marksGoWithoutAnEventWhenAMemberHasSettled() {
        apply(Scene.policyOf("Enforce", THREE + "\n    disruption: {settle: 1m}"));
        ready("db-0", true);
        run(55);
        assertThat(marked).containsExactly("db-1", "db-2");
        run(15);
        assertThat(marked).isEmpty();
    }

    @Test
    void aDrainThatHasBegunMeetsOnlyTheGuard() {
        withOneDown();
        NodeState node = Objects.requireNonNull(view.node("n-b"));
        var taint = new NodeState.Taint("karpenter.sh/disrupted", "", "NoSchedule");
        apply(
                new Change.NodePut(
                        new NodeState(
                                "n-b",
                                node.labels(),
                                true,
                                0,
                                true,
                                List.of(taint),
                                Map.of(),
                                List.of())));
        run(3);
        assertThat(marked).containsExactly("db-2");
    }

    @Test
    void anExemptedMemberIsNotMarkedUntilThatEnds() {
        withOneDown();
        change(
                "db-1",
                pod ->
                        pod.annotations =
                                Map.of(
                                        WellKnown.MAY_GO_UNTIL,
                                        START.plusSeconds(60).toString(),
                                        WellKnown.MAY_GO_BECAUSE,
                                        "repair"));
        run(10);
        assertThat(marked).containsExactly("db-2");
        run(60);
        assertThat(marked).containsExactly("db-1", "db-2");
    }

    @Test
    void aPolicyThatOnlyWarnsMarksNobody() {
        withOneDown();
        apply(Scene.policyOf("Warn", THREE));
        run(3);
        assertThat(marked).isEmpty();
        assertThat(marks.marked()).isZero();
    }

    @Test
    void aPodThatLeavesItsPolicyLosesItsMarks() {
        withOneDown();
        change("db-1", pod -> pod.labels = Map.of(WellKnown.MARKS, "both"));
        run(3);
        assertThat(marked).containsExactly("db-2");
    }

    @Test
    void marksGoWithThePolicyAlthoughItsPodsLeaveTheView() {
        withOneDown();
        view = ClusterView.EMPTY;
        forbidden = true;
        run(3);
        forbidden = false;
        run(15);
        assertThat(marked).isEmpty();
    }

    @Test
    void aNewLeaderKeepsWhatIsWantedAndRemovesTheRest() {
        withOneDown();
        marked.add("of-a-deleted-policy");
        marks = leader(true);
        run(3);
        assertThat(marked).containsExactly("db-1", "db-2");
        assertThat(writes).isEqualTo(3);
    }

    @Test
    void switchedOffItOnlyRemovesMarks() {
        withOneDown();
        marks = leader(false);
        run(10);
        assertThat(marked).isEmpty();
    }

    @Test
    void aMemberThatComesAndGoesCausesFewWrites() {
        for (int flap = 0; flap < 30; flap++) {
            withOneDown();
            ready("db-0", true);
            run(15);
        }
        assertThat(writes).isLessThanOrEqualTo(12);
        run((int) HintDamping.LONGEST.toSeconds());
        assertThat(marked).isEmpty();
    }

    @Test
    void aLargeDatabaseIsMarkedInSlicesAndFailuresEndAPass() {
        for (int i = 3; i < 200; i++) {
            add("db-" + i, "n-a");
        }
        ready("db-0", false);
        forbidden = true;
        run(5);
        assertThat(calls).isEqualTo(AutoscalerHints.BATCH_SIZE);
        assertThat(marks.failed()).isEqualTo(AutoscalerHints.BATCH_SIZE);
        forbidden = false;
        nanos += AutoscalerHints.RETRY_DELAY.toNanos();
        marks.lead(view);
        assertThat(marked).hasSizeBetween(1, 4 * AutoscalerHints.BATCH_SIZE);
        run(10);
        assertThat(marked).hasSize(199);
    }

    private Set<AutoscalerHint> hintsOfLastInItsZone(String name) throws IOException {
        apply(Scene.policyOf("Enforce", THREE + "\n    survive: [{lose: {zone: 1}}]"));
        apply(new Change.NodeGone("spare-c"));
        return HintNeed.of(
                        view,
                        Objects.requireNonNull(view.pod("db", name)),
                        _ -> List.of(),
                        node -> drifted.contains(node.name()),
                        now())
                .hints();
    }

    @Test
    void karpenterGetsItsHintOnlyOnAMemberWithoutConstraintsWhoseNodeHasNotDrifted()
            throws IOException {
        change("db-2", pod -> pod.claims = List.of());
        assertThat(hintsOfLastInItsZone("db-2")).containsOnly(AutoscalerHint.values());

        drifted.add("n-c");
        assertThat(hintsOfLastInItsZone("db-2")).containsOnly(AutoscalerHint.CLUSTER_AUTOSCALER);

        drifted.clear();
        change(
                "db-2",
                pod -> {
                    pod.set(PodTrait.SPREAD_OVER_NODES, true);
                    pod.set(PodTrait.SPREAD_OVER_DOMAINS, true);
                });
        assertThat(hintsOfLastInItsZone("db-2")).containsOnly(AutoscalerHint.CLUSTER_AUTOSCALER);
    }
}
