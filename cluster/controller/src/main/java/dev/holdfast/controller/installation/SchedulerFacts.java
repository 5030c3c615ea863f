package dev.holdfast.controller.installation;

import dev.holdfast.view.Schedulers;
import java.time.Instant;
import java.util.Optional;

/**
 * What the leader knows of the kube-scheduler that is to call Holdfast.
 *
 * @param name what pods call it
 * @param own whether it is Holdfast's own. Otherwise a probe pod has shown the rest
 * @param cause the scheduler's error while its calls fail; else empty
 * @param probed when a probe last showed the state
 * @param doubt why the last probe showed nothing; else empty
 */
public record SchedulerFacts(
        String name,
        boolean own,
        Schedulers.State state,
        String cause,
        Optional<Instant> probed,
        String doubt,
        Optional<Schedulers.Mismatch> mismatch) {
    /** Returns the facts about Holdfast's own kube-scheduler. */
    public static SchedulerFacts ofOwn(Schedulers schedulers) {
        return new SchedulerFacts(
                schedulers.own(),
                true,
                schedulers.state(),
                "",
                Optional.empty(),
                "",
                schedulers.mismatch());
    }

    /** Returns the facts about a scheduler of the cluster that nobody has probed. */
    public static SchedulerFacts unprobed(String name) {
        return new SchedulerFacts(
                name,
                false,
                Schedulers.State.UNWATCHED,
                "",
                Optional.empty(),
                "",
                Optional.empty());
    }

    /** Returns these facts after a probe that has shown a state. */
    public SchedulerFacts found(Schedulers.State shown, String error, Instant now) {
        return new SchedulerFacts(name, own, shown, error, Optional.of(now), "", mismatch);
    }

    /** Returns these facts after a probe that has shown nothing. The state stays. */
    public SchedulerFacts doubted(String why) {
        return new SchedulerFacts(name, own, state, cause, probed, why, mismatch);
    }
}
