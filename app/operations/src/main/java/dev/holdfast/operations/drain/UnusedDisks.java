package dev.holdfast.operations.drain;

import dev.holdfast.exit.CommandFailed;
import dev.holdfast.operations.drain.DrainProgress.Event;
import dev.holdfast.reason.NodeClosure;
import dev.holdfast.reason.StorageRemedy.AddDisksAnew;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.StorageSystemState.Hosts;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Names the replaced nodes whose disks their storage system does not use. If other nodes take the
 * copies, nothing waits for such a disk. The drain would then end well, and leave the cluster with
 * one disk less after each wave.
 *
 * <p>After each wave, the drain names each wiped disk that Longhorn has reported so far, even if no
 * copy waits for it.
 */
final class UnusedDisks {
    private final DrainContext context;
    private final Set<String> interrupted = new TreeSet<>();
    private final Set<String> said = new HashSet<>();

    /** The nodes that had an unused disk at the last check. */
    private final Set<String> found = new TreeSet<>();

    UnusedDisks(DrainContext context) {
        this.context = context;
    }

    /**
     * Notes a node whose command was not seen to end. That command may have removed a disk without
     * adding it again. On other nodes, having no disk is taken to be intended.
     */
    void noteInterrupted(String node) {
        interrupted.add(node);
    }

    /**
     * Gives the storage system time to look at the disks of those nodes, now that they are back.
     */
    void awaitReports(ClusterView view) throws CommandFailed {
        if (context.options().replaces()
                && !interrupted.isEmpty()
                && view.storageSystems().stream().anyMatch(system -> system.hosts().isPresent())) {
            context.progress()
                    .about(
                            Event.note,
                            List.copyOf(interrupted),
                            "Giving the storage system time to report the disks of %s");
            context.cluster().pause(context.grace());
        }
    }

    /** Warns once of each unused disk on the nodes that were replaced so far. */
    void check(ClusterView view, Collection<String> replaced) {
        found.clear();
        for (StorageSystemState system : view.storageSystems()) {
            system.hosts()
                    .ifPresent(hosts ->
                            replaced.stream()
                                    .filter(node -> view.nodeId(node) >= 0)
                                    .forEach(node -> check(system.name(), hosts, node)));
        }
    }

    private void check(String system, Hosts hosts, String node) {
        List<String> wiped = hosts.changedDisks().getOrDefault(node, List.of());
        for (String disk : wiped) {
            AddDisksAnew remedy =
                    new AddDisksAnew(
                            system,
                            hosts.namespace(),
                            Map.of(node, List.of(disk)),
                            hosts.commands());
            warn(node, "%s of %s. To do: %s".formatted(remedy.cause(), node, remedy.text()));
        }
        if (wiped.isEmpty()
                && interrupted.contains(node)
                && hosts.closed().get(node) == NodeClosure.UNREADY) {
            warn(
                    node,
                    "%s has no disk on %s that is ready. If the interrupted command has removed its disks, add them again"
                            .formatted(system, node));
        }
    }

    private void warn(String node, String text) {
        found.add(node);
        if (said.add(text)) {
            context.progress().say(Event.note, List.of(node), "Warning: " + text);
        }
    }

    /**
     * Returns a sentence for the drain's last line, after a space, or empty text if all is well.
     */
    String reminder() {
        return found.isEmpty()
                ? ""
                : " The storage system does not use a disk of %s: see the warnings above."
                        .formatted(Wording.names(found));
    }
}
