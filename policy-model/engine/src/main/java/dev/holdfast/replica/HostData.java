package dev.holdfast.replica;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact.WorkloadWithHostPaths;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.pod.HostPathVolume;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tells which data a pod keeps in hostPath volumes. That data is lost with the disks of its node,
 * and stays behind when the pod moves, even if the pod has claims, too.
 */
public final class HostData {
    private HostData() {}

    /**
     * Returns the paths on a pod's node that hold its data.
     *
     * @param view with the facts of presets, which know agents and read the annotations of
     *     workloads
     */
    public static List<String> of(ClusterView view, PodState pod) {
        return HostPathVolume.paths(volumesOf(view, pod));
    }

    /** Returns the volumes whose paths {@link #of} returns. */
    public static List<HostPathVolume> volumesOf(ClusterView view, PodState pod) {
        return pod.needs().hostVolumes().isEmpty() || isStoredOutside(view, pod)
                ? List.of()
                : written(view, pod);
    }

    /**
     * Returns the hostPaths with a pod's data, whether they are on its node or on network storage.
     */
    private static List<HostPathVolume> written(ClusterView view, PodState pod) {
        Set<String> withoutData = withoutData(view, pod);
        return pod.needs().hostVolumes().stream()
                .filter(volume ->
                        mayHoldData(view, pod, volume) && !withoutData.contains(volume.path()))
                .toList();
    }

    private static boolean mayHoldData(ClusterView view, PodState pod, HostPathVolume volume) {
        return volume.hasData() && !(volume.ifMember() && view.policiesOf(pod).isEmpty());
    }

    /**
     * Returns the further hostPaths that another node may lack: devices, sockets, and directories
     * that the pod only reads.
     */
    public static List<HostPathVolume> neededBy(ClusterView view, PodState pod) {
        Set<String> withoutData = withoutData(view, pod);
        return pod.needs().hostVolumes().stream()
                .filter(volume ->
                        !mayHoldData(view, pod, volume) && !withoutData.contains(volume.path()))
                .filter(volume -> volume.isDevice() || !isStoredOutside(view, pod))
                .toList();
    }

    /** Returns the directories on a pod's node that it only reads, and that somebody may miss. */
    public static List<String> onlyReadBy(ClusterView view, PodState pod) {
        return view.facts(pod.namespace()).disks().disposable().contains(pod.name())
                ? List.of()
                : HostPathVolume.paths(
                        neededBy(view, pod).stream()
                                .filter(HostPathVolume::readDirectory)
                                .toList());
    }

    private static Set<String> withoutData(ClusterView view, PodState pod) {
        return view.facts(pod.namespace()).disks().withoutData().getOrDefault(pod.name(), Set.of());
    }

    /** Whether {@link WellKnown#STORED} declares a pod's hostPaths to be network storage. */
    public static boolean isStoredOutside(ClusterView view, PodState pod) {
        return view.facts(pod.namespace()).disks().storedOutside().contains(pod.name());
    }

    /**
     * Whether a pod has no claim, and keeps its data in hostPaths, which may be network storage.
     */
    public static boolean hasOnlyHostPaths(ClusterView view, PodState pod) {
        return pod.claims().isEmpty()
                && !pod.needs().hostVolumes().isEmpty()
                && !written(view, pod).isEmpty();
    }

    /** Whether a pod has no claim, and keeps its data in a hostPath on its node's own disks. */
    public static boolean isOnlyStorage(ClusterView view, PodState pod) {
        return pod.claims().isEmpty() && isOnNode(view, pod);
    }

    /** Whether a pod has data in a hostPath on its node's own disks, with claims or without. */
    public static boolean isOnNode(ClusterView view, PodState pod) {
        return !volumesOf(view, pod).isEmpty();
    }

    /** Whether the annotations of a workload say that its hostPaths hold no data of a node. */
    public static boolean isDeclaredHarmless(Map<String, String> annotations) {
        return WellKnown.STORED_OUTSIDE.equals(annotations.get(WellKnown.STORED))
                || "none".equalsIgnoreCase(annotations.getOrDefault(WellKnown.DATA, "").strip());
    }

    /**
     * Returns the nodes that a pod's template allows. A pod does not show whether its template has
     * a {@code nodeName}, or has changed since.
     */
    public static NodeAffinity templateAffinity(ClusterView view, PodState pod) {
        return StatefulSetState.of(view, pod)
                .map(StatefulSetState::template)
                .flatMap(template ->
                        template.namedNode()
                                .map(NodeAffinity::only)
                                .or(() ->
                                        Optional.of(template.constraints().affinity())
                                                .filter(_ ->
                                                        !template.needs().hostVolumes().isEmpty())))
                .or(() ->
                        workloadOf(view, pod)
                                .map(WorkloadWithHostPaths::affinity)
                                .filter(its -> !its.isEmpty()))
                .orElseGet(() -> DataPins.without(view, pod).constraints().affinity());
    }

    /** Returns when a pod's workload was created, in seconds since the epoch; 0 when unknown. */
    public static long workloadCreated(ClusterView view, PodState pod) {
        return pod.owner().isEmpty()
                ? pod.created()
                : StatefulSetState.of(view, pod)
                        .map(StatefulSetState::created)
                        .or(() -> workloadOf(view, pod).map(WorkloadWithHostPaths::created))
                        .orElse(0L);
    }

    private static Optional<WorkloadWithHostPaths> workloadOf(ClusterView view, PodState pod) {
        return view.listed()
                .about(WorkloadWithHostPaths.class, pod.namespace())
                .filter(its -> its.workload().equals(pod.workload()))
                .findFirst();
    }

    /**
     * Whether a pod tolerates the taint of a node's role, such as the control plane's. A node has
     * that from the start, while any other taint may come and go.
     */
    public static boolean toleratesRoleOf(PodState pod, NodeState node) {
        return pod.constraints()
                .tolerates(
                        node.taints().stream()
                                .filter(taint ->
                                        taint.lasts()
                                                && taint.key()
                                                        .startsWith("node-role.kubernetes.io/"))
                                .toList());
    }
}
