package dev.holdfast.operations.state;

import dev.holdfast.cluster.DumpFinding;
import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.cluster.live.ListedObjects;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Unread;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the lists or watches of a running cluster could not deliver. Any tenant can write a
 * malformed object, so that makes only some answers unknown, and does not end the command.
 *
 * @param errors the objects that could not be parsed
 * @param refused by resource, why the user may not list it
 */
public record ListFaults(ClusterView view, List<DumpFinding> errors, Map<String, String> refused) {
    public void warn(PrintWriter err) {
        refused.forEach((resource, cause) ->
                err.printf("holdfast: warning: %s cannot be listed: %s%n", resource, cause));
        DumpFinding.lines(errors).forEach(line -> err.println("holdfast: warning: " + line));
    }

    /** Returns the faults that make answers unknown. */
    List<Unread> unread() {
        return Stream.concat(
                        errors.stream().map(this::unreadable).distinct(),
                        refused.keySet().stream()
                                // Without reports an answer is as good as its evidence says.
                                .filter(resource -> !resource.equals(Kinds.name(Kinds.REPORT)))
                                // Only the answers that destroy a copy need that record.
                                .filter(resource -> !resource.equals(ListedObjects.DRAIN_LEASE))
                                .sorted()
                                .map(resource ->
                                        new Unread(resource, Kinds.needed().contains(resource))))
                .toList();
    }

    private Unread unreadable(DumpFinding error) {
        String text =
                "%s cannot be read (%s)"
                        .formatted(error.object(), (error.path() + " " + error.message()).strip());
        return error.id()
                .flatMap(this::namespaceOf)
                .map(namespace ->
                        new Unread(
                                text, namespace, true, true, Optional.of(error.node().orElse(""))))
                .orElseGet(() -> Unread.ofData(text, ""));
    }

    /** Empty for nodes and the objects of storage systems, which may concern any database. */
    private Optional<String> namespaceOf(ObjectId id) {
        if (id.is("", Kinds.VOLUME.kind())) {
            return Optional.ofNullable(view.claimOf(id.name()))
                    .map(claim -> claim.substring(0, claim.indexOf('/')));
        }
        return ObjectReader.isOfTenant(id) ? Optional.of(id.namespace()) : Optional.empty();
    }

    /** Returns why nothing can be judged, or empty if something can. */
    Optional<String> unusable() {
        if (refused.containsKey("nodes") || refused.containsKey("pods")) {
            return Optional.of(
                    "nothing can be checked without the permission to list nodes and pods");
        }
        return view.nodeCount() == 0
                ? Optional.of(
                        LoadedQuestions.NO_NODES + "check that the context names the right cluster")
                : Optional.empty();
    }
}
