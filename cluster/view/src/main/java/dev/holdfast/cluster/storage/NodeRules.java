package dev.holdfast.cluster.storage;

import dev.holdfast.cluster.document.Quantity;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.policy.Schema;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.reason.NodeClosure;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.StorageSystemState.Voter;
import dev.holdfast.view.storage.DiskSpace;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A {@link StorageProfile}'s section about nodes: how to read the storage system's own object for
 * each node. A Kubernetes Node can be Ready while the storage on it is down, or has a failed or
 * full disk. These rules tell whether the copies on a node can serve, and whether the node takes
 * new ones.
 *
 * @param node where the object names its node
 * @param down when one of these holds the storage does not serve there
 * @param isolated when one of these holds the node serves only its own copies, and reaches no
 *     others
 * @param heartbeat a value that changes while the storage serves there
 * @param quorum present if a majority of these nodes must run for any volume to be served
 * @param disks how to read the node's disks, which copies refer to by id
 * @param closed when one of these holds the node takes no new copies
 */
public record NodeRules(
        @Schema.Required ApiResource resource,
        ValuePath node,
        List<ProfileCondition> down,
        List<ProfileCondition> isolated,
        Optional<Heartbeat> heartbeat,
        Optional<Quorum> quorum,
        Optional<Disks> disks,
        List<ProfileCondition> closed) {

    public NodeRules {
        closed = List.copyOf(closed);
        down = List.copyOf(down);
        isolated = List.copyOf(isolated);
        if (down.isEmpty() && heartbeat.isEmpty()) {
            throw new IllegalArgumentException("nodes needs down or heartbeat");
        }
    }

    NodeRules from(UnaryOperator<ApiResource> own) {
        return new NodeRules(
                own.apply(resource), node, down, isolated, heartbeat, quorum, disks, closed);
    }

    /**
     * A value that changes while the storage on a node runs.
     *
     * @param within how long the value may stay the same. Holdfast measures this on its own clock,
     *     since the clocks of two machines are not compared. So it has no effect in a dump
     */
    public record Heartbeat(ValuePath path, Duration within) {}

    /**
     * Which nodes vote, and whether they do now. In each list one condition is enough.
     *
     * @param except a node that never votes
     * @param marked a node that shows that it votes; where none does, all vote
     * @param up a node that gives its vote
     * @param down a node that does not; one that is neither is unknown
     */
    public record Quorum(
            List<ProfileCondition> except,
            List<ProfileCondition> marked,
            @Schema.Required List<ProfileCondition> up,
            List<ProfileCondition> down) {
        public Quorum {
            except = List.copyOf(except);
            marked = List.copyOf(marked);
            up = List.copyOf(up);
            down = List.copyOf(down);
        }

        Voter.State state(Object node) {
            if (ProfileCondition.any(up, node)) {
                return Voter.State.Up;
            }
            return ProfileCondition.any(down, node) ? Voter.State.Down : Voter.State.Unknown;
        }
    }

    /**
     * The disks of a node. A copy on a disk that is not among them has failed with it.
     *
     * @param items a list or a map
     * @param states the first that holds for a disk replaces the state of the current copies on it
     * @param room which of them take new copies
     * @param changed when one of these holds, the disk has another file system, and takes no copy
     *     until it is added anew
     */
    public record Disks(
            ValuePath items,
            ValuePath id,
            @Schema.Required List<CopyRules.StateRule> states,
            Optional<Room> room,
            List<ProfileCondition> changed) {
        public Disks {
            changed = List.copyOf(changed);
            states = List.copyOf(states);
        }

        /**
         * Returns by disk id the best state that a copy there can have; empty if the node's object
         * does not tell of disks.
         */
        Optional<Map<String, Copy.State>> of(Object node) {
            return Optional.ofNullable(items.read(node))
                    .map(disks ->
                            ExtendedObject.itemsOf(disks).stream()
                                    .collect(
                                            Collectors.toMap(
                                                    id::text,
                                                    disk ->
                                                            CopyRules.StateRule.first(states, disk)
                                                                    .map(CopyRules.StateRule::state)
                                                                    .orElse(Copy.State.Current),
                                                    // Two disks with one id and different states.
                                                    (one, other) ->
                                                            one == other
                                                                    ? one
                                                                    : Copy.State.Unknown)));
        }
    }

    /**
     * Which disks take no new copies. In each list one condition is enough.
     *
     * @param specs a map with the keys of {@link Disks#items}
     * @param closed an item of {@code specs} that somebody has switched off
     * @param booked a disk without room for a new copy
     * @param free where a disk has its free space
     * @param size where a disk has its total space
     * @param promised where a disk has the sum of the sizes of its copies
     * @param reserved where an item of {@code specs} has the space that copies may not use
     */
    public record Room(
            ValuePath specs,
            List<ProfileCondition> closed,
            List<ProfileCondition> booked,
            ValuePath free,
            ValuePath size,
            Optional<ValuePath> promised,
            Optional<ValuePath> reserved) {
        public Room {
            closed = List.copyOf(closed);
            booked = List.copyOf(booked);
        }

        private List<Map<Object, Object>> open(Object node, List<Map<Object, Object>> disks) {
            List<String> off =
                    ExtendedObject.itemsOf(specs.read(node)).stream()
                            .filter(spec -> ProfileCondition.any(closed, spec))
                            .map(spec -> String.valueOf(spec.get("@key")))
                            .toList();
            return disks.stream()
                    .filter(disk -> !off.contains(String.valueOf(disk.get("@key"))))
                    .toList();
        }

        /** Returns the space of a disk that is neither promised nor reserved. */
        private long left(Object node, Map<Object, Object> disk) {
            long kept =
                    ExtendedObject.itemsOf(specs.read(node)).stream()
                            .filter(spec -> Objects.equals(spec.get("@key"), disk.get("@key")))
                            .mapToLong(spec -> reserved.map(path -> path.bytes(spec)).orElse(0L))
                            .sum();
            return size.bytes(disk) - kept - promised.orElseThrow().bytes(disk);
        }

        private int freePercent(Object disk) {
            return free.read(disk) instanceof Number left && size.read(disk) instanceof Number all
                    ? (int) Math.ceil(100 * left.doubleValue() / Math.max(1, all.doubleValue()))
                    : 0;
        }
    }

    /**
     * Returns why the node of an object takes no new copies: it is switched off, none of its disks
     * is ready, or none has room. Empty if it takes them.
     */
    Optional<StorageFact.Closed> closed(String profile, Object object) {
        List<Map<Object, Object>> all =
                disks.map(rules -> ExtendedObject.itemsOf(rules.items.read(object)))
                        .orElse(List.of());
        // The rules for room apply only to a node that lists disks.
        Optional<Room> room = disks.flatMap(Disks::room).filter(_ -> !all.isEmpty());
        List<Map<Object, Object>> open = room.map(its -> its.open(object, all)).orElse(all);
        String name = node.text(object);
        if (ProfileCondition.any(closed, object) || (room.isPresent() && open.isEmpty())) {
            return Optional.of(new StorageFact.Closed(profile, name, NodeClosure.OFF, 0));
        }
        boolean noDiskReady =
                disks.flatMap(rules -> rules.of(object))
                        .filter(states -> !states.containsValue(Copy.State.Current))
                        .isPresent();
        if (noDiskReady) {
            return Optional.of(new StorageFact.Closed(profile, name, NodeClosure.UNREADY, 0));
        }
        return room.filter(its ->
                        open.stream().allMatch(disk -> ProfileCondition.any(its.booked, disk)))
                .map(its ->
                        new StorageFact.Closed(
                                profile,
                                name,
                                NodeClosure.BOOKED,
                                open.stream().mapToInt(its::freePercent).min().orElse(0)));
    }

    /**
     * Returns the disks of an object's node that must be added anew, whether or not somebody has
     * switched them off. Empty if there is none.
     */
    Optional<StorageFact.ChangedDisks> changedDisks(String profile, Object object) {
        // "@key" is a disk's key in the map of disks.
        List<String> names =
                disks.stream()
                        .flatMap(rules ->
                                ExtendedObject.itemsOf(rules.items.read(object)).stream()
                                        .filter(disk ->
                                                disk.containsKey("@key")
                                                        && ProfileCondition.any(
                                                                rules.changed, disk)))
                        .map(disk -> String.valueOf(disk.get("@key")))
                        .sorted()
                        .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new StorageFact.ChangedDisks(profile, node.text(object), names));
    }

    /**
     * Returns the room for a new copy on the node of an object. Empty if there is none, or the
     * profile does not tell.
     */
    Optional<StorageFact.RoomOf> room(String profile, Object object) {
        Optional<Room> room = disks.flatMap(Disks::room).filter(its -> its.promised.isPresent());
        if (room.isEmpty() || ProfileCondition.any(closed, object)) {
            return Optional.empty();
        }
        Disks rules = disks.orElseThrow();
        return room.get().open(object, ExtendedObject.itemsOf(rules.items.read(object))).stream()
                .filter(disk ->
                        CopyRules.StateRule.first(rules.states, disk).isEmpty()
                                && !ProfileCondition.any(room.get().booked, disk))
                .map(disk -> room.get().left(object, disk))
                .filter(bytes -> bytes > 0)
                .max(Comparator.naturalOrder())
                .map(bytes ->
                        new StorageFact.RoomOf(
                                profile,
                                NodeState.nameOfHost(node.text(object)),
                                new DiskSpace.Largest(Quantity.ofUnits(bytes))));
    }
}
