package dev.holdfast.replica;

import dev.holdfast.policy.Role;
import dev.holdfast.policy.Volume;
import dev.holdfast.quorum.Assume;
import dev.holdfast.quorum.SiteNeed;
import dev.holdfast.view.Copies;
import dev.holdfast.view.Copy;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StorageSystemState;
import dev.holdfast.view.Topology;
import dev.holdfast.view.VolumeState;
import dev.holdfast.view.rules.NamedPlaces;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Works out which nodes must survive for a member's volumes to be usable. A pod on a local disk
 * needs its own node. A pod on Longhorn needs one of the nodes with a copy, and a pod on Portworx
 * also needs the majority of Portworx's own quorum.
 *
 * <p>A result is a {@link SiteNeed}: at least {@code count} of some sites must survive. A site is a
 * number from {@link GroupSites}. It stands for a node, or for a place that fails only with a zone,
 * such as a cloud disk. One instance serves the members of one replica group, and assumes either
 * the worst or the best about each unknown fact.
 */
final class MemberVolumes {
    private final RoleContext context;
    private final Topology topology;
    private final Assume assume;
    private final GroupSites sites;
    private final Set<String> unknown;
    private final Set<String> storageLost = new HashSet<>();
    private final CopySites copies;

    /** By storage system, what its own quorum needs. */
    private final Map<String, SiteNeed> quorums = new HashMap<>();

    /** The results by pod name. Null until {@link #remember} is called. */
    private @Nullable Map<String, Cached> cached;

    /** Whether a {@link FollowingCopy} counts as made. */
    private boolean copiesFollow;

    /** A result, and the only site of the pod for which it holds; empty for any. */
    private record Cached(Volumes volumes, OptionalInt site) {}

    /**
     * @param unknown collects a clause for each fact that had to be assumed
     */
    MemberVolumes(RoleContext context, Assume assume, GroupSites sites, Set<String> unknown) {
        this.context = context;
        this.topology = context.topology();
        this.assume = assume;
        this.sites = sites;
        this.unknown = unknown;
        this.copies = new CopySites(context, assume, sites, unknown, storageLost);
        this.copiesFollow = context.placing();
    }

    void supposeFollowingCopies() {
        copiesFollow = true;
    }

    /**
     * Treats the volume copies on a node as lost, as when a drain stops the storage system there.
     */
    void loseStorageOn(String node) {
        storageLost.add(node);
        quorums.clear();
    }

    /** Switches the cache on, because the caller will ask about the same members at other sites. */
    void remember() {
        cached = cached == null ? new HashMap<>() : cached;
    }

    /** Returns what a member's volumes need while its pod is at a site, or nowhere (-1). */
    Volumes of(PodState pod, int site) {
        @Nullable Cached hit = cached == null ? null : cached.get(pod.name());
        return hit != null && hit.site.orElse(site) == site ? hit.volumes : read(pod, site);
    }

    /**
     * Returns whether a member loses its volumes because the storage system stops on the member's
     * own node.
     */
    boolean isDetached(PodState pod, int site) {
        return lostStorage(site) && isOnStorage(pod);
    }

    private boolean lostStorage(int site) {
        return site >= 0 && storageLost.contains(sites.node(site));
    }

    private boolean isOnStorage(PodState pod) {
        Role first = context.firstRole(pod);
        return !first.volume().isAlwaysAvailable()
                && DataVolume.of(context.view(), first, pod).stream()
                        .anyMatch(DataVolume::keptByStorage);
    }

    /**
     * The sites that a member's volumes need.
     *
     * @param serving for all volumes to be attached
     * @param living for their data to survive
     */
    record Volumes(SiteNeed[] serving, SiteNeed[] living) {
        static Volumes all(SiteNeed need) {
            SiteNeed[] needs = {need};
            return new Volumes(needs, needs);
        }

        Volumes alsoServing(SiteNeed need) {
            if (need.count() == 0) {
                return this;
            }
            SiteNeed[] more = Arrays.copyOf(serving, serving.length + 1);
            more[serving.length] = need;
            return new Volumes(more, living);
        }
    }

    /**
     * Computes what all data volumes of a member need, including the quorums of their storage
     * systems.
     *
     * @param home the member's own site
     */
    private Volumes read(PodState pod, int home) {
        Role first = context.firstRole(pod);
        if (first.volume().isAlwaysAvailable()) {
            return Volumes.all(SiteNeed.NOTHING);
        }
        List<DataVolume> data = DataVolume.of(context.view(), first, pod);
        if (data.isEmpty()) {
            if (!first.volume().claims().isEmpty()) {
                List<String> names = pod.claims().stream().map(PodState.Mount::volume).toList();
                String cause = "volume.claims names no volume of pod " + pod.name();
                return Volumes.all(unknownPlace(cause + "; its volumes are " + names));
            }
            return Volumes.all(
                    HostData.isStoredOutside(context.view(), pod) ? SiteNeed.NOTHING : home(home));
        }
        Volumes volumes = new Volumes(new SiteNeed[data.size()], new SiteNeed[data.size()]);
        boolean dependsOnHome = false;
        for (int i = 0; i < data.size(); i++) {
            SiteNeed serving = volume(pod, first.volume(), data.get(i), home, true);
            volumes.serving[i] = serving;
            volumes.living[i] =
                    serving.count() > 1
                            ? volume(pod, first.volume(), data.get(i), home, false)
                            : serving;
            dependsOnHome |= data.get(i).goesWhereItsPodRuns();
            if (isDoubtful(serving, pod)
                    && Contradiction.inVolume(context.view(), first.volume(), data.get(i))) {
                unknown.add(Contradiction.cause(pod, data.get(i)));
                if (assume == Assume.BEST) {
                    SiteNeed best = contradicted(first.volume(), data.get(i), home);
                    volumes.serving[i] = best;
                    volumes.living[i] = new SiteNeed(best.sites(), Math.min(1, best.count()));
                }
            }
        }
        for (int i = 0; i < data.size(); i++) {
            DataVolume each = data.get(i);
            // A copy that is being filled votes, but has no data. So a majority is not enough: a
            // copy with data must be left, too.
            if (each.copies() instanceof Copies.Listed listed
                    && listed.copies().stream()
                            .anyMatch(copy -> copy.standing() == Copy.Standing.VOTES)) {
                volumes = volumes.alsoServing(volumes.living[i]);
            }
            SiteNeed quorum = quorum(each);
            if (isDoubtful(quorum, pod) && Contradiction.inQuorum(context.view(), each)) {
                unknown.add(Contradiction.cause(pod, each));
                quorum = assume == Assume.BEST ? SiteNeed.NOTHING : quorum;
            }
            volumes = volumes.alsoServing(quorum);
        }
        if (cached != null) {
            cached.put(
                    pod.name(),
                    new Cached(
                            volumes, dependsOnHome ? OptionalInt.of(home) : OptionalInt.empty()));
        }
        return volumes;
    }

    private boolean isDoubtful(SiteNeed need, PodState pod) {
        return need.isImpossible()
                && !context.placing()
                && Contradiction.isSeenReady(context.view(), pod);
    }

    /**
     * Returns what a volume needs in the best case, if its pod is Ready although it seems unusable.
     * See {@link Contradiction}.
     */
    private SiteNeed contradicted(Volume declared, DataVolume data, int home) {
        if (data.copies() instanceof Copies.Listed listed) {
            return copies.contradicted(declared, listed);
        }
        return data.isOnOneNode() ? home(home) : SiteNeed.NOTHING;
    }

    /**
     * Returns the sites that one volume needs.
     *
     * @param toAttach true for what it needs to be attached; false for what it needs to keep its
     *     data
     */
    private SiteNeed volume(
            PodState pod, Volume declared, DataVolume data, int home, boolean toAttach) {
        @Nullable SiteNeed supposed =
                copiesFollow ? ofFollowingCopy(pod, declared, data, home, toAttach) : null;
        if (supposed != null) {
            return supposed;
        }
        // While a node is being chosen for a pod, its new volume is expected to appear there.
        if (context.placing() && data.awaitsCopies()) {
            return home(home);
        }
        @Nullable String cause = data.unknownCause();
        // A cloud disk in an unknown zone fails with no node, but at worst with any zone. If a zone
        // is down, it may be lost already.
        if (cause != null && data.isInUnknownZone() && !UsableNodes.isAZoneDown(context.view())) {
            unknown.add(cause);
            return assume == Assume.BEST ? SiteNeed.NOTHING : SiteNeed.of(sites.onNoNode());
        }
        if (cause != null) {
            return unknownPlace(cause);
        }
        if (data.isElsewhere()) {
            return SiteNeed.NOTHING;
        }
        @Nullable VolumeState volume = data.volume();
        if (!(data.copies() instanceof Copies.Listed listed)) {
            return volume == null ? home(home) : byAffinity(volume);
        }
        String name = volume == null ? data.mount().claim() : volume.name();
        return copies.of(name, declared, listed, toAttach);
    }

    /**
     * Returns what a volume needs once its copy has followed its pod; null if that changes nothing.
     */
    private @Nullable SiteNeed ofFollowingCopy(
            PodState pod, Volume declared, DataVolume data, int home, boolean toAttach) {
        @Nullable FollowingCopy copy = FollowingCopy.of(context.view(), pod, data).orElse(null);
        @Nullable NodeState node =
                copy == null
                        ? null
                        : Optional.ofNullable(sites.node(home))
                                .map(context.view()::node)
                                .orElse(null);
        if (copy == null || node == null) {
            return null;
        }
        if (!data.isListed()) {
            return copy.places().on(node).isNo()
                    ? unknownPlace(
                            "%s takes no copy of PVC %s".formatted(node.name(), copy.claim()))
                    : null;
        }
        return copy.after(node)
                .map(moved ->
                        copies.of(moved.name(), declared, (Copies.Listed) moved.copies(), toAttach))
                .orElse(null);
    }

    /** Returns the sites that the volume's storage system needs for its own quorum. */
    private SiteNeed quorum(DataVolume data) {
        @Nullable StorageSystemState system = context.view().storageSystemOf(data.volume());
        if (system == null || system.voters().isEmpty()) {
            return SiteNeed.NOTHING;
        }
        return quorums.computeIfAbsent(
                system.name(),
                name -> {
                    StorageQuorum quorum = context.quorum(system, storageLost);
                    quorum.unknown()
                            .forEach(node ->
                                    unknown.add(
                                            "the vote of node "
                                                    + node
                                                    + " in the quorum of "
                                                    + name));
                    return quorum.need(sites, assume);
                });
    }

    private SiteNeed byAffinity(VolumeState volume) {
        int[] attachable = attachable(volume);
        // The driver's one zone may cover several of the cluster: Azure's disks without a zone.
        if (sites.spanZones(attachable)
                && NamedPlaces.of(volume.affinity()).isOne(NamedPlaces.Kind.Zones)) {
            unknown.add("volume " + volume.name() + " is in one zone, and nothing says in which");
            return SiteNeed.of(sites.inSomeZone(volume.name()));
        }
        return new SiteNeed(attachable, 1);
    }

    /** Returns the need of data that is stored where the member runs. */
    private SiteNeed home(int site) {
        @Nullable String node = sites.node(site);
        boolean alive = site >= 0 && (node == null || context.isAlive(context.view().nodeId(node)));
        return alive ? SiteNeed.of(site) : SiteNeed.IMPOSSIBLE;
    }

    /**
     * Returns the need of a volume whose place is unknown. In the worst case any failure takes it,
     * and in the best case none does.
     */
    private SiteNeed unknownPlace(String cause) {
        unknown.add(cause);
        if (assume == Assume.BEST) {
            return SiteNeed.NOTHING;
        }
        boolean mayBeLost = !context.view().allReady() || !storageLost.isEmpty();
        return mayBeLost ? SiteNeed.IMPOSSIBLE : SiteNeed.of(sites.anywhere());
    }

    /** Returns the sites of the live nodes that match a volume's node affinity. */
    private int[] attachable(VolumeState volume) {
        int[] matched = context.view().matching(volume.affinity());
        if (matched.length == 1) {
            return context.isAlive(matched[0]) ? new int[] {sites.of(matched[0])} : new int[0];
        }
        List<NodeAffinity> only = List.of(volume.affinity());
        Optional<String> emptyZone =
                context.placing() ? UsableNodes.emptyZone(topology, only) : Optional.empty();
        if (emptyZone.isPresent()) {
            return new int[] {sites.inEmptyZone(emptyZone.get())};
        }
        return sitesOf(
                context.sharedReach(
                        only, () -> UsableNodes.matching(context, only, context::isAlive)));
    }

    private int[] sitesOf(NodeAlternatives reach) {
        int[] found = new int[reach.nodes().length + reach.cells().length];
        int count = 0;
        for (int node : reach.nodes()) {
            found[count++] = sites.of(node);
        }
        for (int node : reach.cells()) {
            found[count++] = sites.wholeCell(node);
        }
        return found;
    }

    /**
     * Returns the sites where a member could restart after a failure. Assumes that there is room,
     * and that the failed node is fenced.
     */
    int[] mayRunAt(PodState pod) {
        if (UsableNodes.keepsDataAtHome(context, pod)) {
            return new int[0];
        }
        Object key = UsableNodes.key(context, pod, assume);
        Supplier<int[]> nodes = () -> UsableNodes.forRestart(context, pod, assume);
        return sitesOf(
                UsableNodes.needsLocalCopy(context, pod)
                        ? context.reach(key, nodes)
                        : context.sharedReach(key, nodes));
    }
}
