package dev.holdfast.cluster.object;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.cluster.document.SharedValues;
import dev.holdfast.cluster.vendor.all.ImageReaders;
import dev.holdfast.kube.ApiResource;
import dev.holdfast.kube.UnreadFields;
import dev.holdfast.policy.DataPlacementPolicy;
import dev.holdfast.policy.document.DecodedPolicy;
import dev.holdfast.policy.document.NearestWord;
import dev.holdfast.policy.document.PolicyDecoder;
import dev.holdfast.report.DataReport;
import dev.holdfast.report.ReportDocument;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * Turns a Kubernetes object, parsed into plain maps and lists, into the small record that Holdfast
 * keeps of it. It chooses the reader by the object's kind.
 *
 * <p>Objects come from the watches of a running cluster, or from a dump: a file with the output of
 * {@code kubectl get}. Both go through this class, so that they lead to the same answers.
 */
public final class ObjectReader {
    /** {@link ObjectId#type()} of a policy. */
    public static final String POLICY = DataPlacementPolicy.KIND + "." + DataPlacementPolicy.GROUP;

    /** {@link ObjectId#type()} of a report. */
    public static final String REPORT = DataReport.KIND + "." + DataPlacementPolicy.GROUP;

    /** {@link ObjectId#type()} of a CSINode. */
    public static final String CSI_NODE = "CSINode.storage.k8s.io";

    /** {@link ObjectId#type()} of a CSIDriver. */
    public static final String CSI_DRIVER = "CSIDriver.storage.k8s.io";

    /** Fields that no reader looks at. They are more than half of a dump, and are skipped there. */
    public static final UnreadFields UNREAD =
            UnreadFields.of(
"""
Node.metadata managedFields
Node.spec podCIDR podCIDRs providerID
Node.status addresses capacity daemonEndpoints features images nodeInfo
Node.status runtimeHandlers volumesAttached volumesInUse
Node.status.conditions message reason
PersistentVolume.metadata finalizers managedFields
PersistentVolume.spec.claimRef apiVersion kind resourceVersion uid
PersistentVolumeClaim.status accessModes
PersistentVolumeClaim.metadata finalizers managedFields
Pod.metadata managedFields
Pod.metadata.ownerReferences apiVersion blockOwnerDeletion uid
Pod.spec dnsPolicy enableServiceLinks securityContext serviceAccount
Pod.spec serviceAccountName terminationGracePeriodSeconds
Pod.spec.containers imagePullPolicy lifecycle
Pod.spec.containers livenessProbe readinessProbe securityContext startupProbe
Pod.spec.containers terminationMessagePath terminationMessagePolicy
Pod.spec.containers.ports name
Pod.spec.initContainers args command env envFrom securityContext volumeMounts
Pod.spec.volumes.projected.sources downwardAPI secret serviceAccountToken
Pod.spec.tolerations tolerationSeconds
Pod.status hostIPs podIPs
Pod.status.containerStatuses containerID image imageID lastState state user volumeMounts
Pod.status.initContainerStatuses containerID image imageID lastState state user volumeMounts
Pod.status.conditions lastProbeTime observedGeneration
""");

    private static final Set<String> NAMESPACED =
            Set.of("Pod", "PersistentVolumeClaim", "StatefulSet.apps", POLICY, REPORT);

    private final CustomReader storage;
    private final boolean software;

    /** Creates a reader that hands the objects of storage systems to {@code storage}. */
    public ObjectReader(CustomReader storage) {
        this(storage, false);
    }

    /**
     * @param software whether to read the images, commands and environment of pods, too. Only
     *     presets need these, to recognise databases
     */
    public ObjectReader(CustomReader storage, boolean software) {
        this.storage = storage;
        this.software = software;
    }

    /** Whether an object of this kind speaks only of the databases in its own namespace. */
    public static boolean isOfTenant(ObjectId id) {
        return NAMESPACED.contains(id.type());
    }

    /**
     * Returns the identity of an object. An object in a file may leave out the namespace {@code
     * default}, which is filled in here.
     */
    public static ObjectId id(Map<?, ?> object) {
        ObjectId stated = ObjectId.of(object);
        return stated.namespace().isEmpty() && NAMESPACED.contains(stated.type())
                ? new ObjectId(stated.group(), stated.kind(), "default", stated.name())
                : stated;
    }

    /**
     * Reads one object.
     *
     * @param object the parsed object, with apiVersion and kind
     * @return empty when nothing is read of its kind
     * @throws MalformedObjectException when a field that is read has a wrong type, a policy does
     *     not decode, or a reader fails in a way that nobody thought of
     */
    public Optional<ObservedObject> read(Map<?, ?> object) {
        try {
            return fact(object);
        } catch (MalformedObjectException e) {
            throw e;
        } catch (RuntimeException e) {
            // Not a constant: a question about a dump then does not start logging.
            LoggerFactory.getLogger(ObjectReader.class)
                    .atError()
                    .setCause(e)
                    .log("an object cannot be read; this is a bug");
            throw new MalformedObjectException("", "Holdfast cannot read it: " + e);
        }
    }

    private Optional<ObservedObject> fact(Map<?, ?> object) {
        ObjectId id = ObjectId.of(object);
        Field root = Field.root(object);
        return switch (id.type()) {
            case "Node" ->
                    Optional.of(
                            new ObservedObject.OfNode(
                                    NodeReader.read(root), NodeReader.changed(root)));
            case "Namespace" -> NamespaceReader.forQuestions(root);
            case CSI_NODE -> Optional.of(new ObservedObject.OfDrivers(NodeReader.drivers(root)));
            // The API server fills the field in. A dump of 0.5.0 lacks it, which proves nothing.
            case CSI_DRIVER ->
                    Optional.of(
                            new ObservedObject.OfCsiDriver(
                                    root.at("spec").at("attachRequired").flag()));
            case "Pod" -> Optional.of(new ObservedObject.OfPod(pod(root)));
            case "PersistentVolumeClaim" ->
                    Optional.of(new ObservedObject.OfClaim(ClaimReader.read(root)));
            case "PersistentVolume" ->
                    Optional.of(new ObservedObject.OfVolume(VolumeReader.read(root)));
            case "StorageClass.storage.k8s.io" ->
                    Optional.of(new ObservedObject.OfStorageClass(StorageClassReader.read(root)));
            case "StatefulSet.apps" ->
                    Optional.of(new ObservedObject.OfStatefulSet(statefulSet(root)));
            case "Lease.coordination.k8s.io" ->
                    id.equals(DrainLease.ID)
                            ? DrainLease.wiped(root).map(ObservedObject.OfDrains::new)
                            : Optional.empty();

            case POLICY -> Optional.of(new ObservedObject.OfPolicy(policy(object)));
            case REPORT -> Optional.of(new ObservedObject.OfReport(ReportReader.read(object)));
            default -> {
                ApiResource images = ImageReaders.BACKING.resource();
                if (id.is(images.group(), images.kind())) {
                    yield Optional.of(
                            new ObservedObject.OfBackingImage(ImageReaders.BACKING.read(root)));
                }
                refuseMisspelled(id);
                yield storage.reads(id)
                        ? Optional.of(new ObservedObject.OfStorage(storage.read(id, object)))
                        : Optional.empty();
            }
        };
    }

    private PodState pod(Field root) {
        PodState pod = PodReader.read(root);
        return software ? pod.with(its -> its.software = SoftwareReader.read(root)) : pod;
    }

    private StatefulSetState statefulSet(Field root) {
        StatefulSetState read = StatefulSetReader.read(root);
        Field template = root.at("spec").at("template");
        return software
                ? read.withTemplate(its -> its.software = SoftwareReader.read(template))
                : read;
    }

    /**
     * Refuses a policy or a DataReport whose group or kind is misspelled. If it were skipped like
     * other unknown kinds, it would protect nothing, and nobody would know.
     */
    private static void refuseMisspelled(ObjectId id) {
        // Other groups may have a kind with the report's plain name.
        if (id.kind().equals(DataPlacementPolicy.KIND)
                || (id.kind().equals(DataReport.KIND) && id.group().startsWith("holdfast"))) {
            throw new MalformedObjectException(
                    "apiVersion",
                    "unknown group; did you mean " + ReportDocument.API_VERSION + "?");
        }
        if (id.group().equals(DataPlacementPolicy.GROUP)) {
            Optional<String> meant =
                    NearestWord.to(id.kind(), List.of(DataPlacementPolicy.KIND, DataReport.KIND));
            if (meant.isPresent()) {
                throw new MalformedObjectException(
                        "kind", "unknown; did you mean " + meant.get() + "?");
            }
        }
    }

    private static DataPlacementPolicy policy(Map<?, ?> object) {
        return switch (PolicyDecoder.decode(object)) {
            // Thousands of generated policies have the same few roles.
            case DecodedPolicy.Ok(DataPlacementPolicy policy)
                    when policy.generatedState().isPresent() ->
                    policy.withRoles(policy.spec().roles().stream().map(SharedValues::of).toList());
            case DecodedPolicy.Ok(DataPlacementPolicy policy) -> policy;
            case DecodedPolicy.Refused refused ->
                    throw new MalformedObjectException(refused.problems());
        };
    }
}
