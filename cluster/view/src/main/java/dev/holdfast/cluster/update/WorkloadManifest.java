package dev.holdfast.cluster.update;

import dev.holdfast.cluster.document.Field;
import dev.holdfast.cluster.document.MalformedObjectException;
import dev.holdfast.cluster.object.ClaimReader;
import dev.holdfast.cluster.object.HostPaths;
import dev.holdfast.cluster.object.NeedsReader;
import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.PodReader;
import dev.holdfast.cluster.object.SoftwareReader;
import dev.holdfast.cluster.object.StatefulSetReader;
import dev.holdfast.fit.PodAdmission;
import dev.holdfast.view.ClaimState;
import dev.holdfast.view.ClusterView;
import dev.holdfast.view.PodState;
import dev.holdfast.view.StatefulSetState;
import dev.holdfast.view.manifest.PlannedWorkload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Deployment, ReplicaSet, ReplicationController, DaemonSet, Job, CronJob or Pod in a manifest
 * that has not been applied yet. To tell whether the manifest fits a cluster, a dry run needs the
 * pods that Kubernetes would make of it. This class does the controller's part: it works out which
 * running pods stay, which go, and which pods and claims are new.
 */
public final class WorkloadManifest {
    private static final Set<String> TYPES =
            Set.of(
                    "Deployment.apps",
                    "ReplicaSet.apps",
                    "DaemonSet.apps",
                    "ReplicationController",
                    "Job.batch",
                    "CronJob.batch",
                    "Pod");

    /** Stands for the hash of a new template. */
    private static final String NEW = "new";

    private static final String HASH = "pod-template-hash";

    /**
     * The limit on a workload's pods times the claims of each, because every pod keeps a list of
     * its claims in memory.
     */
    private static final int MOST_MOUNTS = 10_000;

    private final ObjectId id;
    private final Field root;
    private final Field spec;
    private final Field template;

    /** The template as a pod, by its hash. It is read once, however many pods there are. */
    private final Map<String, PodState> byHash = new HashMap<>();

    private WorkloadManifest(ObjectId id, Field root) {
        this.id = id;
        this.root = root;
        this.spec =
                id.kind().equals("CronJob")
                        ? root.at("spec").at("jobTemplate").at("spec")
                        : root.at("spec");
        this.template = isPod() ? root : spec.at("template");
    }

    /**
     * Reads a workload. Empty for other kinds, and for a pod whose status says that it has started.
     *
     * @throws MalformedObjectException when a field that is read is wrong
     */
    public static Optional<WorkloadManifest> of(ObjectId id, Map<?, ?> object) {
        Field root = Field.root(object);
        if (!TYPES.contains(id.type())
                || (root.at("spec").at("nodeName").isPresent()
                        && root.at("status").value() instanceof Map<?, ?> status
                        && !status.isEmpty())) {
            return Optional.empty();
        }
        WorkloadManifest workload = new WorkloadManifest(id, root);
        Field containers = workload.template.at("spec").at("containers");
        if (containers.items().isEmpty()) {
            throw new MalformedObjectException(containers.path(), "is needed");
        }
        Field selector = root.at("spec").at("selector");
        // The API server refuses a selector that is malformed or misses the template.
        if (id.group().equals("apps")
                && selector.isPresent()
                && NeedsReader.selector(selector)
                        .filter(its ->
                                its.matches(workload.template.at("metadata").at("labels").texts()))
                        .isEmpty()) {
            throw new MalformedObjectException(
                    selector.path(), "does not match the labels of the template");
        }
        // Reads every field once, so that errors come with their file.
        var _ = workload.claims(workload.example());
        var _ = WorkloadUpdate.pace(id, root.at("spec"), workload.replicas(0));
        return Optional.of(workload);
    }

    private boolean isPod() {
        return id.kind().equals("Pod");
    }

    private boolean isJob() {
        return id.group().equals("batch");
    }

    private boolean isSuspended() {
        return isJob() && (root.at("spec").at("suspend").flag() || spec.at("suspend").flag());
    }

    private boolean isDeployment() {
        return id.kind().equals("Deployment");
    }

    /**
     * Returns how many pods the workload wants. Without {@code spec.replicas} it keeps the number
     * that runs, and has at least one. The pods of a Job need not run together, so one stands for
     * all.
     */
    private int replicas(int running) {
        int count =
                isSuspended()
                        ? 0
                        : isPod() || isJob() ? 1 : spec.at("replicas").number(Math.max(1, running));
        if (count < 0) {
            throw new MalformedObjectException("spec.replicas", "must not be negative");
        }
        return count;
    }

    /** Returns one new pod of the workload. */
    public PodState example() {
        return pod(0, NEW);
    }

    /**
     * Returns what becomes of the workload's pods in a cluster. Empty if it cannot be planned: it
     * has more than {@code most} pods or too many claims, or is a DaemonSet with claims.
     *
     * @param comparison gets its update
     * @param others pods of the workload's namespace, which must include all of its own
     */
    public Optional<PlannedWorkload> in(
            StoredComparison comparison, List<PodState> others, int most) {
        Map<?, ?> object = (Map<?, ?>) Objects.requireNonNull(root.value());
        PodState made = example();
        List<PodState> running =
                isJob()
                        ? List.of()
                        : others.stream()
                                .filter(pod ->
                                        owns(pod, made) && !pod.finished() && !pod.terminating())
                                .sorted(
                                        Comparator.comparing((PodState pod) -> !pod.ready())
                                                .thenComparing(PodState::name))
                                .toList();
        boolean daemon = id.kind().equals("DaemonSet");
        int count = daemon ? running.size() : replicas(running.size());
        if (daemon
                ? !made.claims().isEmpty()
                : count > most
                        || (count > 1 && (long) count * made.claims().size() > MOST_MOUNTS)) {
            return Optional.empty();
        }
        WorkloadUpdate update =
                new WorkloadUpdate(
                        id,
                        object,
                        comparison,
                        running,
                        count,
                        pod -> isCurrent(comparison.view(), pod));
        // A DaemonSet's pods depend on the nodes, so the result has one pod that stands for any
        // node, and lists all running pods as leaving.
        if (daemon) {
            update.record(List.of());
            return Optional.of(
                    new PlannedWorkload(
                            id.namespace(),
                            id.name(),
                            List.of(),
                            List.of(),
                            running,
                            update.pace().maxSurge() > 0,
                            update.replaced(),
                            false,
                            Optional.of(made)));
        }
        // The pods that stay come first, Ready ones before others. New pods fill up the count.
        Set<PodState> replaced = Set.copyOf(update.replaced());
        List<PodState> staying =
                running.stream().filter(pod -> !replaced.contains(pod)).limit(count).toList();
        List<PodState> pods = new ArrayList<>(staying);
        String hash = pods.isEmpty() ? NEW : hash(pods.getFirst());
        List<ClaimState> claims = new ArrayList<>();
        while (pods.size() < count) {
            pods.add(pod(pods.size(), hash));
            claims.addAll(claims(pods.getLast()));
        }
        update.record(pods.subList(staying.size(), pods.size()));
        return Optional.of(
                new PlannedWorkload(
                        id.namespace(),
                        id.name(),
                        pods,
                        claims,
                        running.stream().filter(pod -> !staying.contains(pod)).toList(),
                        // Only an update that replaces every pod, while one is Ready, must start a
                        // new pod first.
                        staying.isEmpty()
                                && count > 0
                                && update.pace().maxUnavailable() == 0
                                && update.replaced().stream().anyMatch(PodState::ready),
                        List.of(),
                        isPassing(),
                        Optional.empty()));
    }

    /** Returns the names of the workloads that a pod may be of. */
    public static Set<String> workloadsOf(PodState pod) {
        return Stream.of(
                        pod.deployment(),
                        pod.owner().map(PodState.Owner::name),
                        Optional.of(pod.name()))
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    private boolean owns(PodState pod, PodState made) {
        if (isPod()) {
            return pod.name().equals(id.name());
        }
        return isDeployment()
                ? pod.deployment().equals(Optional.of(id.name()))
                : pod.owner().equals(made.owner());
    }

    private static String hash(PodState pod) {
        return pod.labels().getOrDefault(HASH, NEW);
    }

    /**
     * Whether a running pod may come from the template, as far as its images and the fields that
     * affect placement tell.
     */
    private boolean isCurrent(ClusterView view, PodState pod) {
        PodState made = pod(pod.name(), hash(pod));
        // The controller pins each pod of a DaemonSet to its node.
        if (id.kind().equals("DaemonSet")) {
            return pod.needs().resources().mayComeFrom(made.needs().resources())
                    && pod.software().mayComeFrom(made.software())
                    && !pod.differsFrom(made.with(next -> next.constraints = pod.constraints()));
        }

        // Admission may have added to the pod, so it may have more than the template.
        return pod.needs().resources().mayComeFrom(made.needs().resources())
                && isPlacedLike(view, pod, made)
                && pod.claims().containsAll(made.claims())
                && pod.labels().keySet().containsAll(made.labels().keySet())
                && (!pod.isPending() || pod.needs().equals(made.needs()))
                && pod.software().mayComeFrom(made.software());
    }

    /**
     * Whether a pod needs the same place as a new one, with or without its namespace's node
     * selector.
     */
    private static boolean isPlacedLike(ClusterView view, PodState pod, PodState made) {
        return !pod.differsFrom(made)
                || !pod.differsFrom(PodAdmission.withNamespaceSelector(view, made));
    }

    private PodState pod(int index, String hash) {
        return pod(
                isPod()
                        ? id.name()
                        : "%s-%s-%d"
                                .formatted(
                                        id.name(),
                                        isDeployment() ? NEW : id.kind().toLowerCase(Locale.ROOT),
                                        index + 1),
                hash);
    }

    private PodState pod(String name, String hash) {
        PodState any = byHash.computeIfAbsent(hash, this::anyPod);
        return any.with(pod -> {
            pod.name = name;
            pod.claims =
                    any.claims().stream()
                            .map(mount ->
                                    new PodState.Mount(
                                            mount.volume(),
                                            mount.claim().replace(StatefulSetState.POD, name)))
                            .toList();
        });
    }

    private PodState anyPod(String hash) {
        Map<String, String> labels = new HashMap<>(template.at("metadata").at("labels").texts());
        if (isDeployment()) {
            labels.put(HASH, hash);
        }
        PodState.Owner owner =
                isDeployment()
                        ? new PodState.Owner("ReplicaSet", id.name() + "-" + hash)
                        : new PodState.Owner(isJob() ? "Job" : id.kind(), id.name());
        HostPaths paths = HostPaths.of(isPod() ? "" : owner.kind());
        PodState read = PodReader.read(template, id.namespace(), StatefulSetState.POD, paths);
        PodState made =
                read.madeAnew()
                        .with(pod -> {
                            pod.labels = labels;
                            pod.annotations = StatefulSetReader.annotations(root, read);
                            pod.owner = isPod() ? read.owner() : Optional.of(owner);
                            pod.needs =
                                    NeedsReader.read(
                                            template, labels, paths, !read.claims().isEmpty());
                            pod.software = SoftwareReader.read(template);
                        });
        // A template with a nodeName makes pods that can run only on that node.
        return read.node().map(made::namingNode).orElse(made);
    }

    private List<ClaimState> claims(PodState pod) {
        return template.at("spec").at("volumes").items().stream()
                .filter(volume -> volume.at("ephemeral").isPresent())
                .map(volume ->
                        ClaimReader.made(
                                id.namespace(),
                                pod.name() + "-" + volume.at("name").text(),
                                Map.of(),
                                volume.at("ephemeral").at("volumeClaimTemplate"),
                                true))
                .toList();
    }

    /** Whether the workload's pods end by themselves, as those of Jobs and Helm hooks do. */
    public boolean isPassing() {
        return isJob()
                || (isPod()
                        && root.at("metadata").at("annotations").at("helm.sh/hook").isPresent());
    }
}
