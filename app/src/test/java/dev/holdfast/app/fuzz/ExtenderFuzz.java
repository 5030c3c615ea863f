package dev.holdfast.app.fuzz;

import dev.holdfast.eviction.Eviction;
import dev.holdfast.extender.Answer;
import dev.holdfast.extender.Extender;
import dev.holdfast.extender.FailurePolicy;
import dev.holdfast.placement.Placement;
import dev.holdfast.view.ViewState;

/** Bodies of kube-scheduler's calls. */
public final class ExtenderFuzz {
    private static final Extender EXTENDER =
            new Extender(
                    () -> new ViewState.Ready(Cluster.VIEW),
                    (view, pod) -> Placement.decide(view, pod, Cluster.NOW),
                    (view, victims) -> Eviction.mayPreempt(view, victims, Cluster.NOW),
                    FailurePolicy.Fail);

    private ExtenderFuzz() {}

    /** Whatever comes, each verb answers. */
    public static void fuzzerTestOneInput(byte[] body) {
        check(EXTENDER.filter(body));
        check(EXTENDER.prioritize(body));
        check(EXTENDER.preempt(body));
    }

    private static void check(Answer answer) {
        Cluster.check(answer.status(), answer.body());
    }
}
