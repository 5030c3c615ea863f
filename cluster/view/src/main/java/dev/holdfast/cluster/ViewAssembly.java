package dev.holdfast.cluster;

import dev.holdfast.cluster.object.BackingImage;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.object.StorageFact;
import dev.holdfast.cluster.storage.CopyIndex;
import dev.holdfast.cluster.storage.StorageProfile;
import dev.holdfast.policy.PolicySpec.Enforcement;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.DatabaseFacts;
import dev.holdfast.view.DiskImage;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.PendingPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Puts a view together from what single objects say, in any order, with one step per object that
 * does not depend on the size of the cluster. Not thread-safe: one writer owns it, and hands out
 * the immutable {@link #view}.
 */
public final class ViewAssembly {
    private final Consumer<Change> listener;
    private final AssembledNodes nodes;
    private final AssembledVolumes volumes;
    private final AssembledSystems systems;
    private final LocalityNamespaces byLabel;
    private final Set<String> halfRead = new HashSet<>();
    private ClusterView view = ClusterView.EMPTY;

    /**
     * An empty cluster.
     *
     * @param profiles how storage systems list copies; of several for one driver the first speaks
     * @param listener told of every change that made a new view
     */
    public ViewAssembly(List<StorageProfile> profiles, Consumer<Change> listener) {
        this.listener = listener;
        this.byLabel = LocalityNamespaces.of(false, profiles, List.of());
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
                // What a storage system lists stands above the annotation, also for volumes to
                // come.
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
            case ObservedObject.OfNamespace(_, var label, _) ->
                    put(new Change.LocalityPut(id.name(), byLabel.modeOf(id.name(), label)));
            case ObservedObject.OfDrains _,
                    ObservedObject.OfBackingImage _,
                    ObservedObject.OfListed _ -> {} // they are added to a whole view
            case ObservedObject.OfOther _ -> {} // no rule reads it
        }
    }

    /** Enters a policy that cannot be followed yet; one that stood under its name goes on to. */
    public void put(PendingPolicy policy) {
        if (!policy.equals(view.pendingPolicy(policy.namespace(), policy.name()))) {
            apply(new Change.PolicyPending(policy));
        }
    }

    /**
     * Enters what objects of storage systems say now, nothing where they are gone. Each volume and
     * each node changes at most once.
     */
    public void put(Map<ObjectId, List<StorageFact>> facts) {
        nodes.put(facts);
        systems.put(facts);
        volumes.put(facts);
    }

    /** Enters what presets know about a namespace. */
    public void put(String namespace, DatabaseFacts facts) {
        if (!facts.equals(view.facts(namespace))) {
            apply(new Change.FactsPut(namespace, facts));
        }
    }

    /** Switches locality on or off. */
    public void put(Change.LocalityPut change) {
        if (!change.mode().equals(view.ownLocality(change.namespace()))) {
            apply(change);
        }
    }

    /** Sets the further names of Holdfast's kube-scheduler. */
    public void aliases(Set<String> names) {
        apply(new Change.AliasesPut(names));
    }

    /** Sets how a namespace is protected. */
    public void protect(String namespace, Optional<Enforcement> enforcement) {
        apply(new Change.ProtectionPut(namespace, enforcement));
    }

    /** As {@link Change.HalfRead}. */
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
            case ObjectReader.CSI_DRIVER -> putDriver(id.name(), false);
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
            default -> put(Map.of(id, List.of()));
        }
    }

    /** The view does not follow a kept policy that gives way to a person's, but has it still. */
    private boolean isKept(ObjectId id) {
        return view.kept(id.namespace()).stream().anyMatch(it -> it.name().equals(id.name()));
    }

    /** Takes out all pods, claims, StatefulSets and policies of a namespace. */
    public void forget(String namespace) {
        List<Change> gone = new ArrayList<>();
        view.kept(namespace).forEach(p -> gone.add(new Change.PolicyGone(namespace, p.name())));
        view.policies(namespace)
                .forEach(p -> gone.add(new Change.PolicyGone(namespace, p.policy().name())));
        view.pods(namespace).forEach(p -> gone.add(new Change.PodGone(namespace, p.name())));
        view.claims(namespace).forEach(c -> gone.add(new Change.ClaimGone(namespace, c.name())));
        view.statefulSets(namespace)
                .forEach(o -> gone.add(new Change.StatefulSetGone(namespace, o.name())));
        gone.forEach(this::apply);
    }

    /**
     * Sets whether CSINodes count; they do at first. Those that may no longer be read go out of
     * date.
     */
    public void trustDrivers(boolean trusted) {
        nodes.trustDrivers(trusted);
    }

    /** Sets how far a copy source can be trusted; it is fresh at first. */
    public void trust(StorageProfile profile, CopyIndex.Trust trust) {
        volumes.trust(profile, trust);
        nodes.trust(profile, trust);
    }

    /**
     * Tells the time, by which signs of life are missed; without it none ever is.
     *
     * @param nanos of one clock that only goes forward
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
     * The objects that speak of the copies of some volumes, and of their disks. The set is the
     * caller's.
     */
    public Set<ObjectId> objectsOfCopies(Collection<String> names) {
        return volumes.objectsOfCopies(names);
    }

    /**
     * Asks the servers of storage systems, and returns what they speak of.
     *
     * @param before what they spoke of last time
     */
    public Answered ask(Dump.Options options, Set<ObjectId> before) {
        return StorageAnswers.askAgain(options, this, before);
    }

    /**
     * What the servers of storage systems have answered.
     *
     * @param objects those that are in the view now
     * @param snapshots the facts about snapshots, which are not in the view
     */
    public record Answered(Set<ObjectId> objects, List<ListedFact> snapshots) {}

    /** Returns which nodes have Longhorn's backing images, by the disks that were put so far. */
    public ListedFact locate(List<BackingImage> images) {
        return BackingImage.locate(images, volumes.disksOf(DiskImage.Source.LONGHORN.driver()));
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
