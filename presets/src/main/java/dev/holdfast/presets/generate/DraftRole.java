package dev.holdfast.presets.generate;

import dev.holdfast.presets.recognition.PolicyTree;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.policy.Uncertainty;
import dev.holdfast.policy.check.Finding;
import dev.holdfast.policy.check.Labels;
import dev.holdfast.reason.PolicyCode;
import dev.holdfast.reason.Severity;
import dev.holdfast.view.RoleMembers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A generated role on its way into a file. It is changed until a policy may have it, but never so
 * that it says yes more often. Comments tell each change.
 */
final class DraftRole {
    private static final Map<String, Object> ZONE = Map.of("lose", Map.of(Domain.ZONE.name(), 1));
    private static final Map<String, Object> NODE = Map.of("lose", Map.of(Domain.NODE_NAME, 1));

    private final String path;
    private final Map<String, Object> fields;
    private final Set<String> comments = new LinkedHashSet<>();

    DraftRole(int index, Map<?, ?> role, String basis) {
        this.path = "spec.roles[" + index + "].";
        this.fields = PolicyTree.merged(Map.of(), role);
        comments.add(basis);
    }

    /** The role of a workload of which only the size is known. A majority is the careful choice. */
    static DraftRole skeleton(Map<?, ?> general) {
        Map<String, Object> role = PolicyTree.merged(Map.of(), general);
        if (role.remove("uncertain") == null || role.remove("quorum") == null) {
            return new DraftRole(
                    0, role, "It has one pod, and is down until that starts on another node.");
        }
        Map<String, Object> quorum = new LinkedHashMap<>();
        quorum.put("read", "Majority");
        quorum.put("write", "Majority");
        role.remove("survive");
        role.put("quorum", quorum);
        role.put("survive", List.of(ZONE, NODE));
        return new DraftRole(
                0,
                role,
                "If each member has only a part of the data, set by: Any, and set factor to the number of"
                        + " copies. If one copy is enough, set read and write to One.");
    }

    Map<String, Object> fields() {
        return fields;
    }

    /** What holds for any so many members also holds for those that have such a label now. */
    void withoutChangingLabels(RoleMembers members) {
        LabelSelector selector = members.role().selector().orElse(LabelSelector.EVERYTHING);
        if (Stream.concat(
                        selector.matchLabels().keySet().stream(),
                        selector.matchExpressions().stream().map(LabelSelector.Requirement::key))
                .noneMatch(Labels::changes)) {
            return;
        }
        fields.remove("selector");
        Map<String, Object> replication = new LinkedHashMap<>(Map.of("by", "Any"));
        if (fields.get("replication") instanceof Map<?, ?> given) {
            given.forEach((key, value) -> replication.putIfAbsent(String.valueOf(key), value));
        }
        replication.keySet().removeAll(List.of("pattern", "labels", "rack"));
        replication.put("factor", smallestGroup(members));
        fields.put("replication", replication);
        Map<String, Object> doubt = new LinkedHashMap<>();
        boolean doubted =
                fields.get("uncertain") instanceof Map<?, ?> own
                        && !"WorstCase".equals(own.get("as"));
        doubt.put("as", doubted ? "Guess" : "WorstCase");
        doubt.put("because", "a failover may give this role to any member");
        fields.put("uncertain", doubt);
        comments.add(
                "A policy cannot follow a label that changes at a failover. So here any %s members may have this role, and a no is unknown."
                        .formatted(replication.get("factor")));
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
        if (fields.get("uncertain") instanceof Map<?, ?> own) {
            Uncertainty.As as = Uncertainty.As.valueOf(String.valueOf(own.get("as")));
            doubt = new Uncertainty(as, String.valueOf(own.get("because"))).and(doubt);
        } else {
            comments.add("Remove uncertain when the database that it needs has a policy.");
        }
        fields.put(
                "uncertain",
                new TreeMap<>(Map.of("as", doubt.as().name(), "because", doubt.because())));
    }

    /** Keeps it from being enforced with its policy. */
    void onlyWarn(String because) {
        fields.put("enforcement", Enforcement.Warn.name());
        comments.add("Not enforced, because " + because + ".");
    }

    /** Leaves out the goals that name the zone, which could only be unknown. */
    void withoutZones() {
        List<Object> goals = goals();
        if (goals.removeIf(goal -> lost(goal).contains(Domain.ZONE.name()))) {
            fields.put("survive", goals.isEmpty() ? List.of(NODE) : goals);
        }
    }

    /** Mends what the findings of its policy say about its goals. */
    void mend(List<Finding> findings) {
        List<Object> goals = goals();
        for (int i = 0; i < goals.size(); i++) {
            Object goal = goals.get(i);
            String at = "survive[" + i + "]";
            Optional<Finding> hopeless =
                    find(findings, PolicyCode.CANNOT_HOLD, at)
                            .or(() -> find(findings, PolicyCode.MAJORITY_OF_TWO, at))
                            .or(() ->
                                    find(findings, PolicyCode.ANY_WITHOUT_RACK, "replication.rack")
                                            .filter(_ ->
                                                    !lost(goal).equals(Set.of(Domain.NODE_NAME))));
            if (hopeless.isPresent() && goal instanceof Map<?, ?> its) {
                goals.set(
                        i,
                        PolicyTree.merged(
                                PolicyTree.merged(Map.of(), its), Map.of("mayFail", true)));
                comments.add(
                        "No placement holds a goal with mayFail, so its answer is no. Mend the database, or remove the goal.");
                comments.add("Cause: " + hopeless.get().message() + ".");
            }
        }
        if (find(findings, PolicyCode.NO_ZONE_GOAL, "survive").isPresent()) {
            goals.addFirst(ZONE);
        }
        if (!goals.equals(goals())) {
            fields.put("survive", goals);
        }
    }

    private Optional<Finding> find(List<Finding> findings, PolicyCode code, String field) {
        return findings.stream()
                .filter(it -> it.code().equals(code.id()) && it.path().equals(path + field))
                .findFirst();
    }

    private List<Object> goals() {
        return new ArrayList<>(
                fields.get("survive") instanceof List<?> goals ? goals : List.of(NODE));
    }

    private static Set<?> lost(Object goal) {
        return goal instanceof Map<?, ?> its && its.get("lose") instanceof Map<?, ?> lose
                ? lose.keySet()
                : Set.of();
    }

    boolean has(Finding finding) {
        return finding.path().startsWith(path);
    }

    /** Writes it, with the findings of its policy that are left. */
    void write(YamlText text, List<Finding> findings) {
        comments.forEach(comment -> text.comment("  ", comment));
        findings.stream()
                .filter(this::has)
                .forEach(it -> text.comment("  ", advice(it, it.path().substring(path.length()))));
        text.item("  ", fields);
    }

    /** For a finding that only the reader can mend. */
    static String advice(Finding finding, String field) {
        return finding.severity() == Severity.Refused
                ? "Change this first: %s %s".formatted(field, finding.message())
                : "lint warns (%s): %s.".formatted(finding.code(), finding.message());
    }
}
