package dev.holdfast.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.Scene;
import dev.holdfast.policy.MoveBackStatus;
import dev.holdfast.policy.MoveBackStatus.MoveStatus;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.view.ClusterView;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MoveNotesTest extends StatusScene {
    private static final MoveBackStatus ONE =
            new MoveBackStatus(
                    List.of(
                            new MoveStatus(
                                    "db-0",
                                    "uid",
                                    "n-b",
                                    "2026-01-02T03:04:05Z",
                                    1,
                                    Optional.empty())),
                    0);

    private final ClusterView plain = withMembers("n-b", "n-b", "n-c");

    private ClusterView leadWithANote() {
        ClusterView view = plain.apply(Scene.policy("Enforce\n  moveBack: {}", "Off"));
        lead(view);
        statuses.moves()
                .put(
                        "db/db",
                        new MoveNotes.Note(
                                true,
                                "Moving",
                                "db-0 moves",
                                ONE,
                                Optional.empty(),
                                Optional.empty()));
        assertThat(stored()).isEmpty();
        seconds.addAndGet(5);
        statuses.lead(view);
        return view;
    }

    private Optional<MoveBackStatus> stored() {
        return statuses.moves().stored("db/db").flatMap(PolicyStatus::moveBack);
    }

    @Test
    void aNoteIsWrittenAndANewLeaderKeepsIt() {
        ClusterView view = leadWithANote();
        statuses.standBy(view);
        assertThat(stored()).isEmpty();
        seconds.addAndGet(5);
        lead(withUnready(view, "db-0"));

        assertThat(stored()).contains(ONE);
        assertThat(store.condition(MoveNotes.CONDITION).message()).isEqualTo("db-0 moves");
    }

    @Test
    void theStatusOfAPolicyWithoutTheFieldSaysNothingOfMoves() {
        leadWithANote();
        seconds.addAndGet(5);
        lead(plain);

        assertThat(store.tree.orElseThrow().toString())
                .doesNotContain("moveBack", MoveNotes.CONDITION);
    }
}
