package dev.holdfast.operations.drain;

import dev.holdfast.dryrun.Questions;
import dev.holdfast.eviction.volume.VolumeRepair;
import dev.holdfast.eviction.volume.WipedCopies;
import dev.holdfast.eviction.volume.WipedCopy;
import dev.holdfast.eviction.volume.WipedNode;
import dev.holdfast.exit.CommandFailed;
import dev.holdfast.status.Wording;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.VolumeState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers which volume copies {@code holdfast drain --replace} has wiped. After a node's disk was
 * erased, its storage system may go on listing the copies there as healthy. A drain that believed
 * this could wipe the last real copy on the next node.
 *
 * <p>So the copies of a node are recorded as a {@link WipedNode} before its command starts, and
 * count as lost until they are seen to be rebuilt. This class keeps that record in the journal up
 * to date.
 */
record DrainMemory(DrainCluster cluster, DrainJournal journal) {
    private static final int NAMED_VOLUMES = 10;

    private List<WipedNode> all() {
        return journal.wiped().orElse(List.of());
    }

    /** Records the copies of nodes whose commands are about to start. */
    void wiping(List<String> nodes) throws CommandFailed {
        store(
                Stream.concat(
                        all().stream().filter(old -> !nodes.contains(old.node())),
                        nodes.stream().map(this::wipedNow)));
    }

    private WipedNode wipedNow(String node) {
        ClusterView view = cluster.view();
        WipedNode now = WipedNode.of(view, node, cluster.now());
        return all().stream()
                .filter(old -> old.node().equals(node))
                .findFirst()
                .map(old -> now.withDoubtsOf(old.updatedFrom(view)))
                .orElse(now);
    }

    /** Updates the record from the watched view. Makes a request only if the record changes. */
    void update() throws CommandFailed {
        store(all().stream().map(node -> node.updatedFrom(cluster.view())));
    }

    /**
     * Updates the record after reading the storage systems again, including those that cannot be
     * watched.
     */
    void refreshAndUpdate() throws CommandFailed {
        if (!all().isEmpty()) {
            read(Stream.empty());
            update();
        }
    }

    /** Records that some nodes are back. From now on, a rebuild on one of them counts. */
    void returned(Predicate<String> nodes) throws CommandFailed {
        List<WipedNode> back =
                all().stream().filter(node -> !node.back() && nodes.test(node.node())).toList();
        if (!back.isEmpty()) {
            // The watch may be behind a rebuild that ended before the wipe.
            read(back.stream());
            store(
                    all().stream()
                            .map(node ->
                                    back.contains(node) ? node.afterReturn(cluster.view()) : node));
        }
    }

    private void read(Stream<WipedNode> nodes) throws CommandFailed {
        cluster.confirm(
                new AffectedData(
                        Set.of(),
                        List.of(),
                        Set.of(),
                        nodes.flatMap(node -> node.copies().stream())
                                .map(WipedCopy::volume)
                                .collect(Collectors.toSet())));
    }

    /**
     * Takes over from earlier drains. One that ran without {@code --replace}, or in a release
     * without this record, has left only its annotations and its wave.
     */
    void resume(DrainHistory history, boolean replaces) throws CommandFailed {
        if (replaces) {
            Map<String, Instant> unrecorded = history.commanded(journal.wiped().isEmpty());
            all().forEach(known -> unrecorded.remove(known.node()));
            journal.remember(
                    Stream.concat(
                                    all().stream(),
                                    unrecorded.entrySet().stream()
                                            .map(each -> inherited(each.getKey(), each.getValue())))
                            .toList());
        }
        returned(name -> !isInWave(name));
    }

    private boolean isInWave(String node) {
        return Optional.ofNullable(cluster.nodes().get(node))
                .filter(DrainNode::isInWave)
                .isPresent();
    }

    /**
     * Reconstructs the record of a node that an earlier drain may have wiped. If the node is done,
     * it may have new copies by now, and only their times tell.
     */
    private WipedNode inherited(String node, Instant at) {
        WipedNode now = WipedNode.of(cluster.view(), node, at);
        return isInWave(node)
                ? now
                : new WipedNode(
                        node,
                        now.at(),
                        false,
                        now.copies().stream()
                                .filter(copy ->
                                        (copy.local() || copy.filled() > 0)
                                                && copy.filled() < now.at())
                                .toList(),
                        List.of());
    }

    /** Returns questions about the cluster in which the wiped copies count as lost. */
    Questions corrected(Questions state) throws CommandFailed {
        ClusterView view = state.situation().view();
        // A volume that could not be read must not be forgotten.
        if (!all().isEmpty()
                && state.situation().unreadOfAllNodes().isEmpty()
                && hasAllVolumes(view)) {
            store(all().stream().map(node -> node.withoutDeleted(view).updatedFrom(view)));
        }
        // Only these questions know the snapshots and the members, so only here is a node
        // forgotten.
        store(all().stream().filter(node -> WipedCopies.isNeeded(node, state.databases().view())));
        List<Change> corrections = new ArrayList<>(WipedCopies.corrections(view, all()));
        corrections.add(WipedCopies.ofDisks(view, all()));
        return all().isEmpty() ? state : state.supposing(corrections);
    }

    private static boolean hasAllVolumes(ClusterView view) {
        List<VolumeState> volumes = new ArrayList<>();
        view.forEachVolume(volumes::add);
        return volumes.stream().noneMatch(VolumeState::standsForUnreadVolumes);
    }

    private void store(Stream<WipedNode> nodes) throws CommandFailed {
        List<WipedNode> next = nodes.toList();
        if (!all().equals(next)) {
            journal.remember(next);
        }
    }

    /**
     * Returns the last lines for the user: what to do about copies that only this record calls lost
     * or doubtful.
     */
    List<String> lines() {
        return Stream.concat(toDelete().stream(), toVouchFor().stream()).toList();
    }

    /**
     * Advises to delete the wiped copies that their storage system still trusts. Attaching such a
     * volume later would put an empty copy into service.
     */
    private List<String> toDelete() {
        ClusterView view = cluster.view();
        List<String> advice =
                WipedCopies.corrections(view, all()).stream()
                        .flatMap(change -> VolumeRepair.of(view, change.volume()).stream())
                        .flatMap(volume -> volume.ofTrustedWipedCopies().stream())
                        .map(why -> "To do: " + why.cause() + ", so " + why.text())
                        .toList();
        return advice.size() <= NAMED_VOLUMES
                ? advice
                : Stream.concat(
                                advice.stream().limit(NAMED_VOLUMES),
                                Stream.of(
                                        "%d more volumes have such copies; docs/reference/replaced-disks.md says how to remove them"
                                                .formatted(advice.size() - NAMED_VOLUMES)))
                        .toList();
    }

    /**
     * Says for each node which claims count as lost there, and how a user can declare that the data
     * survived.
     */
    private List<String> toVouchFor() {
        ClusterView view = cluster.view();
        return all().stream()
                .filter(node -> view.nodeId(node.node()) >= 0 && !node.copies().isEmpty())
                .map(node ->
                        "These PVCs count as lost on %s until they are rebuilt: %s. Only if you know that the node has their data, vouch for it: %s"
                                .formatted(
                                        node.node(),
                                        Wording.names(
                                                node.copies().stream()
                                                        .map(copy ->
                                                                Objects.requireNonNullElse(
                                                                        view.claimOf(copy.volume()),
                                                                        copy.volume()))
                                                        .distinct()
                                                        .toList()),
                                        node.vouching()))
                .toList();
    }
}
