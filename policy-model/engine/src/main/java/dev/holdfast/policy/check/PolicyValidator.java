package dev.holdfast.policy.check;

import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.reason.PolicyCode;
import dev.holdfast.reason.Severity;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks a decoded policy against what its schema cannot say and against the cluster. The same for
 * the webhook, the dry-run and the command line.
 */
public final class PolicyValidator {
    private PolicyValidator() {}

    /**
     * All findings: first what the policy alone shows, then what the cluster adds. Goals are judged
     * only when their domains and sizes make sense.
     */
    public static List<PolicyFinding> validate(DataPlacementPolicy policy, ClusterFacts facts) {
        List<PolicyFinding> findings = new ArrayList<>();
        PolicyFinding.Collector found =
                (code, path, message) -> findings.add(PolicyFinding.of(code, path, message));
        DomainChecks.check(policy.spec(), found);
        RoleChecks.check(policy.spec(), facts, found);
        boolean countable = findings.isEmpty();
        SelectorChecks.check(policy, facts, found);
        OperatorChecks.check(policy, found);
        if (countable) {
            GoalChecks.check(policy.spec(), facts, found);
        }
        PolicyWarnings.check(policy.spec(), facts, found);
        return List.copyOf(findings);
    }

    /**
     * The errors that leave open what a policy means, so that its goals would hold too easily. A
     * goal that no placement can hold is not among them: its answer is no.
     */
    public static List<PolicyFinding> malformed(DataPlacementPolicy policy) {
        List<PolicyFinding> findings = new ArrayList<>();
        PolicyFinding.Collector found =
                (code, path, message) -> findings.add(PolicyFinding.of(code, path, message));
        DomainChecks.check(
                policy.spec(),
                (code, path, message) -> {
                    // No document can say so. It is how a question asks what works now.
                    if (code != PolicyCode.LOSES_NOTHING) {
                        found.add(code, path, message);
                    }
                });
        RoleChecks.check(
                policy.spec(),
                ClusterFacts.NONE,
                (code, path, message) -> {
                    // A database may well have fewer members than its settings ask for.
                    boolean size =
                            code == PolicyCode.TOO_MANY_UNITS || code == PolicyCode.CONTRADICTION;
                    if (!size || !policy.generated()) {
                        found.add(code, path, message);
                    }
                });
        if (!policy.generated()) {
            SelectorChecks.check(
                    policy,
                    ClusterFacts.NONE,
                    (code, path, message) -> {
                        // A selector that is only too long still means what it says.
                        if (code == PolicyCode.SELECTOR && !path.equals("spec.selector")) {
                            found.add(code, path, message);
                        }
                    });
        }
        return List.copyOf(findings);
    }

    /** Whether any finding refuses the policy. */
    public static boolean refused(List<PolicyFinding> findings) {
        return findings.stream().anyMatch(finding -> finding.severity() == Severity.Refused);
    }
}
