package dev.holdfast.status;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.reason.PolicyCode;
import dev.holdfast.reason.Severity;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PolicyMembers;

/**
 * A policy whose selector matches no pod: it came before its database, or has a typo. Its goals
 * fail, but nothing is down.
 */
public final class NoPods {
    /** The warning for whoever applies such a policy. */
    public static final PolicyFinding FINDING =
            new PolicyFinding(
                    PolicyCode.NO_PODS.id(),
                    Severity.Warned,
                    "spec.selector",
                    "matches no pod yet. If the database runs already, compare the selector with the labels of its pods");

    private NoPods() {}

    /** A database whose StatefulSet or claims are left has had pods, so its outage is real. */
    public static boolean isTrueOf(ClusterView view, PolicyMembers members) {
        DataPlacementPolicy policy = members.policy();
        return view.pods(policy.namespace(), policy.spec().selector()).isEmpty()
                && view.statefulSets(policy.namespace(), policy.spec().selector()).isEmpty()
                && StoppedDatabase.of(view, members).isEmpty();
    }
}
