package dev.holdfast.presets.generate;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.Quorum;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.policy.check.LabelSyntax;
import dev.holdfast.policy.check.PolicyFinding;
import dev.holdfast.reason.PolicyCode;
import dev.holdfast.reason.Severity;
import dev.holdfast.view.RoleMembers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A role, the rules for one set of a database's members, cannot always be stored as its preset made
 * it. It may select pods by a label that a failover moves, or have a zone goal in a cluster without
 * zones.
 *
 * <p>This class changes one role of a {@link PolicyDraft} until a stored policy may have it, but
 * never so that it answers yes more often. It collects the YAML comments that explain the changes.
 */
final class DraftRole {
    private static final Goal ZONE =
            new Goal(Map.of(Domain.ZONE.name(), 1), List.of(), Optional.empty());
    private static final Goal NODE =
            new Goal(Map.of(Domain.NODE_NAME, 1), List.of(), Optional.empty());

    private final String path;
    private final WrittenRole role;
    private final Set<String> comments = new LinkedHashSet<>();

    DraftRole(int index, Map<?, ?> role, String basis) {
        this(index, new WrittenRole(role), basis);
    }

    private DraftRole(int index, WrittenRole role, String basis) {
        this.path = "spec.roles[" + index + "].";
        this.role = role;
        comments.add(basis);
    }

    /**
     * Makes a role for the user to complete, for a workload of which only the size is known. A
     * majority is the careful choice of quorum.
     *
     * @param general the role that the general rules made
     */
    static DraftRole skeleton(Map<?, ?> general) {
        WrittenRole role = new WrittenRole(general);
        // The general rules set both an uncertainty and a quorum only for several pods.
        boolean guessed = role.uncertainty().isPresent() && role.hasQuorum();
        role.removeUncertainty();
        if (!guessed) {
            return new DraftRole(
                    0, role, "It has one pod, and is down until that starts on another node.");
        }
        role.set(
                new Quorum(
                        Optional.of(Amount.Word.Majority), Optional.of(Amount.Word.Majority), 1));
        role.set(List.of(ZONE, NODE));
        return new DraftRole(
                0,
                role,
                "If each member has only a part of the data, set by: Any, and set factor to the number of"
                        + " copies. If one copy is enough, set read and write to One.");
    }

    Map<String, Object> fields() {
        return role.tree();
    }

    /**
     * Removes a selector that uses a label which changes at a failover. The role then says that any
     * members, as many as before, may have it. What holds for any such set also holds for the
     * members that have the label now, so a yes stays true.
     */
    void withoutChangingLabels(RoleMembers members) {
        if (members.role().selector().orElse(LabelSelector.EVERYTHING).keys().stream()
                .noneMatch(LabelSyntax::changes)) {
            return;
        }
        int factor = smallestGroup(members);
        role.removeSelector();
        role.set(members.role().replication().amongAny(factor));
        // The change makes a no unknown. If a yes is in doubt already, both are unknown.
        boolean doubted =
                role.uncertainty().filter(own -> own.as() != Uncertainty.As.WorstCase).isPresent();
        role.set(
                new Uncertainty(
                        doubted ? Uncertainty.As.Guess : Uncertainty.As.WorstCase,
                        "a failover may give this role to any member"));
        comments.add(
                "A policy cannot follow a label that changes at a failover. So here any %s members may have this role, and a no is unknown."
                        .formatted(factor));
    }

    /**
     * Returns the factor to use in place of the replica groups. The smallest group can lose the
     * fewest members, so its size counts. A group of fewer than 3 is taken to lack members only for
     * now.
     */
    private static int smallestGroup(RoleMembers members) {
        List<Integer> sizes = new ArrayList<>();
        members.groups().forEach(group -> sizes.add(members.membersOf(group).size()));
        int factor = members.role().replication().factor();
        return sizes.size() < 2 ? factor : Math.min(factor, Math.max(3, Collections.min(sizes)));
    }

    /** Turns the role's yes into unknown, because a database that this one needs has no policy. */
    void doubtYes(String because) {
        Uncertainty doubt = new Uncertainty(Uncertainty.As.BestCase, because);
        if (role.uncertainty().isEmpty()) {
            comments.add("Remove uncertain when the database that it needs has a policy.");
        }
        role.set(role.uncertainty().map(own -> own.and(doubt)).orElse(doubt));
    }

    /**
     * Says that each member has all data, where a preset only implies it. A user can then lower the
     * factor before a scale-down. Three members or fewer cannot shrink and keep a majority.
     */
    void stateThatAllHoldAll(RoleMembers members) {
        Replication replication = members.role().replication();
        if (role.lacksSharing()
                && replication.sharing() == Replication.By.Any
                && replication.rack().isEmpty()
                && replication.factor() > 3
                && replication.factor() == members.all().size()) {
            role.set(replication.amongAll(replication.factor()));
        }
    }

    /** Makes the role only warn, even if its policy is enforced. */
    void onlyWarn(String because) {
        role.set(Enforcement.Warn);
        comments.add("Not enforced, because " + because + ".");
    }

    /** Leaves out the goals that name the zone, which could only be unknown. */
    void withoutZones() {
        List<Goal> goals = goals();
        if (goals.removeIf(goal -> goal.lose().containsKey(Domain.ZONE.name()))) {
            role.set(goals.isEmpty() ? List.of(NODE) : goals);
        }
    }

    /**
     * Changes the goals as the policy's findings require. A goal that no placement can hold gets
     * {@code mayFail}, and a missing zone goal is added.
     */
    void fix(List<PolicyFinding> findings) {
        List<Goal> goals = goals();
        for (int i = 0; i < goals.size(); i++) {
            Goal goal = goals.get(i);
            String at = "survive[" + i + "]";
            // A missing rack does not rule out a goal that loses only nodes.
            Optional<PolicyFinding> hopeless =
                    find(findings, PolicyCode.CANNOT_HOLD, at)
                            .or(() -> find(findings, PolicyCode.MAJORITY_OF_TWO, at))
                            .or(() ->
                                    find(findings, PolicyCode.ANY_WITHOUT_RACK, "replication.rack")
                                            .filter(_ ->
                                                    !goal.lose()
                                                            .keySet()
                                                            .equals(Set.of(Domain.NODE_NAME))));
            if (hopeless.isPresent()) {
                goals.set(i, new Goal(goal.lose(), goal.keep(), goal.after(), Optional.of(true)));
                comments.add(
                        "No placement holds a goal with mayFail, so its answer is no. Fix the database, or remove the goal.");
                comments.add("Cause: " + hopeless.get().message() + ".");
            }
        }
        if (find(findings, PolicyCode.NO_ZONE_GOAL, "survive").isPresent()) {
            goals.addFirst(ZONE);
        }
        if (!goals.equals(goals())) {
            role.set(goals);
        }
    }

    private List<Goal> goals() {
        return new ArrayList<>(role.goals().orElse(List.of(NODE)));
    }

    private Optional<PolicyFinding> find(
            List<PolicyFinding> findings, PolicyCode code, String field) {
        return findings.stream()
                .filter(it -> it.code().equals(code.id()) && it.path().equals(path + field))
                .findFirst();
    }

    boolean has(PolicyFinding finding) {
        return finding.path().startsWith(path);
    }

    /** Writes the role as YAML, below its comments and the findings about it that are left. */
    void write(YamlText text, List<PolicyFinding> findings) {
        comments.forEach(comment -> text.comment("  ", comment));
        findings.stream()
                .filter(this::has)
                .forEach(it -> text.comment("  ", advice(it, it.path().substring(path.length()))));
        text.item("  ", role.tree());
    }

    /** Returns the comment for a finding that only the user can fix. */
    static String advice(PolicyFinding finding, String field) {
        return finding.severity() == Severity.Refused
                ? "Change this first: %s %s".formatted(field, finding.message())
                : "lint warns (%s): %s.".formatted(finding.code(), finding.message());
    }
}
