package dev.holdfast.testkit;

import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.DiskFacts;
import dev.holdfast.view.database.AcceptedRisks;
import dev.holdfast.view.database.PodCreator;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the facts of a namespace whose pods an operator creates. */
public final class CreatedPods {
    private CreatedPods() {}

    /** Returns facts that say nothing else. */
    public static DatabaseFacts by(PodCreator operator, String... pods) {
        return new DatabaseFacts(
                DatabaseFacts.NONE.signs(),
                new DatabaseFacts.Needs(
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        Stream.of(pods).collect(Collectors.toMap(name -> name, _ -> operator))),
                Map.of(),
                Set.of(),
                AcceptedRisks.NONE,
                Set.of(),
                DiskFacts.NONE);
    }
}
