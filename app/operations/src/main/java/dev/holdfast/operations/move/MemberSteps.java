package dev.holdfast.operations.move;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.PodRef;
import dev.holdfast.operations.drain.EvictionGate;
import dev.holdfast.operations.move.MemberApi.Notes;
import dev.holdfast.operations.move.MemberApi.Pod;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.reason.Kubectl;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The evictions and waits that {@code move}, {@code park} and {@code unpark} share, for one pod of
 * a database. Each step can be repeated after an interruption.
 *
 * @param waiting the time that the command has left
 * @param say prints a line for the user
 */
public record MemberSteps(MemberApi member, MoveDeadline waiting, Consumer<String> say) {
    /** How long Holdfast's leader may take to evict a parked member. It usually takes seconds. */
    private static final Duration TO_STOP = Duration.ofSeconds(60);

    /**
     * How long a refused eviction is retried. Holdfast's eviction webhook refuses for a moment
     * while it is busy.
     */
    private static final Duration TO_EVICT = Duration.ofSeconds(10);

    /**
     * How long Holdfast's leader may take to delete the gated pod of an unparked member, before the
     * command does it.
     */
    private static final Duration TO_UNGATE = Duration.ofSeconds(10);

    private String name() {
        return member.name().name();
    }

    private boolean podIs(Predicate<Pod> test) throws CommandFailed {
        return member.pod().filter(test).isPresent();
    }

    private boolean hasGone(String uid) throws CommandFailed {
        return !podIs(pod -> pod.uid().equals(uid) && !pod.terminating());
    }

    /** Evicts the member's pod after its checks, and retries a refusal for a few seconds. */
    void evict(CheckedMove checked) throws CommandFailed {
        retry(() -> checked.decision().evict(member, checked.go().pod()));
    }

    /** Evicts a pod of the member after its old claims were deleted. */
    void evictEmptied(String uid) throws CommandFailed {
        retry(() ->
                EvictionGate.evictEmptied(
                        member, new PodRef(member.name().namespace(), name(), uid)));
    }

    @FunctionalInterface
    private interface Attempt {
        Optional<String> refusal() throws CommandFailed;
    }

    private void retry(Attempt eviction) throws CommandFailed {
        say.accept("Evicting " + name() + ".");
        AtomicReference<String> refusal = new AtomicReference<>("");
        boolean evicted =
                waiting.until(
                        TO_EVICT,
                        () -> {
                            Optional<String> refused = eviction.refusal();
                            refused.ifPresent(refusal::set);
                            return refused.isEmpty();
                        });
        if (!evicted) {
            throw new CommandFailed(
                    ExitCode.NO,
                    "the eviction of %s was refused: %s".formatted(member.name(), refusal.get()));
        }
    }

    /** Waits until the pod of a parked member was replaced by one with the scheduling gate. */
    void awaitGate(String uid) throws CommandFailed {
        if (!waiting.until(TO_STOP, () -> podIs(Pod::gated) || hasGone(uid))) {
            throw new CommandFailed(
                    ExitCode.UNAVAILABLE,
                    "Holdfast did not stop %s: another member went down, a PodDisruptionBudget is in the way, or Holdfast has no leader"
                            .formatted(member.name()));
        }
        if (!waiting.until(() -> podIs(pod -> pod.gated() && !pod.terminating()))) {
            throw late("is not parked yet");
        }
    }

    /** Waits until the member has a pod that is not ending. */
    void awaitPod() throws CommandFailed {
        if (!waiting.until(() -> podIs(pod -> !pod.terminating()))) {
            throw late("has no next pod yet");
        }
    }

    /** Waits until none of these claims is left, by name and uid. */
    void awaitDeletion(Map<String, String> claims) throws CommandFailed {
        for (var old : claims.entrySet()) {
            boolean gone =
                    waiting.until(() ->
                            member.claim(old.getKey())
                                    .filter(claim -> claim.uid().equals(old.getValue()))
                                    .isEmpty());
            if (!gone) {
                throw new CommandFailed(
                        ExitCode.UNAVAILABLE,
                        "PVC %s is still being deleted; see what holds it: %s"
                                .formatted(
                                        old.getKey(),
                                        Kubectl.of(
                                                member.name().namespace(),
                                                "describe",
                                                "pvc",
                                                old.getKey())));
            }
        }
    }

    /**
     * Waits until the member's gated pod was replaced. If Holdfast does not run, this deletes the
     * pod itself.
     */
    void awaitNoGate() throws CommandFailed {
        Optional<Pod> gated = member.pod().filter(Pod::gated);
        while (gated.isPresent()) {
            String uid = gated.get().uid();
            if (!waiting.until(TO_UNGATE, () -> hasGone(uid))) {
                member.deleteGated(uid);
            }
            if (!waiting.until(() -> podIs(pod -> !pod.uid().equals(uid)))) {
                throw late("has no pod without the gate yet");
            }
            if (member.notes().filter(Notes::parked).isPresent()) {
                return;
            }
            gated = member.pod().filter(Pod::gated);
        }
    }

    /**
     * Waits until the member is Ready, and returns its node. A crash is reported once for each
     * container, and does not end the wait: the user may repair the member meanwhile.
     *
     * @param old the uid of a pod that does not count; may be empty
     */
    String awaitReady(String old) throws CommandFailed {
        say.accept("Waiting until " + name() + " is Ready.");
        AtomicReference<String> node = new AtomicReference<>("");
        Set<String> crashed = new HashSet<>();
        boolean ready =
                waiting.until(() -> {
                    Optional<Pod> pod =
                            member.pod().filter(it -> !it.uid().equals(old) && !it.terminating());
                    if (pod.filter(Pod::gated).isPresent()) {
                        throw new CommandFailed(
                                ExitCode.NO,
                                "%s is parked; start it with: %s"
                                        .formatted(
                                                name(),
                                                HoldfastCommand.unpark(
                                                        member.name().namespace(), name())));
                    }
                    pod.flatMap(Pod::node).ifPresent(node::set);
                    pod.flatMap(Pod::crash)
                            .filter(crash -> crashed.add(crash.container()))
                            .ifPresent(crash -> say.accept(crash.text(member.name())));
                    return pod.filter(Pod::ready).isPresent();
                });
        if (!ready) {
            throw late("is not Ready yet");
        }
        return node.get();
    }

    private CommandFailed late(String what) throws CommandFailed {
        Optional<Pod> pod = member.pod();
        String why = pod.map(Pod::waitsFor).orElse("it has no pod");
        return new CommandFailed(
                        ExitCode.UNAVAILABLE,
                        "--timeout is over, and %s %s%s"
                                .formatted(member.name(), what, why.isEmpty() ? "" : ": " + why))
                .followedBy(
                        pod.flatMap(Pod::crash).map(crash -> crash.text(member.name())).stream()
                                .toList());
    }
}
