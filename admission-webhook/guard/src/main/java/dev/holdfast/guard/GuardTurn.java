package dev.holdfast.guard;

import dev.holdfast.eviction.NodeLeases;
import dev.holdfast.guard.CurrentState.CurrentPod;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides a batch of bindings or evictions under the same policies, with one write of each {@link
 * Ledger} for all:
 *
 * <ol>
 *   <li>read the ledgers, and then the objects that the view does not show as the ledgers say;
 *   <li>ask the engine for each call, in a state that holds all that was allowed before it;
 *   <li>write the ledgers on condition of their versions, and only then answer. If another instance
 *       wrote first, begin again.
 * </ol>
 */
final class GuardTurn {
    /** How often the calls are decided again because another instance came first. */
    private static final int MAX_ATTEMPTS = 10;

    /**
     * Limits the attempts that begin with a cached ledger. That saves a read; if the cache is
     * outdated, the write fails.
     */
    private static final int MAX_CACHED_ATTEMPTS = 4;

    /** After this time no further call is decided; the rest waits for the next turn. */
    private static final Duration MAX_DURATION = Duration.ofMillis(300);

    /**
     * After writing a ledger with this many entries, an instance pauses for as long as the write
     * took, so that other instances get their turn.
     */
    private static final int LONG_LEDGER = 32;

    private static final Duration MAX_PAUSE = Duration.ofMillis(500);

    private final CurrentState current;
    private final NodeLeases leases;
    private final InstantSource time;

    /**
     * The calls that a turn has not answered.
     *
     * @param next calls that it did not get to, in their order
     * @param later calls that wait for the Lease of a node, or for the facts of a policy
     * @param pause before the next turn of these policies
     */
    record Rest(List<GuardCall> next, List<GuardCall> later, Duration pause) {
        static final Rest NONE = new Rest(List.of(), List.of(), Duration.ZERO);
    }

    /** Decides calls in one state, and notes in the ledgers what it allows. */
    interface Judge {
        /** Empty when the call is to be asked again later. */
        Optional<Verdict> decide(GuardCall call) throws IOException;
    }

    GuardTurn(CurrentState current, InstantSource time) {
        this.current = current;
        this.leases = new NodeLeases();
        this.time = time;
    }

    /** Answers each call, fails it, or leaves it in the rest. */
    Rest take(List<GuardCall> calls, ClusterView view) {
        try {
            Map<String, CurrentPod> read = new HashMap<>();
            Set<String> tried = new HashSet<>();
            for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
                List<GuardCall> waiting =
                        calls.stream().filter(call -> !call.verdict().isDone()).toList();
                if (waiting.isEmpty()) {
                    return Rest.NONE;
                }
                Optional<Ledger> cached =
                        attempt < MAX_CACHED_ATTEMPTS
                                ? recent(waiting.getLast())
                                : Optional.empty();
                if (cached.isPresent() && !tried.add(cached.get().version())) {
                    cached = Optional.empty();
                }
                Optional<Rest> rest = attempt(waiting, view, read, cached);
                if (rest.isPresent()) {
                    return rest.get();
                }
            }
            calls.forEach(call -> call.verdict().complete(new Verdict.Busy()));
        } catch (IOException | RuntimeException | Error e) {
            // Whatever it is, the queue must go on.
            calls.forEach(call -> call.verdict().completeExceptionally(e));
        }
        return Rest.NONE;
    }

    /**
     * Decides and writes once. Returns empty if another instance has changed a ledger meanwhile.
     *
     * @param read the pods to be placed that earlier attempts have read
     * @param cached a cached ledger, which is used instead of a read
     */
    private Optional<Rest> attempt(
            List<GuardCall> calls,
            ClusterView view,
            Map<String, CurrentPod> read,
            Optional<Ledger> cached)
            throws IOException {
        GuardCall newest = calls.getLast();
        Instant now = time.instant();
        List<LedgerDraft> ledgers =
                cached.isPresent()
                        ? List.of(new LedgerDraft(cached.get()))
                        : ledgers(newest.policies());
        LatestView latest = new LatestView(current, view, ledgers, calls.getFirst().came(), now);
        Judge judge =
                newest.isPlacing()
                        ? BindingDecisions.read(current, latest, calls, read)
                        : EvictionDecisions.read(current, latest, calls, leases);

        if (isOvertaken(cached, newest)) {
            return Optional.empty();
        }

        List<Runnable> answers = new ArrayList<>();
        List<GuardCall> later = new ArrayList<>();
        Instant end = time.instant().plus(MAX_DURATION);
        int done = 0;
        do {
            GuardCall call = calls.get(done++);
            decide(judge, call, answers, later);
        } while (done < calls.size() && time.instant().isBefore(end));

        List<LedgerDraft> changed =
                calls.stream().allMatch(GuardTurn::isDryRun)
                        ? List.of()
                        : ledgers.stream().filter(LedgerDraft::isChanged).toList();
        Instant writing = time.instant();
        // Only a write proves that a cached ledger was current, so without one it must be read.
        if ((cached.isPresent() && changed.isEmpty())
                || isOvertaken(cached, newest)
                || !write(changed)) {
            return Optional.empty();
        }
        Duration pause = pause(changed, Duration.between(writing, time.instant()));
        answers.forEach(Runnable::run);
        return Optional.of(new Rest(calls.subList(done, calls.size()), later, pause));
    }

    /** The ledger from memory, for a placement under one policy. */
    private Optional<Ledger> recent(GuardCall call) throws IOException {
        if (!call.isPlacing() || call.policies().size() != 1) {
            return Optional.empty();
        }
        DataPlacementPolicy policy = call.policies().getFirst().policy();
        return Optional.of(current.recentLedger(policy.namespace(), policy.name()));
    }

    /** Whether the watch already shows a newer ledger, so that a write would only fail. */
    private boolean isOvertaken(Optional<Ledger> cached, GuardCall call) throws IOException {
        return cached.isPresent()
                && !recent(call).map(Ledger::version).equals(cached.map(Ledger::version));
    }

    private List<LedgerDraft> ledgers(List<PolicyMembers> policies) throws IOException {
        List<LedgerDraft> ledgers = new ArrayList<>();
        for (PolicyMembers members : policies) {
            DataPlacementPolicy policy = members.policy();
            ledgers.add(new LedgerDraft(current.ledger(policy.namespace(), policy.name())));
        }
        return ledgers;
    }

    private static void decide(
            Judge judge, GuardCall call, List<Runnable> answers, List<GuardCall> later) {
        if (call.verdict().isDone()) {
            return;
        }
        try {
            judge.decide(call)
                    .ifPresentOrElse(
                            verdict -> answers.add(() -> call.verdict().complete(verdict)),
                            () -> later.add(call));
        } catch (IOException | RuntimeException e) {
            // The other calls are unharmed.
            call.verdict().completeExceptionally(e);
        }
    }

    private static boolean isDryRun(GuardCall call) {
        return call.question() instanceof GuardCall.Leave leave && leave.dryRun();
    }

    private boolean write(List<LedgerDraft> ledgers) throws IOException {
        for (LedgerDraft ledger : ledgers) {
            if (!current.write(ledger.ledger())) {
                return false;
            }
        }
        return true;
    }

    private static Duration pause(List<LedgerDraft> written, Duration took) {
        return written.stream()
                        .anyMatch(ledger ->
                                ledger.members().size() + ledger.claims().size() >= LONG_LEDGER)
                ? Duration.ofMillis(Math.clamp(took.toMillis(), 0, MAX_PAUSE.toMillis()))
                : Duration.ZERO;
    }
}
