package dev.holdfast.policy;

import java.util.List;
import java.util.Optional;

/** Which volumes are data and what the storage promises. */
@Doc(
        "Which volumes contain the database's data, and how the storage system replicates them. A"
                + " copy is one replica of a volume.")
public record Volume(
        @Doc(
                        "The names of the `volumeClaimTemplates` (or pod volumes) that contain"
                                + " data. Default: all PVCs.")
                @Schema.Each("The name of a volumeClaimTemplate or of a volume.")
                @Schema.Size(max = 32)
                @Schema.Distinct
                List<String> claims,
        @Doc(
                        "The number of copies of each volume. `Auto` uses the storage system's"
                                + " number. With `0`, Holdfast assumes that the volume is always"
                                + " available, which suits network volumes whose copies it cannot"
                                + " see.")
                @Schema.Default("\"Auto\"")
                @Schema.Words(Amount.Word.Auto)
                @Schema.Range(min = 0, max = 100)
                Amount copies,
        @Doc(
                        "How many copies must survive for the volume to attach. `Auto` uses the"
                                + " storage system's rule.")
                @Schema.Default("\"Auto\"")
                @Schema.Words({
                    Amount.Word.Auto,
                    Amount.Word.Any,
                    Amount.Word.Majority,
                    Amount.Word.All
                })
                Amount usable,
        @Doc(
                        "A failure domain. With `zone`, all copies of one member's volumes must be"
                                + " in the same zone.")
                @Schema.Size(min = 1, max = 32)
                Optional<String> within) {
    /** Everything as the storage says. */
    public static final Volume DEFAULT =
            new Volume(List.of(), Amount.Word.Auto, Amount.Word.Auto, Optional.empty());

    public Volume {
        claims = List.copyOf(claims);
    }

    /**
     * Returns whether the policy tells Holdfast not to judge the members' volumes, and to take them
     * as always available.
     */
    public boolean isAlwaysAvailable() {
        return copies instanceof Amount.Units(int count) && count == 0;
    }
}
