package dev.holdfast.operations.drain;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.kube.Permission;
import dev.holdfast.status.Wording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;

/**
 * The permissions to replace the disk of a database's member: to query the database, and to give
 * the member new PVCs with {@code holdfast move}. No command requires them all, because a stored
 * report can replace the query, and another person may run the move. Commands name the missing ones
 * together, so that the user does not learn them one failure at a time.
 */
public final class ResyncPermissions {
    /** Ends a message about the missing permissions of {@code drain --replace} or {@code move}. */
    public static final String EXAMPLE =
            "manifests/examples/roles/replace.yaml has the roles for drain --replace and move.";

    private static final List<Permission> IN_THE_CLUSTER =
            List.of(
                    Permission.to("list", "", "persistentvolumes"),
                    KubeletLeases.PERMISSION,
                    DrainPermissions.lease("get").named(LeaseJournal.NAME));

    private static final List<Permission> IN_A_NAMESPACE =
            List.of(
                    Permission.to("get", "", "pods/portforward"),
                    Permission.to("create", "", "pods/portforward"),
                    Permission.to("get", "", "secrets"),
                    Permission.to("get", "", "pods"),
                    Permission.toEvict(),
                    Permission.to("get", "apps", "statefulsets"),
                    Permission.to("patch", "apps", "statefulsets"),
                    Permission.to("get", "", "persistentvolumeclaims"),
                    Permission.to("delete", "", "persistentvolumeclaims"),
                    Permission.to("get", "holdfast.dev", "dataplacementpolicies"));

    private ResyncPermissions() {}

    /**
     * Returns a sentence that names the permissions which the user lacks, or empty if there is
     * none.
     *
     * @param namespaces those of the members that lose their disks
     * @param named missing permissions to leave out, because the same message names them already
     */
    public static Optional<String> lacking(
            PatientApi api, SortedSet<String> namespaces, List<Permission> named)
            throws CommandFailed {
        if (namespaces.isEmpty()) {
            return Optional.empty();
        }
        List<Permission> notEverywhere = DrainPermissions.missing(api, IN_A_NAMESPACE);
        List<Permission> needed = new ArrayList<>(IN_THE_CLUSTER);
        namespaces.forEach(namespace -> notEverywhere.forEach(it -> needed.add(it.in(namespace))));
        needed.removeAll(named);
        List<Permission> missing = DrainPermissions.missing(api, needed);
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "To query a database and give its member new PVCs, you may also need to "
                                + text(missing, namespaces)
                                + ".");
    }

    /** Names namespaces together if the user lacks the same permissions in each. */
    private static String text(List<Permission> missing, SortedSet<String> namespaces) {
        Map<List<Permission>, List<String>> alike = new LinkedHashMap<>();
        for (String namespace : namespaces) {
            List<Permission> there =
                    IN_A_NAMESPACE.stream()
                            .filter(it -> missing.contains(it.in(namespace)))
                            .toList();
            if (!there.isEmpty()) {
                alike.computeIfAbsent(there, _ -> new ArrayList<>()).add(namespace);
            }
        }
        List<String> clauses = new ArrayList<>();
        alike.forEach((permissions, where) ->
                clauses.add(
                        "%s (in %s %s)"
                                .formatted(
                                        Permission.text(permissions),
                                        where.size() == 1 ? "namespace" : "namespaces",
                                        Wording.names(where))));
        IN_THE_CLUSTER.stream()
                .filter(missing::contains)
                .forEach(it -> clauses.add(Permission.text(List.of(it))));
        return String.join("; ", clauses);
    }
}
