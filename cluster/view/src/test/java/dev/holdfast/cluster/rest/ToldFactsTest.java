package dev.holdfast.cluster.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.StorageFact;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rounds and reads of single volumes that overtake each other. */
final class ToldFactsTest {
    private final ToldFacts told = new ToldFacts();
    private final long start = System.nanoTime();
    private final Set<String> again = new HashSet<>();

    private static Map<ObjectId, List<StorageFact>> facts(String... ids) {
        return Stream.of(ids)
                .collect(
                        Collectors.toMap(
                                id -> new ObjectId("g", "k", "", id),
                                id -> List.of(new StorageFact.CopiesOf("p", id, List.of()))));
    }

    private static List<String> text(Map<ObjectId, List<StorageFact>> changes) {
        return changes.entrySet().stream()
                .map(each -> (each.getValue().isEmpty() ? "-" : "+") + each.getKey().name())
                .toList();
    }

    @Test
    void aReadReplacesOnlyItsVolumeAndAnEarlierRoundDoesNotUndoIt() {
        told.round(facts("v/a", "v-2/a", "v0/a"), start, again::add);

        assertThat(text(told.volumes(facts("v/b"), start + 2))).containsOnly("-v/a", "+v/b");
        assertThat(text(told.round(facts("v/a", "v-2/a"), start + 1, again::add)))
                .containsOnly("-v0/a");
        assertThat(again).containsExactly("v");
        assertThat(text(told.round(facts("v-2/a"), start + 3, again::add))).containsOnly("-v/b");
    }

    @Test
    void anEarlierReadDoesNotUndoARound() {
        told.round(facts("v/a"), start + 2, again::add);

        assertThat(told.volumes(facts("v/b"), start + 1)).isEmpty();
    }
}
