package dev.holdfast.cluster;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.cluster.object.StorageFact.DeletesPodsOf;
import dev.holdfast.cluster.object.StorageFact.VoteOf;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.cluster.vendor.StorageVendor;
import dev.holdfast.cluster.vendor.all.Vendors;
import dev.holdfast.reason.NodeClosure;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.StorageSystemState.Voter;
import dev.holdfast.view.storage.StorageHabit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A storage system such as Longhorn has a state of its own that matters when nodes go down: which
 * nodes vote in its quorum, whose pods it deletes in a failover, and which nodes take no new volume
 * copies. That state is spread over many objects. This class collects it into one {@link
 * StorageSystemState} for each {@link StorageProfile}, and passes that on as a change of the view,
 * the snapshot of the cluster.
 */
final class AssembledSystems {
    private final List<StorageProfile> profiles;
    private final Consumer<Change> changes;
    private final Map<ObjectId, List<StorageFact>> said = new HashMap<>();
    private final Map<ObjectId, List<StorageFact.RoomOf>> rooms = new HashMap<>();
    private final Set<String> published = new HashSet<>();

    AssembledSystems(List<StorageProfile> profiles, Consumer<Change> changes) {
        this.changes = changes;
        this.profiles =
                profiles.stream()
                        .filter(profile ->
                                profile.failover().isPresent()
                                        || profile.pods().isPresent()
                                        || profile.nodes()
                                                .filter(nodes ->
                                                        nodes.quorum().isPresent()
                                                                || !nodes.closed().isEmpty())
                                                .isPresent())
                        .toList();
    }

    /**
     * Adds a storage system to the view when one of its own pods is seen. No object is read of a
     * system without volumes, yet it keeps PodDisruptionBudgets for its pods.
     */
    void see(PodState pod) {
        for (StorageProfile profile : profiles) {
            if (profile.needs(pod) && published.add(profile.name())) {
                changes.accept(new Change.StorageSystemPut(state(profile)));
            }
        }
    }

    /**
     * Enters what objects of storage systems say now. A system is passed on with its first object,
     * and then only when a fact about the system itself changes, such as a vote or a setting.
     */
    void put(Map<ObjectId, List<StorageFact>> facts) {
        Set<String> touched = new HashSet<>();
        facts.forEach((id, all) -> {
            all.stream().map(StorageFact::profile).filter(published::add).forEach(touched::add);
            putRoom(id, all);
            List<StorageFact> now = all.stream().filter(AssembledSystems::isOfSystem).toList();
            List<StorageFact> before =
                    Objects.requireNonNullElse(
                            now.isEmpty() ? said.remove(id) : said.put(id, now), List.of());
            if (!now.equals(before)) {
                now.forEach(fact -> touched.add(fact.profile()));
                before.forEach(fact -> touched.add(fact.profile()));
            }
        });
        for (StorageProfile profile : profiles) {
            if (touched.remove(profile.name())) {
                changes.accept(new Change.StorageSystemPut(state(profile)));
            }
        }
    }

    /**
     * Room changes with each new copy, so it is passed on for one node, and not with the whole
     * system.
     */
    private void putRoom(ObjectId id, List<StorageFact> facts) {
        List<StorageFact.RoomOf> now =
                facts.stream()
                        .filter(StorageFact.RoomOf.class::isInstance)
                        .map(StorageFact.RoomOf.class::cast)
                        .toList();
        List<StorageFact.RoomOf> before =
                Objects.requireNonNullElse(
                        now.isEmpty() ? rooms.remove(id) : rooms.put(id, now), List.of());
        if (!now.equals(before)) {
            before.forEach(room ->
                    changes.accept(
                            new Change.DiskSpacePut(
                                    room.profile(), room.node(), Optional.empty())));
            now.forEach(room ->
                    changes.accept(
                            new Change.DiskSpacePut(
                                    room.profile(), room.node(), Optional.of(room.space()))));
        }
    }

    private StorageSystemState state(StorageProfile profile) {
        return new StorageSystemState(
                profile.name(),
                voters(facts(profile, VoteOf.class).toList()),
                facts(profile, DeletesPodsOf.class)
                        .map(DeletesPodsOf::owner)
                        .collect(Collectors.toSet()),
                profile.failover().map(StorageProfile.Failover::advice),
                budgets(profile),
                profile.pods().map(pods -> hosts(profile, pods)),
                profile.runsOutside(),
                facts(profile, StorageFact.Closed.class)
                        .map(StorageFact.Closed::node)
                        .collect(Collectors.toSet()),
                Vendors.named(profile.name()).flatMap(StorageVendor::affinityAdvice));
    }

    private static boolean isOfSystem(StorageFact fact) {
        return fact instanceof VoteOf
                || fact instanceof DeletesPodsOf
                || fact instanceof StorageFact.Does
                || fact instanceof StorageFact.LeastFree
                || fact instanceof StorageFact.ChangedDisks
                || fact instanceof StorageFact.Closed;
    }

    private <F extends StorageFact> Stream<F> facts(StorageProfile profile, Class<F> kind) {
        return said.values().stream()
                .flatMap(List::stream)
                .filter(fact -> kind.isInstance(fact) && fact.profile().equals(profile.name()))
                .map(kind::cast);
    }

    /**
     * Describes a system's storage nodes: which take no new copies and why, and how the system
     * rebuilds copies. A node whose disks are promised to other copies ({@code BOOKED}) counts as
     * full if its free space is at or below the system's minimum.
     */
    private StorageSystemState.Hosts hosts(StorageProfile profile, StorageProfile.Pods pods) {
        int leastFreePercent =
                facts(profile, StorageFact.LeastFree.class)
                        .map(StorageFact.LeastFree::percent)
                        .findFirst()
                        .or(() -> profile.leastFree().map(StorageProfile.LeastFree::otherwise))
                        .orElse(0);
        Map<String, NodeClosure> closed = new HashMap<>();
        facts(profile, StorageFact.Closed.class)
                .forEach(node ->
                        closed.put(
                                node.node(),
                                node.cause() == NodeClosure.BOOKED
                                                && node.freePercent() <= leastFreePercent
                                        ? NodeClosure.FULL
                                        : node.cause()));
        return new StorageSystemState.Hosts(
                pods.namespace(),
                pods.prefix(),
                closed,
                facts(profile, StorageFact.ChangedDisks.class)
                        .collect(
                                Collectors.toMap(
                                        StorageFact.ChangedDisks::node,
                                        StorageFact.ChangedDisks::disks,
                                        (first, _) -> first)),
                Vendors.named(profile.name()).flatMap(StorageVendor::commands),
                facts(profile, StorageFact.Does.class)
                        .map(StorageFact.Does::habit)
                        .collect(Collectors.toSet()),
                profile.settingNames(),
                profile.rebuilds().map(StorageProfile.Rebuilds::advice),
                profile.rebuilds().flatMap(StorageProfile.Rebuilds::delay));
    }

    /**
     * Returns the conditions on which a system removes the PodDisruptionBudget of its own pod on a
     * cordoned node; empty if it never does.
     */
    private Optional<StorageSystemState.Budgets> budgets(StorageProfile profile) {
        boolean always =
                facts(profile, StorageFact.Does.class)
                        .anyMatch(fact -> fact.habit() == StorageHabit.LIFTS_ALWAYS);
        return profile.pods()
                .flatMap(pods ->
                        pods.lifts()
                                .map(lifts ->
                                        new StorageSystemState.Budgets(
                                                pods.namespace() + "/" + pods.prefix(),
                                                always ? List.of() : lifts.needs())));
    }

    /**
     * Returns the members of the system's quorum. If some nodes are marked as voters, unmarked
     * nodes that are up do not vote. Otherwise all nodes vote.
     */
    private static List<Voter> voters(List<VoteOf> votes) {
        boolean marksTell = votes.stream().anyMatch(VoteOf::marked);
        List<Voter> voters = new ArrayList<>();
        for (VoteOf vote : votes) {
            if (vote.marked() || !marksTell) {
                voters.add(vote.voter());
            } else if (vote.voter().state() != Voter.State.Up) {
                // A node that does not run may not show its mark.
                voters.add(new Voter(vote.voter().node(), Voter.State.Unknown));
            }
        }
        voters.sort(Comparator.comparing(Voter::node).thenComparing(Voter::state));
        return voters;
    }
}
