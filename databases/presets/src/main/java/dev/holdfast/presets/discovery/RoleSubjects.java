package dev.holdfast.presets.discovery;

import dev.holdfast.presets.format.Preset;
import dev.holdfast.presets.format.Preset.PresetRole;
import dev.holdfast.presets.recognition.DatabaseSettings;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Most roles of a preset are about the whole database. A role with {@code forEach} is repeated for
 * objects that have their own replication, such as Ceph's pools or Kafka's topics. This class lists
 * these subjects, each as the settings that the role's expressions can read.
 */
final class RoleSubjects {
    private RoleSubjects() {}

    /** Returns one entry for each role that a preset's role yields in this database. */
    static Collection<DatabaseSettings> of(PresetRole role, DatabaseSettings database) {
        List<DatabaseSettings> all =
                role.forEach()
                        .map(resource -> database.forEach(resource, role.parts()))
                        .orElse(List.of(database));
        return role.only().map(only -> weakest(only, all)).orElse(all);
    }

    /**
     * Picks the objects that stand for all others, where there are too many for a role each. Among
     * those that meet {@code when}, the expression {@code per} forms groups, and the object with
     * the smallest {@code least} stands for its group.
     */
    private static Collection<DatabaseSettings> weakest(
            Preset.Only only, List<DatabaseSettings> all) {
        // An object without a number may be the worst.
        record Ranked(DatabaseSettings object, long rank) {}
        Map<Optional<Object>, Ranked> least = new LinkedHashMap<>();
        for (DatabaseSettings object : all) {
            if (only.when().holds(object)) {
                long rank =
                        only.least().value(object).orElse("") instanceof Long number
                                ? number
                                : Long.MIN_VALUE;
                least.merge(
                        only.per().value(object),
                        new Ranked(object, rank),
                        (first, next) -> next.rank < first.rank ? next : first);
            }
        }
        return least.values().stream().map(Ranked::object).toList();
    }
}
