package dev.holdfast.guard;

import static dev.holdfast.guard.GuardModelTest.ALL_RUN;
import static dev.holdfast.guard.SharedState.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Three members run on a1, b1 and c1, and Kubernetes calls all nodes Ready. */
class SilentNodesTest {
    private final SharedState state = new SharedState(ALL_RUN);
    private final AtomicReference<Instant> time = new AtomicReference<>(NOW);
    private final Guard guard =
            new Guard(state, UnaryOperator.identity(), time::get, Runnable::run);

    private CompletableFuture<Verdict> evict(String pod) throws IOException {
        return guard.evict(ALL_RUN, "ns", pod, "", true);
    }

    @Test
    void anEvictionWaitsForOneRenewalAndIsRefusedWithoutIt() throws IOException {
        state.leases.put("b1", NOW.minusSeconds(21));

        CompletableFuture<Verdict> verdict = evict("db-0");
        assertThat(verdict).isNotDone();
        time.set(NOW.plusSeconds(12));

        assertThat(Guard.await(verdict))
                .asString()
                .startsWith("Refused")
                .contains("HF4003: the data needs node b1, which may be down");
    }

    @Test
    void aKubeletWhoseClockIsBehindProvesItselfByARenewal() throws IOException {
        state.leases.put("b1", NOW.minusSeconds(300));
        CompletableFuture<Verdict> verdict = evict("db-0");
        assertThat(verdict).isNotDone();

        state.leases.put("b1", NOW.minusSeconds(290));

        assertThat(Guard.await(verdict)).isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void aKubeletWhoseClockIsAheadIsNotBelievedForLong() throws IOException {
        state.leases.put("b1", NOW.plusSeconds(300));
        assertThat(evict("db-0").getNow(null)).isInstanceOf(Verdict.Allowed.class);

        time.set(NOW.plusSeconds(21));

        assertThat(evict("db-0").getNow(null)).isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void aRestartIsRefusedAtOnceBecauseItsCallerDoesNotWaitForARenewal() throws IOException {
        state.leases.put("b1", NOW.minusSeconds(21));

        assertThat(guard.restart(ALL_RUN, "ns", "db-0", false).getNow(null))
                .isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void theMemberOnTheSilentNodeMayGoButNotAsOneThatIsDownAlready() throws IOException {
        state.leases.put("b1", NOW.minusSeconds(21));
        assertThat(evict("db-1").getNow(null)).isInstanceOf(Verdict.Allowed.class);

        state.remake("db-0", "db-0");

        assertThat(evict("db-1").getNow(null)).isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void ignoresALeaseThatNoKubeletUses() throws IOException {
        state.leases.put("b1", NOW.minus(Duration.ofHours(1)));

        assertThat(evict("db-0").getNow(null)).isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void aFreshLeaseIsNotReadAgain() throws IOException {
        state.leases.put("b1", NOW.minusSeconds(5));

        assertThat(evict("db-0").getNow(null)).isInstanceOf(Verdict.Allowed.class);
        assertThat(evict("db-2").getNow(null)).isInstanceOf(Verdict.Allowed.class);

        assertThat(state.calls).containsOnlyOnce("lease b1");
    }
}
