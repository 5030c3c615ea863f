package dev.holdfast.presets.format;

import dev.holdfast.policy.Schema;
import java.util.List;
import java.util.Map;

/**
 * Something about a role that the cluster may say.
 *
 * @param assumed for people: what is assumed where nothing says it
 * @param otherwise fields that the role has then
 * @param from the places that may say it; the first with an expected value counts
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
