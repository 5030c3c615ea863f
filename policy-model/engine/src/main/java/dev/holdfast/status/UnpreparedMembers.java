package dev.holdfast.status;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.pod.PodTrait;
import java.util.Optional;
import java.util.Set;

/**
 * Members of a policy whose scheduler does not ask Holdfast where to run them. Mostly they were
 * created before the pod webhook knew their policy. The policy's condition {@code MembersPrepared}
 * and {@code holdfast why} both use these words.
 *
 * @param scheduler the {@code schedulerName} of all of them
 * @param pods their names
 */
public record UnpreparedMembers(Schedulers schedulers, String scheduler, Set<String> pods) {
    /**
     * Returns the case of a member that the pod webhook has not changed, for a command that does
     * not know Holdfast's configuration. Only a running Holdfast writes the label of a policy.
     */
    public static Optional<UnpreparedMembers> of(ClusterView view, PodState pod) {
        Schedulers.State state = view.schedulerState();
        Schedulers schedulers =
                state == Schedulers.State.UNWATCHED ? Schedulers.usualIn(view) : Schedulers.of("");
        return pod.labels().containsKey(WellKnown.POLICY)
                        && !pod.terminating()
                        && !pod.finished()
                        && !pod.has(PodTrait.MEMBER_RESOURCE)
                        && !Schedulers.usualIn(view).isOwn(pod.scheduler())
                ? Optional.of(
                        new UnpreparedMembers(schedulers, pod.scheduler(), Set.of(pod.name())))
                : Optional.empty();
    }

    /** Whether a new pod that names this scheduler would not be prepared either. */
    public boolean haveOtherScheduler() {
        return !schedulers.asking().contains(scheduler) && !schedulers.replaces(scheduler);
    }

    /** Says what is wrong, as a clause, and then what to do. */
    public String text() {
        String them = pods.size() == 1 ? "it" : "them";
        String problem =
                "the scheduler %s does not ask Holdfast where to run %s. "
                        .formatted(scheduler, Wording.names(pods));
        String again =
                pods.size() == 1
                        ? "Delete it, so that its controller recreates it"
                        : "Delete them one by one and a primary last, each when holdfast drain-check allows it, so that their controller recreates them";
        if (schedulers.replaces(scheduler)) {
            return problem + again + " for " + schedulers.own();
        }
        if (schedulers.asking().contains(scheduler)) {
            return problem
                    + "It asks only about pods with the resource %s. %s; if that does not help,"
                            .formatted(WellKnown.MEMBER, again)
                    + " request \"0\" of it in the pod template";
        }
        String replace =
                schedulers.own().isEmpty()
                        ? ""
                        : ", or add the name to admission.replaceSchedulers";
        return problem
                + "Take schedulerName out of the pod template%s, and recreate %s."
                        .formatted(replace, them)
                + " If that scheduler does call Holdfast, add its name to extender.schedulers";
    }
}
