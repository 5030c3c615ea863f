package dev.holdfast.reporters.targets;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One database, which gets one report.
 *
 * @param name of its report
 * @param database what people call its software
 * @param reporter the name of the reporter that asks it, for example {@code kafka}
 * @param pods all its members in the namespace, sorted by name; at least one
 * @param mistake why it must not be asked; its report then has this failure
 * @param hint what is added to any failure, such as settings that could not be read
 * @param onlySecrets the names of the Secrets that a login may come from; empty: all that the
 *     reporter may read
 */
public record Target(
        String namespace,
        String name,
        String database,
        String reporter,
        List<Pod> pods,
        DatabaseAccess access,
        Optional<String> mistake,
        Optional<String> hint,
        Optional<Set<String>> onlySecrets) {

    public Target {
        pods = List.copyOf(pods);
    }

    /** {@code namespace/name}, unique in a cluster. */
    public String key() {
        return namespace + "/" + name;
    }
}
