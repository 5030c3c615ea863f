package dev.holdfast.policy;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whether members run where a current copy is. */
@Doc(
        "Whether each member (database pod) should run on a node that stores a current copy of all"
                + " its data volumes, so that it uses local disks.")
public record DataLocality(
        @Doc(
                        "`Required` refuses nodes without a current copy. `Preferred` gives them a"
                                + " lower score. `Off` ignores copies.")
                @Schema.Default("\"Preferred\"")
                Mode mode,
        @Doc("With `Preferred`: how strongly a local copy raises a node's score, in percent.")
                @Schema.Default("50")
                @Schema.Range(min = 0, max = 100)
                int weight) {
    /** Preferred with weight 50. */
    public static final DataLocality DEFAULT = new DataLocality(Mode.Preferred, 50);

    /** How strict locality is. */
    @Doc("How strict locality is.")
    public enum Mode {
        Required,
        Preferred,
        Off;

        /** The mode of a label's value, in any case. */
        public static Optional<Mode> of(@Nullable String value) {
            return value == null
                    ? Optional.empty()
                    : Stream.of(values())
                            .filter(mode -> mode.name().equalsIgnoreCase(value))
                            .findFirst();
        }
    }
}
