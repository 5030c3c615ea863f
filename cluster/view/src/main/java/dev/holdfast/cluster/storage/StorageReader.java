package dev.holdfast.cluster.storage;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.Quantity;
import dev.holdfast.cluster.object.CustomReader;
import dev.holdfast.cluster.object.ListedCopy;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.cluster.vendor.all.Vendors;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.view.Copy;
import dev.holdfast.view.CopyNeeds;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.StorageSystemState.Voter;
import dev.holdfast.view.storage.StorageHabit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Translates one object of a storage system, such as a Longhorn Replica, into {@link StorageFact}s,
 * which are the same for all systems. It knows no system itself: each {@link StorageProfile} says
 * which kinds to read and what their fields mean. {@link CopyIndex} later combines the facts about
 * one volume.
 */
public final class StorageReader implements CustomReader {
    private final List<StorageProfile> profiles;

    /** Creates a reader for the kinds that these profiles name. */
    public StorageReader(List<StorageProfile> profiles) {
        this.profiles = List.copyOf(profiles);
    }

    @Override
    public boolean reads(ObjectId id) {
        for (StorageProfile profile : profiles) {
            for (ApiResource resource : profile.sources()) {
                if (id.is(resource)) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public List<StorageFact> read(ObjectId id, Map<?, ?> object) {
        List<StorageFact> facts = new ArrayList<>();
        profiles.forEach(profile -> facts.addAll(read(profile, id, object, Links.NONE)));
        return facts;
    }

    /**
     * Returns the facts that one profile finds in an object. Each section of the profile names a
     * resource, and applies only to objects of that resource.
     */
    static List<StorageFact> read(
            StorageProfile profile, ObjectId id, Map<?, ?> object, Links links) {
        List<StorageFact> facts = new ArrayList<>();
        profile.copies()
                .filter(copies -> id.is(copies.resource()))
                .ifPresent(copies -> facts.addAll(copies(profile.name(), copies, object, links)));
        profile.volume()
                .filter(volume -> id.is(volume.resource()))
                .ifPresent(volume -> facts.add(volume(profile, volume, object)));
        profile.nodes()
                .filter(nodes -> id.is(nodes.resource()))
                .ifPresent(nodes -> {
                    facts.add(node(profile.name(), nodes, object));
                    vote(profile.name(), nodes, object).ifPresent(facts::add);
                    facts.addAll(disks(profile.name(), nodes, object));
                });
        profile.failover().filter(failover -> id.is(failover.resource())).stream()
                .flatMap(failover -> failover.deletes().stream())
                .filter(rule -> ProfileCondition.all(rule.when(), object))
                .forEach(rule ->
                        facts.add(new StorageFact.DeletesPodsOf(profile.name(), rule.owner())));
        profile.habits()
                .forEach((habit, setting) -> {
                    if (setting.isOnIn(id, object)) {
                        facts.add(new StorageFact.Does(profile.name(), habit));
                    }
                });
        Vendors.named(profile.name())
                .filter(_ -> profile.settings().stream().anyMatch(id::is))
                .flatMap(vendor -> vendor.placementFact(id.type(), Field.root(object)))
                .filter(ListedFact.OfVendor.class::isInstance)
                .ifPresent(setting ->
                        facts.add(
                                new StorageFact.PlacementSetting(
                                        profile.name(), (ListedFact.OfVendor) setting)));
        profile.leastFree()
                .filter(least -> least.setting().isOnIn(id, object))
                .map(least -> least.percent().text(object))
                .filter(text -> text.matches("[0-9]{1,3}"))
                .ifPresent(text ->
                        facts.add(
                                new StorageFact.LeastFree(profile.name(), Integer.parseInt(text))));
        return facts;
    }

    private static List<StorageFact> disks(String profile, NodeRules nodes, Map<?, ?> object) {
        String node = nodes.node().text(object);
        Optional<Map<String, Copy.State>> disks = nodes.disks().flatMap(rules -> rules.of(object));
        List<StorageFact> facts = new ArrayList<>();
        disks.ifPresent(states -> facts.add(new StorageFact.DisksOf(profile, node, states)));
        nodes.closed(profile, object).ifPresent(facts::add);
        nodes.changedDisks(profile, object).ifPresent(facts::add);
        Vendors.named(profile)
                .flatMap(vendor -> vendor.diskSpace(Field.root(object)))
                .map(space -> new StorageFact.RoomOf(profile, node, space))
                .or(() -> nodes.room(profile, object))
                .ifPresent(facts::add);
        return facts;
    }

    private static Optional<StorageFact> vote(String profile, NodeRules nodes, Map<?, ?> object) {
        return nodes.quorum()
                .filter(quorum -> !ProfileCondition.any(quorum.except(), object))
                .map(quorum ->
                        new StorageFact.VoteOf(
                                profile,
                                new Voter(
                                        NodeState.nameOfHost(nodes.node().text(object)),
                                        quorum.state(object)),
                                ProfileCondition.any(quorum.marked(), object)));
    }

    /** Finds the object of another REST answer that a copy is {@linkplain RestJoin joined} with. */
    interface Links {
        /** Finds nothing. It is for custom resources, which have no joins. */
        Links NONE = (_, _) -> null;

        /** The item of a request's answer with this id, null when there is none. */
        @Nullable Object item(String request, String id);
    }

    /**
     * Returns the copies in an object, with one fact for each volume. A volume gets a fact even if
     * no item counts as a copy, which tells it from a volume that no object names.
     */
    private static List<StorageFact> copies(
            String profile, CopyRules copies, Map<?, ?> object, Links links) {
        Map<String, List<ListedCopy>> found = new LinkedHashMap<>();
        List<?> items = items(copies, object, links);
        for (Object item : items) {

            List<ListedCopy> here =
                    found.computeIfAbsent(key(copies, object, item), _ -> new ArrayList<>());
            if (ProfileCondition.all(copies.only(), item)) {
                here.add(copies.read(item, items));
            }
        }
        if (found.isEmpty()) {
            found.put(copies.key().text(object), List.of());
        }
        return found.entrySet().stream()
                .filter(e -> !e.getKey().isEmpty())
                .<StorageFact>map(e -> new StorageFact.CopiesOf(profile, e.getKey(), e.getValue()))
                .toList();
    }

    private static String key(CopyRules copies, Map<?, ?> object, Object item) {
        if (copies.items().isEmpty()) {
            return copies.key().text(object);
        }
        Map<Object, Object> both = new ExtendedObject(object);
        both.put("@item", item);
        return copies.key().text(both);
    }

    /**
     * Returns the entries of an object that may each be a copy: the object itself, or its items. An
     * item gets the whole object as {@code @object}, and the objects that it is joined with.
     */
    private static List<?> items(CopyRules copies, Map<?, ?> object, Links links) {
        if (copies.items().isEmpty() && copies.sets().isEmpty()) {
            return List.of(object);
        }
        List<Map<Object, Object>> items =
                copies.sets().isPresent()
                        ? copies.sets().get().items(object)
                        : ExtendedObject.itemsOf(copies.items().orElseThrow().read(object));
        for (Map<Object, Object> item : items) {
            item.put("@object", object);
            for (RestJoin link : copies.links()) {
                @Nullable Object other = links.item(link.request(), link.by().text(item));
                if (other != null) {
                    item.put(link.as(), other);
                }
            }
        }
        return items;
    }

    private static StorageFact volume(
            StorageProfile profile, StorageProfile.Volume volume, Map<?, ?> object) {
        Map<StorageHabit, Boolean> habits = new EnumMap<>(StorageHabit.class);
        profile.habits()
                .forEach((habit, setting) ->
                        setting.ofVolume(object).ifPresent(on -> habits.put(habit, on)));
        boolean opaque = ProfileCondition.any(volume.opaque(), object);
        return new StorageFact.VolumeOf(
                profile.name(),
                volume.key().text(object),
                volume.aliasOf(object),
                wanted(volume, object),
                opaque,
                ProfileCondition.any(volume.elsewhere(), object),
                ProfileCondition.any(volume.pinned(), object),
                needs(profile.name(), volume, object),
                volume.unplaced().filter(rule -> rule.holdsFor(object)).isPresent(),
                ProfileCondition.any(volume.degraded(), object),
                ProfileCondition.any(volume.deleted(), object),
                volume.share().flatMap(share -> share.nodeOf(object)),
                volume.attachedTo().map(path -> path.text(object)).orElse(""),
                Map.copyOf(habits));
    }

    /** A vendor's code knows more than the size that a profile can name. */
    private static CopyNeeds needs(String profile, StorageProfile.Volume volume, Map<?, ?> object) {
        long following = volume.followsPod().map(rule -> rule.bytesOf(object)).orElse(0L);
        // The copy of a shared volume follows its file server.
        boolean follows =
                following > 0 && volume.share().flatMap(share -> share.nodeOf(object)).isEmpty();
        return Vendors.named(profile)
                .flatMap(vendor -> vendor.copyNeeds(Field.root(object), follows))
                .orElse(
                        follows
                                ? CopyNeeds.following(profile, Quantity.ofUnits(following))
                                : CopyNeeds.UNKNOWN);
    }

    private static OptionalInt wanted(StorageProfile.Volume volume, Map<?, ?> object) {
        @Nullable Object wanted = volume.wanted().map(path -> path.read(object)).orElse(null);
        return switch (wanted) {
            case Integer number when number > 0 -> OptionalInt.of(number);
            case Long number when number > 0 && number == number.intValue() ->
                    OptionalInt.of(number.intValue());
            // gRPC gateways write 64-bit numbers as texts.
            case String text when text.matches("[1-9][0-9]{0,5}") ->
                    OptionalInt.of(Integer.parseInt(text));
            case List<?> list when !list.isEmpty() -> OptionalInt.of(list.size());
            case null, default -> OptionalInt.empty();
        };
    }

    private static StorageFact node(String profile, NodeRules nodes, Map<?, ?> object) {
        boolean down = ProfileCondition.any(nodes.down(), object);
        Optional<StorageFact.Beat> beat =
                nodes.heartbeat().map(h -> new StorageFact.Beat(h.path().text(object), h.within()));
        boolean diskless =
                nodes.disks().flatMap(rules -> rules.of(object)).filter(Map::isEmpty).isPresent();
        return new StorageFact.NodeOf(
                profile,
                NodeState.nameOfHost(nodes.node().text(object)),
                down,
                ProfileCondition.any(nodes.isolated(), object),
                diskless,
                beat);
    }
}
