package dev.holdfast.policy.document;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.Doc;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Fields of the status that a release declared and no release has set. They stay in the schema
 * alone, for clients that were generated from it.
 */
final class OldStatus {
    private static final String NEVER_SET = "Deprecated, and never set.";

    @Doc(NEVER_SET)
    record OfPolicy(
            @Doc(NEVER_SET + " Read `safe` and `why`.") @Schema.Size(max = 32)
                    Optional<String> goals,
            @Doc(NEVER_SET + " Ledgers are objects of the kind PlacementLedger.")
                    @Schema.Size(max = 10_000)
                    @Schema.MapKey("uid")
                    List<Entry> ledger) {}

    @Doc(NEVER_SET)
    record Entry(
            @Doc(NEVER_SET) @Schema.Required @Schema.Size(min = 1, max = 64) String uid,
            @Doc(NEVER_SET) @Schema.Required @Schema.Size(min = 1, max = 253) String name,
            @Doc(NEVER_SET) @Schema.Size(min = 1, max = 253) Optional<String> node,
            @Doc(NEVER_SET) @Schema.Required Kind kind) {}

    @Doc(NEVER_SET)
    enum Kind {
        Reserved,
        Bound,
        Granted
    }

    @Doc(NEVER_SET)
    record OfGoal(@Doc(NEVER_SET + " Read `now`.") Optional<Placed> placed) {}

    @Doc(NEVER_SET)
    record Placed(
            @Doc(NEVER_SET) @Schema.Required PolicyStatus.Result result,
            @Doc(NEVER_SET) Optional<Integer> margin,
            @Doc(NEVER_SET) @Schema.Each(NEVER_SET) @Schema.Size(max = 64) List<String> witness,
            @Doc(NEVER_SET) @Schema.Size(max = 4) List<Goal.Operation> lost) {}

    @Doc(NEVER_SET)
    record OfNow(
            @Doc(NEVER_SET + " Read `breakingFailure`.")
                    @Schema.Each(NEVER_SET)
                    @Schema.Size(max = 64)
                    List<String> witness) {}

    private OldStatus() {}

    /** Adds them to the schema of {@link PolicyStatus}. */
    static void addTo(Map<String, Object> status) {
        Map<String, Object> role = at(status, "properties", "roles", "items");
        Map<String, Object> goal = at(role, "properties", "goals", "items");
        add(OfPolicy.class, status);
        add(OfGoal.class, goal);
        add(OfNow.class, at(goal, "properties", "now"));
    }

    private static void add(Class<? extends Record> fields, Map<String, Object> schema) {
        at(schema, "properties").putAll(at(ShapeSchema.of(fields), "properties"));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> at(Map<String, Object> schema, String... path) {
        Map<String, Object> here = schema;
        for (String step : path) {
            here = (Map<String, Object>) requireNonNull(here.get(step));
        }
        return here;
    }
}
