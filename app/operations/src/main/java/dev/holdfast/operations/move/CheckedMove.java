package dev.holdfast.operations.move;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.move.check.MoveDecision.Go;
import dev.holdfast.operations.drain.AffectedData;
import dev.holdfast.operations.drain.EvictionGate;
import java.time.Duration;
import java.util.Optional;

/** A move or a parking that has passed the checks of the {@link EvictionGate}. */
record CheckedMove(Go go, EvictionGate.Decision decision) {
    /** Longer than the gate waits for a Lease that only looks old. */
    private static final Duration MAX_LEASE_WAIT = Duration.ofSeconds(15);

    /** Asks whether the member may be moved, or parked. */
    @FunctionalInterface
    interface Question {
        MoveDecision ask(Questions cluster) throws CommandFailed, Unanswerable;
    }

    /**
     * Runs the checks in a state that was just read. If a node's Lease looks old, this waits for
     * one renewal, and reads the cluster again.
     *
     * @param done "moved" or "parked", for the refusal
     * @throws CommandFailed if a check refuses
     */
    static CheckedMove of(
            Questions first,
            Question question,
            MoveEnvironment environment,
            MemberSteps steps,
            String done)
            throws CommandFailed, Unanswerable {
        PodName name = steps.member().name();
        // Asked here first, so that the caller learns if there is no such pod.
        var _ = question.ask(first);
        CheckedMove checked = in(first, question, environment, name, done);
        if (checked.decision.awaitsLease()) {
            steps.say().accept("Waiting for a node to renew its Lease.");
            steps.waiting()
                    .until(
                            MAX_LEASE_WAIT,
                            () ->
                                    !in(first, question, environment, name, done)
                                            .decision
                                            .awaitsLease());
            checked = in(environment.read(), question, environment, name, done);
        }
        Optional<String> refusal = checked.decision.refusal();
        if (refusal.isPresent()) {
            throw new CommandFailed(
                    ExitCode.CANNOT_TELL,
                    "%s cannot be %s now: %s".formatted(name, done, refusal.get()));
        }
        return checked;
    }

    private static CheckedMove in(
            Questions cluster,
            Question question,
            MoveEnvironment environment,
            PodName name,
            String done)
            throws CommandFailed {
        Go go = MoveText.allowed(answer(question, cluster), name, done);
        // A move that only waits evicts nothing.
        AffectedData affected =
                go.way() == MoveDecision.Way.WAIT
                        ? AffectedData.NOTHING
                        : AffectedData.of(cluster, go.pod());
        return new CheckedMove(
                go,
                environment
                        .gate()
                        .check(
                                cluster,
                                affected,
                                state ->
                                        answer(question, state)
                                                        instanceof MoveDecision.Refused refused
                                                ? Optional.of(String.join("; ", refused.why()))
                                                : Optional.empty()));
    }

    /** Asks a question that had an answer before. */
    static MoveDecision answer(Question question, Questions cluster) throws CommandFailed {
        try {
            return question.ask(cluster);
        } catch (Unanswerable e) {
            throw CommandFailed.because(ExitCode.CANNOT_TELL, e);
        }
    }
}
