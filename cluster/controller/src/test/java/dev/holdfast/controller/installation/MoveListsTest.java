package dev.holdfast.controller.installation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.installation.InstallationFacts.MoveEntry;
import dev.holdfast.controller.installation.InstallationFacts.Moves;
import dev.holdfast.controller.status.MoveNotes;
import dev.holdfast.move.Move;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.GeneratedState;
import dev.holdfast.policy.MoveBackStatus;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.VolumeState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MoveListsTest {
    private static final String POLICY =
            "{enforcement: %s, selector: {}, roles: [{replication: {factor: 3}, survive: [{lose: {zone: 1}}]}]}";

    private final SmallCluster cluster =
            new SmallCluster()
                    .nodes("a1", "a2", "b1", "b2", "c1")
                    .db("db-0@a1", "db-1@b1", "db-2@c1")
                    .replicated("db-0", Amount.Word.One, "a2")
                    .replicated("db-1", Amount.Word.One, "b1")
                    .replicated("db-2", Amount.Word.One, "c1")
                    .policy("p", POLICY.formatted("Warn"));
    private final MoveNotes notes = new MoveNotes();

    private Optional<Moves> lists(Result state) {
        Optional<String> none = Optional.empty();
        PolicyStatus status =
                new PolicyStatus(
                        1,
                        none,
                        Optional.of(state),
                        none,
                        Optional.of("it loses a zone"),
                        none,
                        none,
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.empty());
        return new MoveLists(cluster.view(), Map.of("ns/p", status), notes).all();
    }

    private List<MoveEntry> manual(Result state) {
        return lists(state).orElseThrow().manual().first();
    }

    @Test
    void aRemoteMemberNeedsAPersonUnlessItsDatabaseHasAMovePlanned() {
        assertThat(manual(Result.HOLD))
                .containsExactly(
                        new MoveEntry(
                                "ns/db-0",
                                "it is remote. Its policy only warns",
                                List.of("holdfast move --to-copies ns/db-0"),
                                true));

        notes.put(
                "ns/p",
                new MoveNotes.Note(
                        true,
                        "Announced",
                        "db-0 moves",
                        MoveBackStatus.NONE,
                        Optional.of(Move.Aim.COPIES),
                        Optional.empty()));

        assertThat(manual(Result.HOLD)).isEmpty();
        assertThat(lists(Result.HOLD).orElseThrow().planned().first())
                .extracting(MoveEntry::text)
                .containsExactly("db-0 moves");
        assertThat(manual(Result.FAIL))
                .extracting(MoveEntry::commands)
                .containsExactly(List.of("holdfast advise -n ns"));
    }

    @Test
    void aPrimaryGetsTheCommandOfItsStorageSystem() {
        cluster.change("db-0", pod -> pod.labels = Map.of("app", "db", "role", "primary"));
        VolumeState old = requireNonNull(cluster.view().volume("pv-data-db-0"));
        cluster.put(
                new Change.VolumePut(
                        new VolumeState(
                                old.name(),
                                old.affinity(),
                                old.copies(),
                                "linstor.csi.linbit.com",
                                Map.of(VolumeState.HANDLE, "pvc-1/0"),
                                "",
                                old.access(),
                                "",
                                old.retention(),
                                0)));

        assertThat(manual(Result.HOLD))
                .containsExactly(
                        new MoveEntry(
                                "ns/db-0",
                                "it is remote, and is the primary. Let its volume follow it",
                                List.of(
                                        "linstor resource-definition set-property pvc-1 DrbdOptions/auto-diskful 5"),
                                false));
    }

    @Test
    void aPrimaryIsListedBesideAPlannedMoveAndWithoutAPolicy() {
        cluster.change("db-0", pod -> pod.labels = Map.of("app", "db", "role", "primary"));
        notes.put(
                "ns/p",
                new MoveNotes.Note(
                        true,
                        "Announced",
                        "db-1 moves",
                        MoveBackStatus.NONE,
                        Optional.of(Move.Aim.COPIES),
                        Optional.empty()));
        assertThat(manual(Result.HOLD))
                .extracting(MoveEntry::commands)
                .containsExactly(List.of("holdfast locality -n ns"));

        cluster.put(new Change.PolicyGone("ns", "p"));
        cluster.put(new Change.LocalityPut("ns", Optional.of(DataLocality.Mode.Preferred)));
        assertThat(manual(Result.HOLD))
                .extracting(MoveEntry::commands)
                .containsExactly(List.of("holdfast locality -n ns"));
    }

    @Test
    void aMemberWhoseZoneHasNoCopyIsNotToBeRestarted() {
        cluster.replicated("db-0", Amount.Word.One, "b2", "c1");

        assertThat(manual(Result.HOLD))
                .singleElement()
                .satisfies(entry ->
                        assertThat(entry.text()).contains("may run on no node with a copy"));
    }

    @Test
    void aDatabaseThatOnlyGuessesIsToldThePermission() {
        cluster.put(
                new Change.PolicyPut(
                        cluster.members("p")
                                .policy()
                                .withGeneratedState(
                                        new GeneratedState(
                                                "Kafka",
                                                "",
                                                List.of(),
                                                Optional.of("a guess"),
                                                List.of(),
                                                List.of("configmaps")))));

        assertThat(manual(Result.FAIL))
                .singleElement()
                .satisfies(entry -> assertThat(entry.text()).endsWith("readConfigMaps: true"));
        assertThat(lists(Result.HOLD)).as("its locality is not switched on").isEmpty();
    }
}
