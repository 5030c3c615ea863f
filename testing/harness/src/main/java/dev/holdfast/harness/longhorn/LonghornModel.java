package dev.holdfast.harness.longhorn;

import static java.util.Objects.requireNonNull;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What Longhorn 1.12.1 does with the replicas of its volumes, and which disks really have the last
 * write. An attached volume takes a write after each change. Rebuilds go on only in {@link
 * #rebuild}, or in {@link #tick}, with which it also learns of its disks late. A replica that was
 * stopped while its disk was wiped starts empty, serves like any other, and is the source of each
 * rebuild. For one thread.
 */
public final class LonghornModel {
    /** The CSI driver. */
    public static final String DRIVER = "driver.longhorn.io";

    /** Values of the setting node-drain-policy. */
    public enum DrainPolicy {
        BLOCK_IF_CONTAINS_LAST_REPLICA,
        BLOCK_FOR_EVICTION_IF_CONTAINS_LAST_REPLICA,
        ALWAYS_ALLOW,
        BLOCK_FOR_EVICTION
    }

    /** So often Longhorn looks at a disk. */
    private static final int LOOK_SECONDS = 30;

    /** A rebuild begins within this time, and takes as long. */
    private static final int REBUILD_SECONDS = 40;

    /** A node with one disk. */
    static final class Host {
        final String name;
        String zone = "";
        boolean up;
        boolean cordoned;
        boolean managerRuns = true;
        boolean diskWorks = true;
        int disks;

        /**
         * Whether an empty file system is where its lost disk was, so that replicas can start
         * there.
         */
        boolean wiped;

        /** Whether the disk was removed from Longhorn's Node. */
        boolean diskRemoved;

        boolean evictionRequested;
        boolean closed;

        /**
         * Whether storageReserved leaves no room for a new replica. Longhorn still calls the disk
         * schedulable.
         */
        boolean full;

        /** Whether it had its budget when it went down. Longhorn then leaves that as it is. */
        boolean hadBudget;

        /** The {@link #diskFault} at the last look; null in a model that never ticked. */
        @Nullable String seenFault;

        Host(String name) {
            this.name = name;
        }

        String disk() {
            return name + "-disk-" + disks;
        }

        boolean runs() {
            return up && managerRuns;
        }

        /** Why the disk is not Ready; empty if it is. */
        String diskFault() {
            if (!up) {
                return "NodeNotReady";
            }
            return diskWorks ? "" : "DiskFilesystemChanged";
        }

        String knownFault() {
            return seenFault == null ? diskFault() : seenFault;
        }
    }

    static final class Volume {
        int wanted;
        final Map<String, Replica> replicas = new TreeMap<>();
        @Nullable Host engine;
        long lastWrite;

        /** Whether Longhorn has attached it, only to fill a replica. */
        boolean forRebuild;

        /** Whether it has {@code dataLocality: best-effort}. */
        boolean follows;

        Volume(int wanted) {
            this.wanted = wanted;
        }

        /** Whether it follows its pod, and gets its replicas with the first attachment. */
        boolean awaitsAttachment() {
            return follows && lastWrite == 0 && replicas.isEmpty();
        }

        /** Whether it follows its pod, and has no replica where it is attached. */
        boolean lacksLocalReplica() {
            return follows && engine != null && !replicas.containsKey(engine.name);
        }

        boolean isStuckRemote() {
            return lacksLocalReplica() && requireNonNull(engine).full;
        }

        boolean isServed() {
            return engine != null && engine.runs();
        }
    }

    /** Its times are empty while they are not set. */
    static final class Replica {
        final Host host;
        final String disk;
        String healthyAt = "";
        String failedAt = "";
        String lastHealthyAt = "";
        String lastFailedAt = "";
        long write;

        /** Whether it lacks old data, because it was wiped or filled from a wiped replica. */
        boolean hollow;

        Replica(Host host) {
            this.host = host;
            this.disk = host.disk();
        }

        boolean isHealthy() {
            return !healthyAt.isEmpty() && failedAt.isEmpty();
        }

        boolean isFilled() {
            return healthyAt.isEmpty() && failedAt.isEmpty();
        }

        boolean hasDisk() {
            return host.diskWorks && disk.equals(host.disk());
        }

        boolean canRun() {
            return host.runs() && (hasDisk() || isWiped());
        }

        boolean isWiped() {
            return host.wiped && disk.equals(host.disk());
        }
    }

    final Map<String, Host> hosts = new TreeMap<>();
    final Map<String, Volume> volumes = new TreeMap<>();
    DrainPolicy policy = DrainPolicy.BLOCK_IF_CONTAINS_LAST_REPLICA;
    boolean offlineRebuilding;

    /**
     * Whether its objects have the sizes of disks and volumes. Only a volume that follows needs
     * them.
     */
    boolean hasSizes;

    private final InstantSource clock;

    /** Without nodes and volumes. */
    public LonghornModel(InstantSource clock) {
        this.clock = clock;
    }

    /** Sets node-drain-policy. */
    public void set(DrainPolicy value) {
        policy = value;
    }

    /** Sets offline-replica-rebuilding. */
    public void rebuildOffline(boolean on) {
        offlineRebuilding = on;
    }

    /** Does what is due in this second. A wiped disk stays Ready until the next look. */
    public void tick() {
        long second = clock.instant().getEpochSecond();
        for (Host host : hosts.values()) {
            if (host.seenFault == null || !host.up || second % LOOK_SECONDS == 0) {
                host.seenFault = host.diskFault();
            }
        }
        if (second % REBUILD_SECONDS == 0) {
            volumes.forEach(this::attachToRebuild);
            rebuild();
        }
        volumes.values().stream()
                .filter(volume ->
                        volume.forRebuild
                                && volume.replicas.values().stream().noneMatch(Replica::isFilled))
                .forEach(volume -> {
                    volume.engine = null;
                    volume.forRebuild = false;
                });
    }

    private void attachToRebuild(String name, Volume volume) {
        Collection<Replica> replicas = volume.replicas.values();
        boolean wanted =
                replicas.stream().anyMatch(replica -> isEvicted(volume, replica))
                        || (offlineRebuilding
                                && replicas.stream().filter(Replica::isHealthy).count()
                                        < volume.wanted);
        if (wanted && volume.engine == null && volume.lastWrite > 0) {
            target(volume)
                    .ifPresent(host -> {
                        attach(name, host.name);
                        volume.forRebuild = true;
                    });
        }
    }

    // --- nodes

    /** Adds a node with Longhorn, or tells what Kubernetes says of it. */
    public void node(String name, String zone, boolean up, boolean cordoned) {
        Host host = hosts.computeIfAbsent(name, Host::new);
        host.zone = zone;
        if (host.up && !up) {
            host.hadBudget = keepsBudget(name);
        }
        host.up = up;
        host.cordoned = cordoned;
        write();
    }

    /** The names of the nodes with Longhorn. */
    public List<String> nodes() {
        return List.copyOf(hosts.keySet());
    }

    /** The node goes for good with its disk. Its replicas stay listed. */
    public void removeNode(String name) {
        host(name).up = false;
        loseDisk(name);
        hosts.remove(name);
    }

    /** Tells whether the instance manager of a node runs. */
    public void manager(String node, boolean runs) {
        host(node).managerRuns = runs;
        write();
    }

    /** The disk loses all that is on it. A stopped replica does not notice. */
    public void loseDisk(String node) {
        host(node).diskWorks = false;
        write();
    }

    /**
     * The disk gets an empty file system. Longhorn puts no new replica there until the disk is
     * added anew, but starts the stopped ones empty.
     */
    public void wipeDisk(String node) {
        loseDisk(node);
        host(node).wiped = true;
        replicasOn(node).forEach(replica -> replica.hollow = true);
    }

    /** An empty disk takes the place of a lost one. */
    public void replaceDisk(String node) {
        Host host = host(node);
        host.disks += host.diskWorks ? 0 : 1;
        host.diskWorks = true;
        host.wiped = false;
        host.diskRemoved = false;
    }

    /** Removes the disk from Longhorn's Node. {@link #replaceDisk} adds it again. */
    public void removeDisk(String node) {
        host(node).diskRemoved = true;
        host(node).wiped = false;
        loseDisk(node);
    }

    /**
     * Takes a wiped disk into use again, as an administrator does: its replicas are deleted, as far
     * as Longhorn allows.
     */
    public void addDiskAnew(String node) {
        if (!host(node).diskWorks) {
            volumes().forEach(volume -> deleteReplica(volume, node));
            replaceDisk(node);
        }
    }

    private Stream<Replica> replicasOn(String node) {
        return volumes.values().stream()
                .flatMap(volume -> Stream.ofNullable(volume.replicas.get(node)));
    }

    /** The volumes that have a Replica on a node. */
    public List<String> volumesOn(String node) {
        return volumes().stream().filter(name -> volume(name).replicas.containsKey(node)).toList();
    }

    /** A wiped disk gets its longhorn-disk.cfg back. It turns Ready, and its replicas are empty. */
    public void restoreDiskIdentity(String node) {
        if (!host(node).diskWorks) {
            replicasOn(node).forEach(replica -> replica.hollow = true);
            host(node).diskWorks = true;
            host(node).wiped = false;
        }
    }

    /** Reserves all the space of a node's disk that its replicas do not have, or frees it again. */
    public void fill(String node, boolean full) {
        host(node).full = full;
    }

    /** Sets allowScheduling of a node to false. */
    public void close(String node) {
        host(node).closed = true;
    }

    /** Sets allowScheduling of a node to true. */
    public void open(String node) {
        host(node).closed = false;
    }

    /** Whether allowScheduling of a node is true. */
    public boolean schedules(String node) {
        return !host(node).closed && !host(node).evictionRequested;
    }

    /** Asks for all replicas of a node to move, or takes that back. */
    public void requestEviction(String node, boolean requested) {
        host(node).evictionRequested = requested;
    }

    /** Whether the instance manager of a node has its PodDisruptionBudget. */
    public boolean keepsBudget(String node) {
        Host host = host(node);
        if (!host.up) {
            return host.hadBudget;
        }
        return !host.cordoned
                || volumes.values().stream()
                        .anyMatch(volume ->
                                host.equals(volume.engine)
                                        || (policy == DrainPolicy.BLOCK_FOR_EVICTION
                                                && volume.replicas.containsKey(node))
                                        || (policy != DrainPolicy.ALWAYS_ALLOW
                                                && hasLastReplica(host, volume)));
    }

    private static boolean hasLastReplica(Host host, Volume volume) {
        return volume.lastWrite > 0
                && volume.replicas.containsKey(host.name)
                && volume.replicas.values().stream()
                        .noneMatch(other ->
                                other.isHealthy() && other.host.runs() && !other.host.cordoned);
    }

    boolean isEvicted(Volume volume, Replica replica) {
        Host host = replica.host;
        return host.up
                && (host.evictionRequested
                        || (host.cordoned && policy == DrainPolicy.BLOCK_FOR_EVICTION)
                        || (host.cordoned
                                && policy == DrainPolicy.BLOCK_FOR_EVICTION_IF_CONTAINS_LAST_REPLICA
                                && hasLastReplica(host, volume)));
    }

    // --- volumes

    /** A new volume with a replica on each of these nodes. */
    public void create(String name, List<String> nodes) {
        Volume volume = new Volume(nodes.size());
        nodes.forEach(node -> volume.replicas.put(node, new Replica(host(node))));
        volumes.put(name, volume);
    }

    /** A new volume with its replicas in as many zones as can be; false if no node takes one. */
    public boolean create(String name, int replicas) {
        Volume volume = new Volume(replicas);
        for (int i = 0; i < replicas; i++) {
            target(volume).ifPresent(host -> volume.replicas.put(host.name, new Replica(host)));
        }
        return !volume.replicas.isEmpty() && volumes.putIfAbsent(name, volume) == null;
    }

    /**
     * A new volume with {@code dataLocality: best-effort}. Its first replica is made where it is
     * first attached. Wherever it is attached later, a replica is made before an old one goes. A
     * full disk gets none.
     */
    public void createFollowing(String name, int replicas) {
        volumes.put(name, new Volume(replicas));
        followPod(name);
    }

    /** Sets {@code dataLocality: best-effort}. */
    public void followPod(String volume) {
        volume(volume).follows = true;
        hasSizes = true;
    }

    /** A new volume that fits no disk. It gets no replica. */
    public void createTooLarge(String name, int replicas) {
        volumes.put(name, new Volume(replicas));
    }

    /** Sets numberOfReplicas. A lower number deletes no replica. */
    public void setReplicas(String volume, int replicas) {
        volume(volume).wanted = replicas;
    }

    /**
     * Deletes a Replica, and returns false if Longhorn's webhook refuses that. It guards the last
     * healthy Replica, unless its eviction is requested. A wiped Replica passes for healthy.
     */
    public boolean deleteReplica(String name, String node) {
        Volume volume = volume(name);
        List<String> guarded =
                volume.replicas.values().stream()
                        .filter(replica -> replica.isHealthy() && !isEvicted(volume, replica))
                        .map(replica -> replica.host.name)
                        .toList();
        if (guarded.equals(List.of(node))) {
            return false;
        }
        if (volume.replicas.remove(node) != null && volume.lastWrite == 0) {
            target(volume).ifPresent(host -> volume.replicas.put(host.name, new Replica(host)));
        }
        return true;
    }

    /** Deletes a volume with its replicas. */
    public void delete(String volume) {
        volumes.remove(volume);
    }

    /** The names of all volumes. */
    public List<String> volumes() {
        return List.copyOf(volumes.keySet());
    }

    /** Whether Longhorn would attach a volume to a node, with its data or without. */
    public boolean canAttach(String volume, String node) {
        Volume wanted = volume(volume);
        return hosts.containsKey(node)
                && host(node).runs()
                && (wanted.awaitsAttachment()
                        ? target(wanted).isPresent()
                        : !startable(wanted).isEmpty());
    }

    /** Starts the engine of a volume on a node, if it can and has not. */
    public void attach(String name, String node) {
        Volume volume = volume(name);
        if (volume.engine == null) {
            // A pod that waits for a wiped node asks before that node's instance manager runs.
            volume.replicas.values().stream()
                    .filter(replica ->
                            replica.isWiped() && replica.host.up && !replica.host.managerRuns)
                    .forEach(this::fail);
        }
        if (canAttach(name, node) && !host(node).equals(volume.engine)) {
            if (volume.awaitsAttachment()) {
                placeReplicas(volume, host(node));
            }
            volume.engine = host(node);
            volume.forRebuild = false;
            startable(volume).forEach(replica -> join(volume, replica));
            write();
        }
    }

    private void placeReplicas(Volume volume, Host local) {
        if (takesReplica(local)) {
            volume.replicas.put(local.name, new Replica(local));
        }
        for (int i = volume.replicas.size(); i < volume.wanted; i++) {
            target(volume).ifPresent(host -> volume.replicas.put(host.name, new Replica(host)));
        }
    }

    /** Stops the engine and the replicas of a volume. */
    public void detach(String volume) {
        volume(volume).engine = null;
    }

    /** Kills the process of a replica, if it runs. */
    public void kill(String name, String node) {
        @Nullable Replica replica = volume(name).replicas.get(node);
        if (replica != null && volume(name).isServed()) {
            fail(replica);
            write();
        }
    }

    /** For each attached volume, ends the rebuild that runs, or else begins the next one. */
    public void rebuild() {
        volumes.values().stream().filter(Volume::isServed).forEach(this::rebuild);
    }

    /** Ends the running rebuild of one attached volume, or else begins its next one. */
    public void rebuild(String name) {
        Optional.of(volume(name)).filter(Volume::isServed).ifPresent(this::rebuild);
    }

    private void rebuild(Volume volume) {
        List<Replica> filled = volume.replicas.values().stream().filter(Replica::isFilled).toList();
        List<Replica> staying =
                volume.replicas.values().stream()
                        .filter(replica ->
                                (replica.isHealthy() || filled.contains(replica))
                                        && !isEvicted(volume, replica))
                        .toList();
        boolean fromHollow =
                volume.replicas.values().stream()
                        .anyMatch(source -> source.isHealthy() && source.hollow);
        for (Replica replica : filled) {
            replica.hollow = fromHollow;
            join(volume, replica);
        }
        if (staying.size() >= volume.wanted) {
            volume.replicas.values().retainAll(staying);
            follow(volume);
        } else if (filled.isEmpty()) {
            target(volume)
                    .ifPresent(host -> {
                        // A failed replica on that disk is used again.
                        Replica replica =
                                Optional.ofNullable(volume.replicas.get(host.name))
                                        .filter(Replica::hasDisk)
                                        .orElseGet(() -> new Replica(host));
                        replica.healthyAt = "";
                        replica.failedAt = "";
                        volume.replicas.put(host.name, replica);
                    });
        }
    }

    /** Takes the next step by which a healthy volume's replica follows it to its node. */
    private void follow(Volume volume) {
        Host local = requireNonNull(volume.engine);
        if (volume.lacksLocalReplica()) {
            if (takesReplica(local)) {
                volume.replicas.put(local.name, new Replica(local));
            }
        } else if (volume.follows && volume.replicas.size() > volume.wanted) {
            volume.replicas.keySet().stream()
                    .filter(node -> !node.equals(local.name))
                    .findFirst()
                    .ifPresent(volume.replicas::remove);
        }
    }

    private static boolean takesReplica(Host host) {
        return host.runs()
                && host.diskWorks
                && host.knownFault().isEmpty()
                && !host.closed
                && !host.full
                && !host.cordoned
                && !host.evictionRequested;
    }

    private Optional<Host> target(Volume volume) {
        List<Host> taken =
                volume.replicas.values().stream()
                        .filter(replica -> replica.failedAt.isEmpty())
                        .map(replica -> replica.host)
                        .toList();
        return hosts.values().stream()
                .filter(host -> takesReplica(host) && !taken.contains(host))
                .min(
                        Comparator.comparing((Host host) -> !volume.replicas.containsKey(host.name))
                                .thenComparingLong(host ->
                                        taken.stream()
                                                .filter(other -> other.zone.equals(host.zone))
                                                .count())
                                .thenComparingLong(host ->
                                        volumes.values().stream()
                                                .filter(other ->
                                                        other.replicas.containsKey(host.name))
                                                .count()));
    }

    private void join(Volume volume, Replica replica) {
        replica.lastHealthyAt = now();
        replica.healthyAt = replica.healthyAt.isEmpty() ? replica.lastHealthyAt : replica.healthyAt;
        replica.write = volume.lastWrite;
    }

    private void fail(Replica replica) {
        if (replica.failedAt.isEmpty()) {
            replica.failedAt = now();
            replica.lastFailedAt = replica.failedAt;
        }
    }

    /**
     * Only an engine notices that a replica is gone. One that died with its node notices nothing.
     */
    private void write() {
        for (Volume volume : volumes.values()) {
            Collection<Replica> replicas = volume.replicas.values();
            if (volume.isServed()) {
                replicas.stream().filter(replica -> !replica.canRun()).forEach(this::fail);
            }
            if (replicas.stream().noneMatch(Replica::isHealthy)) {
                volume.engine = null;
                // Auto-salvage: the replicas that failed last count again once they can run.
                replicas.stream()
                        .filter(replica ->
                                replica.host.runs()
                                        && replica.hasDisk()
                                        && replica.write == volume.lastWrite)
                        .forEach(replica -> replica.failedAt = "");
            } else if (volume.isServed()) {
                volume.lastWrite++;
                replicas.stream()
                        .filter(Replica::isHealthy)
                        .forEach(replica -> replica.write = volume.lastWrite);
            } else if (volume.engine != null && volume.engine.up) {
                volume.engine = null;
            }
        }
    }

    // --- the truth

    /** The nodes whose disks have all writes, running or not; none before the first write. */
    public List<String> withLastWrite(String name) {
        return volume(name).lastWrite == 0
                ? List.of()
                : complete(volume(name)).map(replica -> replica.host.name).toList();
    }

    /** The nodes whose replicas can serve a volume now, with all its data. */
    public List<String> usable(String name) {
        return complete(volume(name))
                .filter(replica -> replica.canRun() && replica.failedAt.isEmpty())
                .map(replica -> replica.host.name)
                .toList();
    }

    /** Whether an attached volume reads from a replica that lacks old data. */
    public boolean servesEmptyReplica(String name) {
        return volume(name).isServed()
                && volume(name).replicas.values().stream()
                        .anyMatch(replica -> replica.isHealthy() && replica.hollow);
    }

    /** Whether a volume is attached and takes writes. */
    public boolean works(String volume) {
        return volume(volume).isServed();
    }

    private static Stream<Replica> complete(Volume volume) {
        return volume.replicas.values().stream()
                .filter(replica ->
                        replica.hasDisk() && !replica.hollow && replica.write == volume.lastWrite);
    }

    private static List<Replica> startable(Volume volume) {
        return volume.replicas.values().stream()
                .filter(replica ->
                        replica.canRun()
                                && replica.failedAt.isEmpty()
                                && replica.write == volume.lastWrite)
                .toList();
    }

    private String now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private Host host(String name) {
        return requireNonNull(hosts.get(name), name);
    }

    private Volume volume(String name) {
        return requireNonNull(volumes.get(name), name);
    }
}
