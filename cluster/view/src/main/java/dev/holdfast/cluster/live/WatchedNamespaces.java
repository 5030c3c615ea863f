package dev.holdfast.cluster.live;

import dev.holdfast.cluster.ViewAssembly;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.policy.DataLocality;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PendingPolicy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Watching all pods of a large cluster is costly, and most namespaces have no database. This class
 * watches the pods, claims and StatefulSets of a namespace only while there is a reason: it has a
 * policy, is protected (gets generated policies), has locality (its pods are placed beside their
 * volumes), or has a database that others need.
 *
 * <p>A policy stays pending until those objects are listed, because it would otherwise take its
 * database's pods for absent. For one thread.
 */
final class WatchedNamespaces {
    private final LiveOptions options;
    private final ViewAssembly assembly;
    private final WorkloadWatches.Opener opener;
    private final FirstLists lists;
    private final Predicate<ObjectId> refused;
    private final Map<String, Watched> namespaces = new TreeMap<>();

    /** The values of the label for locality, by namespace. */
    private final Map<String, String> labels = new HashMap<>();

    private final Set<String> withRequiredPods = new HashSet<>();

    /** Three watches that serve all namespaces, if every pod is watched; otherwise null. */
    private final @Nullable WorkloadWatches everywhere;

    /** One namespace, with its watches and the reasons for them. */
    private final class Watched {
        final String name;
        final WorkloadWatches watches;
        final Map<ObjectId, DataPlacementPolicy> policies = new TreeMap<>();
        final Set<ObjectId> generated = new HashSet<>();

        /** Whether its policies are in the view, so that answers rely on its watches. */
        boolean policiesInView;

        /** Whether a database of another namespace may need one here. */
        boolean needed;

        /** Whether locality is on here. */
        boolean local;

        Watched(String name, boolean everyPod) {
            this.name = name;
            this.watches =
                    everywhere == null
                            ? new WorkloadWatches(
                                    name,
                                    everyPod || options.podSelector().isEmpty(),
                                    opener,
                                    lists)
                            : everywhere;
        }

        boolean isProtected() {
            return assembly.view().protection(name).isPresent();
        }
    }

    /**
     * @param refused whether the newest version of an object cannot be read
     */
    WatchedNamespaces(
            LiveOptions options,
            ViewAssembly assembly,
            WorkloadWatches.Opener opener,
            FirstLists lists,
            Predicate<ObjectId> refused) {
        this.options = options;
        this.assembly = assembly;
        this.opener = opener;
        this.lists = lists;
        this.refused = refused;
        this.everywhere =
                options.watchesEveryPod()
                        ? new WorkloadWatches("", /* everyPod= */ true, opener, lists)
                        : null;
    }

    /** Whether the events of a watch still count. The watch of a namespace may have been ended. */
    boolean reads(ResourceWatch source) {
        if (source.namespace().isEmpty()) {
            return true;
        }
        @Nullable Watched watched = namespaces.get(source.namespace());
        return watched != null && watched.watches.reads(source);
    }

    void protect(String namespace, Optional<Enforcement> enforcement) {
        if (!enforcement.equals(assembly.view().protection(namespace))) {
            assembly.protect(namespace, enforcement);
            settle(
                    namespaces.computeIfAbsent(
                            namespace, name -> new Watched(name, /* everyPod= */ true)));
        }
    }

    /** Sets the value of a namespace's locality label, and starts or ends its watches to match. */
    void locality(String namespace, Optional<String> label) {
        labels.compute(namespace, (_, _) -> label.orElse(null));
        followLocality(namespace);
    }

    /**
     * Watches a namespace from now on, because a pod there has the locality label {@code Required}.
     * That label works without one on the namespace.
     */
    void sawRequiredPod(String namespace) {
        if (withRequiredPods.add(namespace)) {
            followLocality(namespace);
        }
    }

    /** Forgets the locality of a deleted namespace. */
    void forgetLocality(String namespace) {
        withRequiredPods.remove(namespace);
        locality(namespace, Optional.empty());
    }

    private Optional<DataLocality.Mode> modeOf(String namespace) {
        return options.locality().modeOf(namespace, Optional.ofNullable(labels.get(namespace)));
    }

    private void followLocality(String namespace) {
        boolean on =
                modeOf(namespace)
                        .map(mode -> mode != DataLocality.Mode.Off)
                        .orElse(withRequiredPods.contains(namespace));
        if (everywhere == null && (on || namespaces.containsKey(namespace))) {
            Watched watched =
                    namespaces.computeIfAbsent(
                            namespace, name -> new Watched(name, /* everyPod= */ true));
            watched.local = on;
            settle(watched);
        } else {
            assembly.put(new Change.LocalityPut(namespace, modeOf(namespace)));
        }
    }

    /** Enters a policy. It is pending until the workloads of its namespace are listed. */
    void put(ObjectId id, DataPlacementPolicy policy) {
        Watched watched =
                namespaces.computeIfAbsent(
                        id.namespace(), name -> new Watched(name, policy.generated()));
        watched.policies.put(id, policy);
        if (policy.generated()) {
            watched.generated.add(id);
        } else {
            watched.generated.remove(id);
        }
        settle(watched);
        if (watched.watches.isListed()) {
            watched.policiesInView = true;
            assembly.put(id, new ObservedObject.OfPolicy(policy));
        } else {
            assembly.put(new PendingPolicy(id.namespace(), id.name(), Optional.of(policy)));
        }
    }

    /** Sets whether databases of other namespaces may need one in this namespace. */
    void need(String namespace, boolean needed) {
        Watched watched =
                namespaces.computeIfAbsent(
                        namespace, name -> new Watched(name, /* everyPod= */ true));
        watched.needed = needed;
        settle(watched);
    }

    /** Whether a first list of a namespace is worth waiting for. */
    boolean isListing(String namespace) {
        @Nullable Watched watched = namespaces.get(namespace);
        return watched != null && watched.watches.isListing();
    }

    /** Whether a first list of a namespace has failed, and is worth waiting for. */
    boolean isRetrying(String namespace) {
        @Nullable Watched watched = namespaces.get(namespace);
        return watched != null
                && watched.watches.sources().stream()
                        .anyMatch(source -> source.isRetrying(options.staleAfter()));
    }

    /** Why a watched namespace could not be listed or followed, as a sentence without its end. */
    Optional<String> whyUnlisted(String namespace) {
        return Optional.ofNullable(namespaces.get(namespace)).stream()
                .flatMap(watched -> watched.watches.sources().stream())
                .filter(source ->
                        !source.isUpToDate(options.lostAfter())
                                && !source.isListing()
                                && !source.isRetrying(options.staleAfter()))
                .findFirst()
                .map(source ->
                        (source.isForbidden()
                                        ? "Holdfast needs the permission to list and watch "
                                        : "Holdfast could not list and watch ")
                                + source.place());
    }

    /**
     * Whether a watch serves only locality or the databases of other namespaces, which can do
     * without it.
     */
    boolean isOnlyNeeded(ResourceWatch source) {
        @Nullable Watched watched = namespaces.get(source.namespace());
        return watched != null && !watched.isProtected() && watched.policies.isEmpty();
    }

    /** Forgets a deleted policy, and ends its namespace's watches if nothing else needs them. */
    void remove(ObjectId id) {
        @Nullable Watched watched = namespaces.get(id.namespace());
        if (watched != null) {
            watched.policies.remove(id);
            watched.generated.remove(id);
            watched.policiesInView &= !watched.policies.isEmpty();
            settle(watched);
        }
    }

    /**
     * Adapts a namespace's watches to the present reasons for them, or ends them if there is none.
     */
    private void settle(Watched watched) {
        boolean wanted =
                watched.isProtected()
                        || watched.needed
                        || watched.local
                        || !watched.policies.isEmpty();
        if (!wanted) {
            namespaces.remove(watched.name);
        }
        if (everywhere != null) {
            return;
        }
        if (wanted) {
            // A generated policy outlives the label for a moment, and podSelector may hide its
            // members.
            watched.watches.readEveryPod(
                    options.podSelector().isEmpty()
                            || watched.needed
                            || watched.local
                            || watched.isProtected()
                            || !watched.generated.isEmpty());
        } else {
            watched.watches.stop();
            assembly.forget(watched.name);
        }
        markHalfRead(watched);
    }

    /**
     * Is told that a watch's first list is complete. With a namespace's last one, its policies
     * enter the view.
     */
    void listedFirst(ResourceWatch source) {
        if (everywhere != null) {
            if (everywhere.reads(source) && everywhere.isListed()) {
                namespaces.values().forEach(this::publishPolicies);
            }
            return;
        }
        @Nullable Watched watched = namespaces.get(source.namespace());
        if (watched != null) {
            dropUnlisted(source);
            if (watched.watches.isListed()) {
                publishPolicies(watched);
                markHalfRead(watched);
            }
        }
    }

    /**
     * Removes the pods or StatefulSets that a replaced watch delivered and that the new one lacks.
     */
    private void dropUnlisted(ResourceWatch source) {
        ClusterView view = assembly.view();
        String namespace = source.namespace();
        Stream<String> names = Stream.empty();
        if (source.resource().equals(Kinds.POD)) {
            names = view.pods(namespace).stream().map(pod -> pod.name());
        } else if (source.resource().equals(Kinds.STATEFUL_SET)) {
            names = view.statefulSets(namespace).stream().map(set -> set.name());
        }
        var kind = source.resource();
        names.map(name -> new ObjectId(kind.group(), kind.kind(), namespace, name))
                .filter(id -> !source.has(id))
                .forEach(assembly::remove);
    }

    /**
     * Puts a namespace's policies into the view. The last readable version of a policy applies,
     * also while a newer one cannot be read.
     */
    private void publishPolicies(Watched watched) {
        watched.policiesInView = !watched.policies.isEmpty();
        watched.policies.forEach((id, policy) -> {
            assembly.put(id, new ObservedObject.OfPolicy(policy));
            if (refused.test(id)) {
                assembly.put(new PendingPolicy(id.namespace(), id.name(), Optional.empty()));
            }
        });
    }

    /** Marks the protected namespaces whose watches have fallen behind, or have caught up. */
    void look() {
        if (everywhere == null) {
            namespaces.values().forEach(this::markHalfRead);
        }
    }

    /**
     * Tells the view whether objects of a namespace may be missing. A protected namespace is marked
     * then, and preferred locality is suspended.
     */
    private void markHalfRead(Watched watched) {
        boolean fresh = watched.watches.isUpToDate(options.staleAfter());
        assembly.halfRead(watched.name, watched.isProtected() && !fresh);
        // Scores without the siblings of a pod could put them all on one node.
        assembly.put(
                new Change.LocalityPut(
                        watched.name,
                        modeOf(watched.name)
                                .filter(mode -> fresh || mode != DataLocality.Mode.Preferred)));
    }

    /** Whether the watches that all namespaces share are behind; false where there are none. */
    boolean areAllBehind() {
        return everywhere != null && !everywhere.isUpToDate(options.staleAfter());
    }

    List<ResourceWatch> sources() {
        return everywhere != null
                ? everywhere.sources()
                : namespaces.values().stream()
                        .flatMap(each -> each.watches.sources().stream())
                        .toList();
    }

    /** The watches that answers rely on. Those of a namespace count once its policies apply. */
    List<ResourceWatch> needed() {
        return everywhere != null
                ? everywhere.sources()
                : namespaces.values().stream()
                        .filter(each -> each.policiesInView)
                        .flatMap(each -> each.watches.sources().stream())
                        .toList();
    }
}
