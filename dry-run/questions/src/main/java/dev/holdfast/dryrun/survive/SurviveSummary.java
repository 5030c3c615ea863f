package dev.holdfast.dryrun.survive;

import dev.holdfast.dryrun.text.Lines;
import dev.holdfast.dryrun.text.Lines.Cell;
import dev.holdfast.policy.Domain;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.presets.discovery.Evidence;
import dev.holdfast.status.Wording;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table at the top of {@code holdfast survive}, with one row for each database: its worst
 * result for the loss of a zone, of a node, and for any other failure that its policy names.
 *
 * @param databases the worst first
 * @param zoneless whether no node has a zone label
 * @param otherTitle the heading of the column for other failures
 */
public record SurviveSummary(List<Database> databases, boolean zoneless, String otherTitle) {
    /** The cell of a database whose policy has no such goal. */
    private static final String NO_GOAL = "not asked";

    private static final String OTHERS = "OTHER FAILURES";

    /**
     * One row. A result is absent if the database has no goal of that kind.
     *
     * @param result the worst result of all goals that count
     * @param other the worst result of the goals that lose something other than one zone or one
     *     node
     * @param down whether a goal is broken now, without any further failure
     * @param restarts whether a yes counts on a restart of the only member that has some data
     */
    public record Database(
            String policy,
            Result result,
            Optional<Result> zone,
            Optional<Result> node,
            Optional<Result> other,
            Evidence evidence,
            boolean down,
            boolean restarts) {
        private String answer(Result result) {
            return Wording.answer(result) + (restarts && result == Result.HOLD ? "*" : "");
        }

        private int weight() {
            return SurviveSummary.weight(zone, node, other, down);
        }
    }

    /**
     * How bad a database is; more is worse. What does not work now comes first, then a no, then an
     * unknown. The loss of a node is likelier than that of a zone.
     */
    public static int weight(
            Optional<Result> zone, Optional<Result> node, Optional<Result> other, boolean down) {
        int worst = Math.max(weight(zone), Math.max(weight(node), weight(other)));
        return (down ? 1000 : 0) + 100 * worst + 10 * weight(node) + weight(zone);
    }

    private static int weight(Optional<Result> result) {
        return result.map(SurviveResults::weight).orElse(0);
    }

    static SurviveSummary of(List<Survive.OfRole> roles, boolean zoneless) {
        return new SurviveSummary(
                roles.stream()
                        .collect(Collectors.groupingBy(Survive.OfRole::policy))
                        .values()
                        .stream()
                        .map(its -> database(its, zoneless))
                        .sorted(
                                Comparator.comparingInt((Database one) -> one.weight())
                                        .reversed()
                                        .thenComparing(Database::policy))
                        .toList(),
                zoneless,
                otherTitle(roles));
    }

    /**
     * Returns the heading for other failures: the failure itself, such as {@code 2 NODES}, if all
     * such goals name the same.
     */
    private static String otherTitle(List<Survive.OfRole> roles) {
        List<String> failures =
                roles.stream()
                        .flatMap(role -> role.report().goals().stream())
                        .map(goal -> goal.goal())
                        .filter(goal ->
                                !List.of(Map.of(Domain.NODE_NAME, 1), Map.of(Domain.ZONE.name(), 1))
                                        .contains(goal.lose()))
                        .map(goal -> goal.amounts().toUpperCase(Locale.ROOT))
                        .distinct()
                        .toList();
        return failures.size() == 1 && failures.getFirst().length() <= OTHERS.length()
                ? failures.getFirst()
                : OTHERS;
    }

    /** Builds the row of one database from the answers for all its roles. */
    private static Database database(List<Survive.OfRole> roles, boolean zoneless) {
        Map<Map<String, Integer>, Result> worst = new HashMap<>();
        for (Survive.OfRole role : roles) {
            for (int i = 0; i < role.answers().size(); i++) {
                GoalAnswer answer = role.answers().get(i);
                if (!answer.moot()) {
                    worst.merge(
                            role.report().goals().get(i).goal().lose(),
                            answer.result(),
                            Result::worse);
                }
            }
        }
        Optional<Result> node = Optional.ofNullable(worst.remove(Map.of(Domain.NODE_NAME, 1)));
        Map<String, Integer> oneZone = Map.of(Domain.ZONE.name(), 1);
        // Without zones, such a goal is worth a column only where it says more than that for a
        // node.
        Optional<Result> zone =
                Optional.ofNullable(worst.remove(oneZone))
                        .filter(result ->
                                !zoneless || SurviveResults.weight(result) > weight(node));
        return new Database(
                roles.getFirst().policy(),
                roles.stream()
                        .flatMap(role -> role.counted().stream())
                        .map(GoalAnswer::result)
                        .reduce(Result::worse)
                        .orElse(Result.UNKNOWN),
                zone,
                node,
                worst.values().stream().reduce(Result::worse),
                roles.stream()
                        .map(Survive.OfRole::evidence)
                        .reduce(Evidence.REPORTED, Evidence::and),
                roles.stream()
                        .flatMap(role -> role.report().goals().stream())
                        .anyMatch(goal -> goal.breakingFailure().filter(List::isEmpty).isPresent()),
                roles.stream().anyMatch(SurviveSummary::restarts));
    }

    private static boolean restarts(Survive.OfRole role) {
        return role.report().members() <= role.report().groups()
                && role.report().goals().stream()
                        .anyMatch(goal ->
                                goal.result() == Result.HOLD && goal.goal().afterFailover());
    }

    /** How many databases have this result. */
    long count(Result result) {
        return databases.stream().filter(one -> one.result == result).count();
    }

    /** Adds the table with at most {@code most} rows, and the totals. */
    void addTo(Lines lines, int most) {
        Map<String, Function<Database, Optional<Result>>> columns = new LinkedHashMap<>();
        columns.put("ZONE", Database::zone);
        columns.put("NODE", Database::node);
        columns.put(otherTitle, Database::other);
        columns.values()
                .removeIf(column -> databases.stream().map(column).allMatch(Optional::isEmpty));
        List<String> header = new ArrayList<>(List.of("DATABASE"));
        header.addAll(columns.keySet());
        header.add("EVIDENCE");
        int room =
                Lines.WIDTH
                        - 2
                        - columns.keySet().stream()
                                .mapToInt(title -> 3 + Math.max(title.length(), NO_GOAL.length()))
                                .sum()
                        - "   declared".length();
        List<List<Cell>> rows = new ArrayList<>();
        for (Database database : databases.subList(0, Math.min(most, databases.size()))) {
            List<Cell> row = new ArrayList<>(List.of(Cell.of(shortened(database.policy, room))));
            columns.values()
                    .forEach(column ->
                            row.add(
                                    column.apply(database)
                                            .map(result -> Cell.of(database.answer(result), result))
                                            .orElse(Cell.of(NO_GOAL))));
            row.add(Cell.of(database.evidence.toString()));
            rows.add(row);
        }
        lines.gap()
                .add("", "Does it still work if one of these fails?")
                .gap()
                .verdicts(header, 0, rows);
        if (databases.size() > most) {
            lines.add(
                    "  ", "... and %d more, none of them worse".formatted(databases.size() - most));
        }
        lines.gap();
        if (databases.stream()
                .anyMatch(one ->
                        one.restarts
                                && Stream.of(one.zone, one.node, one.other)
                                        .anyMatch(Optional.of(Result.HOLD)::equals))) {
            lines.add("", "* After a restart: it is down until its pod starts elsewhere.");
        }
        lines.add(
                "",
                "%d databases: %d NO, %d unknown, %d yes."
                        .formatted(
                                databases.size(),
                                count(Result.FAIL),
                                count(Result.UNKNOWN),
                                count(Result.HOLD)));
    }

    /**
     * Cuts the middle out of a long name, since the databases of one operator differ at the ends of
     * their names.
     */
    private static String shortened(String name, int room) {
        int half = (room - 3) / 2;
        return name.length() <= room
                ? name
                : name.substring(0, half) + "..." + name.substring(name.length() - half);
    }
}
