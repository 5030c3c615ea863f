package dev.holdfast.fit;

import dev.holdfast.policy.document.Printable;
import dev.holdfast.replica.VolumeInUse;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.storage.StorageTaint;
import java.util.Optional;

/**
 * Kubernetes' own reason against a node for a pod.
 *
 * @param subject the resource or the label that the node lacks, or the pod that is in the way; else
 *     empty
 * @param observed what the pod asks for, where it is a matter of numbers
 * @param limit what the node has of it, or has left
 * @param taint what the taint in the way means, if a storage system has set it
 */
public record Obstacle(
        Kind kind,
        String subject,
        Optional<String> observed,
        Optional<String> limit,
        Optional<StorageTaint> taint) {
    /** What is in the way, from what is easiest to remove. */
    public enum Kind {
        /** A scheduling gate keeps the member from all nodes. */
        Parked,
        /** The node is unschedulable. */
        Cordoned,
        /** Other pods have what the pod asks for. */
        Full,
        /** The node is not Ready. */
        NotReady,
        /** A required podAntiAffinity, of the pod or of another. */
        PodAntiAffinity,
        /** The pod's required podAffinity. */
        PodAffinity,
        /** Another pod has one of its host ports. */
        HostPort,
        /** The node has as many volumes of a driver as it can attach. */
        VolumeLimit,
        /** A new volume finds no room there, and none is free. */
        StorageFull,
        /** A claim's StorageClass has no provisioner, and no free volume fits the node. */
        NoFreeVolume,
        /** A topologySpreadConstraint of the pod with DoNotSchedule. */
        TopologySpread,
        /** The node has less than the pod asks for. */
        TooSmall,
        /** A taint that the pod does not tolerate. The subject is its key if it goes by itself. */
        Taint,
        /** The pod's nodeSelector or required node affinity. */
        NodeAffinity,
        /** The node affinity of a volume, or the topology of its StorageClass. */
        Volume,
        /** Another pod uses a volume of the pod on another node, or one that is for one pod. */
        VolumeInUse,
        /** A volume of the pod can be mounted nowhere now. */
        VolumeUnavailable
    }

    /** Creates an obstacle without amounts. */
    public static Obstacle of(Kind kind, String subject) {
        return new Obstacle(kind, subject, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Creates the obstacle of a taint that is not for a person to remove. */
    static Obstacle of(NodeState.Taint taint) {
        return new Obstacle(
                Kind.Taint, taint.key(), Optional.empty(), Optional.empty(), taint.ofStorage());
    }

    /** A clause that names no node, so that it is the same for many. */
    public String message() {
        return switch (kind) {
            case Parked -> "the pod is parked";
            case Cordoned -> "the node is cordoned";
            case Full -> "the node has too little " + subject + " left";
            case NotReady -> "the node is not Ready";
            case PodAntiAffinity -> "required podAntiAffinity keeps the pod away from others there";
            case TopologySpread ->
                    subject.isEmpty()
                            ? "the pod's topologySpreadConstraints exclude the node"
                            : "the node lacks the label %s of the pod's topologySpreadConstraints"
                                    .formatted(subject);
            case PodAffinity -> "no pod that its required podAffinity asks for is near";
            case HostPort -> "another pod has one of its host ports";
            case VolumeLimit -> "the node can attach no more volumes of " + subject;
            case NoFreeVolume ->
                    "no free PersistentVolume of StorageClass " + subject + " fits there";
            case StorageFull ->
                    "StorageClass " + subject + " has no free space for its volume there";
            case VolumeUnavailable -> "the volume of PVC " + subject + " cannot be mounted now";
            case TooSmall -> "the node has too little " + subject;
            case Taint -> "the pod does not tolerate a taint of the node";
            case NodeAffinity ->
                    subject.isEmpty()
                            ? "the pod's nodeSelector or node affinity excludes the node"
                            : "the pod template has the nodeName " + Printable.escape(subject);
            case Volume -> "a volume of the pod cannot be attached or made there";
            case VolumeInUse -> "pod " + subject + " has its volume in use";
        };
    }

    /**
     * What removes it, as a clause.
     *
     * @param node the node's name, or words that stand for it
     */
    public String fix(String node) {
        return switch (kind) {
            case Parked -> "unpark the pod";
            case Cordoned -> "uncordon " + node;
            case Full -> "free " + subject + " on " + node;
            case NotReady -> "bring " + node + " back";
            case PodAntiAffinity -> "move the pod that is in the way";
            case TopologySpread ->
                    subject.isEmpty()
                            ? "relax its topologySpreadConstraints"
                            : "give the nodes the label %s, or remove that constraint from the pod template"
                                    .formatted(subject);
            case PodAffinity ->
                    "start the pods that its required podAffinity asks for, or relax that";
            case HostPort -> "free its host ports on " + node;
            case VolumeLimit -> "move a pod with a volume away from " + node;
            case NoFreeVolume ->
                    "add a PersistentVolume of StorageClass " + subject + " on " + node;
            case StorageFull ->
                    "add storage of StorageClass "
                            + subject
                            + " on "
                            + node
                            + ", or ask for a smaller volume";
            case VolumeUnavailable -> "make the volume of PVC " + subject + " available";
            case TooSmall -> "ask for less " + subject;
            case Taint ->
                    subject.isEmpty()
                            ? "remove the taint of " + node + ", or tolerate it in the pod template"
                            : taint.map(known -> known.fix(Printable.escape(subject), node))
                                    .orElseGet(() ->
                                            NodeState.Taint.isOfRemoval(subject)
                                                    ? "add a node that the pod can use, since an autoscaler is removing "
                                                            + node
                                                    : "wait until %s has lost the temporary taint %s"
                                                            .formatted(
                                                                    node,
                                                                    Printable.escape(subject)));
            case NodeAffinity ->
                    subject.isEmpty()
                            ? "let the nodeSelector or node affinity of the pod template allow "
                                    + node
                            : "remove the nodeName from the pod template";
            case Volume -> "add a node where its volumes are";
            case VolumeInUse ->
                    "run it on the node of " + subject + ", or after that pod has ended";
        };
    }
}
