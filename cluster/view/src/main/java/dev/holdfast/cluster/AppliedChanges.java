package dev.holdfast.cluster;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.object.ListedFactReader;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.cluster.update.StatefulSetUpdate;
import dev.holdfast.cluster.update.StoredComparison;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.manifest.ManifestObject.Use;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns the objects of a plan's manifests into changes of the view, and fits them to what a cluster
 * stores already.
 */
final class AppliedChanges {
    private final ObjectReader reader =
            new ObjectReader(new StorageReader(List.of()), /* software= */ true);
    private final List<Change> changes = new ArrayList<>();
    private final AppliedVolumes volumes = new AppliedVolumes();
    private final Map<String, ListedFact.SetUpdate> updates = new TreeMap<>();
    private final Map<String, Map<String, Object>> statefulSets = new HashMap<>();

    /**
     * Records the changes that an object makes. Returns empty if the view keeps nothing of its
     * kind.
     */
    Optional<Use> add(ObjectId id, Map<String, Object> object) {
        if (volumes.addOrder(id, object, reader)) {
            return Optional.of(Use.used);
        }
        Optional<ObservedObject> fact = reader.read(object);
        List<Change> own = new ArrayList<>(fact.flatMap(AppliedChanges::change).stream().toList());
        if (own.isEmpty()) {
            // A throwaway ViewAssembly translates these kinds into changes, and adds them to own.
            fact.filter(it ->
                            it instanceof ObservedObject.OfVolume
                                    || it instanceof ObservedObject.OfCsiDriver
                                    || it instanceof ObservedObject.OfNamespace)
                    .ifPresent(it -> new ViewAssembly(List.of(), own::add).put(id, it));
            // Add what only commands read of the object. A PersistentVolume counts as unclaimed.
            (id.type().equals("PersistentVolume")
                            ? Optional.of(ListedFactReader.free(Field.root(object)))
                            : ListedFactReader.read(id, object))
                    .ifPresent(it -> own.add(new Change.ListedPut(List.of(it))));
        }
        if (own.isEmpty()) {
            return Optional.empty();
        }
        if (own.getFirst() instanceof Change.StatefulSetPut(StatefulSetState set)) {
            updates.put(set.key(), ListedFactReader.update(id, object));
            statefulSets.put(set.key(), object);
        }
        if (id.type().equals("PersistentVolume")) {
            volumes.add(id, object, own);
        } else {
            changes.addAll(own);
        }
        return Optional.of(
                own.getFirst() instanceof Change.StatefulSetPut ? Use.planned : Use.used);
    }

    private static Optional<Change> change(ObservedObject fact) {
        return switch (fact) {
            case ObservedObject.OfNode(var node, _) -> Optional.of(new Change.NodePut(node));
            case ObservedObject.OfPod(var pod) -> Optional.of(new Change.PodPut(pod));
            case ObservedObject.OfClaim(var claim) -> Optional.of(new Change.ClaimPut(claim));
            case ObservedObject.OfStorageClass(var it) ->
                    Optional.of(new Change.StorageClassPut(it));
            case ObservedObject.OfStatefulSet(var owner) ->
                    Optional.of(new Change.StatefulSetPut(owner));
            case ObservedObject.OfPolicy(var policy) -> Optional.of(new Change.PolicyPut(policy));
            case ObservedObject.OfReport(var report) -> Optional.of(new Change.ReportPut(report));
            case ObservedObject.OfVolume _,
                    ObservedObject.OfStorage _,
                    ObservedObject.OfNamespace _,
                    ObservedObject.OfDrivers _,
                    ObservedObject.OfCsiDriver _,
                    ObservedObject.OfDrains _,
                    ObservedObject.OfBackingImage _,
                    ObservedObject.OfListed _,
                    ObservedObject.OfOther _ ->
                    Optional.empty();
        };
    }

    /** See {@link AppliedObjects#changes}. */
    List<Change> asWritten() {
        return List.copyOf(changes);
    }

    /** See {@link AppliedObjects#changesIn}. */
    List<Change> in(StoredComparison comparison) {
        ClusterView view = comparison.view();
        List<Change> all = new ArrayList<>();
        // Of two objects with one name, the last counts.
        Map<String, StatefulSetState> sets = new LinkedHashMap<>();
        for (Change change : volumes.before(changes, view)) {
            if (change instanceof Change.StatefulSetPut(StatefulSetState written)) {
                StatefulSetState set = counted(written, view);
                sets.put(set.key(), set);
                all.add(new Change.StatefulSetPut(set));
            } else {
                all.add(change);
            }
        }
        sets.forEach((key, set) ->
                StatefulSetUpdate.record(
                        new ObjectId("apps", "StatefulSet", set.namespace(), set.name()),
                        statefulSets.getOrDefault(key, Map.of()),
                        set,
                        comparison));
        if (!updates.isEmpty()) {
            all.add(new Change.ListedPut(List.copyOf(updates.values())));
        }
        return all;
    }

    private StatefulSetState counted(StatefulSetState set, ClusterView view) {
        @Nullable StatefulSetState stored = view.owner(set.namespace(), set.name());
        ListedFact.@Nullable SetUpdate update = updates.get(set.key());
        return stored != null && update != null && update.keepsCount()
                ? set.withReplicas(stored.replicas())
                : set;
    }
}
