package dev.holdfast.dryrun.situation;

import java.util.List;
import java.util.Optional;

/**
 * The namespaces that answers are about.
 *
 * @param namespaces empty when nothing is known to be left out
 * @param asked whether they were asked of a running cluster. The state may then have others, too,
 *     whose databases these need.
 */
public record NamespaceScope(Optional<List<String>> namespaces, boolean asked) {
    /** Nothing is known to be left out. */
    public static final NamespaceScope ALL = new NamespaceScope(Optional.empty(), false);

    /** Of more namespaces a sentence gives only the number. */
    private static final int NAMED = 8;

    /** Those that were asked of a running cluster. */
    public static NamespaceScope askedFor(List<String> names) {
        return new NamespaceScope(Optional.of(List.copyOf(names)), true);
    }

    /** Those that a bundle has. The cluster may have more. */
    public static NamespaceScope collected(List<String> names) {
        return new NamespaceScope(Optional.of(List.copyOf(names)), false);
    }

    /** Whether answers show a database, {@code namespace/name}. */
    public boolean shows(String key) {
        return !asked
                || namespaces.orElseThrow().stream().anyMatch(name -> key.startsWith(name + "/"));
    }

    /** What an answer says about it, in whole sentences; empty for all. */
    public Optional<String> note() {
        String more = asked ? "-A shows all namespaces." : "The cluster may have more.";
        return namespaces.map(names -> "This covers only " + named(names) + ". " + more);
    }

    /** What follows "there is no database"; empty for all. */
    public String where() {
        String more = asked ? "-A shows all namespaces" : "the dump has no other";
        return namespaces.map(names -> " in " + named(names) + " (" + more + ")").orElse("");
    }

    private static String named(List<String> names) {
        return names.isEmpty() || names.size() > NAMED
                ? names.size() + " namespaces"
                : (names.size() == 1 ? "namespace " : "namespaces ") + String.join(", ", names);
    }
}
