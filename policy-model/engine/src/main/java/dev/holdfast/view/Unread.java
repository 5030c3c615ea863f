package dev.holdfast.view;

import dev.holdfast.policy.PolicyStatus.Result;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Objects that the cluster may have and that Holdfast could not read, for example because RBAC
 * forbids the list. An answer that may depend on them must be unknown, and not yes.
 *
 * @param text which objects and why, as a clause for users
 * @param namespace the namespace whose databases they concern; empty for all
 * @param needed whether answers about placement are wrong without them. False for a storage
 *     system's own objects: the copies then count as unknown, and the answer says so
 * @param hidesData whether they may be members, nodes or copies, so that a no may be wrong, too
 * @param node present if a single object cannot be read. It then concerns only its namespace, the
 *     nodes of the databases there, and this node. The name is empty if the object has no node
 * @param passing whether the cause is a failed request, so that another attempt may work
 */
public record Unread(
        String text,
        String namespace,
        boolean needed,
        boolean hidesData,
        Optional<String> node,
        boolean passing) {
    /** Creates an entry for objects that another attempt would not read either. */
    public Unread(
            String text,
            String namespace,
            boolean needed,
            boolean hidesData,
            Optional<String> node) {
        this(text, namespace, needed, hidesData, node, false);
    }

    /** Creates an entry for objects that may concern any node. */
    public Unread(String text, String namespace, boolean needed, boolean hidesData) {
        this(text, namespace, needed, hidesData, Optional.empty());
    }

    /**
     * Creates an entry for a resource that the user may not list, such as {@code
     * replicas.longhorn.io}.
     */
    public Unread(String resource, boolean needed) {
        this("you may not list " + resource, "", needed, false);
    }

    /**
     * Creates the entry for a list of a namespace that has failed, and may work at the next
     * attempt.
     *
     * @param anyNode true if it makes the drain of every node unknown; false if only of the nodes
     *     where that namespace has databases
     */
    public static Unread ofFailedList(String text, String namespace, boolean anyNode) {
        return new Unread(
                text, namespace, true, true, anyNode ? Optional.empty() : Optional.of(""), true);
    }

    /**
     * Creates an entry for objects that may be members, nodes or copies, so that no answer about
     * the namespace can be trusted.
     */
    public static Unread ofData(String text, String namespace) {
        return new Unread(text, namespace, true, true);
    }

    /** Returns the entries that concern a policy or a pod, given as {@code namespace/name}. */
    public static List<Unread> about(String key, List<Unread> all) {
        return all.stream()
                .filter(each -> each.namespace.isEmpty() || key.startsWith(each.namespace + "/"))
                .toList();
    }

    /** Returns the entries that concern a database, or another database that it depends on. */
    public static List<Unread> about(ClusterView view, String policy) {
        return view.unread().isEmpty()
                ? List.of()
                : Stream.concat(
                                Stream.of(policy),
                                DatabaseNeed.allOf(view, policy).stream().map(DatabaseNeed::policy))
                        .flatMap(key -> about(key, view.unread()).stream())
                        .distinct()
                        .toList();
    }

    /**
     * Returns the entries that concern a pod's namespace, or a database that the pod's own depends
     * on.
     */
    public static List<Unread> about(ClusterView view, PodState pod) {
        return view.unread().isEmpty()
                ? List.of()
                : Stream.concat(
                                about(pod.key(), view.unread()).stream(),
                                view.policiesOf(pod).stream()
                                        .flatMap(policy ->
                                                about(view, policy.policy().key()).stream()))
                        .distinct()
                        .toList();
    }

    /**
     * Returns whether unread objects make an answer unreliable. They void every yes, and a no only
     * if they may be members, nodes or copies.
     */
    public static boolean voids(Result answer, List<Unread> unread) {
        return switch (answer) {
            case HOLD -> !unread.isEmpty();
            case FAIL -> unread.stream().anyMatch(Unread::hidesData);
            case UNKNOWN -> unread.stream().anyMatch(Unread::needed);
        };
    }

    /** Returns the reasons why whole databases may be missing from an answer. */
    public static List<String> hiding(List<Unread> unread) {
        return causes(unread.stream().filter(Unread::hidesData).toList());
    }

    /** The sentence for one cause of {@link #hiding}. */
    public static String mayHide(String cause) {
        return "Databases may be missing from this result: " + cause + ".";
    }

    /** Returns the distinct texts of some entries. */
    public static List<String> causes(List<Unread> unread) {
        return unread.stream().map(Unread::text).distinct().toList();
    }

    /** Whether one malformed object is meant, and not a list that failed. */
    public boolean isSingleObject() {
        return node.isPresent();
    }
}
