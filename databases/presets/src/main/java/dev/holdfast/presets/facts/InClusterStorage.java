package dev.holdfast.presets.facts;

import dev.holdfast.view.DatabaseNeed;
import dev.holdfast.view.VolumeState;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A storage system that runs in the cluster and that a preset judges, such as Ceph. Its volumes are
 * there while it works, so whoever has one needs it.
 *
 * @param what for people
 * @param policy the key of one that judges it
 * @param roles all of the preset's; empty where a stored policy judges it
 */
public record InClusterStorage(String what, String policy, Set<String> roles, List<Role> keeping) {
    /** What {@code serves} can ask about a volume. */
    public static final Set<String> NAMES =
            Set.of("driver", "clusterID", "pool", "dataPool", "fsName");

    /**
     * A role that keeps the data of volumes.
     *
     * @param serves whether it keeps the volume with these {@link #NAMES}
     */
    public record Role(String name, Predicate<Map<String, String>> serves) {}

    /** Where the keeper of a volume would run, if Rook made it. A watch looks only there. */
    static Optional<String> namespaceOf(VolumeState volume) {
        String driver = volume.driver();
        return driver.endsWith(".csi.ceph.com")
                ? Optional.of(
                        volume.attributes()
                                .getOrDefault(
                                        "clusterID", driver.substring(0, driver.indexOf('.'))))
                : Optional.empty();
    }

    /** It needs the roles that keep it, and those that keep no volume, such as monitors. */
    Optional<DatabaseNeed> neededBy(Map<String, String> volume) {
        List<String> own =
                keeping.stream().filter(role -> role.serves.test(volume)).map(Role::name).toList();
        Set<String> needed = new HashSet<>(roles);
        needed.removeIf(role ->
                !own.contains(role) && keeping.stream().anyMatch(it -> it.name.equals(role)));
        return own.isEmpty()
                ? Optional.empty()
                : Optional.of(new DatabaseNeed(what, policy, needed, true));
    }
}
