package dev.holdfast.autoscaling;

import static dev.holdfast.testkit.Answers.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.fit.Occupant;
import dev.holdfast.reason.Reason;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodNeeds;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When cluster-autoscaler must keep the node of a member. */
final class NodeRemovalTest {
    private static final String TAINT = "ToBeDeletedByClusterAutoscaler";
    private static final String ZONE_GOAL =
            "replication: {factor: 3}, survive: [{lose: {zone: 1}}]";

    private final SmallCluster cluster = new SmallCluster();

    private NodeRemoval removal(String pod) {
        return NodeRemoval.of(cluster.view(), cluster.pod(pod), NOW).orElseThrow();
    }

    @Test
    void theLastNodeOfAZoneIsKeptForTheGoal() {
        cluster.nodes("a1", "a2", "b1", "c1")
                .enforce(ZONE_GOAL)
                .db("db-0@a1", "db-1@b1", "db-2@c1");

        assertThat(removal("db-0").targets()).containsExactly("a2");
        assertThat(removal("db-2").targets()).isEmpty();
        assertThat(Reason.withFixes(List.of(removal("db-2").refusal())))
                .startsWith(
                        "HF4012: c1 is kept for ns/db-2: once the autoscaler has deleted the node, ns/p would not survive the loss of 1 zone")
                .contains("keep the node", "holdfast.dev/may-go-until");
    }

    @Test
    void anotherTaintedNodeDoesNotRemain() {
        cluster.nodes("a1", "a2", "b1", "c1")
                .enforce(ZONE_GOAL)
                .db("db-0@a1", "db-1@b1", "db-2@c1");

        cluster.taint(TAINT, "NoSchedule", "a2");

        assertThat(removal("db-0").targets()).isEmpty();
    }

    @Test
    void twoMembersDoNotCountOnOneFreeNode() {
        cluster.nodes("a1", "a2", "a3", "a4")
                .enforce("replication: {factor: 3}")
                .db("db-0@a1", "db-1@a2", "db-2@a3");

        cluster.taint(TAINT, "NoSchedule", "a1", "a2");

        assertThat(removal("db-0").targets()).containsExactly("a4");
        assertThat(removal("db-1").targets()).isEmpty();
    }

    @Test
    void theOldPodsOfAStoppedRolloutCount() {
        cluster.nodes("a1", "a2", "b1", "c1", "c2")
                .enforce(ZONE_GOAL)
                .deployed(1, "db-old-x@a1", "db-old-y@b1")
                .deployed(2, "db-new-z@c1");

        assertThat(removal("db-new-z").targets()).containsExactly("c2");
    }

    @Test
    void laterAttemptsCheckOtherNodesOfALargeZone() {
        cluster.nodes("a1", "b1", "c1")
                .nodes(IntStream.rangeClosed(2, 100).mapToObj(i -> "c" + i).toArray(String[]::new))
                .enforce(ZONE_GOAL)
                .db("db-0@a1", "db-1@b1", "db-2@c1");

        // cluster-autoscaler tries every ten seconds, for two minutes.
        assertThat(
                        IntStream.range(0, 12)
                                .mapToObj(attempt -> NOW.plusSeconds(10L * attempt))
                                .map(now ->
                                        NodeRemoval.of(cluster.view(), cluster.pod("db-2"), now)
                                                .orElseThrow())
                                .flatMap(removal -> removal.targets().stream())
                                .distinct())
                .hasSizeGreaterThan(2 * removal("db-2").targets().size());
    }

    @Test
    void aGoalThatFailsAlreadyKeepsNoNode() {
        cluster.nodes("a1", "a2", "a3").enforce(ZONE_GOAL).db("db-0@a1", "db-1@a2", "db-2@a3");

        assertThat(removal("db-0").targets()).containsExactly("a2", "a3");
    }

    @Test
    void aGoalCountsAlthoughAnotherMemberIsRestarting() {
        cluster.nodes("a1", "b1", "c1").enforce(ZONE_GOAL).db("db-0@a1", "db-1@b1", "db-2@c1");

        cluster.change("db-0", pod -> pod.ready = false);

        assertThat(removal("db-2").targets()).isEmpty();
        assertThat(NodeRemoval.of(cluster.view(), cluster.pod("db-0"), NOW)).isEmpty();
    }

    @Test
    void aMemberThatWouldWaitForAListedZoneKeepsItsNode() {
        cluster.nodes("a1", "a2", "b1", "c1")
                .policy(
                        "p",
                        """
                        {enforcement: Enforce, selector: {matchLabels: {app: db}}, roles: [{%s}],
                         domains: [{name: zone, key: topology.kubernetes.io/zone, values: [a, b, c]}]}\
                        """
                                .formatted(ZONE_GOAL))
                .db("db-0@a1", "db-1@b1", "db-2@c1");

        assertThat(removal("db-2").targets()).isEmpty();
        assertThat(removal("db-2").refusal().message())
                .endsWith("no node would be left that the pod can use and its policy allows");
    }

    @Test
    void aTargetMustHaveFreeCapacity() {
        cluster.nodes("a1", "b1", "c1").enforce(ZONE_GOAL).db("db-0@a1", "db-1@b1", "db-2@c1");
        cluster.put(
                new Change.NodePut(
                        new NodeState(
                                "c2",
                                SmallCluster.labels("c2"),
                                true,
                                0,
                                true,
                                List.of(),
                                Map.of("cpu", 1000L),
                                List.of())));
        cluster.change(
                "db-2",
                pod -> pod.needs = new PodNeeds(Map.of("cpu", 600L), List.of(), List.of(), false));
        PodState other =
                cluster.pod("db-2")
                        .with(pod -> {
                            pod.name = "web";
                            pod.labels = Map.of();
                        });

        assertThat(removal("db-2").fits("c2", List.of())).isTrue();
        assertThat(
                        removal("db-2")
                                .fits(
                                        "c2",
                                        List.of(
                                                new Occupant(
                                                        other,
                                                        false,
                                                        0,
                                                        0,
                                                        Occupant.Attempt.NONE))))
                .isFalse();
        assertThat(removal("db-2").refusal().message()).endsWith("are full (c2)");
    }

    @Test
    void aPolicyThatWarnsKeepsNoNode() {
        cluster.nodes("a1", "b1", "c1")
                .policy(
                        "p",
                        "{selector: {matchLabels: {app: db}}, roles: [{%s}]}".formatted(ZONE_GOAL))
                .db("db-0@a1", "db-1@b1", "db-2@c1");

        assertThat(NodeRemoval.of(cluster.view(), cluster.pod("db-2"), NOW)).isEmpty();
    }
}
