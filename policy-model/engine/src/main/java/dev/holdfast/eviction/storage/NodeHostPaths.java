package dev.holdfast.eviction.storage;

import dev.holdfast.eviction.members.DrainedPods;
import dev.holdfast.replica.HostData;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.ListedFact;
import dev.holdfast.view.NodeState;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds who has data in the hostPaths of a node: the pods that run there, have finished there or
 * wait for it, and the workloads that may have left data there, as {@link FormerNodes} tells.
 * Making one looks at every pod and StatefulSet.
 */
public final class NodeHostPaths {

    /** What a pod or a workload has to do with a directory on a node. */
    enum Use {
        WRITES,
        ONLY_READS,
        /** An earlier pod may have written to it, and its successor is elsewhere. */
        MAY_HAVE_MOVED,
        /** An earlier pod may have written to it, and has no successor. */
        MAY_HAVE_LEFT;

        boolean isPast() {
            return this == MAY_HAVE_MOVED || this == MAY_HAVE_LEFT;
        }
    }

    /**
     * A pod or a workload that has data in hostPaths.
     *
     * @param name without its namespace, as {@code --accept-data-loss} and {@code --trust} take it
     * @param workload as kubectl names it, such as {@code statefulset/db}
     * @param pod absent unless a pod runs on the node or waits for it
     * @param accepted whether the user accepts the loss
     * @param trusted whether the user has checked that nothing of value was left
     */
    record Writer(
            String namespace,
            String name,
            String workload,
            List<String> paths,
            Optional<PodState> pod,
            Use use,
            boolean accepted,
            boolean trusted) {

        String key() {
            return namespace + "/" + name;
        }

        boolean isGivenUp() {
            return accepted || trusted;
        }
    }

    /** A workload that may have left data on the nodes that pass a test. */
    private record Former(Writer writer, Predicate<NodeState> nodes) {}

    /** A CronJob names each Job after itself and the minute of its schedule. */
    private static final Pattern SCHEDULED_MINUTE = Pattern.compile("-\\d{8}$");

    /** Limits the pods that are looked up for one StatefulSet. A policy has no more members. */
    private static final int MOST_PODS = 1000;

    private final ClusterView view;
    private final Map<String, List<Writer>> byNode = new HashMap<>();
    private final List<Former> former = new ArrayList<>();

    /** The workloads that have a pod with a hostPath, as {@code namespace/kind/name}. */
    private final Set<String> withPods = new HashSet<>();

    /** The DaemonSets in {@link #former}, as {@code namespace/name}. */
    private final Set<String> daemonSets = new HashSet<>();

    NodeHostPaths(ClusterView view) {
        this.view = view;
        view.forEachPod(this::addPod);
        view.forEachStatefulSet(this::addStatefulSet);
        view.listed()
                .all(ListedFact.WorkloadWithHostPaths.class)
                .filter(its ->
                        !withPods.contains(its.template().namespace() + "/" + its.workload()))
                .forEach(its ->
                        addWithoutPod(its.template().name(), its.workload(), its.template()));
    }

    /**
     * Returns {@code namespace/name} of all who have data in a hostPath, as {@code
     * --accept-data-loss} and {@code --trust} take them.
     */
    public static List<String> names(ClusterView view) {
        NodeHostPaths all = new NodeHostPaths(view);
        return Stream.concat(
                        all.byNode.values().stream().flatMap(List::stream),
                        all.former.stream().map(Former::writer))
                .map(Writer::key)
                .toList();
    }

    /**
     * Returns {@code namespace/name} of those who may have left data on a node that nobody has
     * given up.
     */
    public static List<String> mayHaveLeftData(ClusterView view, String node) {
        return new NodeHostPaths(view)
                .on(node).stream()
                        .filter(writer -> writer.use.isPast() && !writer.isGivenUp())
                        .map(Writer::key)
                        .distinct()
                        .toList();
    }

    /** Returns those who have data on a node, sorted by name. */
    List<Writer> on(String name) {
        List<Writer> known = byNode.getOrDefault(name, List.of());
        @Nullable NodeState node = view.node(name);
        Stream<Writer> left =
                node == null || node.cordonedSince() == NodeState.OWN_CORDON
                        ? Stream.empty()
                        : former.stream().filter(each -> each.nodes.test(node)).map(Former::writer);
        return Stream.concat(known.stream(), left)
                .filter(writer -> known.stream().noneMatch(present -> accountsFor(present, writer)))
                .distinct()
                .sorted(Comparator.comparing(Writer::key))
                .toList();
    }

    /** Whether the verdict on one writer's directories also settles another entry. */
    private static boolean accountsFor(Writer present, Writer writer) {
        return present.use == Use.WRITES
                && present.paths.containsAll(writer.paths)
                && (writer.use == Use.ONLY_READS
                        || (writer.use.isPast() && present.key().equals(writer.key())));
    }

    private void addPod(PodState pod) {
        if (pod.needs().hostVolumes().isEmpty() || pod.isOwnedBy("Node")) {
            return;
        }
        // A drain judges the members of a DaemonSet with their database.
        boolean isDaemon = pod.isOwnedBy("DaemonSet");
        if (isDaemon && (isOfStorage(pod) || !view.policiesOf(pod).isEmpty())) {
            return;
        }
        List<String> written = HostData.of(view, pod);
        if (!written.isEmpty()) {
            DrainedPods.presentOrAwaitedNode(view, pod)
                    .ifPresent(node -> add(node, writer(pod, Use.WRITES, written)));
        }
        if (pod.finished()) {
            return;
        }
        withPods.add(pod.namespace() + "/" + pod.workload());
        List<String> read = HostData.onlyReadBy(view, pod);
        if (!read.isEmpty() && !isOfStorage(pod)) {
            pod.node().ifPresent(node -> add(node, writer(pod, Use.ONLY_READS, read)));
        }
        if (isDaemon
                && !written.isEmpty()
                && daemonSets.add(pod.namespace() + "/" + pod.owner().orElseThrow().name())) {
            addFormer(
                    pod.owner().orElseThrow().name(),
                    pod.workload(),
                    pod,
                    Use.MAY_HAVE_MOVED,
                    written,
                    node -> FormerNodes.mayHaveLostDaemon(pod, node));
        }
        if (!isDaemon
                && !pod.isOwnedBy("Job")
                && !written.isEmpty()
                && FormerNodes.mayFollowAnother(view, pod)) {
            addFormer(
                    nameOfWorkload(pod),
                    pod.workload(),
                    pod,
                    Use.MAY_HAVE_MOVED,
                    written,
                    node -> FormerNodes.mayInclude(view, pod, node));
        }
    }

    private boolean isOfStorage(PodState pod) {
        return view.storageSystems().stream()
                .flatMap(system -> system.hosts().stream())
                .anyMatch(hosts -> hosts.namespace().equals(pod.namespace()));
    }

    private static String nameOfWorkload(PodState pod) {
        return pod.workload().substring(pod.workload().indexOf('/') + 1);
    }

    private Writer writer(PodState pod, Use use, List<String> paths) {
        // One name must cover all runs of a CronJob, because the next may come during the drain.
        Optional<String> owner =
                pod.owner()
                        .filter(_ -> pod.isOwnedBy("Job") || pod.isOwnedBy("DaemonSet"))
                        .map(PodState.Owner::name);
        String name =
                owner.map(run -> SCHEDULED_MINUTE.matcher(run).replaceFirst(""))
                        .or(pod::deployment)
                        .orElse(pod.name());
        return new Writer(
                pod.namespace(),
                name,
                pod.workload(),
                paths,
                Optional.of(pod).filter(_ -> use == Use.WRITES && !pod.finished()),
                use,
                isAccepted(pod, name)
                        || owner.filter(run -> isAccepted(pod, run) || isAccepted(pod, pod.name()))
                                .isPresent(),
                /* trusted= */ false);
    }

    /** Adds a StatefulSet that is stopped, and each pod that it wants and lacks. */
    private void addStatefulSet(StatefulSetState set) {
        PodState template = set.template();
        if (template.needs().hostPaths().isEmpty()
                || HostData.isDeclaredHarmless(template.annotations())) {
            return;
        }
        IntStream.range(0, Math.clamp(set.replicas(), 1, MOST_PODS))
                .mapToObj(set::pod)
                .filter(made ->
                        Optional.ofNullable(view.pod(made.namespace(), made.name()))
                                .filter(pod -> !pod.finished())
                                .isEmpty())
                .forEach(made -> addWithoutPod(set.name(), made.workload(), made));
    }

    private void addWithoutPod(String name, String workload, PodState template) {
        addFormer(
                name,
                workload,
                template,
                Use.MAY_HAVE_LEFT,
                template.needs().hostPaths(),
                node ->
                        template.constraints().affinity().matches(node)
                                && HostData.toleratesRoleOf(template, node));
    }

    /**
     * Trust covers only the pods that existed when it was given, because a later one has left more.
     */
    private void addFormer(
            String name,
            String workload,
            PodState pod,
            Use use,
            List<String> paths,
            Predicate<NodeState> nodes) {
        // A device may be a USB stick, and no pod shows what it is used for.
        List<String> directories =
                paths.stream().filter(path -> !(path + "/").startsWith("/dev/")).toList();
        Map<String, Long> trust = view.facts(pod.namespace()).disks().trusted();
        boolean trusted =
                Stream.concat(
                                Stream.of(name),
                                view.policiesOf(pod).stream().map(policy -> policy.policy().name()))
                        .anyMatch(its -> trust.getOrDefault(its, -1L) >= pod.created());
        if (!directories.isEmpty()) {
            former.add(
                    new Former(
                            new Writer(
                                    pod.namespace(),
                                    name,
                                    workload,
                                    directories,
                                    Optional.empty(),
                                    use,
                                    isAccepted(pod, name) || isAccepted(pod, pod.name()),
                                    trusted),
                            nodes));
        }
    }

    private void add(String node, Writer writer) {
        byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(writer);
    }

    private boolean isAccepted(PodState pod, String name) {
        return view.facts(pod.namespace()).disks().acceptedLoss().contains(name);
    }
}
