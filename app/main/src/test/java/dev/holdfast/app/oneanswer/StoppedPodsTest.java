package dev.holdfast.app.oneanswer;

import static dev.holdfast.testkit.Answers.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.dryrun.drain.DrainCheck;
import dev.holdfast.dryrun.situation.Situation;
import dev.holdfast.dryrun.waves.WaveOptions;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.format.PresetResources;
import dev.holdfast.reason.ReasonCode;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a drain says about the pods that it stops, on clusters with little room. */
final class StoppedPodsTest {
    private static final String ALONE =
            "{selector: {matchLabels: {app: %s}}, roles: [{name: db, replication: {factor: 1}}]}";

    private final SmallCluster cluster = new SmallCluster();

    private void node(String name, long cpus, NodeState.Taint... taints) {
        cluster.put(
                new Change.NodePut(
                        new NodeState(
                                name,
                                SmallCluster.labels(name),
                                true,
                                0,
                                true,
                                List.of(taints),
                                Map.of("cpu", cpus * 1_000),
                                List.of())));
    }

    private void pod(String name, String ownerKind, String node, long cpus, int priority) {
        cluster.pod(name + "-0", node, Map.of("app", name))
                .change(
                        name + "-0",
                        pod -> {
                            pod.owner = Optional.of(new PodState.Owner(ownerKind, name));
                            pod.needs =
                                    new PodNeeds(
                                                    Map.of("cpu", cpus * 1_000),
                                                    List.of(),
                                                    List.of(),
                                                    false)
                                            .with(
                                                    new PodNeeds.Priority(priority, true),
                                                    priority > 0);
                        });
    }

    /** Adds a database of one pod on a1, whose volume every node of the zone can attach. */
    private void database(String name, int priority) {
        pod(name, "StatefulSet", "a1", 3, priority);
        cluster.zonal(name + "-0", "a").policy(name, ALONE.formatted(name));
    }

    private Questions questions() {
        return new Questions(
                new Situation(
                        cluster.view(),
                        CrowdedCluster.PRESETS,
                        PresetResources.NONE,
                        NOW,
                        true,
                        List.of()));
    }

    private DrainCheck drain() throws Unanswerable {
        return questions().drain(List.of("a1"), false);
    }

    private void assertRefused(String start) throws Unanswerable {
        assertThat(drain().verdict()).isNotEqualTo(Result.HOLD);
        assertThat(drain().answer().reasons())
                .singleElement()
                .satisfies(reason -> {
                    assertThat(reason.code()).isEqualTo(ReasonCode.STAYS_PENDING);
                    assertThat(reason.message()).startsWith(start);
                });
        assertThat(
                        questions()
                                .waves(new WaveOptions(List.of("a1"), WaveOptions.UNLIMITED, false))
                                .found())
                .isEmpty();
    }

    @Test
    void aDatabaseThatPreemptsIsNotSaidToStayDown() throws Unanswerable {
        node("a1", 4);
        node("a2", 4);
        database("pg", 1_000);
        pod("web", "ReplicaSet", "a2", 3, 0);

        assertThat(drain().verdict()).isEqualTo(Result.HOLD);
        assertThat(drain().warnings())
                .contains("ns/pg-0 preempts pods of a lower priority, probably ns/web-0 on a2")
                .noneMatch(it -> it.contains("no other node"));
    }

    @Test
    void twoDatabasesDoNotCountOnTheSameRoom() throws Unanswerable {
        node("a1", 8);
        node("a2", 4);
        database("one", 0);
        database("two", 0);

        assertRefused("ns/two-0 would stay Pending");

        node("a3", 4);
        assertThat(drain().verdict()).isEqualTo(Result.HOLD);
    }

    @Test
    void theRoomThatAnotherEvictedPodTakesIsNotFreedByASmallVictim() throws Unanswerable {
        node("a1", 8);
        node("a2", 4);
        database("pg", 1_000);
        pod("web", "ReplicaSet", "a1", 3, 1_000);
        pod("small", "ReplicaSet", "a2", 1, 0);

        assertRefused("ns/pg-0 would stay Pending");
    }

    @Test
    void aDoubtIsNoPlaceForAPodThatCannotReturn() throws Unanswerable {
        node("a1", 8, new NodeState.Taint("dedicated", "other", "NoSchedule"));
        node("a2", 4);
        pod("web", "ReplicaSet", "a1", 3, 1_000);
        pod("agent", "DaemonSet", "a2", 3, 0);

        assertRefused("ns/web-0 would stay Pending even when a1 is back");
    }

    @Test
    void anOnlyInstanceStaysWhileItsOperatorIsDown() throws Unanswerable {
        node("a1", 4);
        node("a2", 4);
        database("pg", 0);
        cluster.change(
                "pg-0",
                pod -> {
                    pod.owner = Optional.of(new PodState.Owner("Cluster", "pg"));
                    pod.labels =
                            Map.of(
                                    "app",
                                    "pg",
                                    "cnpg.io/cluster",
                                    "pg",
                                    "cnpg.io/podRole",
                                    "instance");
                });
        cluster.pod("operator", "a2", CrowdedCluster.OPERATOR);
        assertThat(drain().verdict()).isEqualTo(Result.HOLD);

        cluster.change("operator", pod -> pod.ready = false);
        assertRefused("ns/pg-0 would stay down");
    }
}
