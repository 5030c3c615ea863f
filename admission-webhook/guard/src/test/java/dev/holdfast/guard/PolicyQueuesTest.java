package dev.holdfast.guard;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testkit.SmallCluster;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many calls at once. Turns run when the test says so. */
class PolicyQueuesTest {
    private final Deque<Runnable> turns = new ConcurrentLinkedDeque<>();

    /** Shards of three members under the policy p, and three members under the policy q. */
    private static SmallCluster shards(int shards, boolean running) {
        SmallCluster cluster =
                new SmallCluster()
                        .nodes("a1", "b1", "c1")
                        .enforce(
                                "replication: {by: Labels, labels: [shard], factor: 3}, survive: [{lose: {zone: 1}}]")
                        .policy(
                                "q",
                                "{enforcement: Enforce, selector: {matchLabels: {app: log}}, roles: [{replication: {factor: 3}}]}")
                        .pod("log-0", Optional.empty(), Map.of("app", "log"), List.of());
        for (int i = 0; i < 3 * shards; i++) {
            cluster.pod(
                    "db-" + i,
                    running ? Optional.of(node(i)) : Optional.empty(),
                    Map.of("app", "db", "shard", "s" + i / 3),
                    List.of());
        }
        return cluster;
    }

    private static String node(int member) {
        return "abc".charAt(member % 3) + "1";
    }

    private static List<CompletableFuture<Verdict>> bind(Guard guard, ClusterView view, int members)
            throws IOException {
        List<CompletableFuture<Verdict>> verdicts = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            verdicts.add(guard.bind(view, "ns", "db-" + i, "db-" + i, node(i)));
        }
        return verdicts;
    }

    /** Runs turns on this thread until these are done. */
    private void runUntil(List<CompletableFuture<Verdict>> verdicts) {
        long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (!verdicts.stream().allMatch(CompletableFuture::isDone)) {
            assertThat(System.nanoTime()).isLessThan(end);
            Optional.ofNullable(turns.poll())
                    .ifPresentOrElse(Runnable::run, () -> LockSupport.parkNanos(1_000_000));
        }
    }

    @Test
    void aBatchSharesOneReadAndOneWrite() throws IOException {
        ClusterView view = shards(50, false).view();
        SharedState state = new SharedState(view);
        List<CompletableFuture<Verdict>> verdicts = bind(state.guard(0, turns::add), view, 150);

        runUntil(verdicts);

        assertThat(verdicts).allMatch(verdict -> verdict.join() instanceof Verdict.Allowed);
        assertThat(state.calls).containsExactly("list", "write p");
    }

    @Test
    void ofAThousandEvictionsThatWaitedForFactsOneOfEachShardIsAllowed() throws IOException {
        ClusterView view = shards(334, true).view();
        SharedState state = new SharedState(view);
        var newest =
                new AtomicReference<>(
                        view.apply(
                                new Change.FactsPut(
                                        "ns", DatabaseFacts.NONE.withPending(Set.of("ns/p")))));
        Guard guard =
                new Guard(
                        state,
                        _ -> requireNonNull(newest.get()),
                        InstantSource.fixed(SharedState.NOW),
                        turns::add);
        List<CompletableFuture<Verdict>> verdicts = new ArrayList<>();
        for (int i = 0; i < 3 * 334; i++) {
            verdicts.add(guard.evict(view, "ns", "db-" + i, "", false));
        }
        requireNonNull(turns.poll()).run();
        assertThat(verdicts).noneMatch(CompletableFuture::isDone);
        assertThat(state.calls).doesNotContain("write p");

        newest.set(view);
        runUntil(verdicts);

        assertThat(verdicts)
                .filteredOn(verdict -> verdict.join() instanceof Verdict.Allowed)
                .hasSize(334);
    }

    @Test
    void readsASmallBatchByNameAmongManyPendingPods() throws IOException {
        ClusterView view = shards(50, false).view();
        SharedState state = new SharedState(view);

        runUntil(bind(state.guard(0, turns::add), view, 10));

        assertThat(state.calls).hasSize(11).doesNotContain("list");
    }

    @Test
    void aTurnThatTakesTooLongHasFurtherPlacementsOfItsPolicyRefusedAtOnce() throws IOException {
        ClusterView view = shards(1, false).view();
        var now = new AtomicReference<>(SharedState.NOW);
        var guard = new AtomicReference<Guard>();
        List<CompletableFuture<Verdict>> late = new ArrayList<>();
        SharedState slow =
                new SharedState(view) {
                    @Override
                    public boolean write(Ledger ledger) throws IOException {
                        now.set(SharedState.NOW.plus(PolicyQueues.LONGEST_WAIT).plusMillis(1));
                        late.add(guard.get().bind(view, "ns", "db-1", "db-1", "b1"));
                        return super.write(ledger);
                    }
                };
        guard.set(new Guard(slow, UnaryOperator.identity(), now::get, turns::add));

        runUntil(bind(guard.get(), view, 1));

        assertThat(late.getFirst()).isCompletedWithValue(new Verdict.Busy());
    }

    @ParameterizedTest
    @CsvSource({"31, false, 0", "32, false, 3", "32, true, 1"})
    void afterTheWriteOfALongLedgerPlacementsPauseForLongerThanEvictions(
            int members, boolean evicts, int pauses) throws IOException {
        ClusterView view = shards(11, false).view();
        var now = new AtomicReference<>(SharedState.NOW);
        SharedState slow =
                new SharedState(view) {
                    @Override
                    public boolean write(Ledger ledger) throws IOException {
                        now.set(SharedState.NOW.plusMillis(5));
                        return super.write(ledger);
                    }
                };
        AtomicInteger tasks = new AtomicInteger();
        Guard guard =
                new Guard(
                        slow,
                        UnaryOperator.identity(),
                        now::get,
                        task -> {
                            tasks.incrementAndGet();
                            turns.add(task);
                        });
        var _ = bind(guard, view, members);
        int workers = tasks.getAndSet(0);
        IntStream.range(0, workers).forEach(_ -> turns.removeFirst().run());

        runUntil(
                List.of(
                        evicts
                                ? guard.evict(view, "ns", "db-0", "", true)
                                : guard.bind(view, "ns", "db-32", "db-32", node(32))));

        assertThat(tasks).as("the pauses, and the next turn").hasValue(pauses + 1);
    }

    @Test
    void theEvictionsOfATurnShareOneListOfBudgets() throws IOException {
        ClusterView view = shards(2, true).view();
        SharedState state = new SharedState(view);
        Guard guard = state.guard(0, turns::add);
        List<CompletableFuture<Verdict>> verdicts =
                List.of(
                        guard.evict(view, "ns", "db-0", "", false),
                        guard.evict(view, "ns", "db-3", "", false));

        runUntil(verdicts);

        assertThat(verdicts).allMatch(verdict -> verdict.join() instanceof Verdict.Allowed);
        assertThat(state.calls).containsOnlyOnce("budgets");
    }

    @Test
    void aTurnSendsNoWriteThatItKnowsToFail() throws IOException {
        ClusterView view = shards(1, false).view();
        List<Boolean> writes = new ArrayList<>();
        SharedState raced =
                new SharedState(view) {
                    private boolean overtaken;

                    @Override
                    public Optional<CurrentPod> pod(String namespace, String name)
                            throws IOException {
                        if (!overtaken) {
                            overtaken = true;
                            super.write(
                                    Ledger.empty(
                                            "ns", view.policies("ns").getFirst().policy().name()));
                        }
                        return super.pod(namespace, name);
                    }

                    @Override
                    public boolean write(Ledger ledger) throws IOException {
                        writes.add(super.write(ledger));
                        return writes.getLast();
                    }
                };
        List<CompletableFuture<Verdict>> verdicts = bind(raced.guard(0, turns::add), view, 1);

        runUntil(verdicts);

        assertThat(verdicts.getFirst())
                .isCompletedWithValueMatching(Verdict.Allowed.class::isInstance);
        assertThat(writes).containsExactly(true);
    }

    @Test
    void theGuardIsCrowdedOnlyWhileManyPlacementsHaveWaitedForLong() throws IOException {
        ClusterView view = shards(PolicyQueues.CROWD, false).view();
        var now = new AtomicReference<>(SharedState.NOW);
        Guard guard =
                new Guard(new SharedState(view), UnaryOperator.identity(), now::get, turns::add);
        List<CompletableFuture<Verdict>> verdicts = bind(guard, view, PolicyQueues.CROWD);
        assertThat(guard.isCrowded()).isFalse();

        now.set(SharedState.NOW.plus(PolicyQueues.CROWD_WAIT).plusMillis(1));
        assertThat(guard.isCrowded()).isTrue();

        verdicts.getFirst().cancel(false);
        assertThat(guard.isCrowded()).isFalse();
    }

    @Test
    void noWorkIsDoneForACallerThatHasGone() throws IOException {
        ClusterView view = shards(1, false).view();
        SharedState state = new SharedState(view);
        List<CompletableFuture<Verdict>> verdicts = bind(state.guard(0, turns::add), view, 3);
        verdicts.get(0).cancel(false);
        verdicts.get(2).cancel(false);

        runUntil(verdicts);

        assertThat(state.calls).containsExactly("pod db-1", "write p");
        assertThat(state.stored("p").members()).containsOnlyKeys("db-1");
    }

    @Test
    void anotherPolicyAndAnEvictionHaveTheirTurnsBeforeABurstIsOver() throws IOException {
        ClusterView view =
                shards(300, false).pod("db-old", "a1", Map.of("app", "db", "shard", "old")).view();
        SharedState state = new SharedState(view);
        Guard guard = state.guard(0, turns::add);
        List<CompletableFuture<Verdict>> burst = bind(guard, view, 900);
        var _ = burst.get(300).thenRun(() -> state.calls.add("answer db-300"));

        runUntil(
                List.of(
                        guard.bind(view, "ns", "log-0", "log-0", "a1"),
                        guard.evict(view, "ns", "db-old", "", false)));
        runUntil(burst);

        assertThat(state.calls.indexOf("write q")).isLessThan(state.calls.indexOf("answer db-300"));
        assertThat(state.calls.indexOf("ledger p"))
                .isLessThan(state.calls.indexOf("answer db-300"));
        assertThat(burst).allMatch(verdict -> verdict.join() instanceof Verdict.Allowed);
    }

    @Test
    void whileTheTurnsAreFarBehindOnlyPlacementsAreRefusedAtOnce() throws IOException {
        ClusterView view =
                shards(1, false).pod("db-old", "a1", Map.of("app", "db", "shard", "old")).view();
        var now = new AtomicReference<>(SharedState.NOW);
        Guard guard =
                new Guard(new SharedState(view), UnaryOperator.identity(), now::get, turns::add);
        List<CompletableFuture<Verdict>> first = bind(guard, view, 1);

        now.set(SharedState.NOW.plus(PolicyQueues.LONGEST_WAIT).plusMillis(1));

        assertThat(guard.bind(view, "ns", "log-0", "log-0", "a1"))
                .isCompletedWithValue(new Verdict.Busy());
        CompletableFuture<Verdict> eviction = guard.evict(view, "ns", "db-old", "", false);
        assertThat(eviction).isNotDone();
        runUntil(List.of(first.getFirst(), eviction));
        CompletableFuture<Verdict> again = guard.bind(view, "ns", "log-0", "log-0", "a1");
        runUntil(List.of(again));
        assertThat(List.of(first.getFirst().join(), again.join()))
                .allMatch(Verdict.Allowed.class::isInstance);
    }

    @Test
    void aFullQueueRefusesAtOnceAndOnlyPlacementsOfItsPolicy() throws IOException {
        ClusterView view =
                shards(400, false).pod("db-old", "a1", Map.of("app", "db", "shard", "old")).view();
        Guard guard = new SharedState(view).guard(0, turns::add);

        List<CompletableFuture<Verdict>> verdicts =
                bind(guard, view, PolicyQueues.MOST_WAITING + 1);

        assertThat(verdicts.removeLast()).isCompletedWithValue(new Verdict.Busy());
        assertThat(verdicts).noneMatch(CompletableFuture::isDone);
        assertThat(guard.bind(view, "ns", "log-0", "log-0", "a1")).isNotDone();
        assertThat(guard.evict(view, "ns", "db-old", "", false)).isNotDone();
    }

    @Test
    void aQueueGoesOnAfterTheApiServerFailed() throws IOException {
        ClusterView view = shards(1, false).view();
        AtomicBoolean away = new AtomicBoolean(true);
        Guard guard =
                new SharedState(view) {
                    @Override
                    public boolean write(Ledger ledger) throws IOException {
                        if (away.get()) {
                            throw new IOException("connection refused");
                        }
                        return super.write(ledger);
                    }
                }.guard(0);

        assertThat(bind(guard, view, 3)).allMatch(CompletableFuture::isCompletedExceptionally);
        away.set(false);
        assertThat(bind(guard, view, 3))
                .allMatch(verdict -> verdict.join() instanceof Verdict.Allowed);
    }

    /** As if all that run had been let an hour ago. */
    private static SharedState withLedger(ClusterView view) {
        Map<String, Ledger.Entry> members = new HashMap<>();
        view.forEachPod(pod ->
                pod.node()
                        .ifPresent(node ->
                                members.put(
                                        pod.name(),
                                        new Ledger.Entry(
                                                pod.uid(),
                                                node,
                                                SharedState.NOW.getEpochSecond() - 3600,
                                                0))));
        SharedState state = new SharedState(view);
        state.store(new Ledger("ns", "p", "", members, Map.of()));
        return state;
    }

    @Test
    void anEvictionFromALargePolicyReadsItsOwnGroupOnly() throws IOException {
        ClusterView view = shards(100, true).view();
        SharedState state = withLedger(view);

        assertThat(state.evict(view, "db-0", 0)).isInstanceOf(Verdict.Allowed.class);
        assertThat(state.calls)
                .filteredOn(call -> call.startsWith("pod") || call.equals("list"))
                .containsOnly("pod db-0", "pod db-1", "pod db-2");
        state.remake("db-4", "db-4");
        assertThat(state.evict(view, "db-3", 0)).isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void beyondTheLimitNewMembersWaitAndOldOnesGoAndComeBack() throws IOException {
        ClusterView view =
                shards(LedgerDraft.MOST_MEMBERS / 3 + 1, true)
                        .pod(
                                "db-new",
                                Optional.empty(),
                                Map.of("app", "db", "shard", "new"),
                                List.of())
                        .view();
        SharedState state = withLedger(view);

        assertThat(state.evict(view, "db-0", 0)).isInstanceOf(Verdict.Allowed.class);
        state.remake("db-0", "db-0");
        assertThat(Guard.await(state.guard(0).bind(state.view(), "ns", "db-new", "", "a1")))
                .asString()
                .contains("HF3001: policy p has 5001 members");
        assertThat(Guard.await(state.guard(0).bind(state.view(), "ns", "db-0", "", "a1")))
                .isInstanceOf(Verdict.Allowed.class);
    }

    @Test
    void longNamesFillALedgerBeforeEtcdRefusesIt() {
        LedgerDraft ledger = new LedgerDraft(Ledger.empty("ns", "p"));
        int members = 0;
        while (!ledger.isFull()) {
            ledger.put(
                    "m".repeat(240) + members++,
                    new Ledger.Entry("u".repeat(36), "n".repeat(253), 1, 0));
        }

        assertThat(members).isBetween(2000, 2100);
        ledger.forgetMember("m".repeat(240) + 0);
        assertThat(ledger.isFull()).isFalse();
    }

    @Test
    void theChoiceOfAVolumeKeepsRoomForTheBindingOfItsMember() {
        LedgerDraft ledger = new LedgerDraft(Ledger.empty("ns", "p"));
        int members = 0;
        while (!ledger.isFull()) {
            String pod = "db-" + members++;
            ledger.put(
                    "data-" + pod,
                    new Ledger.ClaimEntry(
                            "u".repeat(36), pod, "n".repeat(45), "", "1234567890", 1));
        }

        assertThat(members).isBetween(3500, 3800);
        assertThat(ledger.alreadyCounts("db-0")).isTrue();
        assertThat(ledger.alreadyCounts("db-" + members)).isFalse();
    }
}
