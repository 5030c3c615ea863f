package dev.holdfast.web.page;

import static java.util.Objects.requireNonNull;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A pod on the map, with the copies of its volumes.
 *
 * @param key {@code namespace/name}
 * @param node empty for a pod without a node
 * @param remark a few words that stand beside it, or empty
 * @param nearestCopy the node with the nearest current copy, if the pod is remote
 * @param change what a dry run does to it, such as {@code new}; otherwise empty
 */
record MapPod(
        String key,
        Optional<String> node,
        List<CopyOn> copies,
        String remark,
        Optional<String> nearestCopy,
        String change) {
    /** What a copy is good for. Each state has a shape of its own. */
    enum Shape {
        current,
        stale,
        unknown
    }

    /** One copy of one volume. */
    record CopyOn(String node, Shape shape) {}

    /** Returns a pod as it is. A member whose pod is missing has no node and no copies. */
    static MapPod of(ClusterView view, String key) {
        return on(view, key, find(view, key).flatMap(PodState::node), "");
    }

    /** Returns a pod on the node that a dry run gives it. */
    static MapPod on(ClusterView view, String key, Optional<String> node, String change) {
        Optional<PodState> pod = find(view, key);
        List<DataVolume> volumes =
                pod.map(found -> DataVolume.allOf(view, found)).orElse(List.of());
        List<CopyOn> copies = volumes.stream().flatMap(data -> copies(view, data)).toList();
        Optional<String> nearest =
                node.map(view::node).flatMap(home -> nearestCopy(view, volumes, home));
        boolean down =
                change.isEmpty() && node.isPresent() && pod.filter(PodState::ready).isEmpty();
        String remark = nearest.isPresent() ? "remote" : copies.isEmpty() ? storage(volumes) : "";
        return new MapPod(key, node, copies, down ? "not Ready" : remark, nearest, change);
    }

    private static Optional<PodState> find(ClusterView view, String key) {
        String[] parts = key.split("/", 2);
        return Optional.ofNullable(view.pod(parts[0], parts[1]));
    }

    private static Stream<CopyOn> copies(ClusterView view, DataVolume data) {
        if (data.copies() instanceof VolumeState.Copies.Listed listed) {
            return listed.copies().stream()
                    .filter(VolumeState.Copy::hasData)
                    .map(copy -> new CopyOn(copy.node(), shape(copy)));
        }
        @Nullable VolumeState volume = data.volume();
        if (volume == null) {
            return Stream.empty();
        }
        // The command of a drain may have failed before it wiped the disk.
        Shape shape =
                volume.attributes().containsKey(WellKnown.WIPED) ? Shape.unknown : Shape.current;
        return DataVolume.nodesWithDisk(view, volume).stream()
                .map(node -> new CopyOn(node.name(), shape));
    }

    private static Shape shape(VolumeState.Copy copy) {
        return copy.serves()
                ? Shape.current
                : copy.state() == VolumeState.Copy.State.Unknown ? Shape.unknown : Shape.stale;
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

    List<Shape> copiesOn(String name) {
        return copies.stream().filter(copy -> copy.node.equals(name)).map(CopyOn::shape).toList();
    }

    /** Returns the URL of the page of a pod, {@code namespace/name}. */
    static String url(String key) {
        return "/pod?name=" + URLEncoder.encode(key, StandardCharsets.UTF_8);
    }
}
