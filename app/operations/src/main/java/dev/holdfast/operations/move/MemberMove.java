package dev.holdfast.operations.move;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.dryrun.Unanswerable;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.move.check.MoveDecision;
import dev.holdfast.move.check.MoveDecision.Aim;
import dev.holdfast.move.check.MoveDecision.Go;
import dev.holdfast.move.check.MoveDecision.Refused;
import dev.holdfast.move.check.MoveDecision.Way;
import dev.holdfast.operations.TrustedDatabases;
import dev.holdfast.operations.move.MemberApi.Notes;
import dev.holdfast.operations.move.MemberApi.Pod;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.reason.ShellCommand;
import dev.holdfast.replica.FollowingCopy;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One run of {@code holdfast move}, which brings a database's pod to a better node. If its volumes
 * can follow, the pod is simply evicted. If they are tied to the old node or zone, the pod is
 * parked, its claims are deleted, and it starts empty on the new node, where the other members fill
 * it.
 *
 * <p>Until a claim is deleted, a failure lets the member start again with its data. After that the
 * move only goes forward, in this run or the next.
 */
public final class MemberMove {
    /** How long a DataReport may take to name the new leader after the member has stopped. */
    private static final Duration MAX_REPORT_WAIT = Duration.ofSeconds(45);

    /** Each look at the copies lists the cluster. */
    private static final Duration COPY_POLL = Duration.ofSeconds(5);

    private static final String AGAIN = "Run the same command again to go on.";

    private final MemberApi member;
    private final MemberSteps steps;
    private final MoveEnvironment environment;
    private final TrustedDatabases trust;

    public MemberMove(MemberSteps steps, MoveEnvironment environment, TrustedDatabases trust) {
        this.trust = trust;
        this.member = steps.member();
        this.steps = steps;
        this.environment = environment;
    }

    /** Only says what {@link #run} would do. */
    public void rehearse() throws CommandFailed, Unanswerable {
        Optional<MoveProgress> begun = member.notes().flatMap(Notes::progress);
        if (begun.isPresent() && undeletedClaims(begun.get()).isEmpty()) {
            steps.say().accept("The old PVCs are deleted already. It would start " + name() + ".");
            return;
        }
        Questions cluster = environment.read();
        environment.review(cluster, decide(cluster, begun).go());
    }

    /**
     * Moves the member, and returns its node once it is Ready and the copies that follow it are
     * there.
     */
    public String run() throws CommandFailed, Unanswerable {
        String node = move();
        List<String> claims = awaitedCopies(node);
        if (!claims.isEmpty()) {
            steps.say()
                    .accept(
                            "Waiting until the copy of PVC %s has followed to %s."
                                    .formatted(Wording.names(claims), node));
            if (!steps.waiting().every(COPY_POLL, () -> awaitedCopies(node).isEmpty())) {
                throw new CommandFailed(
                        ExitCode.UNAVAILABLE,
                        "--timeout is over. %s runs on %s, and its storage system is still copying its data there. This shows when that is done: %s"
                                .formatted(
                                        member.name(),
                                        node,
                                        ShellCommand.of(
                                                "holdfast",
                                                "locality",
                                                "-n",
                                                member.name().namespace())));
            }
        }
        return node;
    }

    /**
     * Returns the member's claims whose volumes get a copy on its node, and have no current one
     * there yet.
     */
    private List<String> awaitedCopies(String node) throws CommandFailed {
        ClusterView view = environment.read().situation().view();
        return Optional.ofNullable(view.pod(member.name().namespace(), name()))
                .map(pod -> FollowingCopy.awaitedOn(view, pod, node))
                .orElse(List.of());
    }

    private String move() throws CommandFailed, Unanswerable {
        Notes notes = member.notes().orElse(Notes.NONE);
        Optional<MoveProgress> begun = notes.progress();
        if (begun.isPresent()) {
            steps.say().accept("Going on with the move of " + name() + ".");
            if (undeletedClaims(begun.get()).isEmpty()) {
                return finish(begun.get());
            }
            steps.awaitPod();
        }
        CheckedMove checked;
        try {
            checked = agreed(begun);
        } catch (CommandFailed e) {
            if (begun.isEmpty()) {
                throw e;
            }
            boolean refused = e.exitCode() == ExitCode.NO || e.exitCode() == ExitCode.CANNOT_TELL;
            throw refused
                    ? undone(e, begun.get())
                    : e.followedBy(
                            List.of(
                                    "The move that was begun stays as it is. To give it up: "
                                            + HoldfastCommand.unpark(
                                                    member.name().namespace(), name())));
        }
        Go go = checked.go();
        if (go.claims().isEmpty()) {
            return evict(checked, begun);
        }
        MoveProgress progress =
                begun.isPresent() && isUnderWay(begun.get())
                        ? begun.get()
                        : new MoveProgress(
                                uids(go),
                                go.aim(),
                                begun.map(MoveProgress::wasParked).orElse(notes.parked()));
        return empty(checked, progress, notes.parked());
    }

    private String name() {
        return member.name().name();
    }

    /** Returns the UIDs of the claims that a move has still to delete, by name. */
    private Map<String, String> undeletedClaims(MoveProgress progress) throws CommandFailed {
        Map<String, String> left = new TreeMap<>();
        for (var old : progress.claims().entrySet()) {
            member.claim(old.getKey())
                    .filter(claim -> claim.uid().equals(old.getValue()) && !claim.terminating())
                    .ifPresent(claim -> left.put(old.getKey(), claim.uid()));
        }
        return left;
    }

    private boolean isUnderWay(MoveProgress progress) throws CommandFailed {
        return undeletedClaims(progress).size() < progress.claims().size();
    }

    private static Map<String, String> uids(Go go) {
        Map<String, String> uids = new TreeMap<>();
        go.claims().forEach(claim -> uids.put(claim.name(), claim.uid()));
        return uids;
    }

    /**
     * Asks whether the member may move. A move that has already deleted a claim must go on, to any
     * node.
     */
    private MoveDecision ask(Questions cluster, Optional<MoveProgress> begun)
            throws CommandFailed, Unanswerable {
        if (begun.isEmpty()) {
            return trust.in(cluster).move(member.name(), Aim.BETTER_PLACE);
        }
        if (!isUnderWay(begun.get())) {
            return trust.in(cluster).move(member.name(), begun.get().aim());
        }
        // The StatefulSet may have made some claims again. The old data is not whole any more.
        MoveDecision decision = fullyTrusted(cluster).move(member.name(), Aim.ANY_PLACE);
        Map<String, String> old = begun.get().claims();
        return decision instanceof Go go
                ? go.deleting(claim -> claim.uid().equals(old.get(claim.name())))
                : decision;
    }

    /** Returns questions in which the user has checked the member's databases just now. */
    private Questions fullyTrusted(Questions cluster) {
        return TrustedDatabases.only(databases(cluster)).in(cluster);
    }

    private List<String> databases(Questions cluster) {
        ClusterView view = cluster.databases().view();
        return Optional.ofNullable(view.pod(member.name().namespace(), name())).stream()
                .flatMap(pod -> view.policiesOf(pod).stream())
                .map(policy -> policy.policy().key())
                .toList();
    }

    /** Asks the user about the member's databases, if nothing but their check is missing. */
    private void offerTrust(Questions cluster, Optional<MoveProgress> begun)
            throws CommandFailed, Unanswerable {
        if (ask(cluster, begun) instanceof Refused refused
                && fullyTrusted(cluster)
                                .move(
                                        member.name(),
                                        begun.map(MoveProgress::aim).orElse(Aim.BETTER_PLACE))
                        instanceof Go) {
            for (String database : databases(cluster)) {
                trust.confirm(
                        database,
                        String.join("; ", refused.why()),
                        "the other members have all data of " + name(),
                        cluster.situation().view());
            }
        }
    }

    private CheckedMove decide(Questions cluster, Optional<MoveProgress> begun)
            throws CommandFailed, Unanswerable {
        return CheckedMove.of(cluster, state -> ask(state, begun), environment, steps, "moved");
    }

    private CheckedMove agreed(Optional<MoveProgress> begun) throws CommandFailed, Unanswerable {
        Questions cluster = environment.read();
        offerTrust(cluster, begun);
        CheckedMove first = decide(cluster, begun);
        environment.review(cluster, first.go());
        if (!first.go().deletesData()) {
            return first;
        }
        environment.confirm(first.go());
        // The user may have taken long.
        CheckedMove again = decide(environment.read(), begun);
        MoveText.requireSame(first.go(), again.go());
        return again;
    }

    /** Moves a member whose volumes follow it, by a plain eviction. */
    private String evict(CheckedMove checked, Optional<MoveProgress> begun) throws CommandFailed {
        Go go = checked.go();
        if (begun.isPresent()) {
            if (isUnderWay(begun.get())) {
                throw new CommandFailed(
                        ExitCode.NO,
                        "%s has started with new PVCs and with the old %s; look at the member, then end the move: %s"
                                .formatted(
                                        member.name(),
                                        String.join(", ", undeletedClaims(begun.get()).keySet()),
                                        HoldfastCommand.unpark(member.name().namespace(), name())));
            }
            member.write(new Notes(begun.get().wasParked(), Optional.empty()));
        }
        if (go.way() == Way.WAIT) {
            return steps.awaitReady("");
        }
        steps.evict(checked);
        try {
            return steps.awaitReady(go.pod().uid());
        } catch (CommandFailed e) {
            throw e.followedBy(List.of(AGAIN));
        }
    }

    /** Stops a member, deletes its claims, and starts it with new ones. */
    private String empty(CheckedMove checked, MoveProgress progress, boolean parked)
            throws CommandFailed {
        boolean parks = checked.go().way() == Way.PARK_AND_EMPTY;
        steps.say().accept("If this is stopped, the same command goes on.");
        member.write(new Notes(parks || parked, Optional.of(progress)));
        try {
            hold(checked, parks);
            CheckedMove again = checkedAgain(checked.go(), progress);
            for (ClaimState claim : again.go().claims()) {
                steps.say().accept("Deleting PVC " + claim.name() + ".");
                again.decision().delete(member, claim);
            }
        } catch (CommandFailed e) {
            throw undone(e, progress);
        }
        return finish(progress);
    }

    private void hold(CheckedMove checked, boolean parks) throws CommandFailed {
        Go go = checked.go();
        if (parks) {
            steps.say().accept("Parking " + name() + ".");
            steps.awaitGate(go.pod().uid());
        } else if (go.pod().node().isPresent()) {
            steps.evict(checked);
            steps.awaitPod();
        }
    }

    /** Checks the move once more now that the pod has stopped. */
    private CheckedMove checkedAgain(Go before, MoveProgress progress) throws CommandFailed {
        AtomicReference<Optional<Questions>> last = new AtomicReference<>(Optional.empty());
        steps.waiting()
                .until(
                        MAX_REPORT_WAIT,
                        () -> {
                            Questions cluster = environment.read();
                            last.set(Optional.of(cluster));
                            return !(CheckedMove.answer(
                                                    state -> ask(state, Optional.of(progress)),
                                                    cluster)
                                            instanceof Refused refused
                                    && refused.unknown());
                        });
        Questions cluster = last.get().orElseThrow();
        CheckedMove checked;
        try {
            checked = decide(cluster, Optional.of(progress));
        } catch (Unanswerable e) {
            throw CommandFailed.because(ExitCode.CANNOT_TELL, e);
        }
        Go go = checked.go();
        // kube-scheduler binds a pod whose volume has no copy, but that pod cannot start.
        boolean held =
                member.pod()
                        .filter(pod ->
                                pod.uid().equals(go.pod().uid())
                                        && (pod.node().isEmpty()
                                                || go.hasLostAVolume(cluster.situation().view())))
                        .isPresent();
        if (!held || !uids(go).equals(uids(before))) {
            throw new CommandFailed(
                    ExitCode.NO,
                    "the pod or the PVCs of %s have changed meanwhile".formatted(member.name()));
        }
        return checked;
    }

    /**
     * Gives up the move, so that the member starts with its data, unless a claim was deleted
     * already. Returns the failure with a line that says which.
     */
    private CommandFailed undone(CommandFailed failure, MoveProgress progress) {
        try {
            if (isUnderWay(progress)) {
                return failure.followedBy(List.of("Some of its PVCs are deleted. " + AGAIN));
            }
            member.write(new Notes(progress.wasParked(), Optional.empty()));
            return failure.followedBy(
                    List.of(
                            "Nothing was deleted"
                                    + (progress.wasParked() ? "." : ", and it is not parked.")));
        } catch (CommandFailed e) {
            return failure.followedBy(
                    List.of(
                            String.valueOf(e.getMessage()),
                            name() + " may still be parked. " + AGAIN));
        }
    }

    /**
     * Starts a member whose old claims were deleted, and removes the record of the move once it is
     * Ready.
     */
    private String finish(MoveProgress progress) throws CommandFailed {
        try {
            releaseClaims(progress);
            steps.awaitDeletion(progress.claims());
            Optional<Pod> pod = member.pod();
            if (member.notes().filter(Notes::parked).isPresent()) {
                steps.say().accept("Unparking " + name() + ".");
                member.write(new Notes(false, Optional.of(progress)));
            } else if (pod.filter(it -> it.node().isEmpty() && !it.gated()).isPresent()) {
                // A StatefulSet does not watch claims. It makes the new ones with the next pod.
                steps.evictEmptied(pod.orElseThrow().uid());
            }
            steps.awaitNoGate();
            String node = steps.awaitReady("");
            member.write(Notes.NONE);
            return node;
        } catch (CommandFailed e) {
            throw e.followedBy(List.of("Its old PVCs are deleted. " + AGAIN));
        }
    }

    /**
     * Evicts a pod that has a node and the old claims, since Kubernetes keeps the claims until it
     * is gone.
     */
    private void releaseClaims(MoveProgress progress) throws CommandFailed {
        // Read first: a pod that is there while an old claim still is cannot have the new claim.
        Optional<Pod> bound =
                member.pod().filter(pod -> pod.node().isPresent() && !pod.terminating());
        for (var old : progress.claims().entrySet()) {
            if (bound.isPresent()
                    && member.claim(old.getKey())
                            .filter(claim -> claim.uid().equals(old.getValue()))
                            .isPresent()) {
                steps.evictEmptied(bound.get().uid());
                return;
            }
        }
    }
}
