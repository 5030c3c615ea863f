package dev.holdfast.cluster;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.cluster.storage.CopyIndex;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.view.Change;
import dev.holdfast.view.NodeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Node object does not tell whether the node can serve volumes: its CSI driver may be missing, or
 * a storage system such as Longhorn may be down there or have no disk there. This class joins each
 * Node with that knowledge, and passes on a change of the view (the snapshot of the cluster) when
 * the result differs.
 *
 * <p>It also translates node names, because a storage system may call a node by the value of a
 * label. A {@link StorageProfile}, which describes one storage system, names that label.
 */
final class AssembledNodes {
    private final Consumer<Change> changes;

    /**
     * Is called with a profile and its storage system's name for a node, when that name may now
     * mean another Node.
     */
    private final BiConsumer<StorageProfile, String> renamed;

    /** The profiles whose storage systems know nodes by a label. */
    private final List<StorageProfile> renaming;

    private final Map<String, NodeState> nodes = new HashMap<>();
    private final Map<String, NodeState> published = new HashMap<>();

    /** What each object of a storage system says about nodes. */
    private final Map<ObjectId, List<StorageFact.NodeOf>> said = new HashMap<>();

    /** By node, the objects by which its storage is down, each with the name of its profile. */
    private final Map<String, TreeMap<ObjectId, String>> down = new HashMap<>();

    private final StorageHeartbeats pulses = new StorageHeartbeats();
    private final NodeDrivers drivers = new NodeDrivers();
    private final StorageHosts hosts;
    private final Map<String, Long> readySince = new HashMap<>();

    /** By profile, the names by which volumes refer to it: its own name and its drivers. */
    private final Map<String, List<String>> called = new HashMap<>();

    /** The names of the Nodes whose label has a storage system's name for a node. */
    private final Map<Alias, TreeSet<String>> names = new HashMap<>();

    AssembledNodes(
            List<StorageProfile> profiles,
            Consumer<Change> changes,
            BiConsumer<StorageProfile, String> renamed) {
        this.changes = changes;
        this.renamed = renamed;
        this.hosts = new StorageHosts(profiles);
        for (StorageProfile profile : profiles) {
            called.put(
                    profile.name(),
                    Stream.concat(Stream.of(profile.name()), profile.drivers().stream()).toList());
        }
        this.renaming =
                profiles.stream()
                        .filter(profile -> profile.copies().isPresent())
                        .filter(profile -> profile.copies().get().nodeLabel().isPresent())
                        .toList();
    }

    /**
     * Sets the CSI drivers that a node's CSINode lists.
     *
     * @param listed null if the node has no CSINode
     */
    void putDrivers(String node, @Nullable Set<String> listed) {
        if (drivers.put(node, listed)) {
            nodes.keySet().forEach(this::publish);
        } else {
            publish(node);
        }
    }

    void trustDrivers(boolean trusted) {
        if (drivers.trust(trusted)) {
            nodes.keySet().forEach(this::publish);
        }
    }

    void put(ObservedObject.OfNode read) {
        NodeState node = read.node();
        readySince.put(node.name(), read.changed());
        @Nullable NodeState before = nodes.put(node.name(), node);
        rename(before, node);
        publish(node.name());
    }

    void remove(String name) {
        readySince.remove(name);
        @Nullable NodeState before = nodes.remove(name);
        if (before != null) {
            rename(before, null);
            publish(name);
        }
    }

    /** Enters what objects of storage systems say now. A deleted object has no facts. */
    void put(Map<ObjectId, List<StorageFact>> facts) {
        TreeSet<String> touched = new TreeSet<>();
        List<StorageProfile> known = hosts.known();
        facts.forEach((id, said) -> enter(id, said, touched));
        // When the hosts of a storage system become known or unknown, any node may change.
        if (!known.equals(hosts.known())) {
            touched.addAll(nodes.keySet());
        }
        touched.forEach(this::publish);
    }

    /**
     * Replaces the facts of one object, and adds the nodes that they concern to {@code touched}.
     */
    private void enter(ObjectId id, List<StorageFact> facts, Set<String> touched) {
        List<StorageFact.NodeOf> now =
                facts.stream()
                        .filter(StorageFact.NodeOf.class::isInstance)
                        .map(StorageFact.NodeOf.class::cast)
                        .toList();
        List<StorageFact.NodeOf> before =
                Objects.requireNonNullElse(
                        now.isEmpty() ? said.remove(id) : said.put(id, now), List.of());
        hosts.replace(before, now);
        for (StorageFact.NodeOf fact : before) {
            down.computeIfPresent(
                    fact.node(),
                    (_, ids) -> {
                        ids.remove(id);
                        return ids.isEmpty() ? null : ids;
                    });
            touched.add(fact.node());
        }
        Set<String> silent = pulses.enter(id, now);
        for (StorageFact.NodeOf fact : now) {
            if (fact.down() || silent.contains(fact.profile())) {
                down.computeIfAbsent(fact.node(), _ -> new TreeMap<>()).put(id, fact.profile());
            } else if (fact.isolated()) {
                down.computeIfAbsent(fact.node(), _ -> new TreeMap<>())
                        .put(id, NodeState.isolated(fact.profile()));
            }
            touched.add(fact.node());
        }
    }

    void trust(StorageProfile profile, CopyIndex.Trust trust) {
        pulses.hear(profile.name(), trust instanceof CopyIndex.Trust.Fresh);
        List<StorageProfile> known = hosts.known();
        hosts.trust(profile, trust);
        if (!known.equals(hosts.known())) {
            nodes.keySet().forEach(this::publish);
        }
    }

    /** Marks the storage of a node as down once its heartbeat is overdue. */
    void tick(long nanos) {
        Map<ObjectId, List<StorageFact>> changed = new HashMap<>();
        for (ObjectId id : pulses.tick(nanos)) {
            changed.put(id, List.copyOf(said.getOrDefault(id, List.of())));
        }
        if (!changed.isEmpty()) {
            put(changed);
        }
    }

    /**
     * Returns the Node that a storage system means by a name. If no Node has that name in its
     * label, the name is taken as the Node's own.
     */
    String nodeName(StorageProfile profile, String storageName) {
        @Nullable TreeSet<String> labelled = names.get(new Alias(profile.name(), storageName));
        return labelled == null || labelled.isEmpty()
                ? NodeState.nameOfHost(storageName)
                : labelled.first();
    }

    /** Updates the storage systems' names for a Node that was added, changed or deleted. */
    private void rename(@Nullable NodeState before, @Nullable NodeState after) {
        for (StorageProfile profile : renaming) {
            String label = profile.copies().orElseThrow().nodeLabel().orElseThrow();
            @Nullable String old = before == null ? null : before.labels().get(label);
            @Nullable String now = after == null ? null : after.labels().get(label);
            if (Objects.equals(old, now)) {
                continue;
            }
            if (old != null && before != null) {
                names.computeIfPresent(
                        new Alias(profile.name(), old),
                        (_, nodes) -> {
                            nodes.remove(before.name());
                            return nodes.isEmpty() ? null : nodes;
                        });
                renamed.accept(profile, old);
            }
            if (now != null && after != null) {
                names.computeIfAbsent(new Alias(profile.name(), now), _ -> new TreeSet<>())
                        .add(after.name());
                renamed.accept(profile, now);
            }
        }
    }

    /** Joins a Node with the state of its storage, and passes on the result if it has changed. */
    private void publish(String name) {
        @Nullable NodeState node = nodes.get(name);
        if (node == null) {
            if (published.remove(name) != null) {
                changes.accept(new Change.NodeGone(name));
            }
            return;
        }
        // The storage systems that are down here, by every name that a volume may use for them.
        List<String> sources =
                down.getOrDefault(name, new TreeMap<>()).values().stream()
                        .distinct()
                        .flatMap(profile -> called.getOrDefault(profile, List.of(profile)).stream())
                        .sorted()
                        .toList();
        NodeState.MissingDrivers missing =
                drivers.missingOn(name, readySince.getOrDefault(name, 0L));
        NodeState joined =
                node.withStorageDown(sources)
                        .withoutDisksOf(hosts.driversWithoutDisks(name, missing))
                        .with(missing);
        if (!joined.equals(published.put(name, joined))) {
            changes.accept(new Change.NodePut(joined));
        }
    }

    private record Alias(String profile, String storageName) {}
}
