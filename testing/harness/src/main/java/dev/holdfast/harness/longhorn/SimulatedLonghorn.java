package dev.holdfast.harness.longhorn;

import static java.util.Objects.requireNonNull;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NamespaceableResource;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link LonghornModel} on a control plane. It provisions the claims of its StorageClasses,
 * attaches volumes where their pods are, and keeps Longhorn's objects, instance managers and
 * budgets. Those are there only while it has a volume. It follows the {@link UserEdits} to them. A
 * simulated pod turns Ready whether its volume works or not. Safe for concurrent use.
 */
public final class SimulatedLonghorn {
    /** A node with this label has no Longhorn. */
    public static final String WITHOUT = "harness.holdfast.dev/without-longhorn";

    private static final Logger LOG = LoggerFactory.getLogger(SimulatedLonghorn.class);
    private static final long ROUND_MILLIS = 250;
    private static final int ROUNDS_OF_REBUILD = 4;

    private final KubernetesClient client;
    private final Map<String, StorageClass> classes = new HashMap<>();
    private final LonghornModel model = new LonghornModel(InstantSource.system());
    private final UserEdits edits;
    private final SharedIndexInformer<Node> nodes;
    private final SharedIndexInformer<Pod> pods;
    private final SharedIndexInformer<PersistentVolumeClaim> claims;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());

    /** As they were last written, by kind and metadata. */
    private final Map<List<Object>, Map<String, Object>> written = new HashMap<>();

    private boolean rebuilds = true;
    private long rounds;

    /**
     * The parameters of a StorageClass.
     *
     * @param follows whether it has {@code dataLocality: best-effort}
     */
    public record StorageClass(int replicas, boolean follows) {}

    public SimulatedLonghorn(KubernetesClient client) {
        this.client = client;
        this.edits = new UserEdits(client, model);
        this.nodes = client.nodes().inform();
        this.pods = client.pods().inAnyNamespace().inform();
        this.claims = client.persistentVolumeClaims().inAnyNamespace().inform();
        var _ = thread.scheduleWithFixedDelay(this::round, 0, ROUND_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Provisions the claims of a StorageClass from now on. */
    public synchronized void provision(String name, StorageClass storageClass) {
        classes.put(name, storageClass);
    }

    /** Does something to the model. Returns when the API server has the objects that follow. */
    public synchronized void change(Consumer<LonghornModel> change) {
        reconcile();
        change.accept(model);
        reconcile();
    }

    /** Holds all rebuilds up, or lets them go on. */
    public synchronized void rebuilds(boolean on) {
        rebuilds = on;
    }

    /** The nodes whose disks have the last write to the volume of a claim. */
    public synchronized List<String> withLastWrite(String namespace, String claim) {
        return Optional.ofNullable(claims.getStore().getByKey(namespace + "/" + claim))
                .map(SimulatedLonghorn::volumeOf)
                .filter(model.volumes::containsKey)
                .map(model::withLastWrite)
                .orElse(List.of());
    }

    private static String volumeOf(PersistentVolumeClaim claim) {
        return "pvc-" + claim.getMetadata().getUid();
    }

    private synchronized void round() {
        try {
            if (rebuilds && ++rounds % ROUNDS_OF_REBUILD == 0) {
                model.rebuild();
            }
            reconcile();
        } catch (RuntimeException e) {
            LOG.warn("the simulated Longhorn will try again: {}", e.toString());
        }
    }

    private void reconcile() {
        List<PersistentVolumeClaim> own =
                claims.getStore().list().stream()
                        .filter(claim -> classes.containsKey(claim.getSpec().getStorageClassName()))
                        .toList();
        Set<String> claimed =
                own.stream().map(SimulatedLonghorn::volumeOf).collect(Collectors.toSet());
        // A volume that a test has made in the model stays for as long as any claim does.
        model.volumes
                .keySet()
                .removeIf(name ->
                        own.isEmpty() || (name.startsWith("pvc-") && !claimed.contains(name)));
        if (own.isEmpty()) {
            deleteAll();
            return;
        }
        edits.follow(written.values());
        List<Node> all = nodes.getStore().list();
        boolean started = follow(all);
        List<Map<String, Object>> volumes = new ArrayList<>();
        for (PersistentVolumeClaim claim : own) {
            String name = volumeOf(claim);
            String storageClass = claim.getSpec().getStorageClassName();
            if (model.volumes.containsKey(name)
                    || (started && create(name, requireNonNull(classes.get(storageClass))))) {
                nodeOf(claim)
                        .ifPresentOrElse(
                                node -> model.attach(name, node), () -> model.detach(name));
                volumes.add(
                        LonghornObjects.persistentVolume(
                                name,
                                storageClass,
                                String.valueOf(
                                        claim.getSpec()
                                                .getResources()
                                                .getRequests()
                                                .get("storage")),
                                claim.getMetadata().getNamespace(),
                                claim.getMetadata().getName()));
            }
        }
        List<Map<String, Object>> wanted = new ArrayList<>(LonghornObjects.of(model));
        all.forEach(
                node -> wanted.add(LonghornObjects.csiNode(model, node.getMetadata().getName())));
        model.nodes().stream()
                .filter(node -> manager(node) != null && model.keepsBudget(node))
                .forEach(node -> wanted.add(LonghornObjects.budget(node)));
        // Last, so that no pod is scheduled before its replicas are listed.
        wanted.addAll(volumes);
        write(wanted);
    }

    private boolean create(String volume, StorageClass storageClass) {
        if (!storageClass.follows) {
            return model.create(volume, storageClass.replicas);
        }
        model.createFollowing(volume, storageClass.replicas);
        return true;
    }

    /** Returns whether all open nodes have their instance managers. */
    private boolean follow(List<Node> all) {
        Set<String> gone = new HashSet<>(model.nodes());
        boolean started = true;
        for (Node node : all) {
            String name = node.getMetadata().getName();
            Map<String, String> labels = node.getMetadata().getLabels();
            if (labels.containsKey(WITHOUT)) {
                continue;
            }
            gone.remove(name);
            boolean cordoned = Boolean.TRUE.equals(node.getSpec().getUnschedulable());
            model.node(
                    name,
                    labels.getOrDefault("topology.kubernetes.io/zone", ""),
                    Readiness.isNodeReady(node),
                    cordoned);
            @Nullable Pod manager = manager(name);
            model.manager(name, manager != null && !manager.isMarkedForDeletion());
            // A drained node gets its instance manager back only after the uncordon.
            if (manager == null && !cordoned && Readiness.isNodeReady(node)) {
                client.resource(LonghornObjects.manager(name))
                        .inNamespace(LonghornObjects.NAMESPACE)
                        .serverSideApply();
                started = false;
            }
        }
        gone.forEach(model::removeNode);
        return started;
    }

    private @Nullable Pod manager(String node) {
        return pods.getStore()
                .getByKey(LonghornObjects.NAMESPACE + "/" + LonghornObjects.MANAGER + node);
    }

    /** The oldest pod keeps the volume. */
    private Optional<String> nodeOf(PersistentVolumeClaim claim) {
        return pods
                .getIndexer()
                .byIndex(Cache.NAMESPACE_INDEX, claim.getMetadata().getNamespace())
                .stream()
                .filter(pod ->
                        pod.getSpec().getNodeName() != null
                                && !List.of("Succeeded", "Failed")
                                        .contains(pod.getStatus().getPhase())
                                && mounts(pod, claim.getMetadata().getName()))
                .min(Comparator.comparing(pod -> pod.getMetadata().getCreationTimestamp()))
                .map(pod -> pod.getSpec().getNodeName());
    }

    private static boolean mounts(Pod pod, String claim) {
        return pod.getSpec().getVolumes().stream()
                .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
                .anyMatch(source -> source.getClaimName().equals(claim));
    }

    private void write(List<Map<String, Object>> wanted) {
        Map<List<Object>, Map<String, Object>> left = new HashMap<>(written);
        for (Map<String, Object> object : wanted) {
            List<Object> key =
                    List.of(
                            requireNonNull(object.get("kind")),
                            requireNonNull(object.get("metadata")));
            if (!object.equals(left.remove(key))) {
                resource(edits.guarded(object)).forceConflicts().serverSideApply();
                written.put(key, object);
            }
        }
        left.forEach((key, object) -> {
            resource(object).delete();
            written.remove(key);
        });
    }

    private NamespaceableResource<HasMetadata> resource(Map<String, Object> object) {
        return client.resource(client.getKubernetesSerialization().asJson(object));
    }

    private void deleteAll() {
        write(List.of());
        if (!model.hosts.isEmpty()) {
            client.pods().inNamespace(LonghornObjects.NAMESPACE).withGracePeriod(0).delete();
            model.hosts.clear();
        }
    }

    /** Stops it, and leaves its objects as they are. */
    public void stop() {
        thread.close();
        edits.stop();
        nodes.stop();
        pods.stop();
        claims.stop();
    }

    /** Stops it, and deletes its objects. */
    public void remove() {
        stop();
        synchronized (this) {
            deleteAll();
        }
    }
}
