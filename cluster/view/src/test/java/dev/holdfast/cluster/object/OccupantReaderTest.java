package dev.holdfast.cluster.object;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.fit.Occupant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OccupantReaderTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    NO_ROOM  | 0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 Insufficient cpu.
                    NO_ROOM  | 0/3 nodes are available: 3 node(s) were unschedulable.
                    NO_ROOM  | the words of another scheduler
                    NO_NODE  | 0/3 nodes are available: 3 node(s) didn't match pod affinity rules.
                    REJECTED | 0/3 nodes are available: persistentvolumeclaim "data" not found. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.
                    """)
    void readsWhyAPodIsUnschedulable(Occupant.Attempt expected, String message) {
        var condition =
                Map.of(
                        "type",
                        "PodScheduled",
                        "status",
                        "False",
                        "reason",
                        "Unschedulable",
                        "message",
                        message);
        var pod =
                Map.of(
                        "metadata",
                        Map.of("name", "web"),
                        "status",
                        Map.of("conditions", List.of(condition)));

        assertThat(OccupantReader.read(pod).map(Occupant::attempt)).contains(expected);
    }
}
