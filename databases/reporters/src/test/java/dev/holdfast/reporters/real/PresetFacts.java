package dev.holdfast.reporters.real;

import dev.holdfast.view.Durability;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a built-in preset says about three members of a database. The tests state it themselves,
 * because this module does not depend on the presets.
 *
 * @param roles those of the generated policy, in YAML's flow style
 */
public record PresetFacts(String roles, Durability.Writes writes, Leader leader) {
    /** What the preset knows about the member that takes the writes. */
    public enum Leader {
        NOTHING,
        /** There is one, and only a report tells which. */
        EXISTS,
        /** A label of its pod shows it. */
        LABELLED
    }

    /** Returns the facts of a database whose writes wait for a majority. */
    public static PresetFacts majority(Leader leader) {
        return new PresetFacts(
                "{name: db, replication: {factor: 3}}", Durability.Writes.BY_QUORUM, leader);
    }

    Durability ofMember(boolean primary) {
        return new Durability(
                /* resyncs= */ true,
                Optional.empty(),
                Optional.empty(),
                writes,
                primary && leader == Leader.LABELLED,
                /* likelyPrimary= */ false,
                Set.of(),
                Durability.Query.POSSIBLE,
                leader != Leader.NOTHING,
                Optional.empty(),
                List.of(),
                Optional.empty());
    }
}
