package dev.holdfast.policy;

/** At most {@code max} members of one replica group (of the role, for Any) in one domain value. */
@Doc(
        "Limits how many members of one replica group may share a zone, rack or node. `{domain:"
                + " zone, max: 2}` allows two per zone. With `replication.by: Any`, the limit"
                + " counts all members of the role.")
public record Spread(
        @Doc("The failure domain, such as `zone` or `node`.")
                @Schema.Required
                @Schema.Size(min = 1, max = 32)
                String domain,
        @Doc("The limit. Ignored with `mode: Auto`.")
                @Schema.Range(min = 1, max = 1000)
                @Schema.Default("1")
                int max,
        @Doc(
                        "`Required` refuses nodes that would exceed `max`. `Preferred` gives them"
                                + " a lower score. `Auto` has no limit of its own: the goals in"
                                + " `survive` decide.")
                @Schema.Default("\"Required\"")
                Mode mode) {
    /** How strict a spread is. */
    @Doc("How strict the spread is.")
    public enum Mode {
        Required,
        Preferred,
        Auto
    }
}
