package dev.holdfast.operations.drain;

import dev.holdfast.cluster.live.CommandView;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.exit.ExitCode;
import dev.holdfast.kube.Permission;
import dev.holdfast.operations.drain.DrainProgress.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks with SelfSubjectAccessReviews that the user may do everything a drain needs, so that it
 * does not stop halfway with cordoned nodes.
 */
public final class DrainPermissions {
    private DrainPermissions() {}

    /**
     * Checks all permissions. Call this before the first write.
     *
     * @param namespaces the namespaces with pods to evict
     * @throws CommandFailed if any is missing; the message names them all
     */
    static void require(PatientApi api, Set<String> namespaces) throws CommandFailed {
        List<Permission> missing = missingToDrain(api, namespaces);
        if (!missing.isEmpty()) {
            throw refusal(missing);
        }
    }

    /**
     * Checks all permissions of a drain with {@code --replace}. It only warns of missing {@link
     * ResyncPermissions}, or adds them to the refusal.
     *
     * @param namespaces the namespaces with pods to evict
     * @param further the result of {@link #toReplace}
     * @param databases the namespaces with members that lose their disks
     * @throws CommandFailed if a required permission is missing; the message names them all
     */
    static void requireToReplace(
            PatientApi api,
            Set<String> namespaces,
            List<Permission> further,
            SortedSet<String> databases,
            DrainProgress progress)
            throws CommandFailed {
        List<Permission> missing = new ArrayList<>(missingToDrain(api, namespaces));
        missing.addAll(missing(api, further));
        Optional<String> later = ResyncPermissions.lacking(api, databases, missing);
        List<String> advice =
                Stream.concat(later.stream(), Stream.of(ResyncPermissions.EXAMPLE)).toList();
        if (!missing.isEmpty()) {
            throw refusal(missing).followedBy(advice);
        }
        if (later.isPresent()) {
            progress.say(Event.note, List.of(), "Warning: " + String.join(" ", advice));
        }
    }

    private static CommandFailed refusal(List<Permission> missing) {
        return new CommandFailed(
                ExitCode.UNAVAILABLE,
                "you may not "
                        + Permission.text(missing)
                        + "; no node was cordoned. docs/reference/drain.md lists the permissions that a drain needs");
    }

    private static List<Permission> missingToDrain(PatientApi api, Set<String> namespaces)
            throws CommandFailed {
        Permission evict = Permission.toEvict();
        List<Permission> missing =
                new ArrayList<>(
                        missing(
                                api,
                                List.of(
                                        Permission.to("get", "", "nodes"),
                                        Permission.to("watch", "", "nodes"),
                                        Permission.to("patch", "", "nodes"),
                                        Permission.to("watch", "", "pods"),
                                        evict)));
        missing.addAll(missingForLease(api));
        if (missing.remove(evict)) {
            missing.addAll(missing(api, namespaces.stream().sorted().map(evict::in).toList()));
        }
        return missing;
    }

    /**
     * Returns what a drain needs before it destroys disks: to see a node that has just failed, to
     * read everything that tells what is on the disks, and to take the storage system's copies off
     * them.
     */
    static List<Permission> toReplace(CommandView view, NodeRetirement retirement)
            throws CommandFailed {
        List<Permission> needed = new ArrayList<>(List.of(KubeletLeases.PERMISSION));
        view.resourcesAboutDisks()
                .forEach(it -> needed.add(Permission.to("list", it.group(), it.plural())));
        needed.addAll(retirement.permissions());
        return needed;
    }

    /** Returns what the user lacks to take and release the drain's Lease. */
    public static List<Permission> missingForLease(PatientApi api) throws CommandFailed {
        return missing(
                api,
                List.of(
                        lease("create"),
                        lease("get").named(LeaseJournal.NAME),
                        lease("update").named(LeaseJournal.NAME),
                        lease("delete").named(LeaseJournal.NAME)));
    }

    static Permission lease(String verb) {
        return Permission.to(verb, "coordination.k8s.io", "leases").in(LeaseJournal.NAMESPACE);
    }

    /** Returns those of some permissions that the user lacks. */
    static List<Permission> missing(PatientApi api, List<Permission> needed) throws CommandFailed {
        List<Boolean> granted =
                ParallelRequests.each(
                        needed,
                        permission -> api.retried(() -> permission.isGranted(api.client())));
        return IntStream.range(0, needed.size())
                .filter(i -> !granted.get(i))
                .mapToObj(needed::get)
                .toList();
    }
}
