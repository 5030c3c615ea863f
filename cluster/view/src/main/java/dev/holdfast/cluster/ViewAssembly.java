package dev.holdfast.cluster;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.cluster.storage.CopyIndex;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.cluster.vendor.BackingImage;
import dev.holdfast.cluster.vendor.all.ImageReaders;
import dev.holdfast.cluster.vendor.all.Vendors;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PendingPolicy;
import dev.holdfast.view.StorageManagers;
import dev.holdfast.view.storage.DiskImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Holdfast's rules read a {@link ClusterView}, an immutable snapshot of the cluster. Its objects
 * arrive one by one and in any order, from files or from watches. This class builds the view from
 * them, and joins nodes and volumes with what their storage systems say. The work for one object
 * does not depend on the size of the cluster.
 *
 * <p>Not thread-safe: one writer owns it, and hands out the immutable {@link #view}.
 */
public final class ViewAssembly {
    /**
     * Every assembled view begins with this change, whatever its profiles are. The listener is not
     * told of it, so one that builds a view of its own must apply it.
     */
    public static final Change MANAGERS =
            new Change.ManagersPut(
                    Vendors.ALL.stream()
                            .<StorageManagers>flatMap(vendor -> vendor.managers().stream())
                            .toList());

    private final Consumer<Change> listener;
    private final AssembledNodes nodes;
    private final AssembledVolumes volumes;
    private final AssembledSystems systems;
    private final LocalityNamespaces byLabel;
    private final Set<String> halfRead = new HashSet<>();
    private ClusterView view =
            ClusterView.EMPTY.apply(MANAGERS).apply(new Change.ListedPut(ImageReaders.facts()));

    /**
     * Starts with an empty cluster.
     *
     * @param profiles how storage systems list the copies of volumes; of several for one driver,
     *     the first is used
     * @param listener told of every change that made a new view
     */
    public ViewAssembly(List<StorageProfile> profiles, Consumer<Change> listener) {
        this.listener = listener;
        this.byLabel = LocalityNamespaces.of(/* all= */ false, profiles, List.of());
        this.volumes = new AssembledVolumes(profiles, name -> view.volume(name), this::apply);
        this.nodes = new AssembledNodes(profiles, this::apply, volumes::nodeRenamed);
        this.systems = new AssembledSystems(profiles, this::apply);
        volumes.nodeNames(nodes);
    }

    /** The view of everything put so far. */
    public ClusterView view() {
        return view;
    }

    /** Enters an object that was added or changed. */
    public void put(ObjectId id, ObservedObject fact) {
        switch (fact) {
            case ObservedObject.OfNode node -> nodes.put(node);
            case ObservedObject.OfDrivers(var names) -> nodes.putDrivers(id.name(), names);
            case ObservedObject.OfCsiDriver(boolean attachRequired) -> {
                volumes.installed(id.name());
                putDriver(id.name(), attachRequired);
            }
            case ObservedObject.OfPod(var pod) -> {
                // A storage system's own pod shows that the system is installed.
                systems.see(pod);
                if (!pod.equals(view.pod(pod.namespace(), pod.name()))) {
                    apply(new Change.PodPut(pod));
                }
            }
            case ObservedObject.OfClaim(var claim) -> {
                if (!claim.equals(view.claim(claim.namespace(), claim.name()))) {
                    apply(new Change.ClaimPut(claim));
                }
            }
            case ObservedObject.OfStorageClass(var read) -> {
                volumes.installed(read.provisioner());
                // The copies that a storage system lists override the class's annotation, also for
                // future volumes.
                var storageClass =
                        volumes.listsCopiesOf(read.provisioner()) ? read.withoutStored() : read;
                if (!storageClass.equals(view.storageClass(storageClass.name()))) {
                    apply(new Change.StorageClassPut(storageClass));
                }
            }
            case ObservedObject.OfStatefulSet(var owner) -> {
                if (!owner.equals(view.owner(owner.namespace(), owner.name()))) {
                    apply(new Change.StatefulSetPut(owner));
                }
            }
            case ObservedObject.OfPolicy(var policy) -> {
                var before = view.policy(policy.namespace(), policy.name());
                if (before == null
                        || !policy.equals(before.policy())
                        || view.pendingPolicy(policy.namespace(), policy.name()) != null) {
                    apply(new Change.PolicyPut(policy));
                }
            }
            case ObservedObject.OfReport(var report) -> {
                if (!report.equals(view.report(id.namespace(), id.name()))) {
                    apply(new Change.ReportPut(report));
                }
            }
            case ObservedObject.OfVolume(var volume) -> volumes.put(volume);
            case ObservedObject.OfStorage(var facts) -> put(Map.of(id, facts));
            case ObservedObject.OfNamespace(_, var label, _, _) ->
                    put(new Change.LocalityPut(id.name(), byLabel.modeOf(id.name(), label)));
            case ObservedObject.OfDrains _,
                    ObservedObject.OfBackingImage _,
                    ObservedObject.OfListed _ -> {} // the caller adds these to the finished view
            case ObservedObject.OfOther _ -> {} // no rule reads it
        }
    }

    /** Enters a policy that cannot be followed yet. An earlier version of it stays in force. */
    public void put(PendingPolicy policy) {
        if (!policy.equals(view.pendingPolicy(policy.namespace(), policy.name()))) {
            apply(new Change.PolicyPending(policy));
        }
    }

    /**
     * Enters what objects of storage systems say now. A deleted object has no facts. Each volume
     * and each node changes at most once.
     */
    public void put(Map<ObjectId, List<StorageFact>> facts) {
        nodes.put(facts);
        systems.put(facts);
        volumes.put(facts);
        for (List<StorageFact> ofObject : facts.values()) {
            for (StorageFact fact : ofObject) {
                if (fact instanceof StorageFact.PlacementSetting(_, var setting)
                        && view.listed()
                                .about(setting.getClass(), setting.subject())
                                .limit(1)
                                .noneMatch(setting::equals)) {
                    // The newest fact hides the earlier ones.
                    apply(new Change.ListedPut(List.of(setting)));
                }
            }
        }
    }

    /** Enters what presets, the descriptions of database software, have found in a namespace. */
    public void put(String namespace, DatabaseFacts facts) {
        if (!facts.equals(view.facts(namespace))) {
            apply(new Change.FactsPut(namespace, facts));
        }
    }

    /** Sets whether the pods of a namespace are placed beside their volumes. */
    public void put(Change.LocalityPut change) {
        if (!change.mode().equals(view.ownLocality(change.namespace()))) {
            apply(change);
        }
    }

    /** Sets the further names of Holdfast's kube-scheduler. */
    public void aliases(Set<String> names) {
        apply(new Change.AliasesPut(names));
    }

    /** Sets the enforcement of a namespace's generated policies; empty if it is not protected. */
    public void protect(String namespace, Optional<Enforcement> enforcement) {
        apply(new Change.ProtectionPut(namespace, enforcement));
    }

    /** Sets whether a namespace objects to the moves that nobody asked for. */
    public void optOutOfMoves(String namespace, boolean optsOut) {
        if (optsOut != view.optsOutOfMoves(namespace)) {
            apply(new Change.MovesOptOutPut(namespace, optsOut));
        }
    }

    /**
     * Sets whether objects of a namespace may be missing from the view; see {@link
     * Change.HalfRead}.
     */
    public void halfRead(String namespace, boolean half) {
        if (half ? halfRead.add(namespace) : halfRead.remove(namespace)) {
            apply(new Change.HalfRead(namespace, half));
        }
    }

    /** Takes out an object that is gone; nothing happens when it never was there. */
    public void remove(ObjectId id) {
        switch (id.type()) {
            case "Node" -> nodes.remove(id.name());
            case ObjectReader.CSI_NODE -> nodes.putDrivers(id.name(), null);
            case ObjectReader.CSI_DRIVER -> putDriver(id.name(), /* attachRequired= */ false);
            case "Pod" -> {
                if (view.pod(id.namespace(), id.name()) != null) {
                    apply(new Change.PodGone(id.namespace(), id.name()));
                }
            }
            case "PersistentVolumeClaim" -> {
                if (view.claim(id.namespace(), id.name()) != null) {
                    apply(new Change.ClaimGone(id.namespace(), id.name()));
                }
            }
            case "StorageClass.storage.k8s.io" -> {
                if (view.storageClass(id.name()) != null) {
                    apply(new Change.StorageClassGone(id.name()));
                }
            }
            case "StatefulSet.apps" -> {
                if (view.owner(id.namespace(), id.name()) != null) {
                    apply(new Change.StatefulSetGone(id.namespace(), id.name()));
                }
            }
            case ObjectReader.POLICY -> {
                if (view.policy(id.namespace(), id.name()) != null
                        || view.pendingPolicy(id.namespace(), id.name()) != null
                        || isKept(id)) {
                    apply(new Change.PolicyGone(id.namespace(), id.name()));
                }
            }
            case ObjectReader.REPORT -> {
                if (view.report(id.namespace(), id.name()) != null) {
                    apply(new Change.ReportGone(id.namespace(), id.name()));
                }
            }
            case "PersistentVolume" -> volumes.remove(id.name());
            // Any other kind is a storage system's object, which is removed by giving it no facts.
            default -> put(Map.of(id, List.of()));
        }
    }

    /**
     * Whether the view has this generated policy. It keeps one even while a person's policy
     * overrides it, and {@link ClusterView#policy} does not return it then.
     */
    private boolean isKept(ObjectId id) {
        return view.generatedPolicies(id.namespace()).stream()
                .anyMatch(it -> it.name().equals(id.name()));
    }

    /** Takes out all pods, claims, StatefulSets and policies of a namespace. */
    public void forget(String namespace) {
        List<Change> gone = new ArrayList<>();
        view.generatedPolicies(namespace)
                .forEach(p -> gone.add(new Change.PolicyGone(namespace, p.name())));
        view.policies(namespace)
                .forEach(p -> gone.add(new Change.PolicyGone(namespace, p.policy().name())));
        view.pods(namespace).forEach(p -> gone.add(new Change.PodGone(namespace, p.name())));
        view.claims(namespace).forEach(c -> gone.add(new Change.ClaimGone(namespace, c.name())));
        view.statefulSets(namespace)
                .forEach(o -> gone.add(new Change.StatefulSetGone(namespace, o.name())));
        gone.forEach(this::apply);
    }

    /**
     * Sets whether CSINodes are believed, as they are at first. They go out of date when Holdfast
     * may no longer read them.
     */
    public void trustDrivers(boolean trusted) {
        nodes.trustDrivers(trusted);
    }

    /** Sets how far a storage system's objects can be believed. They are fresh at first. */
    public void trust(StorageProfile profile, CopyIndex.Trust trust) {
        volumes.trust(profile, trust);
        nodes.trust(profile, trust);
    }

    /**
     * Advances the clock by which the heartbeats of storage nodes become overdue. Without calls,
     * none ever does.
     *
     * @param nanos the time on a monotonic clock
     */
    public void tick(long nanos) {
        nodes.tick(nanos);
    }

    /**
     * The storage systems that have a PersistentVolume, a StorageClass or a CSIDriver. Any of them
     * may keep volumes that Kubernetes does not know.
     */
    public List<StorageProfile> installedProfiles() {
        return volumes.installedProfiles();
    }

    /** The storage systems that have a PersistentVolume. */
    public List<StorageProfile> usedProfiles() {
        return volumes.usedProfiles();
    }

    /**
     * Returns the storage systems' objects that describe the copies of some volumes, and their
     * disks. The caller may change the set.
     */
    public Set<ObjectId> objectsOfCopies(Collection<String> names) {
        return volumes.objectsOfCopies(names);
    }

    /**
     * Asks the REST servers of storage systems, and enters their answers.
     *
     * @param before the objects of the last answers, which the new ones replace
     */
    public Answered ask(Dump.Options options, Set<ObjectId> before) {
        return StorageAnswers.askAgain(options, this, before);
    }

    /**
     * What the servers of storage systems have answered.
     *
     * @param objects the objects of the answers, which are in the view now
     * @param snapshots the facts about snapshots, which are not in the view
     */
    public record Answered(Set<ObjectId> objects, List<ListedFact> snapshots) {}

    /** Returns which nodes have some backing images, by the disks that were put so far. */
    public ListedFact locate(List<BackingImage> images) {
        DiskImage.Source source = ImageReaders.BACKING.source();
        return BackingImage.locate(source, images, volumes.disksOf(source.driver()));
    }

    private void putDriver(String name, boolean attachRequired) {
        if (view.requiresAttachment(name) != attachRequired) {
            apply(new Change.DriverPut(name, attachRequired));
        }
    }

    private void apply(Change change) {
        view = view.apply(change);
        listener.accept(change);
    }
}
