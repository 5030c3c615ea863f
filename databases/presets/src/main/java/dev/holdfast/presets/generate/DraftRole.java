package dev.holdfast.presets.generate;

import dev.holdfast.policy.Amount;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.Quorum;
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
 * A generated role on its way into a file. It is changed until a policy may have it, but never so
 * that it says yes more often. Comments tell each change.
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

    /** The role of a workload of which only the size is known. A majority is the careful choice. */
    static DraftRole skeleton(Map<?, ?> general) {
        WrittenRole role = new WrittenRole(general);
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

    /** What holds for any so many members also holds for those that have such a label now. */
    void withoutChangingLabels(RoleMembers members) {
        if (members.role().selector().orElse(LabelSelector.EVERYTHING).keys().stream()
                .noneMatch(LabelSyntax::changes)) {
            return;
        }
        int factor = smallestGroup(members);
        role.removeSelector();
        role.set(members.role().replication().amongAny(factor));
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

    /** Of several groups the smallest can lose the fewest. Below 3 it only lacks members now. */
    private static int smallestGroup(RoleMembers members) {
        List<Integer> sizes = new ArrayList<>();
        members.groups().forEach(group -> sizes.add(members.membersOf(group).size()));
        int factor = members.role().replication().factor();
        return sizes.size() < 2 ? factor : Math.min(factor, Math.max(3, Collections.min(sizes)));
    }

    /** Makes its yes unknown, until the database that it needs has a policy. */
    void doubtYes(String because) {
        Uncertainty doubt = new Uncertainty(Uncertainty.As.BestCase, because);
        if (role.uncertainty().isEmpty()) {
            comments.add("Remove uncertain when the database that it needs has a policy.");
        }
        role.set(role.uncertainty().map(own -> own.and(doubt)).orElse(doubt));
    }

    /** Keeps it from being enforced with its policy. */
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

    /** Fixes what the findings of its policy say about its goals. */
    void fix(List<PolicyFinding> findings) {
        List<Goal> goals = goals();
        for (int i = 0; i < goals.size(); i++) {
            Goal goal = goals.get(i);
            String at = "survive[" + i + "]";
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

    /** Writes it, with the findings of its policy that are left. */
    void write(YamlText text, List<PolicyFinding> findings) {
        comments.forEach(comment -> text.comment("  ", comment));
        findings.stream()
                .filter(this::has)
                .forEach(it -> text.comment("  ", advice(it, it.path().substring(path.length()))));
        text.item("  ", role.tree());
    }

    /** For a finding that only the reader can fix. */
    static String advice(PolicyFinding finding, String field) {
        return finding.severity() == Severity.Refused
                ? "Change this first: %s %s".formatted(field, finding.message())
                : "lint warns (%s): %s.".formatted(finding.code(), finding.message());
    }
}
