package dev.holdfast.operations.move;

import dev.holdfast.dryrun.PodName;
import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.move.check.MoveDecision.Go;
import dev.holdfast.operations.move.MemberApi.Notes;
import dev.holdfast.operations.move.MemberApi.Pod;
import dev.holdfast.reason.HoldfastCommand;
import java.util.List;
import java.util.Optional;

/**
 * One run of {@code holdfast park} or {@code holdfast unpark}. Parking keeps one pod of a
 * StatefulSet Pending, for example to repair its volume, while the others run. The command
 * annotates the StatefulSet. Holdfast's leader then evicts the pod, and its webhook gives the next
 * one a scheduling gate.
 */
public record MemberParking(MemberSteps steps) {
    private MemberApi member() {
        return steps.member();
    }

    /** Stops the member, and returns once it has the gate. */
    public void park(MoveEnvironment environment, boolean dryRun)
            throws CommandFailed, Unanswerable {
        PodName name = member().name();
        Notes before = member().notes().orElse(Notes.NONE);
        if (before.parked() && !dryRun) {
            steps.awaitPod();
        }
        if (!before.parked() || member().pod().filter(Pod::gated).isEmpty()) {
            Questions cluster = environment.read();
            Go go = checked(cluster, environment);
            environment.review(cluster, go);
            if (dryRun) {
                return;
            }
            if (go.deletesData()) {
                environment.confirm(go);
                MoveText.requireSame(go, checked(environment.read(), environment));
            }
            stop(go, before);
        }
        steps.say()
                .accept(
                        "%s is parked. To start it again: %s"
                                .formatted(
                                        name,
                                        HoldfastCommand.unpark(name.namespace(), name.name())));
    }

    private Go checked(Questions cluster, MoveEnvironment environment)
            throws CommandFailed, Unanswerable {
        return CheckedMove.of(
                        cluster, state -> state.park(member().name()), environment, steps, "parked")
                .go();
    }

    /**
     * Annotates the StatefulSet, and waits for the gated pod. If the old pod keeps running, the
     * annotation is taken back.
     */
    private void stop(Go go, Notes before) throws CommandFailed {
        member().write(new Notes(true, before.progress()));
        try {
            steps.awaitGate(go.pod().uid());
        } catch (CommandFailed e) {
            boolean runsOn =
                    member().pod()
                            .filter(pod -> pod.uid().equals(go.pod().uid()) && !pod.terminating())
                            .isPresent();
            if (before.parked() || !runsOn) {
                throw e.followedBy(List.of("Its StatefulSet still says that it is to be parked."));
            }
            // It would else be stopped at some later time, when nobody expects it.
            member().write(before);
            throw e.followedBy(List.of("It is not parked."));
        }
    }

    /** Lets the member start, and returns once it is Ready. A move that was begun is given up. */
    public void unpark(boolean dryRun) throws CommandFailed {
        PodName name = member().name();
        Optional<Notes> notes = member().notes();
        Optional<Pod> pod = member().pod();
        if (notes.isEmpty() || (pod.isEmpty() && notes.get().equals(Notes.NONE))) {
            throw new CommandFailed(
                    ExitCode.DATA,
                    pod.isEmpty()
                            ? "there is no pod " + name
                            : name + " is no member of a StatefulSet");
        }
        boolean noted = !notes.get().equals(Notes.NONE);
        if (!noted && pod.filter(Pod::gated).isEmpty()) {
            steps.say().accept(name + " is not parked.");
            if (dryRun || pod.filter(Pod::ready).isPresent()) {
                return;
            }
        } else if (dryRun) {
            steps.say().accept(name + " would start again. Other parked members stay parked.");
            return;
        }
        if (noted) {
            member().write(Notes.NONE);
        }
        if (pod.isPresent()) {
            steps.awaitNoGate();
            steps.say().accept("%s runs on %s.".formatted(name, steps.awaitReady("")));
        }
    }
}
