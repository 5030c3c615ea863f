package dev.holdfast.operations.restart;

import static java.util.Objects.requireNonNull;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.eviction.EvictionAnswer;
import dev.holdfast.eviction.members.MemberLag;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.move.ReplacementPod;
import dev.holdfast.operations.drain.AffectedData;
import dev.holdfast.operations.drain.DrainCluster;
import dev.holdfast.operations.drain.DrainProgress;
import dev.holdfast.operations.drain.DrainProgress.Event;
import dev.holdfast.operations.drain.EvictionGate;
import dev.holdfast.operations.drain.RoleBaseline;
import dev.holdfast.reason.HoldfastCommand;
import dev.holdfast.reason.Reason;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.status.DataDistance;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.PodState;
import dev.holdfast.whatif.WayHome;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a {@link RestartPlan}. It evicts one pod at a time, after checking again that this is
 * safe and still helps, and waits until the replacement is Ready beside its data and its database
 * has recovered.
 */
public final class RestartsInTurn {
    /** How long to wait for an obstacle that is unlikely to go away by itself. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    /** How often to read why the containers of a pod do not run. */
    private static final Duration ASK_AGAIN = Duration.ofSeconds(5);

    private static final String NEEDLESS = "it is gone, or a restart no longer helps";

    private final DrainCluster cluster;
    private final RestartedPods restarted;
    private final DrainProgress progress;
    private final Duration timeout;
    private final Duration patience;
    private final Supplier<Optional<String>> absence;
    private final EvictionGate gate;
    private Questions seen;

    private sealed interface Attempt {
        record Evicted() implements Attempt {}

        record Needless() implements Attempt {}

        record Refused(String why) implements Attempt {}

        /** The API server has refused the eviction for good, as an admission policy does. */
        record Denied(CommandFailed failure) implements Attempt {}
    }

    /**
     * @param timeout how long each pod may take to come back
     * @param absence tells why Holdfast would not place a new pod now
     */
    public RestartsInTurn(
            DrainCluster cluster,
            RestartedPods restarted,
            Questions seen,
            DrainProgress progress,
            Duration timeout,
            Supplier<Optional<String>> absence) {
        this.cluster = cluster;
        this.gate = new EvictionGate(cluster);
        this.restarted = restarted;
        this.seen = seen;
        this.progress = progress;
        this.timeout = timeout;
        this.patience = Collections.min(List.of(PATIENCE, timeout));
        this.absence = absence;
    }

    /**
     * Returns how many pods now run beside their data.
     *
     * @throws CommandFailed if a pod may not go, does not come back, or comes back on a node
     *     without a copy
     */
    public int run(RestartPlan plan) throws CommandFailed {
        int home = 0;
        for (RestartPlan.Step step : plan.steps()) {
            switch (evict(step, Optional::empty)) {
                case Attempt.Evicted() -> {
                    awaitReturn(step.pod());
                    home++;
                }
                case Attempt.Needless() -> skip(step, NEEDLESS);
                case Attempt.Refused(String why) ->
                        throw stopped(
                                "after %s, %s may not be evicted: %s"
                                        .formatted(
                                                DrainProgress.text(patience),
                                                step.pod().key(),
                                                why));
                case Attempt.Denied(CommandFailed failure) -> throw failure;
            }
        }
        return home;
    }

    /**
     * Does the same while nobody watches. It skips a pod that may not go, and remembers one that
     * does not come back beside its data.
     *
     * @throws CommandFailed if a pod does not come back, or comes back on a node without a copy
     */
    public int runUnattended(RestartPlan plan, MissedRestarts missed) throws CommandFailed {
        int home = 0;
        for (RestartPlan.Step step : plan.steps()) {
            Optional<String> absent = absence.get();
            if (absent.isPresent()) {
                // To wait for each pod would keep drains from their Lease.
                progress.say(Event.note, List.of(), "Skipped all further pods: " + absent.get());
                break;
            }
            seen = cluster.look(_ -> false);
            if (restart(step, missed)) {
                home++;
            }
        }
        return home;
    }

    /** Returns whether the pod is back beside its data; false if it was skipped. */
    private boolean restart(RestartPlan.Step step, MissedRestarts missed) throws CommandFailed {
        // Before the eviction, because this process may not live to see the pod return.
        missed.add(seen.situation().view(), step.pod());
        Attempt attempt = evictOrForget(step, missed);
        switch (attempt) {
            case Attempt.Evicted() -> {
                announce(step.pod());
                awaitReturnOrRemember(step.pod(), missed);
            }
            case Attempt.Needless() -> skip(step, NEEDLESS);
            case Attempt.Refused(String why) -> skip(step, why);
            case Attempt.Denied(CommandFailed failure) ->
                    skip(step, String.valueOf(failure.getMessage()));
        }
        missed.remove(step.pod());
        return attempt instanceof Attempt.Evicted;
    }

    private void announce(PodState pod) {
        restarted
                .announce(pod)
                .ifPresent(why ->
                        progress.say(
                                Event.note,
                                List.of(),
                                "Warning: the Event about the restart of %s was not written: %s"
                                        .formatted(pod.key(), why)));
    }

    /** A run that fails before the eviction, for example without its Lease, has tried nothing. */
    private Attempt evictOrForget(RestartPlan.Step step, MissedRestarts missed)
            throws CommandFailed {
        try {
            // A run takes long, and its first restarts may be what makes somebody opt out.
            return evict(
                    step,
                    () -> RestartPlan.cautions(seen, step.pod(), missed).stream().findFirst());
        } catch (CommandFailed e) {
            missed.remove(step.pod());
            throw e;
        }
    }

    /** The copies may have changed during the restart. */
    private void awaitReturnOrRemember(PodState pod, MissedRestarts missed) throws CommandFailed {
        try {
            awaitReturn(pod);
        } catch (CommandFailed e) {
            missed.add(seen.situation().view(), pod);
            throw e;
        }
    }

    private void skip(RestartPlan.Step step, String why) {
        progress.say(Event.note, List.of(), "Skipped %s: %s".formatted(step.pod().key(), why));
    }

    /**
     * Tries to evict a pod, until the patience is over.
     *
     * @param leftAlone tells why the pod is to be given up at once
     */
    private Attempt evict(RestartPlan.Step step, Supplier<Optional<String>> leftAlone)
            throws CommandFailed {
        PodState pod = step.pod();
        boolean mayPause = !step.warnings().isEmpty();
        Instant start = cluster.now();
        List<String> node = pod.node().stream().toList();
        while (true) {
            Optional<String> refusal = absence.get();
            cluster.confirm(AffectedData.of(seen, pod));
            seen = cluster.look(other -> other.key().equals(pod.key()));
            if (!stillGains(pod)) {
                return new Attempt.Needless();
            }
            Optional<String> caution = leftAlone.get();
            if (caution.isPresent()) {
                return new Attempt.Refused(caution.get());
            }
            if (refusal.isEmpty()) {
                EvictionGate.Decision decision =
                        gate.check(
                                seen,
                                AffectedData.of(seen, pod),
                                state -> objection(state, pod, mayPause));
                try {
                    refusal = decision.evict(cluster, pod);
                } catch (CommandFailed e) {
                    return new Attempt.Denied(e);
                }
            }
            // An eviction whose answer was lost may have happened.
            if (refusal.isEmpty() || hasGone(pod)) {
                progress.say(
                        Event.evicted,
                        List.of(),
                        "Evicted %s from %s".formatted(pod.key(), node.getFirst()));
                return new Attempt.Evicted();
            }
            if (cluster.now().isAfter(start.plus(patience))) {
                return new Attempt.Refused(refusal.get());
            }
            sayWaiting(
                    start,
                    patience,
                    "%s may not be evicted: %s".formatted(pod.key(), refusal.get()));
            cluster.pause(LOOK_AGAIN);
        }
    }

    private boolean hasGone(PodState pod) throws CommandFailed {
        return cluster.readPods(pod.node().orElseThrow()).stream()
                .noneMatch(other -> other.uid().equals(pod.uid()) && !other.terminating());
    }

    /**
     * Returns whether the planned pod still runs away from its data, and a restart would still
     * bring it there.
     */
    private boolean stillGains(PodState planned) {
        ClusterView view = seen.situation().view();
        @Nullable PodState pod = view.pod(planned.namespace(), planned.name());
        return pod != null
                && pod.uid().equals(planned.uid())
                && pod.ready()
                && !pod.terminating()
                && DataDistance.of(view, pod)
                        .filter(distance -> distance != DataDistance.BESIDE)
                        .isPresent()
                && WayHome.of(view, pod, cluster.now()) instanceof WayHome.Restart restart
                && !restart.needsLabel();
    }

    /**
     * Returns why a pod may not be evicted in a state.
     *
     * @param state {@link #seen}, or that state with further dead nodes
     * @param mayPause whether the plan that the user agreed to said that its database pauses
     */
    private Optional<String> objection(Questions state, PodState pod, boolean mayPause) {
        EvictionAnswer answer = RestartPlan.answer(state, pod);
        if (!answer.allowed()) {
            return Optional.of(Reason.withFixes(answer.reasons()));
        }
        if (!mayPause && !answer.outages().isEmpty()) {
            return Optional.of("the list did not say that " + answer.outages().getFirst());
        }
        ClusterView view = seen.situation().view();
        return DataVolume.allOf(view, pod).stream()
                .flatMap(data -> Stream.ofNullable(data.volume()))
                .flatMap(volume ->
                        volume.copies() instanceof Copies.Listed listed
                                ? listed.serving()
                                : Stream.<String>empty())
                .flatMap(name -> Stream.ofNullable(view.node(name)))
                .filter(node ->
                        node.ready()
                                && DataDistance.isBeside(view, pod, node)
                                && !requireNonNull(state.situation().view().node(node.name()))
                                        .ready())
                .findFirst()
                .map(node -> "its next pod may be sent to the failed node " + node.name());
    }

    /** Waits until the replacement pod is Ready beside its data, and its database has recovered. */
    private void awaitReturn(PodState pod) throws CommandFailed {
        Instant start = cluster.now();
        List<RoleBaseline> roles =
                RoleBaseline.of(seen, Set.of(pod.node().orElseThrow())).stream()
                        .filter(role ->
                                role.namespace().equals(pod.namespace())
                                        && role.taken().contains(pod.name()))
                        .map(role -> role.taking(pod.name()))
                        .toList();
        PodState next = awaitReady(pod, start);
        while (true) {
            seen = cluster.look(other -> other.key().equals(next.key()));
            ClusterView view = seen.databases().view();
            if (!ReplacementPod.of(view, next).local()) {
                throw stopped(
                        "%s has come back on %s, which is not known to have a current copy; kubectl describe pod shows the cause"
                                .formatted(next.key(), next.node().orElseThrow()));
            }
            Optional<MemberLag> lag =
                    roles.stream().flatMap(role -> role.awaited(view).stream()).findFirst();
            if (lag.isEmpty()) {
                progress.say(
                        Event.moved,
                        List.of(),
                        "%s is Ready on %s, which has a copy of its volume"
                                .formatted(next.key(), next.node().orElseThrow()));
                return;
            }
            await(
                    start,
                    timeout,
                    "%s/%s %s".formatted(pod.namespace(), lag.get().member(), lag.get().text()));
            cluster.pause(LOOK_AGAIN);
        }
    }

    /**
     * Waits until the replacement pod is Ready, and returns it. An unschedulable one gets less
     * time.
     */
    private PodState awaitReady(PodState pod, Instant start) throws CommandFailed {
        Instant hopeful = start;
        Instant asked = start;
        String cause = "";
        while (true) {
            Optional<PodState> next = successor(pod);
            if (next.filter(PodState::ready).isPresent()) {
                return next.get();
            }
            if (next.filter(its -> !its.scheduled().unschedulable().isEmpty()).isPresent()) {
                await(
                        hopeful,
                        patience,
                        "%s has no node; %s says why"
                                .formatted(
                                        next.get().key(),
                                        HoldfastCommand.why(pod.namespace(), next.get().name())));
            } else {
                hopeful = cluster.now();
                if (next.isPresent() && hopeful.isAfter(asked.plus(ASK_AGAIN))) {
                    asked = hopeful;
                    cause = restarted.whyWaiting(next.get()).map(": "::concat).orElse("");
                }
                await(
                        start,
                        timeout,
                        next.isPresent()
                                ? next.get().key() + " is not Ready" + cause
                                : pod.key() + " has no successor");
            }
            cluster.awaitChange(LOOK_AGAIN);
            cluster.confirm(AffectedData.NOTHING);
        }
    }

    /** Finds the pod that replaces an evicted one, among those with the same claims. */
    private Optional<PodState> successor(PodState pod) {
        ClusterView view = cluster.view();
        Stream<PodState> candidates =
                view.podsOf(pod.namespace(), pod.claims().getFirst().claim()).stream()
                        .flatMap(name -> Stream.ofNullable(view.pod(pod.namespace(), name)))
                        .filter(other ->
                                other.isOwnedBy(pod.owner().orElseThrow().kind())
                                        && other.claims().containsAll(pod.claims()));
        return ReplacementPod.of(view, pod.name(), pod.uid(), candidates).map(ReplacementPod::pod);
    }

    /** Says what is awaited, or fails when its time is over. */
    private void await(Instant start, Duration limit, String what) throws CommandFailed {
        if (cluster.now().isAfter(start.plus(limit))) {
            throw stopped("after %s, %s".formatted(DrainProgress.text(limit), what));
        }
        sayWaiting(start, limit, what);
    }

    private void sayWaiting(Instant start, Duration limit, String what) {
        if (cluster.now().isAfter(start.plus(LOOK_AGAIN))) {
            progress.waiting(List.of(), "Waiting: " + what, start.plus(limit));
        }
    }

    private static CommandFailed stopped(String why) {
        return CommandFailed.ofLines(
                ExitCode.NO,
                List.of(
                        why,
                        "No further pod was evicted. The same command goes on with those that are left."));
    }
}
