package dev.holdfast.view;

import dev.holdfast.policy.Domain;
import dev.holdfast.view.storage.StorageTaint;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A Node, reduced to the fields that Holdfast's rules read, together with what CSINodes and storage
 * systems say about it.
 *
 * @param ready condition Ready is True
 * @param notReadySince when that condition stopped to be True, seconds since the epoch; 0 when it
 *     is True or the time is unknown
 * @param schedulable not cordoned ({@code spec.unschedulable})
 * @param allocatable by resource, in thousandths of its unit
 * @param storageDown the storage systems, and their CSI drivers, that report that they do not serve
 *     on this node
 * @param drained the pods that {@code holdfast drain} has evicted from it
 * @param missing the CSI drivers that other nodes have, and this one has not
 * @param withoutCopies the drivers whose storage systems have disks on other nodes, and none here
 * @param terminating it has a deletion timestamp
 * @param created when the Node object was created, in seconds since the epoch; 0 when unknown. A
 *     machine that was installed again under its old name has a new one
 * @param cordonedSince when it was cordoned, in seconds since the epoch; 0 when it is not, or the
 *     time is unknown; {@link #OWN_CORDON} once the drain in question has begun with it
 */
public record NodeState(
        String name,
        Map<String, String> labels,
        boolean ready,
        long notReadySince,
        boolean schedulable,
        List<Taint> taints,
        Map<String, Long> allocatable,
        List<String> storageDown,
        Drained drained,
        MissingDrivers missing,
        List<String> withoutCopies,
        boolean terminating,
        long created,
        long cordonedSince) {
    /**
     * The {@code notReadySince} of a node that is lost only in a what-if question. It is earlier
     * than any wait.
     */
    public static final long LONG_AGO = 1;

    /**
     * The {@code cordonedSince} of a node that the drain in question has begun to replace. That
     * drain has accounted for the node's disks before any pod left.
     */
    public static final long OWN_CORDON = Long.MAX_VALUE;

    /** Creates a node without a drain's annotation, and with all CSI drivers. */
    public NodeState(
            String name,
            Map<String, String> labels,
            boolean ready,
            long notReadySince,
            boolean schedulable,
            List<Taint> taints,
            Map<String, Long> allocatable,
            List<String> storageDown) {
        this(
                name,
                labels,
                ready,
                notReadySince,
                schedulable,
                taints,
                allocatable,
                storageDown,
                Drained.NOBODY,
                MissingDrivers.NONE,
                List.of(),
                false,
                0,
                0);
    }

    public NodeState {
        labels = Map.copyOf(labels);
        taints = List.copyOf(taints);
        allocatable = Map.copyOf(allocatable);
        storageDown = List.copyOf(storageDown);
        withoutCopies = List.copyOf(withoutCopies);
    }

    /** Returns a host's name as a Node would have it. A kubelet writes it in lower case. */
    public static String nameOfHost(String host) {
        return host.toLowerCase(Locale.ROOT);
    }

    /** A node that is Ready and schedulable, without taints. */
    public static NodeState ready(String name, Map<String, String> labels) {
        return new NodeState(name, labels, true, 0, true, List.of(), Map.of(), List.of());
    }

    /**
     * This node, NotReady.
     *
     * @param since seconds since the epoch; 0 when unknown
     */
    public NodeState notReady(long since) {
        return withState(false, since, schedulable, drained);
    }

    /** Returns this node as dead, for a question about its loss. */
    public NodeState lostInSimulation() {
        return notReady(LONG_AGO);
    }

    /** Whether it is down only in a question about its loss. */
    public boolean isLostInSimulation() {
        return notReadySince == LONG_AGO;
    }

    /** Returns the labels of another node like this one. */
    public Map<String, String> labelsFor(String other) {
        Map<String, String> same = new HashMap<>(labels);
        same.replaceAll((key, value) ->
                key.equals(Domain.NODE.key()) || value.equals(name) ? other : value);
        return same;
    }

    /** Returns this node as a drain would cordon it. An earlier cordon keeps its time. */
    public NodeState cordoned() {
        return schedulable ? cordonedAt(0) : this;
    }

    /** Returns this node, cordoned at a time in seconds since the epoch. */
    public NodeState cordonedAt(long time) {
        return withState(ready, notReadySince, false, drained).withTimes(created, time);
    }

    /** Returns this node, on which the storage systems of these drivers have no disk. */
    public NodeState withoutDisksOf(List<String> drivers) {
        return withStorage(storageDown, missing, drivers);
    }

    /** Returns this node, on which these storage systems do not serve. */
    public NodeState withStorageDown(List<String> down) {
        return withStorage(down, missing, withoutCopies);
    }

    /** Returns this node without some CSI drivers. */
    public NodeState with(MissingDrivers drivers) {
        return withStorage(storageDown, drivers, withoutCopies);
    }

    private NodeState withStorage(
            List<String> down, MissingDrivers drivers, List<String> withoutDisks) {
        return new NodeState(
                name,
                labels,
                ready,
                notReadySince,
                schedulable,
                taints,
                allocatable,
                down,
                drained,
                drivers,
                withoutDisks,
                terminating,
                created,
                cordonedSince);
    }

    /** Returns this node with another creation time, in seconds since the epoch. */
    public NodeState createdAt(long time) {
        return withTimes(time, cordonedSince);
    }

    private NodeState withTimes(long creation, long cordon) {
        return new NodeState(
                name,
                labels,
                ready,
                notReadySince,
                schedulable,
                taints,
                allocatable,
                storageDown,
                drained,
                missing,
                withoutCopies,
                terminating,
                creation,
                cordon);
    }

    /** Returns this node with another annotation of a drain. */
    public NodeState with(Drained mark) {
        return withState(ready, notReadySince, schedulable, mark);
    }

    private NodeState withState(boolean isReady, long since, boolean takesPods, Drained mark) {
        return new NodeState(
                name,
                labels,
                isReady,
                since,
                takesPods,
                taints,
                allocatable,
                storageDown,
                mark,
                missing,
                withoutCopies,
                terminating,
                created,
                cordonedSince);
    }

    /**
     * Whether it does not come back, as far as anybody can tell: it was declared dead, or it has
     * been NotReady for longer than members wait.
     *
     * @param now seconds since the epoch
     * @param wait seconds
     */
    public boolean isLost(long now, long wait) {
        return isOutOfService() || (notReadySince > 0 && now - notReadySince > wait);
    }

    /** Whether somebody declared it dead (non-graceful node shutdown). */
    public boolean isOutOfService() {
        return taints.stream().anyMatch(taint -> taint.key().equals(Taint.OUT_OF_SERVICE));
    }

    /** Whether an autoscaler is about to delete it. */
    public boolean isChosenByAutoscaler() {
        return taints.stream().anyMatch(taint -> Taint.CHOSEN.contains(taint.key()));
    }

    /** Whether the node is being deleted, was declared dead, or was chosen by an autoscaler. */
    public boolean isBeingRemoved() {
        return terminating || isOutOfService() || isChosenByAutoscaler();
    }

    /** Whether a volume whose copies are unknown may have one here. */
    public boolean mayHaveCopyOf(VolumeState volume) {
        return !withoutCopies.contains(volume.driver());
    }

    /**
     * Whether an autoscaler empties this node, and no person. {@code kubectl drain} cordons a node,
     * and Karpenter does not. cluster-autoscaler may, but soon gives up and removes its taint.
     */
    public boolean isDrainedByAutoscaler() {
        return schedulable ? isChosenByAutoscaler() : isChosenByClusterAutoscaler();
    }

    /**
     * Whether cluster-autoscaler is about to delete it. Unlike Karpenter, it adds no node first.
     */
    public boolean isChosenByClusterAutoscaler() {
        return taints.stream().anyMatch(taint -> taint.key().equals(Taint.TO_BE_DELETED));
    }

    /**
     * Whether nobody can tell what runs on it: it sends no sign of life, and was not declared dead.
     */
    public boolean isSilent() {
        return !ready
                && !isOutOfService()
                && taints.stream().anyMatch(taint -> taint.key().equals(Taint.UNREACHABLE));
    }

    /**
     * Whether it boots, or has just done so: its missing drivers may still come.
     *
     * @param now seconds since the epoch
     */
    public boolean isStarting(long now) {
        return !ready
                || (missing.readySince > 0 && now - missing.readySince < MissingDrivers.START)
                || taints.stream().anyMatch(Taint::isOfStart);
    }

    /**
     * Returns the entry of {@link #storageDown} for a storage system that serves the node's own
     * copies, and reaches no others.
     */
    public static String isolated(String system) {
        return system + " (remote)";
    }

    /** Whether a volume has no current copy here, and its storage system reaches no other. */
    public boolean isCutOffFrom(VolumeState volume) {
        return !storageDown.isEmpty()
                && volume.copies() instanceof Copies.Listed listed
                && storageDown.contains(isolated(listed.system()))
                && listed.serving().noneMatch(name::equals);
    }

    /**
     * Whether the driver of a volume is missing here, or its storage system says that it is down.
     */
    public boolean lacksStorageOf(VolumeState volume) {
        return storageDown.contains(volume.driver())
                || missing.names.contains(volume.driver())
                || (volume.copies() instanceof Copies.Listed listed
                        && storageDown.contains(listed.source()));
    }

    /**
     * The annotation by which a drain reserves the evicted members' zone and rack for their return.
     *
     * @param members as {@code namespace/name}
     * @param until when the members stop waiting for that place, in seconds since the epoch
     */
    public record Drained(List<String> members, long until) {
        /** No annotation. */
        public static final Drained NOBODY = new Drained(List.of(), 0);

        public Drained {
            members = List.copyOf(members);
        }
    }

    /**
     * CSI drivers that the CSINode of a node does not list.
     *
     * @param names sorted
     * @param readySince when the node turned Ready, in seconds since the epoch; 0 when unknown
     */
    public record MissingDrivers(List<String> names, long readySince) {
        /** It has all, or nothing says which it has. */
        public static final MissingDrivers NONE = new MissingDrivers(List.of(), 0);

        /** The seconds that a new node gets to pull and start its drivers. */
        private static final long START = 5 * 60;

        public MissingDrivers {
            names = List.copyOf(names);
        }
    }

    /**
     * A taint (core/v1).
     *
     * @param ofStorage present if a storage system is known to set it
     */
    public record Taint(String key, String value, String effect, Optional<StorageTaint> ofStorage) {
        /** Somebody declared the node dead (non-graceful node shutdown). */
        public static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

        /** Kubernetes keeps it on a node that is cordoned. */
        public static final String UNSCHEDULABLE = "node.kubernetes.io/unschedulable";

        /** Kubernetes has had no sign of life of the node for a while. */
        static final String UNREACHABLE = "node.kubernetes.io/unreachable";

        private static final String TO_BE_DELETED = "ToBeDeletedByClusterAutoscaler";

        private static final Set<String> CHOSEN =
                Set.of("karpenter.sh/disrupted", "karpenter.sh/disruption", TO_BE_DELETED);

        /** Creates a taint that is not of a storage system. */
        public Taint(String key, String value, String effect) {
            this(key, value, effect, Optional.empty());
        }

        /**
         * Whether an autoscaler sets a taint with this key on a node that it is about to delete.
         */
        public static boolean isOfRemoval(String key) {
            return CHOSEN.contains(key);
        }

        /** Whether the key is one that a program sets while the node starts. */
        private boolean isOfStart() {
            return !CHOSEN.contains(key) && PassingTaints.isOfStart(key);
        }

        /**
         * Whether it keeps pods away for good, and not only while the node starts, drains or is
         * maintained.
         */
        public boolean lasts() {
            return (effect.equals("NoSchedule") || effect.equals("NoExecute")) && !passes();
        }

        private boolean passes() {
            return ofStorage
                    .map(StorageTaint::goesByItself)
                    .orElseGet(() -> PassingTaints.has(key));
        }

        /**
         * Whether the program that has set it will remove it, or the node. A person sets {@link
         * #OUT_OF_SERVICE}.
         */
        public boolean goesByItself() {
            return passes() && !key.equals(OUT_OF_SERVICE);
        }
    }
}
