package dev.holdfast.report;

import dev.holdfast.policy.Doc;
import dev.holdfast.policy.Schema;
import dev.holdfast.policy.document.Printable;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/** What a database said about itself at one time. All its texts are {@link Printable}. */
@Doc("The database's own view of its replication at one moment.")
@Schema.Rule(
        value = "has(self.failure) || (has(self.groups) && size(self.groups) > 0)",
        message = "a report needs groups, or a failure that says why it has none")
public record ReportSpec(
        @Doc(
                        "When the report's writer began to query the database, RFC 3339. The"
                                + " report is stale 90 seconds later.")
                @Schema.Required
                @Schema.Size(max = 40)
                @Schema.Matches(ReportSpec.TIME)
                String observedAt,
        @Doc("The database product, for example `Kafka`.") @Schema.Size(min = 1, max = LONGEST_NAME)
                Optional<String> database,
        @Doc(
                        "Why the last query of the database failed. Leave the other fields"
                                + " unchanged. The report can then still block a disruption, but"
                                + " not allow one.")
                @Schema.Size(min = 1, max = LONGEST_TEXT)
                Optional<String> failure,
        @Doc(
                        "With `failure`: when a query last failed because the database stopped"
                                + " responding or sent unusable replies. For the next 90 seconds,"
                                + " Holdfast never calls the database safe. Omit it if the login,"
                                + " TLS or another setting is at fault.")
                @Schema.Size(max = 40)
                @Schema.Matches(ReportSpec.TIME)
                Optional<String> databaseFailedAt,
        @Doc("Every pod of the database, even if it is down or stores no data.")
                @Schema.Required
                @Schema.Size(min = 1, max = MOST_MEMBERS)
                @Schema.MapKey("pod")
                List<Member> members,
        @Doc(
                        "All replica groups of these members. They replace the groups that the"
                                + " policy declares. A member in no group counts as having no"
                                + " data.")
                @Schema.Size(max = MOST_GROUPS)
                List<Group> groups,
        @Doc(
                        "Facts that affect safety, but that the database does not reveal. Holdfast"
                                + " quotes them in its results.")
                @Schema.Each("A sentence.")
                @Schema.Size(max = 8)
                List<String> unseen) {
    /** Of one report, and of one group. */
    public static final int MOST_MEMBERS = 1000;

    /** Of one report. */
    public static final int MOST_GROUPS = 2000;

    /** Of a name in the database's words, in characters. */
    public static final int LONGEST_NAME = 320;

    /** Of a cause, in characters. */
    public static final int LONGEST_TEXT = 512;

    static final String TIME =
            "[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]{1,9})?(Z|[-+][0-9]{2}:[0-9]{2})";

    public ReportSpec {
        database = database.map(Printable::escape);
        failure = failure.map(Printable::escape);
        members = List.copyOf(members);
        groups = List.copyOf(groups);
        unseen = unseen.stream().map(Printable::escape).toList();
    }

    /** {@link #observedAt}; empty when there is no such time. */
    public Optional<Instant> observed() {
        return time(observedAt);
    }

    /** {@link #databaseFailedAt}; empty also without a {@link #failure}. */
    public Optional<Instant> databaseFailed() {
        return databaseFailedAt.filter(_ -> failure.isPresent()).flatMap(ReportSpec::time);
    }

    private static Optional<Instant> time(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
