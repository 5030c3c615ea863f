package dev.holdfast.operations.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A node with several members of one database. */
final class InTurnTest extends Drains {
    private static final List<String> NODE = List.of("a1");

    private long fewestServing = 3;

    private static SmallCluster crowded(String... members) {
        return new SmallCluster()
                .nodes(SIX.toArray(String[]::new))
                .enforce("replication: {factor: 3}")
                .db(members);
    }

    private void run(SmallCluster state) {
        cluster = new FakeCluster(state);
        cluster.guard =
                _ -> {
                    fewestServing =
                            Math.min(
                                    fewestServing,
                                    cluster.view().pods("ns").stream()
                                                    .filter(PodState::ready)
                                                    .count()
                                            - 1);
                    return Optional.empty();
                };
    }

    @Test
    void membersThatMayNotGoTogetherLeaveOneAfterTheOther() throws CommandFailed {
        run(crowded("db-0@a1", "db-1@a1", "db-2@a1"));
        drain(NODE);
        assertThat(cluster.evictions).containsExactly("db-0", "db-1", "db-2");
        assertThat(fewestServing).isEqualTo(2);
        assertThat(cluster.reboots).isEqualTo(NODE);
        assertNothingIsLeft();
    }

    @Test
    void theMemberThatOnlyThisNodeTakesGoesLast() throws CommandFailed {
        run(crowded("db-0@a1", "db-1@a1", "db-2@b1").local("db-0", "a1"));
        drain(NODE);
        assertThat(cluster.evictions).containsExactly("db-1", "db-0");
        assertThat(fewestServing).isEqualTo(2);
    }

    @Test
    void noneLeavesIfThoseThatMustStayAreTooMany() {
        run(crowded("db-0@a1", "db-1@a1", "db-2@a1").local("db-0", "a1").local("db-1", "a1"));
        assertThat(stopped(NODE)).contains("1 node cannot be drained now");
        assertThat(cluster.evictions).isEmpty();
    }

    @Test
    void aDrainThatIsKilledAtAnyWriteGoesOnInTurn() throws CommandFailed {
        for (int writes = 0; writes < 6; writes++) {
            run(crowded("db-0@a1", "db-1@a1", "db-2@b1"));
            cluster.writes = writes;
            assertThatRuntimeException().isThrownBy(() -> drain(NODE));
            cluster.writes = Integer.MAX_VALUE;
            drain(NODE);
            assertThat(fewestServing).isEqualTo(2);
            assertThat(cluster.reboots).isEqualTo(NODE);
        }
    }

    @Test
    void aMemberThatOnlyTheLastReadShowsAsDownStopsTheEviction() {
        cluster.onConfirm =
                affected ->
                        affected.members().getFirst().stream()
                                .filter(pod -> pod.name().equals("db-2"))
                                .forEach(pod ->
                                        cluster.state.change(pod.name(), it -> it.ready = false));
        assertThat(stopped(NODE)).contains("Already down: db-2");
        assertThat(cluster.evictions).isEmpty();
    }

    private static SmallCluster twoRacksOnOneNode() {
        SmallCluster state =
                new SmallCluster()
                        .nodes("a1", "b1")
                        .enforce(
                                "replication: {by: Any, factor: 3, rack: {label: rack}}, survive: [{lose: {zone: 1}}]")
                        .db("db-0@a1", "db-1@a1", "db-2@a1", "db-3@a1", "db-4@b1", "db-5@b1");
        for (int i = 0; i < 6; i++) {
            Map<String, String> labels = Map.of("app", "db", "rack", "r" + i / 2);
            state.change("db-" + i, pod -> pod.labels = labels);
        }
        return state;
    }

    @Test
    void theMembersOfARackLeaveInOneTurn() throws CommandFailed {
        run(twoRacksOnOneNode());
        List<Instant> times = new CopyOnWriteArrayList<>();
        cluster.guard =
                _ -> {
                    times.add(cluster.now());
                    return Optional.empty();
                };

        drain(NODE);

        assertThat(cluster.evictions.subList(0, 2)).containsExactlyInAnyOrder("db-0", "db-1");
        assertThat(times).hasSize(4);
        assertThat(times.get(1)).isEqualTo(times.get(0)).isBefore(times.get(2));
        assertThat(cluster.reboots).isEqualTo(NODE);
    }
}
