package dev.holdfast.controller.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.Scene;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.PolicyStatus.Condition;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PendingPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the status says, and when it is written. */
final class PolicyStatusesTest extends StatusScene {
    @Test
    void statusIsWrittenOnceItDiffersAndNotMoreOftenThanTheGap() {
        lead(withMembers("n-a", "n-b", "n-c"));
        assertThat(store.written)
                .singleElement()
                .satisfies(status -> {
                    assertThat(status.state()).contains(Result.HOLD);
                    assertThat(status.safe()).contains("yes");
                    assertThat(status.why()).contains("survives the loss of any 1 zone");
                    assertThat(status.members()).contains("3/3");
                });
        assertThat(store.condition("MembersPrepared").status()).isEqualTo(Condition.Status.True);

        seconds.set(1);
        lead(withMembers("n-a", "n-b"));
        assertThat(store.written).hasSize(1);

        seconds.set(3);
        lead(last);
        assertThat(store.written).hasSize(2);
        assertThat(store.written.getLast().safe()).contains("NO");
        assertThat(store.written.getLast().members()).contains("2/3");
        assertThat(store.condition("Safe").lastTransitionTime()).isEqualTo("2026-01-02T03:04:08Z");
        assertThat(store.condition("Accepted").lastTransitionTime())
                .isEqualTo("2026-01-02T03:04:05Z");
        assertThat(statuses.count(Result.FAIL)).isEqualTo(1);

        seconds.set(6);
        lead(last);
        assertThat(store.written).hasSize(2);
    }

    @Test
    void aStatusThatNobodyChangesIsRenewedSoThatItsAgeTellsWhetherSomebodyLooks() {
        lead(withMembers("n-a", "n-b", "n-c"));
        for (int minute = 1; minute <= 10; minute++) {
            seconds.set(minute * 60L);
            statuses.lead(last);
        }

        assertThat(store.written)
                .extracting(status -> status.checkedAt().orElseThrow())
                .containsExactly(
                        "2026-01-02T03:04:05Z", "2026-01-02T03:09:05Z", "2026-01-02T03:14:05Z");
    }

    @Test
    void newLeaderReadsWhatStandsAndWritesNothingThatIsThere() {
        ClusterView view = withMembers("n-a", "n-b", "n-c");
        lead(view);
        statuses.standBy(view);
        assertThat(statuses.count(Result.HOLD)).isZero();

        seconds.set(10);
        statuses.lead(view);
        assertThat(store.written).hasSize(1);
        assertThat(store.reads).isEqualTo(2);
        assertThat(statuses.count(Result.HOLD)).isEqualTo(1);
    }

    @Test
    void policyThatWasMadeAnewGetsItsStatusAgain() {
        lead(withMembers("n-a", "n-b", "n-c"));
        store.tree = Optional.empty();

        seconds.set(10);
        lead(withMembers("n-a", "n-b", "n-c"));
        assertThat(store.written).hasSize(2);
    }

    @Test
    void policyThatCannotBeReadSaysWhyAndTheVersionBeforeStillApplies() {
        refused.put(ID, List.of(new Problem("spec.later", "unknown field")));
        Change pending = new Change.PolicyPending(new PendingPolicy("db", "db", Optional.empty()));
        lead(ClusterView.EMPTY.apply(pending));
        assertThat(store.written.getLast().safe()).contains("unknown");
        assertThat(store.written.getLast().why()).contains("spec.later: unknown field");

        seconds.set(10);
        lead(withMembers("n-a", "n-b", "n-c").apply(pending));
        assertThat(store.written.getLast().safe()).contains("unknown");
        assertThat(store.condition("Accepted"))
                .satisfies(condition -> {
                    assertThat(condition.status()).isEqualTo(Condition.Status.False);
                    assertThat(condition.message()).endsWith("spec.later: unknown field");
                });
    }

    @Test
    void policyWhoseNamespaceIsBeingListedIsNoNewsUntilThatTakesLong() {
        var policy = Objects.requireNonNull(withMembers().policy("db", "db")).policy();
        ClusterView view =
                ClusterView.EMPTY.apply(
                        new Change.PolicyPending(
                                new PendingPolicy("db", "db", Optional.of(policy))));
        lead(view);
        assertThat(store.written).isEmpty();

        seconds.set(10);
        lead(view);
        assertThat(store.condition("Accepted").reason()).isEqualTo("NotListed");
        assertThat(store.condition("Ready").status()).isEqualTo(Condition.Status.False);
    }

    @Test
    void goalThatMakesNoSenseIsNotSafe() {
        ClusterView view =
                withMembers("n-a", "n-b", "n-c")
                        .apply(
                                Scene.policyOf(
                                        "Warn",
                                        "replication: {factor: 3}\n    survive: [{lose: {rack: 1}}]"));
        lead(view);
        assertThat(store.written.getLast().safe()).contains("unknown");
        assertThat(store.condition("Accepted").status()).isEqualTo(Condition.Status.False);
        assertThat(store.condition("Ready").reason()).isEqualTo("Invalid");
    }

    @Test
    void aMemberThatIsNotReadyIsAMemberButIsNotCountedAsReady() {
        lead(withUnready(withMembers("n-a", "n-b", "n-c"), "db-1"));

        PolicyStatus status = store.written.getLast();
        assertThat(status.members()).contains("3/3");
        assertThat(status.ready()).contains("2/3");
        assertThat(status.roles().getFirst().ready()).contains(2);
    }

    @Test
    void aMemberWithoutAPodIsNotCountedAsReady() {
        lead(withMembers("n-a"));

        assertThat(store.written.getLast().ready()).contains("1/3");
    }

    @Test
    void anOldDefinitionThatPrunesAFieldCostsOneWriteForEachLeader() {
        store.pruned = Set.of("ready");
        ClusterView view = withMembers("n-a", "n-b", "n-c");
        for (int leader = 1; leader <= 2; leader++) {
            statuses.standBy(view);
            for (int look = 0; look < 10; look++) {
                seconds.addAndGet(PolicyStatuses.GAP.toSeconds());
                lead(view);
            }
            assertThat(store.written).hasSize(leader);
        }
    }

    @Test
    void aMemberThatHoldfastHoldsIsNamedFirstWithTheEndOfItsWait() {
        lead(
                withMembers("n-a", "n-b")
                        .apply(Scene.policy("Enforce", "Off"))
                        .apply(
                                new Change.PodPut(
                                        Scene.refused("db-2")
                                                .with(pod -> {
                                                    pod.claims = List.of();
                                                    pod.created =
                                                            Instant.parse("2026-01-02T03:04:00Z")
                                                                    .getEpochSecond();
                                                }))));

        assertThat(store.condition("MemberHeld").message())
                .contains("Holdfast holds db-2 for a better place, until 2026-01-02T03:14:00Z");
        assertThat(store.written.getLast().why().orElseThrow()).startsWith("Holdfast holds db-2");
    }

    @Test
    void aDatabaseWithClaimsAndWithoutPodsIsStopped() {
        lead(
                withMembers()
                        .apply(
                                new Change.ClaimPut(
                                        new ClaimState(
                                                "db",
                                                "data-db-0",
                                                Scene.refused("db-0").labels(),
                                                Optional.empty(),
                                                Optional.empty(),
                                                false))));

        assertThat(store.condition("Safe").message())
                .isEqualTo(
                        "it is stopped: no member has a pod, and its data is on the PVC data-db-0");
        assertThat(store.condition("Stopped").status()).isEqualTo(Condition.Status.True);
    }

    @Test
    void aPolicyWithoutPodsSaysThatAndNotThatDataIsDown() {
        lead(withMembers());

        assertThat(store.written.getLast().why()).contains("the selector matches no pod");
        assertThat(store.written.getLast().safe()).contains("NO");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterAJumpInTimeAnUnchangedStatusIsRenewedAtOnce(boolean newLeader) {
        lead(withMembers("n-a", "n-b", "n-c"));
        if (newLeader) {
            statuses.standBy(last);
        }

        jump = Duration.ofDays(400);
        seconds.set(10);
        statuses.lead(last);

        assertThat(store.written)
                .extracting(status -> status.checkedAt().orElseThrow())
                .containsExactly("2026-01-02T03:04:05Z", "2027-02-06T03:04:15Z");
    }
}
