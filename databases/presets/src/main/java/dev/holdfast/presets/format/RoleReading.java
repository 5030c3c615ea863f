package dev.holdfast.presets.format;

import dev.holdfast.policy.Schema;
import java.util.List;
import java.util.Map;

/**
 * One entry of {@code read} in a preset's role: a setting that differs from one database to the
 * next, such as Kafka's replication factor. It lists where the setting may stand, and what applies
 * if it is not found.
 *
 * @param assumed for people: what is assumed where no source has a value
 * @param otherwise fields that the role has in that case
 * @param from the places where the setting may stand; the first with an expected value counts
 */
public record RoleReading(
        @Schema.Default("\"\"") String assumed,
        @Schema.Free Map<String, Object> otherwise,
        List<SettingSource> from) {
    public RoleReading {
        if (from.isEmpty()) {
            throw new IllegalArgumentException("each of read needs from");
        }
        if (from.stream().anyMatch(source -> source.says().isEmpty())) {
            throw new IllegalArgumentException("each of from needs says");
        }
        from = List.copyOf(from);
    }
}
