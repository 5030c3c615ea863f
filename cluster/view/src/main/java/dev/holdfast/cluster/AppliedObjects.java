package dev.holdfast.cluster;

import dev.holdfast.cluster.document.ObjectSink;
import dev.holdfast.cluster.object.Field;
import dev.holdfast.cluster.object.ListedFactReader;
import dev.holdfast.cluster.object.MalformedObjectException;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.object.UnplannedPods;
import dev.holdfast.cluster.object.WorkloadManifest;
import dev.holdfast.cluster.operator.Operators;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.view.Change;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ManifestObject;
import dev.holdfast.view.ManifestObject.Use;
import dev.holdfast.view.PodState;
import dev.holdfast.view.Rollout;
import dev.holdfast.view.UnrenderedKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Objects that are taken as applied to a cluster: as changes of its view, and as workloads.
 * ConfigMaps and custom resources are kept for operators and presets. Others, as a Helm chart has
 * them, are only accounted for.
 */
public final class AppliedObjects implements ObjectSink {
    private static final Set<String> WITHOUT_NAMESPACE =
            Set.of(
                    "Node",
                    "Namespace",
                    "PersistentVolume",
                    "StorageClass",
                    "CSIDriver",
                    "CSINode",
                    "VolumeAttachment",
                    "ClusterRole",
                    "ClusterRoleBinding",
                    "CustomResourceDefinition",
                    "PriorityClass",
                    "RuntimeClass",
                    "IngressClass",
                    "MutatingWebhookConfiguration",
                    "ValidatingWebhookConfiguration");

    private static final int MOST_ERRORS = 10;

    private final ObjectReader reader = new ObjectReader(new StorageReader(List.of()), true);
    private final String namespace;
    private final List<Change> changes = new ArrayList<>();
    private final List<Map<String, Object>> objects = new ArrayList<>();
    private final Map<ObjectId, Map<?, ?>> resources = new TreeMap<>();
    private final Map<ObjectId, Database> databases = new TreeMap<>();
    private final Map<ObjectId, WorkloadManifest> workloads = new LinkedHashMap<>();
    private final Map<ObjectId, ManifestObject> accounts = new LinkedHashMap<>();
    private final Map<String, List<Change>> volumes = new TreeMap<>();
    private final Set<String> otherKinds = new TreeSet<>();
    private Optional<UnrenderedKind> unrendered = Optional.empty();
    private final List<DumpFinding> errors = new ArrayList<>();

    /** The resources of one database, and where the first of them stands. */
    private record Database(String file, int line, Map<ObjectId, Map<?, ?>> resources) {}

    /**
     * Nothing yet.
     *
     * @param namespace of objects that name none
     */
    public AppliedObjects(String namespace) {
        this.namespace = namespace;
    }

    @Override
    public void accept(Map<String, Object> object, String file, int line) {
        ObjectId id = ObjectId.of(object);
        if (id.kind().isEmpty()) {
            errors.add(
                    new DumpFinding(
                            file, line, "", "kind", "is needed; this is no Kubernetes object"));
            return;
        }
        try {
            Map<String, Object> placed = placed(object, id);
            ObjectId named = named(placed);
            Use use = read(named, placed).orElseGet(() -> keep(placed, file, line));
            Optional<PodState> pod =
                    use == Use.unrelated
                            ? UnplannedPods.guess(named, placed)
                            : Optional.ofNullable(workloads.get(named))
                                    .map(WorkloadManifest::example);
            if (use == Use.unrelated
                    && (pod.isPresent()
                            || id.kind().equals("RuntimeClass")
                            || UnplannedPods.isBackup(id)
                            || UnrenderedKind.has(id.group(), id.kind()))) {
                use = Use.unplanned;
                objects.add(placed);
            }
            accounts.put(
                    named,
                    new ManifestObject(
                            id.kind(),
                            named.name().isEmpty()
                                    ? "without a name"
                                    : WITHOUT_NAMESPACE.contains(id.kind())
                                            ? named.name()
                                            : named.namespace() + "/" + named.name(),
                            use,
                            pod));
        } catch (MalformedObjectException e) {
            report(e, file, line, id);
        }
    }

    private ObjectId named(Map<String, Object> object) {
        ObjectId id = ObjectId.of(object);
        return id.name().isEmpty()
                ? new ObjectId(
                        id.group(),
                        id.kind(),
                        id.namespace(),
                        Field.root(object)
                                .at("metadata")
                                .at("generateName")
                                .nonEmptyText()
                                .map(stem -> stem + (accounts.size() + 1))
                                .orElse(""))
                : id;
    }

    /** Empty for an object that changes no view. */
    private Optional<Use> read(ObjectId id, Map<String, Object> object) {
        Optional<WorkloadManifest> workload = WorkloadManifest.of(id, object);
        if (workload.isPresent()) {
            if (id.name().isEmpty()) {
                throw new MalformedObjectException("metadata.name", "is needed");
            }
            workloads.put(id, workload.get());
            objects.add(object);
            return Optional.of(Use.planned);
        }
        Optional<ObservedObject> fact = reader.read(object);
        List<Change> own = new ArrayList<>(fact.flatMap(AppliedObjects::change).stream().toList());
        if (own.isEmpty()) {
            fact.filter(it ->
                            it instanceof ObservedObject.OfVolume
                                    || it instanceof ObservedObject.OfCsiDriver
                                    || it instanceof ObservedObject.OfNamespace)
                    .ifPresent(it -> new ViewAssembly(List.of(), own::add).put(id, it));
            (id.type().equals("PersistentVolume")
                            ? Optional.of(ListedFactReader.free(Field.root(object)))
                            : ListedFactReader.read(id, object))
                    .ifPresent(it -> own.add(new Change.ListedPut(List.of(it))));
        }
        if (own.isEmpty()) {
            return Optional.empty();
        }
        if (id.type().equals("PersistentVolume")) {
            volumes.put(id.name(), own);
        } else {
            changes.addAll(own);
        }
        objects.add(object);
        return Optional.of(
                own.getFirst() instanceof Change.StatefulSetPut ? Use.planned : Use.used);
    }

    private void report(MalformedObjectException e, String file, int line, ObjectId id) {
        for (Problem problem : e.problems()) {
            errors.add(new DumpFinding(file, line, id, problem.path(), problem.message()));
        }
    }

    private Use keep(Map<String, Object> object, String file, int line) {
        ObjectId id = ObjectId.of(object);
        if (id.type().equals("ConfigMap") || id.group().contains(".")) {
            resources.put(id, object);
        }
        Operators.databaseOf(object)
                .ifPresentOrElse(
                        database -> {
                            var _ = Field.root(object).at("metadata").at("name").requiredText();
                            databases
                                    .computeIfAbsent(
                                            database,
                                            _ -> new Database(file, line, new TreeMap<>()))
                                    .resources
                                    .put(id, object);
                        },
                        () -> {
                            otherKinds.add(id.kind());
                            if (UnrenderedKind.has(id.group(), id.kind())) {
                                unrendered = unrendered.or(() -> UnrenderedKind.of(id.kind()));
                            }
                        });
        return Operators.databaseOf(object).isPresent() ? Use.planned : Use.unrelated;
    }

    @Override
    public void skipped(String file) {
        errors.add(new DumpFinding(file, 0, "", "", "has no Kubernetes objects"));
    }

    private Map<String, Object> placed(Map<String, Object> object, ObjectId id) {
        if (!id.namespace().isEmpty() || !(object.get("metadata") instanceof Map<?, ?> given)) {
            return object;
        }
        Map<String, Object> metadata = new LinkedHashMap<>();
        given.forEach((key, value) -> metadata.put(String.valueOf(key), value));
        metadata.put("namespace", namespace);
        Map<String, Object> placed = new LinkedHashMap<>(object);
        placed.put("metadata", metadata);
        return placed;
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

    /** The changes, in the order of the objects. */
    public List<Change> changes() {
        return List.copyOf(changes);
    }

    /** The changes by the PersistentVolumes that a cluster does not have yet. */
    public List<Change> newVolumes(ClusterView view) {
        return volumes.entrySet().stream()
                .filter(each -> view.volume(each.getKey()) == null)
                .flatMap(each -> each.getValue().stream())
                .toList();
    }

    /** The Deployments, Jobs and Pods, in their order. */
    public Map<ObjectId, WorkloadManifest> workloads() {
        return Collections.unmodifiableMap(workloads);
    }

    /** Every object, in its order. What presets read of them is not known here. */
    public Map<ObjectId, ManifestObject> accounts() {
        return Collections.unmodifiableMap(accounts);
    }

    /** The objects of the changes and of workloads, each with its namespace. */
    public List<Map<String, Object>> objects() {
        return List.copyOf(objects);
    }

    /** The ConfigMaps and the custom resources, each with its namespace. */
    public Map<ObjectId, Map<?, ?>> resources() {
        return Collections.unmodifiableMap(resources);
    }

    /** The databases that operators make of these resources. */
    public Set<ObjectId> databases() {
        return Collections.unmodifiableSet(databases.keySet());
    }

    /** The kinds of the objects that are neither changes nor such databases, sorted. */
    public List<String> otherKinds() {
        return List.copyOf(otherKinds);
    }

    /** The first kind that stands for manifests which were not given. */
    public Optional<UnrenderedKind> unrendered() {
        return unrendered;
    }

    /**
     * What the operators do to a cluster. A resource that is wrong adds to {@link #errors}.
     *
     * @param present the resources of the cluster, as far as they were read
     */
    public List<Rollout> rollouts(ClusterView view, Map<ObjectId, Map<?, ?>> present) {
        List<Rollout> rollouts = new ArrayList<>();
        int changed = 0;
        for (Map.Entry<ObjectId, Database> each : databases.entrySet()) {
            Database database = each.getValue();
            try {
                rollouts.add(Operators.rollout(each.getKey(), database.resources, present, view));
                changed += rollouts.getLast().changes().size();
            } catch (MalformedObjectException e) {
                report(e, database.file, database.line, each.getKey());
                // It may have made many pods before it failed.
                if (errors.size() >= MOST_ERRORS) {
                    break;
                }
            }
            if (changed > Operators.MOST_OBJECTS) {
                report(Operators.tooMany(), database.file, database.line, each.getKey());
                break;
            }
        }
        return rollouts;
    }

    /** What could not be read. */
    public List<DumpFinding> errors() {
        return List.copyOf(errors);
    }
}
