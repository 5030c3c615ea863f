package dev.holdfast.dryrun.plan;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import dev.holdfast.dryrun.plan.PlacementReview.GoalChange;
import dev.holdfast.dryrun.plan.PlacementReview.GoalState;
import dev.holdfast.dryrun.plan.PlacementReview.Member;
import dev.holdfast.dryrun.plan.PlacementReview.Move;
import dev.holdfast.dryrun.plan.PlacementReview.Status;
import dev.holdfast.dryrun.plan.PlacementReview.Verdict;
import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.dryrun.text.Lines.Cell;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.reason.ToDo;
import dev.holdfast.status.Wording;
import dev.holdfast.view.manifest.ManifestObject;
import dev.holdfast.view.manifest.UnrenderedKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prints the answer of {@code holdfast plan} for a terminal: the verdict, a table of the pods and
 * their nodes, and a table of the goals before and after. The web page uses the same rows.
 */
public final class PlacementText {
    private static final int MOST_REASONS = 3;

    /** In a longer answer about a manifest, similar members and goals share a row. */
    private static final int MOST_LINES = 25;

    /** A longer name of a pod leaves no room for the other columns. */
    private static final int LONGEST_NAME = 48;

    private PlacementText() {}

    /** The answer first, then where the members run, then which failures are survived. */
    public static Lines of(Status status) {
        Lines whole = of(status, false);
        return !status.objects().isEmpty() && whole.text().lines().count() > MOST_LINES
                ? of(status, true)
                : whole;
    }

    private static Lines of(Status status, boolean compact) {
        Lines lines = new Lines();

        questions(status).forEach(line -> lines.add("", line));
        lines.verdict(status.summary(), status.verdict().result());
        status.next().ifPresent(next -> lines.toDo(new ToDo(next, status.commands())));
        List<String> more = status.moreReasons();
        int shown = compact ? 1 : MOST_REASONS;
        more.stream().limit(shown).forEach(one -> lines.add("", "Also: " + one + "."));
        if (more.size() > shown) {
            lines.add("", "-o json lists all reasons.");
        }

        unknowns(status, more.stream().limit(shown).toList()).forEach(line -> lines.add("", line));
        status.notes().forEach(note -> lines.add("", "Note: " + note));
        if (!status.members().isEmpty()) {
            lines.gap()
                    .rows(
                            List.of("MEMBER", "NODE", "DOMAIN", ""),
                            memberRows(status.members(), compact));
        }
        if (!status.goals().isEmpty()) {
            lines.gap()
                    .verdicts(
                            List.of("IF THIS FAILS", "NOW", "THEN", "DETAILS"),
                            3,
                            rows(status.goals(), compact));
        }
        lines.gap();
        objects(status).ifPresent(text -> lines.add("", text));
        status.assumed().forEach(assumed -> lines.add("", "Assumed: " + assumed));
        // A database that is still to be made cannot be asked.
        status.unasked()
                .filter(_ ->
                        status.objects().isEmpty()
                                || status.goals().stream()
                                        .anyMatch(goal -> goal.before().isPresent()))
                .ifPresent(note -> lines.add("", note));
        status.evidence().ifPresent(evidence -> lines.add("", "Evidence: " + evidence + "."));
        status.reports().forEach(report -> lines.add("", report.text()));
        return lines;
    }

    /** Answers the two questions about a manifest apart, a line each. Other plans have none. */
    public static List<String> questions(Status status) {
        if (status.pods().isEmpty()) {
            return List.of();
        }
        boolean partly =
                status.pods().get() == Verdict.YES
                        && status.objects().stream()
                                .anyMatch(each ->
                                        each.use().equals(ManifestObject.Use.unplanned.name()));
        return List.of(
                "Do all pods get a node? "
                        + answer(status.pods().get())
                        + (partly ? ", as far as they are planned." : "."),
                "Does the data survive?  "
                        + status.data().map(PlacementText::answer).orElse("No data was checked")
                        + unrendered(status)
                        + ".");
    }

    /**
     * Says why the questions about a manifest are unknown, unless the answer has said so already.
     *
     * @param shown the reasons that the answer lists below its summary
     */
    public static List<String> unknowns(Status status, List<String> shown) {
        Predicate<String> isNew =
                cause ->
                        !status.summary().contains(cause)
                                && !shown.contains(cause)
                                && status.notes().stream().noneMatch(note -> note.contains(cause));
        Optional<String> pods = status.podsUnknownBecause().filter(isNew);
        return Stream.concat(
                        pods.map(cause -> "Unknown for the pods: " + cause + ".").stream(),
                        status
                                .dataUnknownBecause()
                                .filter(isNew)
                                .filter(cause -> !pods.equals(Optional.of(cause)))
                                .map(cause -> "Unknown for the data: " + cause + ".")
                                .stream())
                .toList();
    }

    /** A chart may bring a database along, so a yes names the workloads that it is about. */
    private static String unrendered(Status status) {
        List<String> unseen =
                status.objects().stream()
                        .filter(each ->
                                each.use().equals(ManifestObject.Use.unplanned.name())
                                        && UnrenderedKind.of(each.kind()).isPresent())
                        .map(each -> each.kind() + " " + each.name())
                        .toList();
        List<String> planned =
                status.objects().stream()
                        .filter(each -> each.use().equals(ManifestObject.Use.planned.name()))
                        .map(PlacementReview.AppliedObject::name)
                        .toList();
        boolean yes = status.data().equals(Optional.of(Verdict.YES));
        return unseen.isEmpty()
                ? ""
                : (yes ? ", for " + Wording.names(planned) + " only" : "")
                        + ". Not checked: "
                        + Wording.names(unseen);
    }

    private static String answer(Verdict verdict) {
        return switch (verdict) {
            case YES -> "Yes";
            case NO -> "No";
            case UNKNOWN -> "Unknown";
        };
    }

    /** The rows of the members, for the page. */
    public static List<List<Cell>> memberRows(Status status) {
        return memberRows(status.members(), status.members().size() > MOST_LINES);
    }

    /** The rows of the goals, for the page. */
    public static List<List<Cell>> goalRows(Status status) {
        return rows(status.goals(), status.goals().size() > MOST_LINES, ", for ");
    }

    /** The new pods of one workload share a row in a compact answer. */
    private static List<List<Cell>> memberRows(List<Member> members, boolean compact) {
        Map<List<Object>, List<Member>> alike = new LinkedHashMap<>();
        for (Member member : members) {
            boolean shares = compact && member.from().isEmpty();
            alike.computeIfAbsent(
                            List.of(
                                    shares ? stem(member) : member.name(),
                                    member.change(),
                                    member.because()),
                            _ -> new ArrayList<>())
                    .add(member);
        }
        return alike.values().stream()
                .map(group -> group.size() == 1 ? row(group.getFirst()) : row(group))
                .map(row ->
                        Stream.concat(Stream.of(shortened(row.getFirst())), row.stream().skip(1))
                                .map(Cell::of)
                                .toList())
                .toList();
    }

    /**
     * The namespace and the end of a name tell a chart's pods apart. Its middle is the release's.
     */
    private static String shortened(String name) {
        return name.length() <= LONGEST_NAME
                ? name
                : name.substring(0, LONGEST_NAME / 3)
                        + "..."
                        + name.substring(name.length() - (LONGEST_NAME - LONGEST_NAME / 3 - 3));
    }

    private static String stem(Member member) {
        return member.name().replaceFirst("[0-9]+$", "");
    }

    private static List<String> row(List<Member> group) {
        List<String> nodes =
                group.stream()
                        .flatMap(member -> member.node().stream())
                        .distinct()
                        .sorted()
                        .toList();
        long domains = group.stream().map(Member::domains).distinct().count();
        List<String> first = row(group.getFirst());
        String named = nodes.isEmpty() ? "-" : String.join(", ", nodes);
        return List.of(
                group.getFirst().name()
                        + ".."
                        + group.getLast().name().substring(stem(group.getLast()).length()),
                nodes.size() == 1 || named.length() <= 20 ? named : nodes.size() + " nodes",
                domains == 1 ? first.get(2) : domains + " domains",
                group.size()
                        + (group.getFirst().change() == Move.KEEP
                                ? " stay"
                                : (nodes.isEmpty() ? " with " : " ") + first.get(3)));
    }

    private static List<String> row(Member member) {
        String where =
                String.join(
                        ", ",
                        member.domains().entrySet().stream()
                                .map(domain -> domain.getKey() + " " + domain.getValue())
                                .toList());
        String from = member.from().map(node -> " from " + node).orElse("");
        String what =
                switch (member.change()) {
                    case KEEP -> "stays";
                    case NEW -> "new";
                    case MOVED -> "moves" + from;
                    case NONE -> "no node; " + member.because().orElse("");
                    case GONE -> "removed" + from;
                };
        return List.of(member.name(), member.node().orElse("-"), where, what);
    }

    /** The new roles of a manifest share a row for a failure that they all survive. */
    private static List<List<Cell>> rows(List<GoalChange> goals, boolean compact) {
        return rows(goals, compact, " of ");
    }

    private static List<List<Cell>> rows(
            List<GoalChange> goals, boolean compact, String beforePolicy) {
        Map<String, Set<String>> roles =
                goals.stream()
                        .collect(
                                groupingBy(GoalChange::policy, mapping(GoalChange::role, toSet())));
        Map<String, List<GoalChange>> shared =
                new HashMap<>(goals.stream().collect(groupingBy(GoalChange::survived)));
        shared.values()
                .removeIf(alike ->
                        !compact
                                || alike.size() < 2
                                || !alike.stream()
                                        .allMatch(other ->
                                                other.before().isEmpty()
                                                        && other.after()
                                                                .filter(then ->
                                                                        then.result()
                                                                                == Result.HOLD)
                                                                .isPresent()));
        List<List<Cell>> rows = new ArrayList<>();
        for (GoalChange goal : goals) {
            @Nullable List<GoalChange> alike = shared.get(goal.survived());
            if (alike != null) {
                if (goal.equals(alike.getFirst())) {
                    rows.add(
                            List.of(
                                    Cell.of(goal.survived()),
                                    word(goal.before()),
                                    word(goal.after()),
                                    Cell.of("for each of " + alike.size() + " roles")));
                }
                continue;
            }
            boolean severalRoles = roles.getOrDefault(goal.policy(), Set.of()).size() > 1;
            rows.add(
                    List.of(
                            Cell.of(
                                    goal.survived()
                                            + (roles.size() > 1 ? beforePolicy + goal.policy() : "")
                                            + (severalRoles ? " (" + goal.role() + ")" : "")),
                            word(goal.before()),
                            word(goal.after()),
                            Cell.of(
                                    goal.after()
                                            .or(goal::before)
                                            .map(GoalState::because)
                                            .orElse(""))));
        }
        return rows;
    }

    private static Cell word(Optional<GoalState> outcome) {
        if (outcome.isEmpty()) {
            return Cell.of("-");
        }
        Result result = outcome.get().result();
        String word =
                switch (result) {
                    case HOLD -> "yes";
                    case FAIL -> "NO";
                    case UNKNOWN -> "?";
                };
        return Cell.of(word, result);
    }

    /** Names the objects that make pods, and counts the others. */
    public static Optional<String> objects(Status status) {
        List<String> sentences = new ArrayList<>();
        for (ManifestObject.Use use : ManifestObject.Use.values()) {
            List<String> names =
                    status.objects().stream()
                            .filter(each -> each.use().equals(use.name()))
                            .map(each -> each.kind() + " " + each.name())
                            .toList();
            if (!names.isEmpty()) {
                sentences.add(
                        switch (use) {
                            case planned ->
                                    "Planned: "
                                            + (names.size() == 1
                                                    ? names.getFirst()
                                                    : Wording.count(names.size(), "workload"))
                                            + ".";
                            case used ->
                                    "Considered: "
                                            + (names.size() == 1
                                                    ? names.getFirst()
                                                    : Wording.count(names.size(), "other object"))
                                            + ".";
                            case unrelated -> "Of no concern: " + names.size() + ".";
                            case unplanned -> "Not planned: " + unplanned(status) + ".";
                        });
            }
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }

    /** Names the objects that are not planned. More than three of one kind are counted. */
    private static String unplanned(Status status) {
        Map<String, List<String>> byKind =
                status.objects().stream()
                        .filter(each -> each.use().equals(ManifestObject.Use.unplanned.name()))
                        .collect(
                                groupingBy(
                                        PlacementReview.AppliedObject::kind,
                                        LinkedHashMap::new,
                                        mapping(
                                                each -> each.kind() + " " + each.name(),
                                                Collectors.toList())));
        List<String> parts = new ArrayList<>();
        byKind.forEach((kind, names) ->
                parts.addAll(
                        names.size() > 3 ? List.of(names.size() + " of kind " + kind) : names));
        return String.join(", ", parts);
    }
}
