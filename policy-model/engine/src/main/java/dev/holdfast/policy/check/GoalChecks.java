package dev.holdfast.policy.check;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.Disruption;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.PolicySpec;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.PolicyCode;
import java.util.stream.Collectors;

/** Goals that no placement can hold, and evictions that no placement can allow. */
final class GoalChecks {
    private final PolicySpec spec;
    private final ClusterFacts facts;
    private final EvenSpread best;

    private GoalChecks(PolicySpec spec, ClusterFacts facts) {
        this.spec = spec;
        this.facts = facts;
        this.best = new EvenSpread(spec, facts.mostValues());
    }

    static void check(PolicySpec spec, ClusterFacts facts, PolicyFinding.Collector found) {
        GoalChecks checks = new GoalChecks(spec, facts);
        for (int r = 0; r < spec.roles().size(); r++) {
            checks.doubt(r, found);
            for (int g = 0; g < spec.roles().get(r).survive().size(); g++) {
                checks.goal(r, g, found);
            }
        }
    }

    private void doubt(int r, PolicyFinding.Collector found) {
        if (spec.enforcement() == PolicySpec.Enforcement.Enforce) {
            spec.roles()
                    .get(r)
                    .doubtOf(Result.HOLD)
                    .ifPresent(doubt ->
                            found.add(
                                    PolicyCode.NEVER_YES,
                                    "spec.roles[" + r + "].uncertain",
                                    "with as: %s no running member may be evicted; remove uncertain, or set enforcement: Warn"
                                            .formatted(doubt.as())));
        }
    }

    private void goal(int r, int g, PolicyFinding.Collector found) {
        Role role = spec.roles().get(r);
        Goal goal = role.survive().get(g);
        if (goal.mustBePossible() && best.fails(role, goal, 0)) {
            if (role.doubtOf(Result.FAIL).isEmpty()) {
                cannotHold(role, goal, "spec.roles[" + r + "].survive[" + g + "]", found);
            }
        } else if (role.disruption().keep() == Disruption.Keep.Survive
                && best.fails(role, goal, 1)) {
            found.add(
                    PolicyCode.NO_SLACK,
                    "spec.roles[" + r + "].disruption.keep",
                    "keep: Survive allows no eviction: no placement of %d survives an eviction and %s; use keep: Quorum or add members"
                            .formatted(role.replication().factor(), failure(goal)));
        }
    }

    private void cannotHold(Role role, Goal goal, String path, PolicyFinding.Collector found) {
        int factor = role.replication().factor();
        Amount need = hardest(role, goal);
        if (factor == 2 && need == Amount.Word.Majority) {
            found.add(
                    PolicyCode.MAJORITY_OF_TWO,
                    path,
                    "with 2 copies a majority is both; set quorum One if one copy serves, or factor 1 if these are the copies of a volume");
            return;
        }
        found.add(
                PolicyCode.CANNOT_HOLD,
                path,
                "the role needs %s of %d copies, so no placement%s survives the loss of %s; add members or domains, lower the quorum if fewer serve, or ask for less"
                        .formatted(
                                needed(need, role.replication()),
                                factor,
                                over(goal),
                                failure(goal)));
    }

    /** The larger of the quorums that the goal keeps. */
    private static Amount hardest(Role role, Goal goal) {
        int factor = role.replication().factor();
        Amount read = role.quorum().read().orElse(Amount.Word.Majority);
        Amount write = role.quorum().write().orElse(Amount.Word.Majority);
        boolean reads = goal.keep().contains(Goal.Operation.Read);
        boolean writes = goal.keep().contains(Goal.Operation.Write);
        return writes && (!reads || write.of(factor) >= read.of(factor)) ? write : read;
    }

    private static String needed(Amount need, Replication replication) {
        boolean walk =
                replication.sharing() == Replication.By.Any
                        && replication.rack().filter(rack -> rack.max().isEmpty()).isPresent();
        return switch (need) {
            case Amount.Units(int count) -> String.valueOf(count);
            case Amount.Word.Majority -> walk ? "QUORUM" : "a majority";
            case Amount.Word.All -> "all";
            case Amount.Word _ -> "one";
        };
    }

    private String over(Goal goal) {
        if (goal.lose().size() != 1) {
            return "";
        }
        String domain = goal.lose().keySet().iterator().next();
        int existing = facts.mostValues().getOrDefault(domain, 0);
        return existing == 0 ? "" : " over " + count(existing, domain);
    }

    /** {@code a zone}, {@code 2 nodes}, {@code a zone and a node}. */
    private static String failure(Goal goal) {
        return goal.lose().entrySet().stream()
                .map(loss ->
                        loss.getValue() == 1
                                ? "a " + loss.getKey()
                                : count(loss.getValue(), loss.getKey()))
                .collect(Collectors.joining(" and "));
    }

    private static String count(int number, String domain) {
        return number + " " + domain + (number == 1 ? "" : "s");
    }
}
