package dev.holdfast.view;

import dev.holdfast.collection.Grouped;
import dev.holdfast.collection.PersistentMap;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.LabelSelector;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.view.storage.DiskSpace;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The objects and indexes of a {@link ClusterView}, and the code that updates them for one {@link
 * Change}.
 *
 * <p>To apply a change, the view copies this object, which copies only references to persistent
 * maps. It changes the copy, and wraps that in a new view. After that the copy is never changed
 * again.
 */
final class ViewParts {
    /**
     * For more policies than this in a namespace, building a {@link LabelSearch} is faster than
     * scanning the pods for each.
     */
    private static final int FEW_POLICIES = 16;

    NodeIndex nodes = NodeIndex.EMPTY;
    Grouped<PodState> pods = Grouped.empty();
    Grouped<ClaimState> claims = Grouped.empty();
    PersistentMap<String, VolumeState> volumes = PersistentMap.empty();
    PersistentMap<String, StorageClassState> storageClasses = PersistentMap.empty();
    PersistentMap<String, StorageSystemState> storageSystems = PersistentMap.empty();

    /** By storage system and node. */
    Grouped<DiskSpace> diskSpace = Grouped.empty();

    ArrivingCopies arriving = ArrivingCopies.NONE;

    /**
     * Whether a volume that follows its pod was ever seen. Until then, {@link #arriving} costs
     * nothing.
     */
    private boolean copiesFollow;

    Grouped<StatefulSetState> owners = Grouped.empty();
    Grouped<PolicyMembers> policies = Grouped.empty();
    Grouped<PendingPolicy> pending = Grouped.empty();

    /** Of {@link #policies} and {@link #overridden}. */
    private PolicyIndex policyIndex = PolicyIndex.EMPTY;

    /**
     * The generated policies whose pods a person's policy selects, too. They are not in force, and
     * not in {@link #policies}.
     */
    Grouped<DataPlacementPolicy> overridden = Grouped.empty();

    ReportIndex reports = ReportIndex.EMPTY;
    List<Unread> unread = List.of();
    PersistentMap<String, DatabaseFacts> facts = PersistentMap.empty();
    PersistentMap<String, Enforcement> protections = PersistentMap.empty();
    PersistentMap<String, Boolean> optedOutOfMoves = PersistentMap.empty();

    /** The set of namespaces whose first lists have not arrived. The empty name stands for all. */
    PersistentMap<String, String> halfRead = PersistentMap.empty();

    LongConsumer meter = _ -> {};

    /** Until somebody tells the time, every report is stale. */
    Instant time = Instant.MAX;

    /** For each claim that is mounted, the set of the names of its pods. */
    Grouped<PersistentMap<String, String>> mounts = Grouped.empty();

    /** The pods of StatefulSets that have ended, and are still to be deleted and recreated. */
    Grouped<PodState> ended = Grouped.empty();

    /** The pods that wait for a node. */
    Grouped<PodState> waiting = Grouped.empty();

    /** The claims that no pod mounts. */
    Grouped<ClaimState> idleClaims = Grouped.empty();

    PersistentMap<String, ClaimState> claimByVolume = PersistentMap.empty();

    BoundPods bound = BoundPods.NONE;
    LocalitySwitches locality = LocalitySwitches.NONE;
    PersistentMap<String, String> attachingDrivers = PersistentMap.empty();
    List<StorageManagers> managers = List.of();
    Set<String> aliases = Set.of();
    Schedulers.State schedulerState = Schedulers.State.UNWATCHED;
    ListedFacts listed = ListedFacts.NONE;

    /** The label indexes of the namespaces that {@link #search} was called for. */
    private PersistentMap<String, LabelSearch> searches = PersistentMap.empty();

    /** Creates the parts of an empty cluster. */
    ViewParts() {}

    ViewParts(ViewParts before) {
        nodes = before.nodes;
        pods = before.pods;
        claims = before.claims;
        volumes = before.volumes;
        storageClasses = before.storageClasses;
        storageSystems = before.storageSystems;
        managers = before.managers;
        diskSpace = before.diskSpace;
        arriving = before.arriving;
        copiesFollow = before.copiesFollow;
        owners = before.owners;
        policies = before.policies;
        policyIndex = before.policyIndex;
        pending = before.pending;
        overridden = before.overridden;
        reports = before.reports;
        facts = before.facts;
        protections = before.protections;
        optedOutOfMoves = before.optedOutOfMoves;
        halfRead = before.halfRead;
        time = before.time;
        meter = before.meter;
        unread = before.unread;
        mounts = before.mounts;
        ended = before.ended;
        waiting = before.waiting;
        bound = before.bound;
        locality = before.locality;
        attachingDrivers = before.attachingDrivers;
        aliases = before.aliases;
        schedulerState = before.schedulerState;
        listed = before.listed;
        idleClaims = before.idleClaims;
        claimByVolume = before.claimByVolume;
        searches = before.searches;
    }

    /** Drops the pods, claims, StatefulSets and policies of all other namespaces. */
    void keepOnly(String namespace) {
        pods = pods.only(namespace);
        ended = ended.only(namespace);
        waiting = waiting.only(namespace);
        claims = claims.only(namespace);
        idleClaims = idleClaims.only(namespace);
        owners = owners.only(namespace);
        policies = policies.only(namespace);
        overridden = overridden.only(namespace);
    }

    /** Indexes the labels of a namespace from now on. */
    void search(String namespace) {
        if (!searches.containsKey(namespace)) {
            searches =
                    searches.with(
                            namespace,
                            LabelSearch.of(pods.valuesOf(namespace), owners.valuesOf(namespace)));
        }
    }

    /** Adds policies of one namespace. For many policies it builds a temporary label index. */
    void putAll(String namespace, List<DataPlacementPolicy> all) {
        boolean kept = searches.containsKey(namespace);
        if (all.size() > FEW_POLICIES) {
            search(namespace);
        }
        all.forEach(this::put);
        if (!kept) {
            searches = searches.without(namespace);
        }
    }

    private void index(String namespace, UnaryOperator<LabelSearch> change) {
        @Nullable LabelSearch search = searches.get(namespace);
        if (search != null) {
            searches = searches.with(namespace, change.apply(search));
        }
    }

    List<PodState> pods(String namespace, LabelSelector selector) {
        List<PodState> found =
                candidates(pods, namespace, search -> search.pods().candidates(selector));
        found.removeIf(pod -> !selector.matches(pod.labels()));
        return found;
    }

    List<StatefulSetState> statefulSets(String namespace, LabelSelector selector) {
        List<StatefulSetState> found =
                candidates(owners, namespace, search -> search.statefulSets().candidates(selector));
        found.removeIf(owner -> !selector.matches(owner.templateLabels()));
        return found;
    }

    List<PolicyMembers> policiesOf(PodState pod) {
        List<PolicyMembers> found = candidatePolicies(pod);
        found.removeIf(members -> !members.selects(pod));
        return found;
    }

    List<PolicyMembers> candidatePolicies(PodState pod) {
        List<PolicyMembers> found = new ArrayList<>();
        if (policies.size(pod.namespace()) > 0) {
            for (String name : policyIndex.candidates(pod)) {
                Optional.ofNullable(policies.get(pod.namespace(), name)).ifPresent(found::add);
            }
        }
        return found;
    }

    private <V> List<V> candidates(
            Grouped<V> all, String namespace, Function<LabelSearch, @Nullable Set<String>> finder) {
        @Nullable LabelSearch search = searches.get(namespace);
        @Nullable Set<String> names = search == null ? null : finder.apply(search);
        if (names == null) {
            return all.valuesOf(namespace);
        }
        // In the order that they have without an index.
        PersistentMap<String, V> found = PersistentMap.empty();
        for (String name : names) {
            @Nullable V value = all.get(namespace, name);
            if (value != null) {
                found = found.with(name, value);
            }
        }
        return found.values();
    }

    void apply(Change change) {
        switch (change) {
            case Change.NodePut(NodeState node) -> nodes = nodes.with(node);
            case Change.NodeGone(String name) -> nodes = nodes.without(name);
            case Change.PodPut(PodState pod) -> put(pod);
            case Change.PodGone(String namespace, String name) -> removePod(namespace, name);
            case Change.ClaimPut(ClaimState claim) -> put(claim);
            case Change.ClaimGone(String namespace, String name) -> removeClaim(namespace, name);
            case Change.VolumePut(VolumeState volume) -> {
                volumes = volumes.with(volume.name(), volume);
                copiesFollow |= volume.needs().follows();
                updateArriving(volume.name());
            }
            case Change.VolumeGone(String name) -> {
                volumes = volumes.without(name);
                updateArriving(name);
            }
            case Change.StorageClassPut(StorageClassState it) ->
                    storageClasses = storageClasses.with(it.name(), it);
            case Change.ManagersPut(List<StorageManagers> all) -> managers = all;
            case Change.StorageSystemPut(StorageSystemState it) ->
                    storageSystems = storageSystems.with(it.name(), it);
            case Change.DiskSpacePut(String system, String node, var space) ->
                    diskSpace =
                            space.isPresent()
                                    ? diskSpace.with(system, node, space.get())
                                    : diskSpace.without(system, node);
            case Change.StorageClassGone(String name) ->
                    storageClasses = storageClasses.without(name);
            case Change.StatefulSetPut(StatefulSetState owner) -> {
                owners = owners.with(owner.namespace(), owner.name(), owner);
                index(owner.namespace(), search -> search.with(owner));
                updateOverrides(owner.pod(0));
            }
            case Change.StatefulSetGone(String namespace, String name) -> {
                owners = owners.without(namespace, name);
                restoreOverridden(namespace);
            }
            case Change.ReportPut(ReportState report) -> reports = reports.with(report);
            case Change.ReportGone(String namespace, String name) ->
                    reports = reports.without(namespace, name);
            case Change.FactsPut(String namespace, DatabaseFacts its) ->
                    facts =
                            its.equals(DatabaseFacts.NONE)
                                    ? facts.without(namespace)
                                    : facts.with(namespace, its);
            case Change.ProtectionPut(String namespace, var enforcement) ->
                    protections =
                            enforcement.isPresent()
                                    ? protections.with(namespace, enforcement.get())
                                    : protections.without(namespace);
            case Change.MovesOptOutPut(String namespace, boolean optsOut) ->
                    optedOutOfMoves =
                            optsOut
                                    ? optedOutOfMoves.with(namespace, true)
                                    : optedOutOfMoves.without(namespace);
            case Change.ListedPut(var more) -> listed = listed.plus(more);
            case Change.DriverPut(String name, boolean attachRequired) ->
                    attachingDrivers =
                            attachRequired
                                    ? attachingDrivers.with(name, name)
                                    : attachingDrivers.without(name);
            case Change.SchedulerPut(var state) -> schedulerState = state;
            case Change.AliasesPut(var names) -> aliases = Set.copyOf(names);
            case Change.LocalityPut put -> locality = locality.with(put, pods);
            case Change.HalfRead(String namespace, boolean half) ->
                    halfRead =
                            half
                                    ? halfRead.with(namespace, namespace)
                                    : halfRead.without(namespace);
            case Change.PolicyPut(DataPlacementPolicy policy) -> put(policy);
            case Change.PolicyPending(PendingPolicy policy) ->
                    pending = pending.with(policy.namespace(), policy.name(), policy);
            case Change.PolicyGone(String namespace, String name) -> {
                unindex(namespace, name);
                policies = policies.without(namespace, name);
                pending = pending.without(namespace, name);
                overridden = overridden.without(namespace, name);
                restoreOverridden(namespace);
            }
        }
    }

    private void put(PodState pod) {
        @Nullable PodState before = pods.get(pod.namespace(), pod.name());
        pods = pods.with(pod.namespace(), pod.name(), pod);
        bound = bound.after(before, pod);
        locality = locality.after(before, pod);
        waiting =
                pod.isPending()
                        ? waiting.with(pod.namespace(), pod.name(), pod)
                        : waiting.without(pod.namespace(), pod.name());
        ended =
                pod.finished() && pod.ordinal().isPresent()
                        ? ended.with(pod.namespace(), pod.name(), pod)
                        : ended.without(pod.namespace(), pod.name());
        if (before == null || !before.claims().equals(pod.claims())) {
            if (before != null) {
                mount(before, false);
            }
            mount(pod, true);
        }
        updateArriving(pod);
        List<PolicyMembers> concerned = policiesOf(pod);
        if (before == null
                || !before.labels().equals(pod.labels())
                || !before.owner().equals(pod.owner())
                || !before.claims().equals(pod.claims())) {
            index(pod.namespace(), search -> search.with(pod));
            if (before != null) {
                policiesOf(before).stream()
                        .filter(members -> !members.selects(pod))
                        .forEach(concerned::add);
            }
        }
        for (PolicyMembers members : concerned) {
            policies = policies.with(pod.namespace(), members.policy().name(), members.with(pod));
        }
        if (concerned.size() > 1 || overridden.size(pod.namespace()) > 0) {
            updateOverrides(pod);
        }
    }

    /**
     * Checks again which generated policies are overridden, after a pod or a StatefulSet has
     * changed.
     */
    private void updateOverrides(PodState pod) {
        restoreOverridden(pod.namespace());
        List<PolicyMembers> its = policiesOf(pod);
        if (its.size() > 1) {
            override(its);
        }
    }

    private void override(List<PolicyMembers> some) {
        for (PolicyMembers members : some) {
            DataPlacementPolicy policy = members.policy();
            if (PolicyPrecedence.isGenerated(members) && PolicyPrecedence.yields(this, policy)) {
                policies = policies.without(policy.namespace(), policy.name());
                overridden = overridden.with(policy.namespace(), policy.name(), policy);
            }
        }
    }

    /** Puts each generated policy back in force that no person's policy overrides any more. */
    private void restoreOverridden(String namespace) {
        for (DataPlacementPolicy policy : overridden.valuesOf(namespace)) {
            if (!PolicyPrecedence.yields(this, policy)) {
                enter(policy);
            }
        }
    }

    private void removePod(String namespace, String name) {
        @Nullable PodState before = pods.get(namespace, name);
        if (before == null) {
            return;
        }
        mount(before, false);
        pods = pods.without(namespace, name);
        updateArriving(before);
        bound = bound.after(before, null);
        locality = locality.after(before, null);
        ended = ended.without(namespace, name);
        waiting = waiting.without(namespace, name);
        for (PolicyMembers members : policiesOf(before)) {
            policies = policies.with(namespace, members.policy().name(), members.without(name));
        }
        restoreOverridden(namespace);
    }

    /** Notes that a pod mounts its claims, or does not any more. */
    private void mount(PodState pod, boolean mounted) {
        for (PodState.Mount mount : pod.claims()) {
            PersistentMap<String, String> before =
                    Objects.requireNonNullElse(
                            mounts.get(pod.namespace(), mount.claim()), PersistentMap.empty());
            var now = mounted ? before.with(pod.name(), pod.name()) : before.without(pod.name());
            mounts =
                    now.isEmpty()
                            ? mounts.without(pod.namespace(), mount.claim())
                            : mounts.with(pod.namespace(), mount.claim(), now);
            updateIdleClaim(pod.namespace(), mount.claim());
        }
    }

    private void updateArriving(PodState pod) {
        if (copiesFollow) {
            for (PodState.Mount mount : pod.claims()) {
                Optional.ofNullable(claims.get(pod.namespace(), mount.claim()))
                        .flatMap(ClaimState::volume)
                        .ifPresent(this::updateArriving);
            }
        }
    }

    private void updateArriving(String volumeName) {
        if (!copiesFollow) {
            return;
        }
        @Nullable VolumeState volume = volumes.get(volumeName);
        @Nullable ClaimState claim = claimByVolume.get(volumeName);
        if (volume == null || claim == null || !volume.needs().follows()) {
            arriving = arriving.without(volumeName);
            return;
        }
        List<PodState> users =
                Objects.requireNonNullElse(
                                mounts.get(claim.namespace(), claim.name()),
                                PersistentMap.<String, String>empty())
                        .values()
                        .stream()
                        .map(name -> pods.get(claim.namespace(), name))
                        .filter(Objects::nonNull)
                        .toList();
        arriving = arriving.with(volume, users);
    }

    /** Updates {@link #idleClaims} after a claim or its pods have changed. */
    private void updateIdleClaim(String namespace, String name) {
        @Nullable ClaimState claim = claims.get(namespace, name);
        idleClaims =
                claim == null || mounts.get(namespace, name) != null
                        ? idleClaims.without(namespace, name)
                        : idleClaims.with(namespace, name, claim);
    }

    private void put(ClaimState claim) {
        removeClaim(claim.namespace(), claim.name());
        claims = claims.with(claim.namespace(), claim.name(), claim);
        if (claim.volume().isPresent()) {
            claimByVolume = claimByVolume.with(claim.volume().get(), claim);
            updateArriving(claim.volume().get());
        }
        updateIdleClaim(claim.namespace(), claim.name());
    }

    private void removeClaim(String namespace, String name) {
        @Nullable ClaimState before = claims.get(namespace, name);
        if (before == null) {
            return;
        }
        claims = claims.without(namespace, name);
        updateIdleClaim(namespace, name);
        if (before.volume().isPresent()) {
            claimByVolume = claimByVolume.without(before.volume().get());
            updateArriving(before.volume().get());
        }
    }

    private void put(DataPlacementPolicy policy) {
        PolicyMembers members = enter(policy);
        pending = pending.without(policy.namespace(), policy.name());
        restoreOverridden(policy.namespace());
        override(policy.generated() ? List.of(members) : policies.valuesOf(policy.namespace()));
    }

    /** Puts a policy in force, with the pods that it selects. */
    private PolicyMembers enter(DataPlacementPolicy policy) {
        PolicyMembers members = PolicyMembers.of(policy);
        for (PodState pod : pods(policy.namespace(), policy.spec().selector())) {
            members = members.with(pod);
        }
        unindex(policy.namespace(), policy.name());
        policyIndex = policyIndex.with(policy);
        nodes = nodes.declaring(policy.spec().domains());
        policies = policies.with(policy.namespace(), policy.name(), members);
        overridden = overridden.without(policy.namespace(), policy.name());
        return members;
    }

    private void unindex(String namespace, String name) {
        Optional.ofNullable(policies.get(namespace, name))
                .map(PolicyMembers::policy)
                .or(() -> Optional.ofNullable(overridden.get(namespace, name)))
                .ifPresent(old -> policyIndex = policyIndex.without(old));
    }
}
