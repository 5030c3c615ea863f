package dev.holdfast.web.page;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A pod on the map, with the copies of its volumes.
 *
 * @param key {@code namespace/name}
 * @param node empty for a pod without a node
 * @param remark a few words that stand beside it, or empty
 * @param nearestCopy the node with the nearest current copy, if the pod is remote
 */
record MapPod(
        String key,
        Optional<String> node,
        List<CopyOn> copies,
        State state,
        String remark,
        Optional<String> nearestCopy) {
    private static final String LOST = "lost";
    private static final String VOLUME_LOST = "volume lost";

    /** What the colour of a pod says, from the most urgent. The style sheet has these names. */
    enum State {
        risk("its data is at risk"),
        pending("does not run"),
        remote("remote: no copy on its node"),
        changed("placed by the dry run"),
        beside("local: a copy is on its node"),
        plain("other pod");

        final String meaning;

        State(String meaning) {
            this.meaning = meaning;
        }

        boolean needsAttention() {
            return compareTo(changed) <= 0;
        }
    }

    /** What a copy is good for. Each state has a shape of its own. */
    enum Shape {
        current,
        rebuilding,
        stale,
        unknown
    }

    /**
     * One copy of one volume.
     *
     * @param sharedClaim the claim's name if a file server is between the pods and the copies
     */
    record CopyOn(String node, Shape shape, String volume, Optional<String> sharedClaim) {}

    /** Returns a pod as it is. A member whose pod is missing has no node and no copies. */
    static MapPod of(ClusterView view, String key) {
        return on(view, key, find(view, key).flatMap(PodState::node), "");
    }

    /**
     * Returns a pod on the node that a dry run gives it.
     *
     * @param change what the dry run does to it, such as {@code new}; empty if nothing
     */
    static MapPod on(ClusterView view, String key, Optional<String> node, String change) {
        Optional<PodState> pod = find(view, key);
        List<DataVolume> volumes =
                pod.map(found -> DataVolume.allOf(view, found)).orElse(List.of());
        List<CopyOn> copies =
                volumes.stream()
                        .flatMap(data -> copies(view, data.volume(), data.mount().claim()))
                        .toList();
        Optional<NodeState> home = node.map(view::node).filter(NodeState::ready);
        Optional<String> nearest = home.flatMap(its -> nearestCopy(view, volumes, its));
        if (node.map(view::node).filter(NodeState::isLostInSimulation).isPresent()) {
            return new MapPod(key, node, copies, State.pending, LOST, Optional.empty());
        }
        if (node.isPresent() && hasLostVolume(view, copies)) {
            return new MapPod(key, node, copies, State.pending, VOLUME_LOST, Optional.empty());
        }
        if (node.isEmpty() || !change.isEmpty()) {
            return new MapPod(
                    key,
                    node,
                    copies,
                    node.isEmpty() ? State.pending : State.changed,
                    change,
                    nearest);
        }
        if (home.isEmpty() || pod.filter(PodState::ready).isEmpty()) {
            return new MapPod(key, node, copies, State.pending, "not Ready", Optional.empty());
        }
        if (isWiped(view, key)) {
            return new MapPod(key, node, copies, State.risk, "disk wiped?", nearest);
        }
        if (nearest.isPresent()) {
            return new MapPod(key, node, copies, State.remote, "remote", nearest);
        }
        if (copies.stream().anyMatch(copy -> copy.sharedClaim.isPresent())) {
            return new MapPod(key, node, copies, State.plain, "shared", nearest);
        }
        boolean beside =
                copies.stream()
                        .anyMatch(copy ->
                                copy.node.equals(node.get()) && copy.shape == Shape.current);
        return new MapPod(
                key,
                node,
                copies,
                beside ? State.beside : State.plain,
                beside ? "local copy" : copies.isEmpty() ? storage(volumes) : "",
                nearest);
    }

    /** Whether a simulated loss has taken the last current copy of a volume. */
    private static boolean hasLostVolume(ClusterView view, List<CopyOn> copies) {
        return copies.stream().collect(Collectors.groupingBy(CopyOn::volume)).values().stream()
                .anyMatch(its ->
                        its.stream()
                                        .noneMatch(copy ->
                                                copy.shape == Shape.current
                                                        || copy.shape == Shape.unknown)
                                && its.stream().anyMatch(copy -> isLost(view, copy.node)));
    }

    private static boolean isLost(ClusterView view, String node) {
        return Optional.ofNullable(view.node(node))
                .filter(NodeState::isLostInSimulation)
                .isPresent();
    }

    /** Returns what a simulated loss has taken from this pod, if that stops it. */
    Optional<String> loss() {
        return Optional.of(remark).filter(_ -> remark.equals(LOST) || remark.equals(VOLUME_LOST));
    }

    /** Returns this pod as a member of a database that is down, or does not survive a failure. */
    MapPod atRiskIf(boolean atRisk) {
        if (!atRisk || state == State.pending || state == State.risk) {
            return this;
        }
        return new MapPod(
                key,
                node,
                copies,
                State.risk,
                state == State.remote ? "risk, remote" : "at risk",
                nearestCopy);
    }

    /** Whether a drain may have wiped the node that has a local volume of this pod. */
    static boolean isWiped(ClusterView view, String key) {
        return find(view, key).stream()
                .flatMap(pod -> DataVolume.allOf(view, pod).stream())
                .anyMatch(data ->
                        data.volume() != null
                                && data.volume().attributes().containsKey(WellKnown.WIPED));
    }

    /** Returns this pod without the volumes that are drawn with another. */
    MapPod without(Set<String> volumes) {
        return new MapPod(
                key,
                node,
                copies.stream().filter(copy -> !volumes.contains(copy.volume)).toList(),
                state,
                remark,
                nearestCopy);
    }

    private static Optional<PodState> find(ClusterView view, String key) {
        String[] parts = key.split("/", 2);
        return Optional.ofNullable(view.pod(parts[0], parts[1]));
    }

    static Stream<CopyOn> copies(ClusterView view, @Nullable VolumeState volume, String claim) {
        if (volume == null) {
            return Stream.empty();
        }
        if (volume.copies() instanceof Copies.Listed listed) {
            Optional<String> shared = listed.traits().share().map(_ -> claim);
            return listed.copies().stream()
                    .filter(Copy::hasData)
                    .map(copy -> new CopyOn(copy.node(), shape(view, copy), volume.name(), shared));
        }
        // The command of a drain may have failed before it wiped the disk.
        Shape shape =
                volume.attributes().containsKey(WellKnown.WIPED) ? Shape.unknown : Shape.current;
        return DataVolume.nodesWithDisk(view, volume).stream()
                .map(node ->
                        new CopyOn(
                                node.name(),
                                node.isLostInSimulation() ? Shape.stale : shape,
                                volume.name(),
                                Optional.empty()));
    }

    /** Longhorn goes on calling a copy rebuilding after its node has died. */
    private static Shape shape(ClusterView view, Copy copy) {
        if (isLost(view, copy.node())) {
            return Shape.stale;
        }
        if (copy.state() == Copy.State.Rebuilding) {
            return Optional.ofNullable(view.node(copy.node())).map(NodeState::ready).orElse(true)
                    ? Shape.rebuilding
                    : Shape.stale;
        }
        return copy.serves()
                ? Shape.current
                : copy.state() == Copy.State.Unknown ? Shape.unknown : Shape.stale;
    }

    private static Optional<String> nearestCopy(
            ClusterView view, List<DataVolume> volumes, NodeState home) {
        return volumes.stream()
                .filter(DataVolume::attracts)
                .map(data ->
                        data.listedOn(view).mapToObj(id -> requireNonNull(view.node(id))).toList())
                .filter(nodes -> !nodes.contains(home))
                .flatMap(List::stream)
                .filter(NodeState::ready)
                .min(
                        Comparator.comparing((NodeState node) ->
                                        !PlacementMap.zoneOf(node)
                                                .equals(PlacementMap.zoneOf(home)))
                                .thenComparing(NodeState::name))
                .map(NodeState::name);
    }

    /** Describes volumes that are on no node of the map. */
    private static String storage(List<DataVolume> volumes) {
        if (volumes.stream().allMatch(DataVolume::unbound)) {
            return "";
        }
        if (volumes.stream().anyMatch(data -> data.unknownCause() != null)) {
            return "data unknown";
        }
        if (volumes.stream().anyMatch(DataVolume::isOnOneNode)) {
            return "disk is gone";
        }
        return volumes.stream().anyMatch(DataVolume::isElsewhere) ? "network disk" : "zonal disk";
    }

    String name() {
        return key.substring(key.indexOf('/') + 1);
    }

    /** Returns the nodes that run the pod or have a copy. */
    Stream<String> nodes() {
        return Stream.concat(node.stream(), copies.stream().map(CopyOn::node));
    }

    List<CopyOn> copiesOn(String name) {
        return copies.stream().filter(copy -> copy.node.equals(name)).toList();
    }

    /** Returns the URL of the page of a pod, {@code namespace/name}. */
    static String url(String key) {
        return "./pod?name=" + URLEncoder.encode(key, StandardCharsets.UTF_8);
    }
}
