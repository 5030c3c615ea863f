package dev.holdfast.policy.check;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.reason.PolicyCode;

/** The service accounts that a policy names as its operators. */
final class OperatorChecks {
    private OperatorChecks() {}

    static void check(DataPlacementPolicy policy, PolicyFinding.Collector found) {
        for (int i = 0; i < policy.spec().operators().size(); i++) {
            if (policy.spec().operators().get(i).isOfTheSystem(policy)) {
                found.add(
                        PolicyCode.SYSTEM_ACCOUNT,
                        "spec.operators[" + i + "]",
                        "a policy may not name an account of kube-system; remove it, or ask for it to be named in the installation's admission.operators");
            }
        }
    }
}
