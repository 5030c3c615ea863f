package dev.holdfast.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.Scene;
import dev.holdfast.policy.Role;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * A database that stops gets an Event of its own, and so does a move that holds a member for long.
 */
final class LastingEventsTest extends StatusScene {
    private final ClusterView atRisk = withMembers("n-a", "n-a", "n-b");
    private final ClusterView stopped = withUnready(withUnready(atRisk, "db-0"), "db-1");

    /** Leads at that time, and until what is so then is told. */
    private void at(int second, ClusterView view) {
        seconds.set(second);
        lead(view);
        seconds.addAndGet(RiskEvents.SETTLED.toSeconds());
        statuses.lead(view);
    }

    private Optional<Availability> state() {
        return Availability.in(store.written.getLast());
    }

    @Test
    void aDatabaseThatWasAtRiskGetsAnEventWhenItStopsAndWhenItServesAgain() {
        at(0, atRisk);
        assertThat(state()).contains(Availability.Serving);
        assertThat(troubles).isEmpty();

        at(20, stopped);
        at(40, stopped);
        assertThat(state()).contains(Availability.Stopped);
        assertThat(troubles)
                .singleElement()
                .asString()
                .startsWith("DatabaseStopped: Some data cannot be read or written.")
                .contains("db-0");

        at(60, atRisk);
        assertThat(troubles).hasSize(2).last().asString().startsWith("DatabaseServing");
    }

    @Test
    void aNewLeaderDoesNotRepeatTheEvent() {
        at(0, atRisk);
        at(20, stopped);
        statuses.standBy(last);

        at(40, stopped);

        assertThat(troubles).hasSize(1);
    }

    @Test
    void aDatabaseThatHasNeverServedHasNotStopped() {
        at(0, withMembers());
        assertThat(state()).contains(Availability.NoMembers);

        at(
                20,
                withMembers()
                        .apply(
                                new Change.PodPut(
                                        Scene.member("db-0", Optional.empty())
                                                .with(pod -> pod.claims = List.of()))));

        assertThat(state()).contains(Availability.Starting);
        assertThat(troubles).isEmpty();
    }

    @Test
    void aMemberThatAMoveHoldsForTwoMinutesGetsAnEventWithTheCommand() {
        PodState member =
                Objects.requireNonNull(atRisk.pod("db", "db-1"))
                        .madeAnew()
                        .with(pod -> {
                            pod.owner = Optional.of(new PodState.Owner("StatefulSet", "db"));
                            pod.labels = new HashMap<>(pod.labels);
                            pod.labels.put(WellKnown.PARKED, "true");
                        });
        StatefulSetState ordered =
                new StatefulSetState(
                        "db",
                        "db",
                        3,
                        0,
                        member,
                        List.of(),
                        Role.Members.of("1"),
                        false,
                        Optional.empty(),
                        false,
                        0);
        ClusterView held =
                atRisk.apply(new Change.StatefulSetPut(ordered)).apply(new Change.PodPut(member));
        at(0, atRisk);

        at(20, held);
        assertThat(troubles).isEmpty();
        at(150, held);

        assertThat(troubles)
                .singleElement()
                .asString()
                .startsWith("MoveUnfinished")
                .contains("holdfast move db/db-1");
    }
}
