package dev.holdfast.cluster.storage;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.PersistentVolume;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.policy.Schema;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.view.PodState;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.database.BudgetCondition;
import dev.holdfast.view.storage.StorageHabit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Describes how one storage system tells where the copies (replicas) of a volume are. Kubernetes
 * does not know that, and each system publishes it in its own way, in custom resources or over
 * REST. A profile says which objects to read, and what their fields mean.
 *
 * <p>A profile is a YAML file, so an administrator can add a system without code ({@link
 * StorageProfiles}). The components of this record are the sections of that file.
 *
 * @param name the profile's unique name
 * @param drivers the CSI drivers or volume plug-ins whose PersistentVolumes it describes
 * @param join which value of a PersistentVolume the system's objects refer to
 * @param rest what is asked, when its objects come over REST and not as custom resources
 * @param copies the objects that list copies; without them the PersistentVolume's node affinity is
 *     used
 * @param volume the object that says how many copies there are to be
 * @param nodes the objects that say whether the storage serves on a node
 * @param pods the system's pods that serve the copies on their node, if a drain evicts them
 * @param rebuilds the settings that decide whether the system rebuilds a copy
 * @param failover how the system can delete the pods of a dead node, so that they start elsewhere
 * @param namespaces where the system is usually installed
 */
public record StorageProfile(
        String name,
        @Schema.Required List<String> drivers,
        @Schema.Required VolumeJoin join,
        Optional<RestRequests> rest,
        Optional<CopyRules> copies,
        Optional<Volume> volume,
        Optional<NodeRules> nodes,
        Optional<Pods> pods,
        Optional<Rebuilds> rebuilds,
        Optional<Failover> failover,
        List<String> namespaces) {
    public StorageProfile {
        drivers = List.copyOf(drivers);
        namespaces =
                Stream.concat(namespaces.stream(), pods.map(Pods::namespace).stream())
                        .distinct()
                        .toList();
        if (copies.isEmpty() && nodes.isEmpty()) {
            throw new IllegalArgumentException("a profile needs copies or nodes");
        }
        rest.flatMap(RestRequests::oneVolume).ifPresent(one -> checkAsked(rest, one.request()));
        UnaryOperator<ApiResource> own = own(name, rest);
        copies = copies.map(c -> c.from(own));
        copies.stream()
                .flatMap(c -> c.links().stream())
                .forEach(link -> checkAsked(rest, link.request()));
        volume =
                volume.map(v ->
                        new Volume(
                                own.apply(v.resource),
                                v.key,
                                v.wanted,
                                v.opaque,
                                v.elsewhere,
                                v.pinned,
                                v.followsPod,
                                v.share,
                                v.attachedTo,
                                v.alias,
                                v.unplaced,
                                v.degraded,
                                v.deleted));
        nodes = nodes.map(n -> n.from(own));
    }

    /**
     * Returns a function that checks the stand-in resource of a REST request, and adds the
     * profile's name to its group. Custom resources stay as they are.
     */
    private static UnaryOperator<ApiResource> own(String name, Optional<RestRequests> rest) {
        return resource -> {
            if (!RestResources.isOne(resource)) {
                return resource;
            }
            checkAsked(rest, resource.kind());
            return RestResources.of(name, resource.kind());
        };
    }

    private static void checkAsked(Optional<RestRequests> rest, String request) {
        if (rest.stream()
                .flatMap(r -> r.requests().stream())
                .noneMatch(r -> r.name().equals(request))) {
            throw new IllegalArgumentException("rest.requests has no request " + request);
        }
    }

    /**
     * Returns each custom resource that the profile needs, once; none if the system is read over
     * REST.
     */
    public List<ApiResource> resources() {
        return rest.isPresent() ? List.of() : needed();
    }

    /**
     * Returns all resources that the profile can read: the needed ones, and the optional settings.
     */
    List<ApiResource> sources() {
        return Stream.of(
                        needed().stream(),
                        failover.map(Failover::resource).stream(),
                        settings().stream())
                .flatMap(some -> some)
                .distinct()
                .toList();
    }

    /**
     * Returns for each optional behaviour of the storage system the setting that switches it on.
     */
    Map<StorageHabit, Setting> habits() {
        Map<StorageHabit, Setting> all = new EnumMap<>(StorageHabit.class);
        for (StorageHabit habit : StorageHabit.values()) {
            setting(habit).ifPresent(setting -> all.put(habit, setting));
        }
        return all;
    }

    /** Returns what messages call the settings of optional behaviours, where the profile says. */
    public Map<StorageHabit, String> settingNames() {
        Map<StorageHabit, String> names = new EnumMap<>(StorageHabit.class);
        habits().forEach((habit, setting) ->
                setting.called().ifPresent(name -> names.put(habit, name)));
        return names;
    }

    private Optional<Setting> setting(StorageHabit habit) {
        return switch (habit) {
            case LIFTS_ALWAYS -> pods.flatMap(Pods::lifts).flatMap(Lifts::always);
            case LIFTS_DETACHED -> pods.flatMap(Pods::lifts).flatMap(Lifts::detached);
            case LIFTS_PINNED -> pods.flatMap(Pods::lifts).flatMap(Lifts::pinned);
            case DETACHES_MANUAL -> pods.flatMap(Pods::lifts).flatMap(Lifts::manual);
            case MOVES_LAST -> pods.flatMap(Pods::moves);
            case MOVES_ALL -> pods.flatMap(Pods::movesAll);
            case REBUILDS_DETACHED -> rebuilds.map(Rebuilds::detached);
            case REBUILDS_NOTHING -> rebuilds.flatMap(Rebuilds::never);
            case SHARES_NODES -> rebuilds.flatMap(Rebuilds::sameNode);
        };
    }

    /** The setting that says when a disk is full. */
    public Optional<LeastFree> leastFree() {
        return rebuilds.flatMap(Rebuilds::leastFree);
    }

    /** The resources of its {@link Setting settings}, each once. */
    public List<ApiResource> settings() {
        return Stream.concat(
                        habits().values().stream(), leastFree().map(LeastFree::setting).stream())
                .map(Setting::resource)
                .distinct()
                .toList();
    }

    /** Whether the storage system may keep copies on hosts that are no nodes of the cluster. */
    public boolean runsOutside() {
        return copies.flatMap(CopyRules::outside).orElse(false);
    }

    private List<ApiResource> needed() {
        return Stream.of(
                        copies.map(CopyRules::resource),
                        volume.map(Volume::resource),
                        nodes.map(NodeRules::resource))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    /**
     * Whether the profile describes volumes that have several copies, or that attach away from
     * their copy.
     */
    public boolean replicates() {
        return copies.filter(rules ->
                        rules.items().isPresent()
                                // No label names the nodes with copies, so other nodes may attach.
                                || rules.affinity().equals(Optional.of("none"))
                                || volume.flatMap(Volume::wanted).isPresent())
                .isPresent();
    }

    /** Returns the {@linkplain VolumeState#unread stand-in} for its volumes. */
    public VolumeState unreadVolumes(String cause) {
        return VolumeState.unread(name, drivers.getFirst(), name + ": " + cause);
    }

    /** Whether the profile describes the driver of a volume. */
    public boolean speaksFor(PersistentVolume volume) {
        return drivers.contains(volume.driver());
    }

    /**
     * Whether a pod is one of the storage system's {@link Pods}, without which the copies on its
     * node are unavailable.
     */
    public boolean needs(PodState pod) {
        return pods.filter(own ->
                        own.namespace.equals(pod.namespace()) && pod.name().startsWith(own.prefix))
                .isPresent();
    }

    /**
     * The storage system's pods that serve copies. They are identified by namespace and name,
     * because the API server has nothing else to tell them apart by when one is evicted.
     *
     * @param namespace where they run
     * @param prefix how their names begin
     * @param lifts when the system lifts the PodDisruptionBudget of such a pod; absent: never
     * @param moves the setting with which the system moves the last copies from a cordoned node
     * @param movesAll the setting with which it moves all copies from a cordoned node
     */
    public record Pods(
            String namespace,
            String prefix,
            Optional<Lifts> lifts,
            Optional<Setting> moves,
            Optional<Setting> movesAll) {
        public Pods {
            if (!(namespace + prefix).matches("[-a-z0-9.]+")) {
                throw new IllegalArgumentException("pods has characters that no name has");
            }
        }
    }

    /**
     * When the storage system removes its pod's PodDisruptionBudget after the node was cordoned, so
     * that a drain can go on.
     *
     * @param always the setting with which it does so whatever {@code needs} says
     * @param detached the setting with which detached volumes do not count
     * @param pinned the setting with which detached volumes that are pinned do not count
     * @param manual the setting with which it detaches what a person has attached to a cordoned
     *     node
     */
    public record Lifts(
            List<BudgetCondition> needs,
            Optional<Setting> always,
            Optional<Setting> detached,
            Optional<Setting> pinned,
            Optional<Setting> manual) {
        public Lifts {
            needs = List.copyOf(needs);
        }
    }

    /**
     * When a lost copy is rebuilt.
     *
     * @param detached without this setting, only while the volume is attached
     * @param advice how to switch that on, as a clause
     * @param never with this setting, no copy is rebuilt or moved
     * @param sameNode without this setting, only on a node that has no other copy
     * @param delay how to shorten the wait for a failed copy to come back, as a clause
     */
    public record Rebuilds(
            @Schema.Required Setting detached,
            String advice,
            Optional<Setting> never,
            Optional<Setting> sameNode,
            Optional<LeastFree> leastFree,
            Optional<String> delay) {}

    /**
     * The setting with the percentage of free space at or below which the storage system counts a
     * disk as full.
     *
     * @param percent where the setting has its value
     * @param otherwise the default
     */
    public record LeastFree(@Schema.Required Setting setting, ValuePath percent, int otherwise) {}

    /**
     * A setting of the storage system. It is on if all conditions of {@code when} hold for one
     * object. Only commands ask the cluster for it.
     *
     * @param called what messages call the setting with that value
     * @param volumeOn when one of these holds for a {@link Volume}, the setting is on for that
     *     volume
     * @param volumeOff when one of these holds for a {@link Volume}, the setting is off for that
     *     volume
     */
    public record Setting(
            @Schema.Required ApiResource resource,
            @Schema.Required List<ProfileCondition> when,
            Optional<String> called,
            List<ProfileCondition> volumeOn,
            List<ProfileCondition> volumeOff) {
        public Setting {
            when = List.copyOf(when);
            volumeOn = List.copyOf(volumeOn);
            volumeOff = List.copyOf(volumeOff);
        }

        Optional<Boolean> ofVolume(Object volume) {
            boolean on = ProfileCondition.any(volumeOn, volume);
            return on || ProfileCondition.any(volumeOff, volume)
                    ? Optional.of(on)
                    : Optional.empty();
        }

        boolean isOnIn(ObjectId id, Object object) {
            return id.is(resource) && ProfileCondition.all(when, object);
        }
    }

    /**
     * How to read the storage system's object for a volume as a whole.
     *
     * @param wanted where it has the desired number of copies, or a list of them; without it, as
     *     many are wanted as are listed
     * @param opaque when one of these holds no node has a whole copy, so nothing is known of places
     * @param elsewhere when one of these holds, a volume without copies has its data outside the
     *     cluster
     * @param pinned when one of these holds it attaches only beside its copy, which cannot move
     * @param followsPod tells that it gets a copy on the node of its pod
     * @param attachedTo where it names the node that it is attached to
     * @param alias where it has a second key, by which a PersistentVolume may name it
     * @param unplaced tells that a volume without copies never had any
     * @param degraded when one of these holds, the storage system misses a copy of it
     * @param deleted when one of these holds, the storage system is deleting it
     */
    public record Volume(
            @Schema.Required ApiResource resource,
            ProfileTemplate key,
            Optional<ValuePath> wanted,
            List<ProfileCondition> opaque,
            List<ProfileCondition> elsewhere,
            List<ProfileCondition> pinned,
            Optional<FollowsPod> followsPod,
            Optional<Share> share,
            Optional<ValuePath> attachedTo,
            Optional<ValuePath> alias,
            Optional<Unplaced> unplaced,
            List<ProfileCondition> degraded,
            List<ProfileCondition> deleted) {
        public Volume {

            deleted = List.copyOf(deleted);
            degraded = List.copyOf(degraded);
            opaque = List.copyOf(opaque);
            elsewhere = List.copyOf(elsewhere);
            pinned = List.copyOf(pinned);
        }

        /** Returns the second key of a volume's object, or an empty text. */
        public String aliasOf(Map<?, ?> object) {
            return alias.map(path -> path.text(object)).orElse("");
        }
    }

    /** No disk has ever taken a copy if all of {@code when} hold, and none of {@code except}. */
    public record Unplaced(
            @Schema.Required List<ProfileCondition> when, List<ProfileCondition> except) {
        public Unplaced {
            when = List.copyOf(when);
            except = List.copyOf(except);
        }

        boolean holdsFor(Object volume) {
            return ProfileCondition.all(when, volume) && !ProfileCondition.any(except, volume);
        }
    }

    /**
     * Pods reach a volume through a file server if all of {@code when} hold, and none of {@code
     * except}.
     *
     * @param node where the volume names the node of that server
     */
    public record Share(
            @Schema.Required List<ProfileCondition> when,
            List<ProfileCondition> except,
            ValuePath node) {
        public Share {
            when = List.copyOf(when);
            except = List.copyOf(except);
        }

        Optional<String> nodeOf(Object volume) {
            return ProfileCondition.all(when, volume) && !ProfileCondition.any(except, volume)
                    ? Optional.of(node.text(volume))
                    : Optional.empty();
        }
    }

    /**
     * The setting by which the system deletes pods from a dead node. It changes no verdict, so
     * nobody asks the cluster for it: it is read where a dump has it.
     *
     * @param advice how to switch it on, as sentences
     */
    public record Failover(
            String advice,
            @Schema.Required ApiResource resource,
            @Schema.Required List<Deletes> deletes) {
        public Failover {
            deletes = List.copyOf(deletes);
        }
    }

    /** The pods of this kind of owner are deleted if all conditions hold for one object. */
    public record Deletes(String owner, @Schema.Required List<ProfileCondition> when) {
        public Deletes {
            when = List.copyOf(when);
        }
    }

    /**
     * Which volumes the storage system copies to the node of their pod.
     *
     * @param when one of these is enough
     * @param size where such a volume has its size in bytes
     */
    public record FollowsPod(@Schema.Required List<ProfileCondition> when, ValuePath size) {
        public FollowsPod {
            when = List.copyOf(when);
        }

        /** Returns the bytes of the copy that follows the pod of a volume; 0 if none does. */
        long bytesOf(Object volume) {
            return ProfileCondition.any(when, volume) ? size.bytes(volume) : 0;
        }
    }
}
