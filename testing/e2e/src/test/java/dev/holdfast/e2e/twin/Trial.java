package dev.holdfast.e2e.twin;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Longhorn;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlaneException;
import dev.holdfast.harness.Namespaced;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run of a scenario, in a namespace of its own. A verb fails if what it waits for does not
 * happen. Each zone has one node, and each replicated volume has copies in the zones a and b.
 */
final class Trial implements AutoCloseable {
    private static final Duration LIMIT =
            Duration.ofSeconds(Long.getLong("holdfast.twin-seconds", 120));

    final String namespace;
    private final Twins twins;
    private final Cluster cluster;
    private final KubernetesClient client;
    private final Mode mode;
    private final Map<String, String> promisedWaits;
    private final SharedIndexInformer<Pod> pods;
    private final Set<String> claims = new HashSet<>();
    private final Set<String> schedulers = ConcurrentHashMap.newKeySet();

    /** The names of the pods that were preempted on a node, by uid. */
    private final Map<String, String> victims = new ConcurrentHashMap<>();

    private final Set<String> failedPods = ConcurrentHashMap.newKeySet();
    private final Set<String> lostPods = ConcurrentHashMap.newKeySet();

    /**
     * @param promisedWaits by workload, what an event says of a pod of it that may stay unready
     */
    Trial(Twins twins, Mode mode, Map<String, String> promisedWaits) {
        this.twins = twins;
        this.cluster = twins.cluster();
        this.client = cluster.client();
        this.mode = mode;
        this.promisedWaits = promisedWaits;
        this.namespace = cluster.namespace();
        if (mode != Mode.Off) {
            patch(
                    client.namespaces().withName(namespace),
                    "{'metadata': {'labels': {'holdfast.dev/locality': '%s', 'holdfast.dev/protect': '%s'}}}"
                            .formatted(
                                    mode == Mode.Required ? mode : "Preferred",
                                    mode.compareTo(Mode.Warn) < 0 ? Mode.Off : mode));
            await(this::preparesPods, "the webhooks, which fail open, follow the labels");
        }
        this.pods = client.pods().inNamespace(namespace).inform(new Victims());
    }

    private boolean preparesPods() {
        Pod probe =
                client.getKubernetesSerialization()
                        .unmarshal(
                                Workload.pod("probe")
                                        .with(
                                                "volumes: [{name: data, ephemeral: {volumeClaimTemplate: {spec: {storageClassName: longhorn, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}]")
                                        .manifest(),
                                Pod.class);
        return Holdfast.SCHEDULER.equals(
                client.pods()
                        .inNamespace(namespace)
                        .resource(probe)
                        .dryRun()
                        .create()
                        .getSpec()
                        .getSchedulerName());
    }

    /** Creates a workload, and waits until all its pods are Ready. */
    void start(Workload workload) {
        create(workload);
        awaitReady(workload.name, workload.replicas);
    }

    /** Creates a workload, and waits until its scheduler has found no node for each pod of it. */
    void queue(Workload workload) {
        create(workload);
        await(
                () ->
                        podsOf(workload.name).filter(pod -> has(pod, "Unschedulable")).count()
                                == workload.replicas,
                workload.name + " waits");
    }

    void create(Workload workload) {
        addVolumes(workload.claims());
        if (mode.compareTo(Mode.Warn) >= 0
                && workload.kind == Workload.Kind.Deployment
                && !workload.claim.isEmpty()) {
            twins.holdfast()
                    .apply(
                            namespace,
                            Holdfast.policy(workload.name, "roles: [{" + workload.role + "}]")
                                    .replace("Enforce", mode.name()));
        }
        client.resource(workload.manifest()).inNamespace(namespace).create();
    }

    /** Creates the claims that do not exist yet, and waits until they are bound. */
    void addVolumes(List<String> names) {
        names.stream().filter(claims::add).forEach(this::addVolume);
    }

    private void addVolume(String claim) {
        client.resourceList(
                        Longhorn.volume(
                                namespace + "-" + claim,
                                namespace,
                                claim,
                                Map.of(
                                        twins.node("a"),
                                        Longhorn.Replica.CURRENT,
                                        twins.node("b"),
                                        Longhorn.Replica.CURRENT)))
                .create();
        await(
                () ->
                        "Bound"
                                .equals(
                                        client.persistentVolumeClaims()
                                                .inNamespace(namespace)
                                                .withName(claim)
                                                .require()
                                                .getStatus()
                                                .getPhase()),
                claim + " is bound");
    }

    void scale(String deployment, int replicas) {
        patch(deployment(deployment), "{'spec': {'replicas': %d}}".formatted(replicas));
        awaitReady(deployment, replicas);
    }

    /** A rolling update with the default strategy. */
    void update(String deployment) {
        List<String> old = podsOf(deployment).map(pod -> pod.getMetadata().getUid()).toList();
        patch(
                deployment(deployment),
                "{'spec': {'template': {'metadata': {'annotations': {'after': '%s'}}}}}"
                        .formatted(old.getFirst()));
        await(
                () ->
                        podsOf(deployment)
                                        .noneMatch(pod -> old.contains(pod.getMetadata().getUid()))
                                || waitsAsPromised(deployment),
                "the update of " + deployment + " ends");
        awaitReady(deployment, old.size());
    }

    /** Deletes the pods that have succeeded, of which a drain would take only some. */
    void removeJobs() {
        client.pods().inNamespace(namespace).withField("status.phase", "Succeeded").delete();
    }

    void cordon(String... zones) {
        setUnschedulable(true, zones);
    }

    void uncordon(String... zones) {
        setUnschedulable(false, zones);
    }

    private void setUnschedulable(boolean value, String... zones) {
        for (String zone : zones) {
            patch(
                    client.nodes().withName(twins.node(zone)),
                    "{'spec': {'unschedulable': %s}}".formatted(value));
        }
        await(
                () ->
                        Stream.of(zones)
                                .allMatch(zone ->
                                        client.nodes()
                                                        .withName(twins.node(zone))
                                                        .require()
                                                        .getSpec()
                                                        .getTaints()
                                                        .isEmpty()
                                                != value),
                "the taints follow");
    }

    void drain(String zone) {
        cluster.kubectl("drain", twins.node(zone), "--timeout=" + LIMIT.toSeconds() + "s")
                .orThrow();
        await(
                () ->
                        pods.getStore().list().stream()
                                .noneMatch(pod ->
                                        twins.node(zone).equals(pod.getSpec().getNodeName())),
                "the node is empty");
    }

    /** Waits until at least so many pods of a workload are Ready or have succeeded. */
    void awaitReady(String workload, long count) {
        await(
                () -> ready().getOrDefault(workload, 0L) >= count || waitsAsPromised(workload),
                count + " of " + workload + " are Ready");
    }

    /** Waits until at least so many pods of all workloads together are Ready. */
    void awaitReadyInTotal(long count) {
        await(
                () -> ready().values().stream().mapToLong(Long::longValue).sum() >= count,
                count + " pods are Ready");
    }

    /**
     * Runs steps while no pod can be bound, until the schedulers have chosen nodes for so many
     * pods.
     */
    void bindTogether(int count, Runnable steps) {
        try (BindingBarrier barrier = new BindingBarrier(cluster, namespace)) {
            steps.run();
            await(() -> barrier.delayedPods() >= count, count + " bindings have arrived");
        }
    }

    void awaitEvent(String workload, String text) {
        await(() -> hasEvent(workload, text), "an event of " + workload + " says " + text);
    }

    private boolean waitsAsPromised(String workload) {
        return promisedWaits.containsKey(workload)
                && hasEvent(workload, promisedWaits.get(workload));
    }

    private boolean hasEvent(String workload, String text) {
        return podsOf(workload)
                .filter(pod -> !Namespaced.serves(pod))
                .anyMatch(pod ->
                        cluster.in(namespace).messages(pod.getMetadata().getName()).contains(text));
    }

    /** By workload, how many pods are Ready or have succeeded. */
    Map<String, Long> ready() {
        return pods.getStore().list().stream()
                .filter(pod ->
                        Namespaced.serves(pod) || "Succeeded".equals(pod.getStatus().getPhase()))
                .collect(Collectors.groupingBy(Trial::workload, Collectors.counting()));
    }

    /** Returns the pods that were preempted on a node. */
    List<String> victims() {
        return List.copyOf(victims.values());
    }

    /** Returns the pods that their node has failed, each with the reason. */
    Set<String> failedPods() {
        return Set.copyOf(failedPods);
    }

    /** Returns the pods without a controller that were preempted, with or without a node. */
    Set<String> lostPods() {
        return Set.copyOf(lostPods);
    }

    boolean hasHoldfast() {
        return mode != Mode.Off;
    }

    boolean usedHoldfastsScheduler() {
        return schedulers.contains(Holdfast.SCHEDULER);
    }

    Stream<Pod> podsOf(String workload) {
        return pods.getStore().list().stream().filter(pod -> workload(pod).equals(workload));
    }

    private static String workload(Pod pod) {
        return pod.getMetadata().getLabels().get("app");
    }

    private static boolean has(Pod pod, String reason) {
        return pod.getStatus().getConditions().stream()
                .anyMatch(each -> reason.equals(each.getReason()));
    }

    private Resource<?> deployment(String name) {
        return client.apps().deployments().inNamespace(namespace).withName(name);
    }

    private static void patch(Resource<?> object, String json) {
        object.patch(PatchContext.of(PatchType.JSON_MERGE), json.replace('\'', '"'));
    }

    private void await(BooleanSupplier condition, String what) {
        try {
            cluster.await(condition, LIMIT, what);
        } catch (ControlPlaneException e) {
            throw new AssertionError(
                    "%s: %s; victims: %s; failed: %s; lost: %s%n%s"
                            .formatted(
                                    mode,
                                    e.getMessage(),
                                    victims(),
                                    failedPods,
                                    lostPods,
                                    cluster.in(namespace)
                                            .kubectl(
                                                    "get",
                                                    "pods",
                                                    "-o=custom-columns=:.metadata.name,:.spec.schedulerName,:.spec.nodeName,:.status.phase,:.status.conditions[*].message")
                                            .output()),
                    e);
        }
    }

    /** Leaves the nodes empty and open. */
    @Override
    public void close() {
        try (pods) {
            client.namespaces().withName(namespace).delete();
            await(
                    () -> {
                        client.pods().inNamespace(namespace).withGracePeriod(0).delete();
                        return client.pods().inNamespace(namespace).list().getItems().isEmpty();
                    },
                    "the pods are gone");
            uncordon("a", "b", "c");
        }
    }

    private final class Victims implements ResourceEventHandler<Pod> {
        @Override
        public void onAdd(Pod pod) {
            schedulers.add(pod.getSpec().getSchedulerName());
            String name = pod.getMetadata().getName();
            if (has(pod, "PreemptionByScheduler")) {
                if (pod.getSpec().getNodeName() != null) {
                    victims.put(pod.getMetadata().getUid(), name);
                }
                if (pod.getMetadata().getOwnerReferences().isEmpty()) {
                    lostPods.add(name);
                }
            } else if ("Failed".equals(pod.getStatus().getPhase())) {
                failedPods.add(name + " " + pod.getStatus().getReason());
            }
        }

        @Override
        public void onUpdate(Pod before, Pod pod) {
            onAdd(pod);
        }

        @Override
        public void onDelete(Pod pod, boolean unknown) {
            onAdd(pod);
        }
    }
}
