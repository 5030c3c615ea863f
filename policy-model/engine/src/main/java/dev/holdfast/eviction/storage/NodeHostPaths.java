package dev.holdfast.eviction.storage;

import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.replica.HostData;
import dev.holdfast.status.Wording;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeAffinity;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.pod.HostPathVolume;
import dev.holdfast.view.rules.NamedPlaces;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds who keeps data in the hostPaths of a node: the pods that run there, have finished there or
 * wait for it, the workloads without a running pod whose template names the node, and the pods that
 * may have left it since its cordon. Making one looks at every pod and StatefulSet.
 *
 * <p>The cordon's time is the {@code timeAdded} of the taint {@code
 * node.kubernetes.io/unschedulable}; without it, each pod that is younger than the Node counts. A
 * pod cannot have run on the node if its node affinity, its template's {@code nodeName}, an older
 * local volume or a {@code node-role.kubernetes.io/} taint excludes the node.
 */
public final class NodeHostPaths {
    /**
     * A pod or a workload that has data in hostPaths.
     *
     * @param name without its namespace, as {@code --accept-data-loss} takes it
     * @param workload as kubectl names it, such as {@code statefulset/db}
     * @param pod absent unless a pod runs on the node or waits for it
     * @param accepted whether the user accepts the loss
     * @param supposed whether it runs elsewhere, and only may have left data on the node
     */
    record Writer(
            String namespace,
            String name,
            String workload,
            List<String> paths,
            Optional<PodState> pod,
            boolean accepted,
            boolean supposed) {
        String key() {
            return namespace + "/" + name;
        }
    }

    /** A CronJob names each Job after itself and the minute of its schedule. */
    private static final Pattern SCHEDULED_MINUTE = Pattern.compile("-\\d{8}$");

    private final ClusterView view;
    private final Map<String, List<Writer>> byNode = new HashMap<>();

    /** The workloads whose pods show where their data is, as {@code namespace/kind/name}. */
    private final Set<String> withPods = new HashSet<>();

    /** The pods with data in a hostPath that are Pending, and may run on several nodes. */
    private final List<PodState> withoutNode = new ArrayList<>();

    /** The pods with data in a hostPath that may have had a predecessor on another node. */
    private final List<PodState> successors = new ArrayList<>();

    NodeHostPaths(ClusterView view) {
        this.view = view;
        view.forEachPod(this::addPod);
        withoutNode.forEach(this::addPending);
        view.forEachStatefulSet(this::addStatefulSet);
        view.listed()
                .all(ListedFact.DeploymentWithHostPaths.class)
                .forEach(its ->
                        addStopped(
                                new Writer(
                                        its.namespace(),
                                        its.name(),
                                        "deployment/" + its.name(),
                                        its.paths(),
                                        Optional.empty(),
                                        isAccepted(its.namespace(), its.name()),
                                        false),
                                its.affinity()));
    }

    /**
     * Returns {@code namespace/name} of all who have data in a hostPath, as {@code
     * --accept-data-loss} takes them.
     */
    public static List<String> namesForLoss(ClusterView view) {
        return new NodeHostPaths(view)
                .byNode.values().stream().flatMap(List::stream).map(Writer::key).toList();
    }

    /**
     * Returns {@code namespace/name} of those who may have left data on a cordoned node, and whose
     * loss nobody has accepted.
     */
    public static List<String> mayHaveLeftData(ClusterView view, String node) {
        return new NodeHostPaths(view)
                .mayHaveLeft(node)
                .filter(writer -> !writer.accepted)
                .map(Writer::key)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns those who have data on a node, sorted by name. */
    List<Writer> on(String node) {
        List<Writer> known = byNode.getOrDefault(node, List.of());
        return Stream.concat(
                        known.stream(),
                        mayHaveLeft(node)
                                .filter(left ->
                                        known.stream()
                                                .noneMatch(writer ->
                                                        writer.key().equals(left.key())
                                                                && writer.paths.containsAll(
                                                                        left.paths))))
                .distinct()
                .sorted(Comparator.comparing(Writer::key))
                .toList();
    }

    /** Returns warnings about the directories that pods only read, which are lost with a node. */
    List<String> warnings(String node) {
        List<String> warnings = new ArrayList<>();
        for (PodState pod : view.podsOn(node)) {
            List<String> paths =
                    HostPathVolume.paths(
                            HostData.neededBy(view, pod).stream()
                                    .filter(volume -> !volume.isDevice())
                                    .toList());
            if (!paths.isEmpty() && !pod.finished() && !pod.belongsToNode() && !isOfStorage(pod)) {
                warnings.add(
                        "%s mounts the hostPath %s, which is lost with %s. Holdfast does not count it as data, so check that you can restore it"
                                .formatted(pod.key(), Wording.names(paths), node));
            }
        }
        return warnings;
    }

    private boolean isOfStorage(PodState pod) {
        return view.storageSystems().stream()
                .flatMap(system -> system.hosts().stream())
                .anyMatch(hosts -> hosts.namespace().equals(pod.namespace()));
    }

    private Stream<Writer> mayHaveLeft(String name) {
        @Nullable NodeState node = view.node(name);
        return node == null || node.schedulable()
                ? Stream.empty()
                : successors.stream()
                        .filter(pod -> FormerNodes.mayInclude(view, pod, node))
                        .map(pod -> writer(pod, true));
    }

    private void addPod(PodState pod) {
        if (pod.needs().hostPaths().isEmpty() || pod.belongsToNode()) {
            return;
        }
        boolean hasData = !HostData.of(view, pod).isEmpty();
        if (pod.finished()) {
            pod.node().filter(_ -> hasData).ifPresent(node -> add(node, writer(pod, false)));
            return;
        }
        if (hasData && !pod.isOwnedBy("Job")) {
            successors.add(pod);
        }
        Optional<String> node = DrainedPods.presentOrAwaitedNode(view, pod);
        if (node.isEmpty() && hasData) {
            withoutNode.add(pod);
            return;
        }
        withPods.add(pod.namespace() + "/" + pod.workload());
        if (hasData) {
            add(node.orElseThrow(), writer(pod, false));
        }
    }

    /**
     * Its data may be on each node that it names, except where another pod of its workload runs.
     */
    private void addPending(PodState pod) {
        if (withPods.contains(pod.namespace() + "/" + pod.workload())) {
            namedNodes(pod.constraints().affinity())
                    .filter(node ->
                            view.podsOn(node).stream()
                                    .noneMatch(other ->
                                            other.namespace().equals(pod.namespace())
                                                    && other.workload().equals(pod.workload())))
                    .forEach(node -> add(node, writer(pod, false)));
        }
    }

    private Writer writer(PodState pod, boolean supposed) {
        // One name must cover all runs of a CronJob, because the next may come during the drain.
        Optional<String> job =
                pod.owner().filter(_ -> pod.isOwnedBy("Job")).map(PodState.Owner::name);
        String name =
                job.map(run -> SCHEDULED_MINUTE.matcher(run).replaceFirst(""))
                        .or(pod::deployment)
                        .orElse(pod.name());
        return new Writer(
                pod.namespace(),
                name,
                pod.workload(),
                HostData.of(view, pod),
                Optional.of(pod).filter(_ -> !supposed && !pod.finished()),
                isAccepted(pod.namespace(), name)
                        || job.filter(run ->
                                        isAccepted(pod.namespace(), run)
                                                || isAccepted(pod.namespace(), pod.name()))
                                .isPresent(),
                supposed);
    }

    private void addStatefulSet(StatefulSetState set) {
        PodState template = set.template();
        if (template.needs().hostPaths().isEmpty()
                || HostData.isDeclaredHarmless(template.annotations())) {
            return;
        }
        // The consent for its only pod also holds while that pod is being recreated.
        boolean accepted =
                isAccepted(set.namespace(), set.name())
                        || (set.replicas() <= 1 && isAccepted(set.namespace(), set.pod(0).name()));
        addStopped(
                new Writer(
                        set.namespace(),
                        set.name(),
                        "statefulset/" + set.name(),
                        template.needs().hostPaths(),
                        Optional.empty(),
                        accepted,
                        false),
                template.constraints().affinity());
    }

    private void addStopped(Writer workload, NodeAffinity affinity) {
        // A device may be a USB stick, and no pod shows what it is used for.
        List<String> paths =
                workload.paths.stream()
                        .filter(path -> !path.startsWith("/dev/") && !path.equals("/dev"))
                        .toList();
        if (paths.isEmpty() || withPods.contains(workload.namespace + "/" + workload.workload)) {
            return;
        }
        Writer writer =
                new Writer(
                        workload.namespace,
                        workload.name,
                        workload.workload,
                        paths,
                        Optional.empty(),
                        workload.accepted,
                        false);
        namedNodes(affinity).forEach(node -> add(node, writer));
    }

    /** Returns none for an affinity that selects a pool, such as a zone. */
    private Stream<String> namedNodes(NodeAffinity affinity) {
        int[] nodes = affinity.isEmpty() ? new int[0] : view.matching(affinity);
        return nodes.length == 1 || NamedPlaces.of(affinity).kind() == NamedPlaces.Kind.Nodes
                ? Arrays.stream(nodes).mapToObj(id -> Objects.requireNonNull(view.node(id)).name())
                : Stream.empty();
    }

    private void add(String node, Writer writer) {
        byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(writer);
    }

    private boolean isAccepted(String namespace, String name) {
        return view.facts(namespace).disks().acceptedLoss().contains(name);
    }
}
