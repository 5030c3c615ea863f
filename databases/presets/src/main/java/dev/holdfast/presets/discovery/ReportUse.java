package dev.holdfast.presets.discovery;

import dev.holdfast.policy.Doc;
import dev.holdfast.policy.Schema;
import dev.holdfast.report.ReportCheck;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.view.ReportState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A report is what a database says about its own replicas, and it may be stale or incomplete. So an
 * answer lists each report that it rests on, with its age and its limits. All questions use this
 * form, also in JSON.
 */
@Doc("A DataReport that the answer rests on.")
public record ReportUse(
        @Doc("`NAMESPACE/NAME`.") @Schema.Required String name,
        @Doc("When the database was asked.") @Schema.Required String observedAt,
        @Doc("Its age when the cluster was read. Negative if it is dated in the future.")
                @Schema.Required
                @Schema.Range(min = Integer.MIN_VALUE, max = Integer.MAX_VALUE)
                int ageSeconds,
        @Doc("Whether the report counts: it is recent and valid, and the database could be asked.")
                @Schema.Required
                boolean fresh,
        @Doc("Why it can refuse, but not allow. Absent where it replaces the groups of the policy.")
                Optional<String> limit,
        @Doc("What the database does not reveal.") @Schema.Size(max = 8) @Schema.Each("A sentence.")
                List<String> unseen) {

    private static final Pattern AGE =
            Pattern.compile(
                    " is \\d+ (?:s|min|h|days) old\\.|(?:observedAt|ageSeconds)\"? ?: [^\\s,]+");

    public ReportUse {
        unseen = List.copyOf(unseen);
    }

    /**
     * Describes a report as it counts at the time {@code now}.
     *
     * @param partial why fresh reports do not replace the policy's groups; empty where they do
     */
    static ReportUse of(ReportState state, Instant now, Optional<String> partial) {
        Duration age = Duration.between(state.observed(), now);
        boolean fresh = state.isFresh(now);
        return new ReportUse(
                state.report().key(),
                state.observed().toString(),
                Math.clamp(age.toSeconds(), Integer.MIN_VALUE, Integer.MAX_VALUE),
                fresh,
                fresh ? partial : Optional.of(fault(state, now, age)),
                state.report().spec().unseen());
    }

    private static String fault(ReportState state, Instant now, Duration age) {
        ReportSpec spec = state.report().spec();
        String failed =
                state.isFailing(now)
                        ? "the database is failing: "
                        : "the database could not be asked: ";
        return new ReportCheck(spec)
                .errors().stream()
                        .findFirst()
                        .map(error -> "it has an error: " + error)
                        .or(() -> spec.failure().map(failed::concat))
                        .orElse(
                                age.isNegative()
                                        ? "the clock of its writer may be wrong"
                                        : "it is stale");
    }

    /**
     * Returns each report once, sorted by name. If a report has a limit for one role, the limit is
     * kept.
     */
    public static List<ReportUse> merged(Stream<ReportUse> uses) {
        Map<String, ReportUse> all = new TreeMap<>();
        uses.forEach(use ->
                all.merge(use.name, use, (one, other) -> one.limit.isPresent() ? one : other));
        return List.copyOf(all.values());
    }

    /**
     * Returns the texts of either the fresh reports or the others. Answers begin with the reports
     * that are not fresh.
     */
    public static Stream<String> texts(List<ReportUse> uses, boolean fresh) {
        return uses.stream().filter(use -> use.fresh == fresh).map(ReportUse::text);
    }

    /** For people, in whole sentences. */
    public String text() {
        return "Report %s is %s.".formatted(name, age())
                + limit.map(why -> " It can refuse, but not allow: " + ended(why)).orElse("")
                + (unseen.isEmpty()
                        ? ""
                        : unseen.stream()
                                .map(ReportUse::ended)
                                .collect(Collectors.joining(" ", " Not revealed: ", "")));
    }

    /**
     * A printed answer without the times of its reports, to tell whether anything else has changed.
     */
    public static String timeless(String printed) {
        return AGE.matcher(printed.replaceAll("\\s+", " ")).replaceAll("");
    }

    private static String ended(String text) {
        return text.endsWith(".") ? text : text + ".";
    }

    private String age() {
        if (ageSeconds < 0 && !fresh) {
            return "dated in the future";
        }
        Duration age = Duration.ofSeconds(Math.max(0, ageSeconds));
        if (age.toMinutes() < 2) {
            return age.toSeconds() + " s old";
        }
        if (age.toHours() < 2) {
            return age.toMinutes() + " min old";
        }
        return age.toDays() < 2 ? age.toHours() + " h old" : age.toDays() + " days old";
    }
}
