package dev.holdfast.app.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.controller.status.Availability;
import dev.holdfast.policy.PolicyStatus;
import dev.holdfast.policy.document.PolicyDecoder;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class DatabaseCountsTest {
    private static PolicyStatus failing(Availability availability) {
        Map<String, String> condition =
                Map.of(
                        "type",
                        Availability.CONDITION,
                        "status",
                        "False",
                        "reason",
                        availability.name(),
                        "message",
                        "",
                        "lastTransitionTime",
                        "2026-01-01T00:00:00Z");
        return PolicyDecoder.status(
                        Map.of("status", Map.of("state", "fail", "conditions", List.of(condition))))
                .orElseThrow();
    }

    @Test
    void aDatabaseThatIsNotMeantToRunIsNeitherStoppedNorAtRisk() {
        SortedMap<String, PolicyStatus> statuses = new TreeMap<>();
        for (Availability each : Availability.values()) {
            statuses.put("db/" + each, failing(each));
        }

        assertThat(DatabaseCounts.of(statuses))
                .isEqualTo(
                        new DatabaseCounts(
                                statuses.size(),
                                List.of("db/Stopped"),
                                List.of("db/NotKnown", "db/Serving")));
    }
}
