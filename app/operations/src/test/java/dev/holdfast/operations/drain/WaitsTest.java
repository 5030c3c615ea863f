package dev.holdfast.operations.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.drain.DrainOptions.Flag;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a drain waits for, for how long, and what it says meanwhile. */
final class WaitsTest extends Drains {
    private void pod(String name, String node) {
        cluster.state
                .pod(name, node, Map.of())
                .change(
                        name,
                        pod -> {
                            pod.uid = name;
                            pod.owner = Optional.of(new PodState.Owner("ReplicaSet", name));
                        });
    }

    @Test
    void aPodThatKeepsComingBackIsLeftOnItsNode() throws CommandFailed {
        pod("operator", "a2");
        cluster.tolerant.add("operator");
        command = List.of();

        drain(List.of("a2"));

        assertThat(cluster.evictions).hasSize(3);
        assertThat(out.toString()).contains("in spite of the cordon, and stay on a2: ns/operator");
    }

    @Test
    void aMemberThatIsBehindIsNamedInTheReportsWordsOnceAMinute() {
        cluster.onSecond =
                () -> {
                    if (!cluster.reboots.isEmpty()) {
                        reportFirstMemberBehindBy(cluster.elapsed().toSeconds() + " kB");
                    }
                };

        assertThat(stopped(List.of("a1")))
                .containsPattern(
                        "not back after 10m: ns/db-0 has not replayed \\d+ kB of WAL, according to report db");

        assertThat(out.toString().lines())
                .filteredOn(line -> line.contains("Waiting for members: ns/db-0 has not replayed"))
                .hasSizeBetween(9, 11);
    }

    private void reportFirstMemberBehindBy(String lag) {
        cluster.state.report(
                "db",
                """
                {observedAt: '%s', groups: [{name: g, members: [db-0, db-1, db-2], read: 2, write: 2}],
                 members: [{pod: db-0, uid: '%s', current: false, because: has not replayed %s of WAL},
                  {pod: db-1, uid: '%s', current: true}, {pod: db-2, uid: '%s', current: true}]}
                """
                        .formatted(
                                cluster.now(),
                                cluster.state.pod("db-0").uid(),
                                lag,
                                cluster.state.pod("db-1").uid(),
                                cluster.state.pod("db-2").uid()));
    }

    @Test
    void aForbiddenEvictionLetsTheCommandsOfOtherNodesEnd() {
        cluster.guard = _ -> Optional.of("not yet");
        cluster.after(3, () -> cluster.forbidden.add("db-0"));

        assertThatThrownBy(() -> drain(List.of("a1", "a2")))
                .hasMessageContainingAll("ns/db-0 cannot be evicted", "No node is still cordoned");
        assertThat(cluster.reboots).containsExactly("a2");
    }

    @Test
    void theTaintOfAnOutageDelaysTheUncordonOnlyForAMoment() throws CommandFailed {
        List<String> meanwhile = new ArrayList<>();
        cluster.command =
                node -> {
                    cluster.after(
                            5,
                            () -> {
                                cluster.power(node, true);
                                cluster.state.taint(
                                        "node.kubernetes.io/not-ready", "NoSchedule", node);
                            });
                    cluster.after(6, () -> meanwhile.addAll(cluster.cordoned()));
                    return FakeCluster.ends(0);
                };

        drain(List.of("a2"));

        assertThat(meanwhile).containsExactly("a2");
        assertThat(cluster.elapsed()).isLessThan(Duration.ofSeconds(15));
    }

    @Test
    void aSilentCommandIsToldOf() {
        cluster.command = _ -> Optional.empty();

        stopped(List.of("a1"));

        assertThat(out.toString()).contains("Waiting up to 10m for the command for a1");
    }

    @Test
    void aNodeThatIsReplacedLateGetsNoPodsBack() throws CommandFailed {
        cluster.command =
                node -> {
                    cluster.after(299, () -> assertThat(cluster.cordoned()).containsExactly(node));
                    cluster.after(300, () -> cluster.delete(node));
                    return FakeCluster.ends(0);
                };

        drain(List.of("a2"), Flag.REPLACE);

        assertThat(out.toString()).contains("Gone: a2");
    }

    @Test
    void theOldStatusOfAMemberThatStayedAllowsNoNextWave() {
        cluster.state.change(
                "db-0", pod -> pod.owner = Optional.of(new PodState.Owner("DaemonSet", "db")));
        cluster.command =
                node -> {
                    cluster.power(node, true);
                    cluster.after(5, () -> cluster.state.change("db-0", pod -> pod.ready = false));
                    return FakeCluster.ends(0);
                };

        assertThat(stopped(List.of("a1", "b1"))).contains("ns/db-0 is not Ready on a1");
        assertThat(cluster.evictions).isEmpty();
    }

    @Test
    void aStateThatAgedWhileTheApiServerWasAwayAllowsNothing() {
        cluster.onWrite =
                entries -> {
                    if (cluster.commands.size() == 1 && entries.getLast().wave().isEmpty()) {
                        cluster.pause(Duration.ofMinutes(1));
                        cluster.power("c1", false);
                    }
                };

        assertThat(stopped(List.of("a1", "b1"))).contains("HF4001");
        assertThat(cluster.evictions).containsExactly("db-0");
    }

    @Test
    void aNodeThatIsHeldUpOnlyDuringTheDrainGetsTheWholeTimeout() throws CommandFailed {
        max = 1;
        cluster = new FakeCluster(pinned(ONE_EACH).nodes("a0"));
        cluster.after(2, () -> cluster.state.change("db-2", pod -> pod.ready = false));
        cluster.after(300, () -> cluster.state.change("db-2", pod -> pod.ready = true));

        drain(List.of("a0", "b1"));

        assertThat(cluster.reboots).containsExactly("a0", "b1");
    }

    @Test
    void aDatabaseThatWasDeletedIsNotWaitedFor() throws CommandFailed {
        cluster.after(
                2,
                () -> {
                    List.of("db-0", "db-1", "db-2")
                            .forEach(pod -> cluster.state.put(new Change.PodGone("ns", pod)));
                    cluster.state.put(new Change.PolicyGone("ns", "p"));
                });

        drain(List.of("a1"));

        assertThat(cluster.elapsed()).isLessThan(Duration.ofMinutes(1));
    }
}
