package dev.holdfast.cluster;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.cluster.document.ObjectSink;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.Renderings;
import dev.holdfast.cluster.object.UnplannedPods;
import dev.holdfast.cluster.operator.Operators;
import dev.holdfast.cluster.update.StoredComparison;
import dev.holdfast.cluster.update.WorkloadManifest;
import dev.holdfast.policy.document.Problem;
import dev.holdfast.policy.document.ValuePath;
import dev.holdfast.view.Change;
import dev.holdfast.view.PodState;
import dev.holdfast.view.manifest.ManifestObject;
import dev.holdfast.view.manifest.ManifestObject.Use;
import dev.holdfast.view.manifest.Rollout;
import dev.holdfast.view.manifest.UnrenderedKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A user asks what would happen if some manifests were applied, as with {@code holdfast plan -f}.
 * This class sorts the objects of those manifests for the dry run, and writes nothing to the
 * cluster.
 *
 * <p>Nodes, claims, StatefulSets, policies and the like become changes of the view, Holdfast's
 * snapshot of the cluster. Deployments, Jobs and Pods become workloads to place. ConfigMaps and
 * custom resources are kept for operators and for presets, the descriptions of database software.
 * Other objects, such as the Services of a Helm chart, are only listed in {@link #accounts}.
 */
public final class AppliedObjects implements ObjectSink {
    /** The error for a manifest without objects, to follow its name. */
    public static final String NO_OBJECTS =
            "has no Kubernetes objects, so nothing can be checked; if the command that renders it has failed, run it again";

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

    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?");

    private static final int MOST_ERRORS = 10;

    private final String namespace;
    private final AppliedChanges changes = new AppliedChanges();
    private final List<Map<String, Object>> objects = new ArrayList<>();
    private final Map<ObjectId, Map<?, ?>> resources = new TreeMap<>();
    private final Map<ObjectId, Database> databases = new TreeMap<>();
    private final Map<ObjectId, WorkloadManifest> workloads = new LinkedHashMap<>();
    private final Map<ObjectId, ManifestObject> accounts = new LinkedHashMap<>();
    private final Renderings renderings = new Renderings();
    private final Set<DumpFinding> errors = new LinkedHashSet<>();
    private final List<DumpFinding> warnings = new ArrayList<>();
    private int count;

    /** The custom resources of one database, with the file and the line of the first one. */
    private record Database(String file, int line, Map<ObjectId, Map<?, ?>> resources) {}

    /**
     * Starts without objects.
     *
     * @param namespace the namespace of objects that name none
     */
    public AppliedObjects(String namespace) {
        this.namespace = namespace;
    }

    @Override
    public void accept(Map<String, Object> object, String file, int line) {
        count++;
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
            if (use == Use.planned) {
                requireValid(named, placed);
            }
            // A sample of the object's pods: from its template.
            Optional<PodState> pod =
                    use == Use.unrelated
                            ? (UnrenderedKind.has(id.group(), id.kind())
                                    ? UnplannedPods.ofChart(named, placed)
                                    : UnplannedPods.ofTemplate(named, placed))
                            : Optional.ofNullable(workloads.get(named))
                                    .map(WorkloadManifest::example);
            // Such objects may make or limit pods, so the answer must say that it leaves them out.
            if (use == Use.unrelated
                    && (pod.isPresent()
                            || UnplannedPods.isUnknown(id)
                            || id.kind().equals("RuntimeClass")
                            || UnrenderedKind.has(id.group(), id.kind()))) {
                use = Use.unplanned;
                objects.add(placed);
            }
            renderings.add(
                    named,
                    placed,
                    use == Use.planned || pod.isPresent() || UnplannedPods.isOfDatabase(id));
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
                            pod,
                            nfsMounts(placed),
                            false));
        } catch (MalformedObjectException e) {
            report(e, file, line, id);
        }
    }

    /** The API server refuses these, and a plan would make pods of them. */
    private static void requireValid(ObjectId id, Map<String, Object> object) {
        // Flux fills in variables later.
        if (!NAME.matcher(id.name().replaceAll("\\$\\{[^}]*}", "x")).matches()) {
            throw new MalformedObjectException(
                    "metadata.name",
                    "must have only small letters, digits, dashes and dots, and begin and end with a letter or a digit");
        }
        if (id.group().equals("apps")
                && Field.root(object).at("spec").at("replicas").number(0) < 0) {
            throw new MalformedObjectException("spec.replicas", "must not be negative");
        }
    }

    private static List<String> nfsMounts(Map<String, Object> object) {
        // A custom resource may have anything in these fields.
        return ValuePath.of("spec.template.spec.volumes").read(object) instanceof List<?> volumes
                ? volumes.stream()
                        .flatMap(volume ->
                                volume instanceof Map<?, ?> fields && fields.containsKey("nfs")
                                        ? Stream.of(String.valueOf(fields.get("name")))
                                        : Stream.empty())
                        .toList()
                : List.of();
    }

    /** Returns an object's identity, with an invented name if it has only {@code generateName}. */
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

    /**
     * Records an object as a workload or as changes of the view. Returns empty if it is neither.
     */
    private Optional<Use> read(ObjectId id, Map<String, Object> object) {
        if (Set.of("", "extensions").contains(id.group())
                && Set.of("Deployment", "DaemonSet").contains(id.kind())) {
            throw new MalformedObjectException(
                    "apiVersion", "is one that Kubernetes does not serve; use apps/v1");
        }
        Optional<WorkloadManifest> workload = WorkloadManifest.of(id, object);
        if (workload.isPresent()) {
            if (id.name().isEmpty()) {
                throw new MalformedObjectException("metadata.name", "is needed");
            }
            workloads.put(id, workload.get());
            objects.add(object);
            return Optional.of(Use.planned);
        }
        Optional<Use> use = changes.add(id, object);
        use.ifPresent(_ -> objects.add(object));
        return use;
    }

    private void report(MalformedObjectException e, String file, int line, ObjectId id) {
        for (Problem problem : e.problems()) {
            errors.add(new DumpFinding(file, line, id, problem.path(), problem.message()));
        }
    }

    /** Keeps a ConfigMap or a custom resource, and notes the database that it describes, if any. */
    private Use keep(Map<String, Object> object, String file, int line) {
        ObjectId id = ObjectId.of(object);
        if (id.type().equals("ConfigMap") || id.group().contains(".")) {
            resources.put(id, object);
        }
        Optional<ObjectId> database = Operators.databaseOf(object);
        if (database.isEmpty()) {
            return Use.unrelated;
        }
        // Throws if the resource has no name.
        var _ = Field.root(object).at("metadata").at("name").requiredText();
        databases
                .computeIfAbsent(database.get(), _ -> new Database(file, line, new TreeMap<>()))
                .resources
                .put(id, object);
        return Use.planned;
    }

    @Override
    public void suspicious(String file, int line, String message) {
        warnings.add(new DumpFinding(file, line, "", "", message));
    }

    @Override
    public void skipped(String file) {
        errors.add(new DumpFinding(file, 0, "", "", "has no Kubernetes objects"));
    }

    /** Returns the object with the default namespace filled in, if it names none. */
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

    /** Returns how many objects were read so far, including repeated and invalid ones. */
    public int count() {
        return count;
    }

    /** Returns the changes of the view in the order of the objects, without PersistentVolumes. */
    public List<Change> changes() {
        return changes.asWritten();
    }

    /**
     * Returns what the objects change in one cluster. It keeps its PersistentVolumes, and the count
     * of a StatefulSet without {@code replicas}.
     */
    public List<Change> changesIn(StoredComparison comparison) {
        return changes.in(comparison);
    }

    /** The Deployments, Jobs and Pods, in their order. */
    public Map<ObjectId, WorkloadManifest> workloads() {
        return Collections.unmodifiableMap(workloads);
    }

    /**
     * Returns what was done with each object, in their order. Whether a preset reads an object is
     * not known here.
     */
    public Map<ObjectId, ManifestObject> accounts() {
        Map<ObjectId, ManifestObject> all = new LinkedHashMap<>(accounts);
        all.replaceAll((id, account) -> renderings.has(id) ? account.as(Use.used) : account);
        return Collections.unmodifiableMap(all);
    }

    /**
     * Returns the objects that became changes or workloads, or that the plan leaves out though they
     * make or limit pods. Each has its namespace.
     */
    public List<Map<String, Object>> objects() {
        return List.copyOf(objects);
    }

    /** The ConfigMaps and the custom resources, each with its namespace. */
    public Map<ObjectId, Map<?, ?>> resources() {
        return Collections.unmodifiableMap(resources);
    }

    /** Returns the databases that operators would make of the custom resources. */
    public Set<ObjectId> databases() {
        return Collections.unmodifiableSet(databases.keySet());
    }

    /**
     * Predicts what the operators would do to the cluster for each database. An invalid resource
     * adds to {@link #errors}.
     *
     * @param present the resources that the cluster already has, as far as they were read
     */
    public List<Rollout> rollouts(StoredComparison comparison, Map<ObjectId, Map<?, ?>> present) {
        List<Rollout> rollouts = new ArrayList<>();
        int changed = 0;
        for (Map.Entry<ObjectId, Database> each : databases.entrySet()) {
            Database database = each.getValue();
            try {
                rollouts.add(
                        Operators.rollout(each.getKey(), database.resources, present, comparison));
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

    /** What could be read but is probably a mistake, such as a repeated key. */
    public List<DumpFinding> warnings() {
        return List.copyOf(warnings);
    }
}
