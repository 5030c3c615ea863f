package dev.holdfast.dryrun.situation;

import java.util.List;
import java.util.Optional;

/**
 * Which namespaces were read, if not all. An answer must say so, because a yes about one namespace
 * must not be taken for a yes about the cluster.
 *
 * @param namespaces absent if none is known to be left out
 * @param asked true if a user chose them with {@code -n}; false if a dump has only these. In the
 *     first case, the view may also have namespaces whose databases these depend on
 * @param lacksPods why the pods of other namespaces were not read, if the source knows
 */
public record NamespaceScope(
        Optional<List<String>> namespaces, boolean asked, Optional<String> lacksPods) {
    /** Nothing is known to be left out. */
    public static final NamespaceScope ALL =
            new NamespaceScope(Optional.empty(), false, Optional.empty());

    /** A sentence names at most this many namespaces, and otherwise counts them. */
    private static final int NAMED = 8;

    /**
     * Returns the scope of a command that was asked about these namespaces of a running cluster.
     */
    public static NamespaceScope askedFor(List<String> names) {
        return new NamespaceScope(Optional.of(List.copyOf(names)), true, Optional.empty());
    }

    /** Returns the scope of a dump that has only these namespaces. */
    public static NamespaceScope collected(List<String> names) {
        return new NamespaceScope(Optional.of(List.copyOf(names)), false, Optional.empty());
    }

    /** Returns this scope with the reason why not all pods were read. */
    public NamespaceScope lackingPodsBecause(String cause) {
        return new NamespaceScope(namespaces, asked, Optional.of(cause));
    }

    /** Returns a clause that says why pods may be missing, and what to do. */
    String whyPodsAreMissing(boolean hasKubeSystem) {
        return lacksPods.orElse(
                "pods of other namespaces may be missing: "
                        + (asked || hasKubeSystem
                                ? "only some namespaces were read; "
                                : "the state has none of kube-system; ")
                        + (asked
                                ? "add -A"
                                : "make a dump with kubectl get -A, or run holdfast drain-check on the cluster itself"));
    }

    /** Whether answers show a database, {@code namespace/name}. */
    public boolean shows(String key) {
        return !asked
                || namespaces.orElseThrow().stream().anyMatch(name -> key.startsWith(name + "/"));
    }

    /**
     * Returns the sentences that tell a user about the scope, or empty if all namespaces were read.
     */
    public Optional<String> note() {
        String more = asked ? "-A shows all namespaces." : "The cluster may have more.";
        return namespaces.map(names -> "This covers only " + named(names) + ". " + more);
    }

    /**
     * Returns the words that follow "there is no database", or an empty text if all namespaces were
     * read.
     */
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
