package dev.holdfast.operations.drain;

import dev.holdfast.operations.drain.DrainAnnotation.Phase;
import dev.holdfast.operations.drain.DrainOptions.Flag;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What earlier drains have left on the nodes and in the journal, and what of it counts for this
 * one.
 */
final class DrainHistory {
    /** A drain that has done nothing for so long was abandoned, and the next one is a whole one. */
    static final Duration ABANDONED = Duration.ofHours(24);

    private final DrainOptions options;
    private final Map<String, DrainNode> nodes;
    private final List<DrainJournal.Entry> entries;
    private final Instant now;

    /** Earlier marks of the same command are those of an abandoned drain. */
    private final Instant begun;

    DrainHistory(
            DrainOptions options,
            Map<String, DrainNode> nodes,
            List<DrainJournal.Entry> entries,
            Instant now) {
        this.options = options;
        this.nodes = Map.copyOf(nodes);
        this.entries = entries;
        this.now = now;
        this.begun = begun(options, nodes.values(), now);
    }

    /** Goes back from mark to mark, until there is a pause of a day. */
    private static Instant begun(DrainOptions options, Collection<DrainNode> nodes, Instant now) {
        return nodes.stream()
                .flatMap(node -> node.mark().stream())
                .filter(mark -> mark.work().equals(options.work()))
                .map(DrainAnnotation::at)
                .sorted(Comparator.reverseOrder())
                .reduce(
                        now,
                        (later, at) ->
                                at.isBefore(later) && at.plus(ABANDONED).isAfter(later)
                                        ? at
                                        : later);
    }

    private boolean isRecent(Instant time) {
        return time.plus(ABANDONED).isAfter(now);
    }

    private boolean counts(DrainAnnotation mark) {
        return !options.has(Flag.START_OVER)
                && (options.has(Flag.RESUME)
                        || (!mark.at().isBefore(begun) && mark.work().equals(options.work())));
    }

    private Optional<DrainAnnotation> mark(String node) {
        return Optional.ofNullable(nodes.get(node)).flatMap(DrainNode::mark);
    }

    /** The entry of the drain that this one goes on with. */
    Optional<DrainJournal.Entry> own() {
        return entries.stream()
                .filter(_ -> !options.has(Flag.START_OVER))
                .filter(entry ->
                        options.has(Flag.RESUME)
                                || (entry.run().equals(options.run()) && isRecent(entry.at())))
                .max(Comparator.comparing(DrainJournal.Entry::at));
    }

    /** Whether a drain with the same command and selection has stopped. */
    boolean goesOn() {
        return own().filter(entry -> entry.run().equals(options.run())).isPresent();
    }

    /**
     * The nodes that it has left in a wave. Its command may have changed the labels that chose
     * them.
     */
    List<String> leftInWave() {
        List<String> wave = goesOn() ? own().orElseThrow().wave() : List.of();
        return inWave(wave).stream().map(DrainNode::name).toList();
    }

    /** See {@link DrainJournal.Entry#newest}. */
    Instant newest() {
        return own().map(DrainJournal.Entry::newest)
                .or(() ->
                        nodes.values().stream()
                                .map(DrainNode::created)
                                .max(Comparator.naturalOrder()))
                .orElse(now);
    }

    /** Whether a node needs nothing more: it was finished, or has replaced one that was. */
    boolean isDone(String name) {
        @Nullable DrainNode node = nodes.get(name);
        return mark(name).filter(mark -> mark.isDone() && counts(mark)).isPresent()
                || (goesOn() && own().orElseThrow().finished())
                || (options.replaces()
                        && node != null
                        && !node.isInWave()
                        && node.created().isAfter(newest()));
    }

    /** Whether a node was finished by a drain that does not count. */
    boolean isDoneByAnother(String name) {
        return mark(name).filter(DrainAnnotation::isDone).isPresent() && !isDone(name);
    }

    /** Those of some nodes that a drain has begun and not finished. */
    List<DrainNode> inWave(Collection<String> names) {
        return names.stream()
                .flatMap(name -> Stream.ofNullable(nodes.get(name)))
                .filter(DrainNode::isInWave)
                .toList();
    }

    /**
     * The nodes for which the drain that this one goes on with has started a command, and about
     * when. The map is the caller's.
     *
     * @param alsoOwn false for only those of another command
     */
    Map<String, Instant> commanded(boolean alsoOwn) {
        Map<String, Instant> all = new TreeMap<>();
        // A node that was deleted or recreated has no mark.
        own().filter(_ -> alsoOwn || !goesOn())
                .ifPresent(entry ->
                        entry.wave().stream()
                                .filter(name ->
                                        Optional.ofNullable(nodes.get(name))
                                                .filter(node ->
                                                        !node.created().isAfter(entry.newest()))
                                                .isEmpty())
                                .forEach(name -> all.put(name, entry.at())));
        nodes.forEach((name, node) ->
                node.mark()
                        .filter(mark ->
                                mark.tried()
                                        && (mark.work().equals(options.work())
                                                ? alsoOwn
                                                : counts(mark)))
                        .ifPresent(mark -> all.put(name, mark.at())));
        return all;
    }

    /** Whether the command of a node in a wave has run, so that only its return is left. */
    boolean hasRun(DrainNode node) {
        return node.mark()
                .filter(this::counts)
                .filter(mark ->
                        mark.phase() == Phase.Returning
                                || (mark.phase() == Phase.Running
                                        && (!node.ready()
                                                || NodeReturn.wentDown(mark.before(), node))))
                .isPresent();
    }

    /** The entries whose open wave a drain of these nodes takes over. */
    List<DrainJournal.Entry> adopted(Set<String> selected) {
        return entries.stream()
                .filter(entry -> isReplaced(entry, selected))
                .filter(entry -> isRecent(entry.at()) && !options.has(Flag.START_OVER))
                .toList();
    }

    /** The entries of other drains that may still go on. */
    List<DrainJournal.Entry> kept(Set<String> selected) {
        return entries.stream()
                .filter(entry -> !isReplaced(entry, selected) && isRecent(entry.at()))
                .toList();
    }

    /**
     * A wave with nodes that this drain leaves cordoned cannot recover, so it stays with its own.
     */
    private boolean isReplaced(DrainJournal.Entry entry, Set<String> selected) {
        return entry.run().equals(options.run())
                || own().filter(entry::equals).isPresent()
                || (entry.wave().stream().anyMatch(selected::contains)
                        && entry.wave().stream()
                                .allMatch(name ->
                                        selected.contains(name)
                                                || mark(name)
                                                        .filter(mark -> !mark.isDone())
                                                        .isEmpty()));
    }
}
