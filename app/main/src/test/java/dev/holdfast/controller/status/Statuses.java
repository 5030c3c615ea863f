package dev.holdfast.controller.status;

import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Schedulers;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What the leader would write, for tests that compare it with other answers. */
public final class Statuses {
    private Statuses() {}

    /** The status of the policy with a key. */
    public static PolicyStatus of(ClusterView view, String policy, Instant now) {
        return new StatusAssessment(view, new MoveNotes(), now)
                .of(
                        view.policy(policy).orElseThrow(),
                        List.of(),
                        Optional.empty(),
                        new Readiness(Optional.empty(), Schedulers.of("holdfast-scheduler")),
                        Optional.empty());
    }
}
