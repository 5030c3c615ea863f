package dev.holdfast.app.fuzz;

import dev.holdfast.cluster.object.PodReader;
import dev.holdfast.extender.Extender;
import dev.holdfast.extender.ExtenderAnswer;
import dev.holdfast.extender.FailurePolicy;
import dev.holdfast.view.ViewState;
import java.io.IOException;
import java.time.InstantSource;

/** Bodies of kube-scheduler's calls. */
public final class ExtenderFuzz {
    private static final Extender EXTENDER =
            Extender.offline(
                    () -> new ViewState.Ready(Cluster.VIEW),
                    PodReader::ofTree,
                    InstantSource.fixed(Cluster.NOW),
                    FailurePolicy.Fail);

    private ExtenderFuzz() {}

    /** Jazzer calls this before its clock starts. */
    public static void fuzzerInitialize() throws IOException {
        Corpus.loadClasses("extender", ExtenderFuzz::fuzzerTestOneInput);
    }

    /** Whatever comes, each verb answers. */
    public static void fuzzerTestOneInput(byte[] body) {
        check(EXTENDER.filter(body));
        check(EXTENDER.prioritize(body));
        check(EXTENDER.preempt(body));
    }

    private static void check(ExtenderAnswer answer) {
        Cluster.check(answer.status(), answer.body());
    }
}
