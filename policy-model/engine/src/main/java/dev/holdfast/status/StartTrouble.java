package dev.holdfast.status;

import dev.holdfast.fit.Obstacle;
import dev.holdfast.fit.Successor;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.reason.Kubectl;
import dev.holdfast.reason.ToDo;
import dev.holdfast.replica.DataVolume;
import dev.holdfast.replica.UsableNodes;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What is seen to keep a pod from starting now. It changes answers, and no placement.
 *
 * @param claim the one that it is about; else empty
 * @param subject the node, the pods, the volume or the StorageClass that it is about, or the cause
 *     that the storage gives; else empty
 * @param unplaced for {@link Kind#NO_DISK} and {@link Kind#NO_TAGGED_DISK}, what the storage says
 */
public record StartTrouble(
        Kind kind,
        PodState pod,
        String claim,
        String subject,
        Optional<ListedFact.UnplacedVolume> unplaced) {

    /** What to do about a {@link ClassFault}. */
    public static final ToDo CORRECT_CLASS =
            ToDo.of(
                    "use another StorageClass, or correct this one or its storage. To change a class, delete it and create it again");

    /** What to do for a pod with a {@code nodeName} whose claim waits for a scheduler. */
    public static final ToDo WITHOUT_NODE_NAME =
            ToDo.of(
                    "replace the nodeName of the pod template by a nodeSelector for kubernetes.io/hostname");

    /** From the gravest. Up to {@link #UNBOUND}, the pod can start on no node. */
    public enum Kind {
        NO_COPY,
        DEAD_NODE,
        DELETED_NODE,
        NOBODY_ATTACHES,
        LOST_CLAIM,
        DELETED_CLAIM,
        RELEASED_VOLUME,
        NO_CLASS,
        NO_VOLUME,
        NAMED_NODE,
        NO_DRIVER,
        NO_TAGGED_DISK,
        NO_DISK,
        UNBOUND,
        LOST_DISK,
        OLD_TEMPLATE,
        WRONG_NODE,
        IN_USE,
        ATTACHED_ELSEWHERE,
        NO_STORAGE,
        NOT_ATTACHED,
        UNREADY
    }

    /** Creates a trouble of a kind that needs no words of a storage system. */
    public StartTrouble(Kind kind, PodState pod, String claim, String subject) {
        this(kind, pod, claim, subject, Optional.empty());
    }

    /** The gravest one. A pod that is Ready on a Ready node has none. */
    public static Optional<StartTrouble> of(ClusterView view, PodState pod, Instant now) {
        Optional<NodeState> node = pod.node().map(view::node).filter(NodeState::ready);
        if (pod.finished() || pod.isParked() || (pod.ready() && node.isPresent())) {
            return Optional.empty();
        }
        List<StartTrouble> all = new ArrayList<>(VolumeTroubles.of(view, pod));
        if (!pod.claims().isEmpty() && (pod.isPending() || pod.starting())) {
            view.policiesOf(pod).stream()
                    .flatMap(policy -> NeededPodsCheck.stoppedForRestart(view, policy))
                    .forEach(what ->
                            all.add(
                                    new StartTrouble(
                                            Kind.NOBODY_ATTACHES,
                                            pod,
                                            pod.claims().getFirst().claim(),
                                            what)));
        }
        if (hasOldTemplate(view, pod, now)) {
            all.add(new StartTrouble(Kind.OLD_TEMPLATE, pod, "", ""));
        }
        if (node.isPresent() && pod.starting()) {
            VolumeInUse.of(view, pod).stream()
                    .filter(used -> !used.node().equals(node.get()) && !used.user().starting())
                    .forEach(used ->
                            all.add(
                                    new StartTrouble(
                                            Kind.IN_USE, pod, used.claim(), used.user().name())));
            if (UsableNodes.lacksStorage(view, pod, node.get())) {
                all.add(new StartTrouble(Kind.NO_STORAGE, pod, "", node.get().name()));
            }
        }
        if (StuckMembers.isStuck(view, pod, now)) {
            all.add(new StartTrouble(Kind.UNREADY, pod, "", pod.node().orElseThrow()));
        }
        return all.stream().min(Comparator.comparing(StartTrouble::kind));
    }

    /** A StatefulSet waits for a pod to be Ready before it replaces it. */
    private static boolean hasOldTemplate(ClusterView view, PodState pod, Instant now) {
        // The way out deletes the pod, so one that has run must have its data on claims that stay.
        boolean crashes =
                StuckMembers.isStuck(view, pod, now)
                        && !pod.claims().isEmpty()
                        && DataVolume.allOf(view, pod).stream()
                                .noneMatch(data -> data.goesWith(pod));

        return (pod.isPending()
                        || pod.starting()
                        || pod.past() == PodState.Past.NEVER_READY
                        || crashes)
                && !pod.terminating()
                && Successor.newerRevision(view, pod).isPresent();
    }

    /** What it has against every node; empty if another node may help. */
    public Optional<Obstacle> obstacle() {
        return kind.compareTo(Kind.UNBOUND) <= 0
                ? Optional.of(Obstacle.of(Obstacle.Kind.VolumeUnavailable, claim))
                : Optional.empty();
    }

    /** For people, as a clause that begins with the pod. */
    public String text() {
        String volume = "the volume of PVC " + claim;
        return pod.key()
                + (obstacle().isPresent() ? " may run on no node: " : " does not start: ")
                + switch (kind) {
                    case NO_COPY ->
                            "too few current copies of %s are online. Its copies are on %s"
                                    .formatted(volume, subject);
                    case DEAD_NODE ->
                            "%s is still attached to %s, which is not Ready"
                                    .formatted(volume, subject);
                    case DELETED_NODE ->
                            "a VolumeAttachment keeps %s on %s, which was deleted"
                                    .formatted(volume, subject);
                    case NOBODY_ATTACHES ->
                            "%s is down, so nothing attaches %s".formatted(subject, volume);
                    case LOST_CLAIM ->
                            "PVC %s is Lost, because its PersistentVolume is gone or taken"
                                    .formatted(claim);
                    case DELETED_CLAIM -> "PVC %s is being deleted".formatted(claim);
                    case RELEASED_VOLUME -> released(claim, subject);
                    case NO_VOLUME -> "PVC %s waits, because %s".formatted(claim, subject);
                    case NAMED_NODE ->
                            "PVC %s waits for a scheduler to choose a node, and the pod has a nodeName"
                                    .formatted(claim);
                    case NO_CLASS ->
                            "PVC %s has no volume, and %s"
                                    .formatted(
                                            claim,
                                            subject.isEmpty()
                                                    ? "no StorageClass"
                                                    : "there is no StorageClass " + subject);
                    case NO_DRIVER ->
                            "%s needs the CSI driver %s, which no node has"
                                    .formatted(volume, subject);
                    case NO_DISK, NO_TAGGED_DISK ->
                            unplaced.orElseThrow().system()
                                    + " has found no disk for a replica of "
                                    + volume
                                    + (subject.isEmpty() ? "" : ": " + subject);
                    case LOST_DISK ->
                            "%s is on a node that is gone or fenced%s"
                                    .formatted(volume, subject.isEmpty() ? "" : ": " + subject);
                    case UNBOUND ->
                            "PVC %s has no volume yet, and its StorageClass does not wait for a pod"
                                    .formatted(claim);
                    case OLD_TEMPLATE ->
                            "its template is outdated, and a StatefulSet may wait for it to be Ready before it replaces it";
                    case WRONG_NODE ->
                            "it is bound to %s, and %s attaches only on %s, where a copy is"
                                    .formatted(pod.node().orElseThrow(), volume, subject);
                    case IN_USE -> "pod %s uses %s on another node".formatted(subject, volume);
                    case ATTACHED_ELSEWHERE ->
                            "%s is still attached to %s".formatted(volume, subject);
                    case NO_STORAGE ->
                            "the CSI driver or the storage system of its volume does not serve on "
                                    + subject;
                    case NOT_ATTACHED -> "%s is not attached to %s yet".formatted(volume, subject);
                    case UNREADY ->
                            "it has not been Ready since %s, although its node %s is"
                                    .formatted(Instant.ofEpochSecond(pod.unreadySince()), subject);
                };
    }

    /** Says that a claim cannot bind the volume that it names, as a clause. */
    public static String released(String claim, String volume) {
        return "PVC %s names the volume %s, which is Released and still refers to a deleted PVC"
                .formatted(claim, volume);
    }

    /** Returns how a claim gets a volume that is Released. */
    public static ToDo reserve(String volume, String namespace, String claim) {
        return ToDo.of(
                "if the data of %s is meant for this PVC, reserve the volume for it"
                        .formatted(volume),
                Kubectl.reserveVolume(volume, namespace, claim));
    }

    /** How it ends. */
    public ToDo toDo() {
        return switch (kind) {
            case NO_COPY ->
                    ToDo.of(
                            "if a node with a copy is down, bring it back. Otherwise repair the volume in its storage system");
            case DEAD_NODE ->
                    ToDo.of(
                            "bring %s back; if it is gone, holdfast survive says whether to fence it"
                                    .formatted(subject));
            case DELETED_NODE ->
                    ToDo.of(
                            "make sure that the machine %s is off. Then detach the volume in its storage system, and delete that VolumeAttachment"
                                    .formatted(subject));
            case NOBODY_ATTACHES -> ToDo.of("bring back a majority of the pods of " + subject);
            case LOST_CLAIM ->
                    ToDo.of("recreate its PersistentVolume, or restore the data into a new PVC");
            case DELETED_CLAIM ->
                    ToDo.of(
                            "see which pod or finalizer still holds the PVC",
                            Kubectl.of(pod.namespace(), "describe", "pvc", claim));
            case RELEASED_VOLUME -> reserve(subject, pod.namespace(), claim);
            case NO_VOLUME -> CORRECT_CLASS;
            case NAMED_NODE -> WITHOUT_NODE_NAME;
            case NO_CLASS ->
                    ToDo.of(
                            "create a PersistentVolume for the PVC, or recreate it with a StorageClass that exists");
            case NO_DRIVER -> ToDo.of("install the CSI driver " + subject);
            case NO_TAGGED_DISK -> ToDo.of(unplaced.orElseThrow().tagsRemedy());
            case NO_DISK -> ToDo.of(unplaced.orElseThrow().roomRemedy());
            case LOST_DISK -> ToDo.of("bring that node back, or restore the data into a new PVC");
            case UNBOUND ->
                    ToDo.of(
                            "read in the PVC's events why it gets no volume",
                            Kubectl.of(pod.namespace(), "describe", "pvc", claim));
            case OLD_TEMPLATE ->
                    ToDo.of(
                            "delete the pod, so that it is recreated from the new template",
                            Kubectl.delete(pod.namespace(), pod.name()));
            case WRONG_NODE ->
                    pod.owner().isEmpty()
                            ? ToDo.of("delete the pod, and create it again on " + subject)
                            : ToDo.of(
                                    "delete the pod, so that it is recreated. If it then misses %s again, remove any nodeName from its template, and give it the label %s=Required"
                                            .formatted(subject, WellKnown.LOCALITY),
                                    Kubectl.delete(pod.namespace(), pod.name()));
            case IN_USE -> VolumeInUse.wayOut(pod, subject);
            case NO_STORAGE -> ToDo.of("bring the storage system back on " + subject);
            case ATTACHED_ELSEWHERE, NOT_ATTACHED, UNREADY ->
                    ToDo.of(
                            "read in its events why",
                            Kubectl.of(pod.namespace(), "describe", "pod", pod.name()));
        };
    }

    /**
     * The pod whose nodes are of interest: that of the new template, if this one has an old one.
     */
    public PodState podToPlace(ClusterView view) {
        return kind == Kind.OLD_TEMPLATE ? Successor.of(view, pod) : pod;
    }
}
