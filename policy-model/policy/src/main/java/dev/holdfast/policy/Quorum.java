package dev.holdfast.policy;

import java.util.Optional;

/** How many units a read and a write need. */
@Doc(
        "How many units (usually members) of a replica group must be up for a read or a write:"
                + " `One`, `Majority`, `All` or a number.")
public record Quorum(
        @Doc("Units that a read needs. Default `Majority`, or `erasure.data` with erasure coding.")
                @Schema.Words({Amount.Word.One, Amount.Word.Majority, Amount.Word.All})
                @Schema.Range(min = 1, max = 1000)
                Optional<Amount> read,
        @Doc(
                        "Units that a write needs. Default `Majority`. With erasure coding, the"
                                + " default is `erasure.data`, plus one if `data` equals `parity`.")
                @Schema.Words({Amount.Word.One, Amount.Word.Majority, Amount.Word.All})
                @Schema.Range(min = 1, max = 1000)
                Optional<Amount> write,
        @Doc(
                        "How many units with data must acknowledge a write. Set it if `write` also"
                                + " counts votes without data, such as a witness's.")
                @Schema.Default("1")
                @Schema.Range(min = 1, max = 1000)
                int acks) {
    /** Everything by default. */
    public static final Quorum DEFAULT = new Quorum(Optional.empty(), Optional.empty(), 1);

    /** This quorum with read and write filled in for a replication. */
    public Quorum withDefaultsFor(Replication replication) {
        Amount readDefault =
                replication
                        .erasure()
                        .<Amount>map(erasure -> new Amount.Units(erasure.data()))
                        .orElse(Amount.Word.Majority);
        Amount writeDefault =
                replication
                        .erasure()
                        .<Amount>map(e ->
                                new Amount.Units(e.data() == e.parity() ? e.data() + 1 : e.data()))
                        .orElse(Amount.Word.Majority);
        return new Quorum(
                Optional.of(read.orElse(readDefault)),
                Optional.of(write.orElse(writeDefault)),
                acks);
    }

    /** Units that a read needs of a replica group of {@code total}; defaults must be filled in. */
    public int readOf(int total) {
        return read.orElse(Amount.Word.Majority).of(total);
    }

    /** Units that a write needs of a replica group of {@code total}; defaults must be filled in. */
    public int writeOf(int total) {
        return write.orElse(Amount.Word.Majority).of(total);
    }
}
