package dev.holdfast.report;

import dev.holdfast.policy.document.Printable;
import dev.holdfast.policy.document.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What is wrong with a report that its schema cannot show. Such a report gives no yes. */
public final class ReportCheck {
    private final ReportSpec report;
    private final Map<String, Member> members = new HashMap<>();

    public ReportCheck(ReportSpec report) {
        this.report = report;
        report.members().forEach(member -> members.put(member.pod(), member));
    }

    /** All errors, with their paths. */
    public List<Problem> errors() {
        List<Problem> errors = new ArrayList<>();
        if (report.observed().isEmpty()) {
            errors.add(new Problem("spec.observedAt", "is no time that exists"));
        }
        if (report.databaseFailedAt().isPresent() && report.databaseFailed().isEmpty()) {
            errors.add(
                    new Problem("spec.databaseFailedAt", "needs failure, and a time that exists"));
        }
        if (report.groups().isEmpty() && report.failure().isEmpty()) {
            errors.add(new Problem("spec.groups", "is needed, unless failure says why not"));
        }
        for (int i = 0; i < report.groups().size(); i++) {
            for (Problem error : errorsOf(report.groups().get(i))) {
                errors.add(new Problem("spec.groups[" + i + "]." + error.path(), error.message()));
            }
        }
        return errors;
    }

    /** The errors of one group, with paths within it. */
    public List<Problem> errorsOf(Group group) {
        List<Problem> errors = new ArrayList<>();
        Set<String> own = new HashSet<>(group.members());
        among("members", group.members(), members.keySet(), "spec.members", errors);
        among("behind", group.behind(), own, "the group's members", errors);
        among("copies", group.copies().keySet(), own, "the group's members", errors);
        if (own.isEmpty() && group.withoutPod().isEmpty() && group.lacks().orElse(0) == 0) {
            errors.add(new Problem("members", "is needed, or withoutPod or lacks"));
        }
        if (group.perRack().isPresent() && group.racks().isEmpty()) {
            errors.add(new Problem("perRack", "needs racks"));
        }
        if (group.choose().isPresent()) {
            rule(group, errors);
        } else if (!group.racks().isEmpty()) {
            errors.add(new Problem("racks", "needs choose"));
        }
        return errors;
    }

    private void rule(Group group, List<Problem> errors) {
        if (!group.racks().isEmpty()) {
            among("members", group.members(), group.racks().keySet(), "racks", errors);
            among("withoutPod", group.withoutPod(), group.racks().keySet(), "racks", errors);
        }
        boolean plain =
                group.members().stream()
                        .filter(members::containsKey)
                        .map(members::get)
                        .allMatch(it -> it.voteCount() == 1 && it.holdsData() && it.mayLead());
        if (!plain || !group.copies().isEmpty()) {
            errors.add(
                    new Problem(
                            "choose",
                            "counts members: copies, votes, witness and electable do not go with it"));
        }
    }

    private static void among(
            String field,
            Collection<String> names,
            Set<String> known,
            String where,
            List<Problem> errors) {
        names.stream()
                .filter(name -> !known.contains(name))
                .findFirst()
                .map(name -> new Problem(field, Printable.quote(name) + " is not in " + where))
                .ifPresent(errors::add);
    }
}
