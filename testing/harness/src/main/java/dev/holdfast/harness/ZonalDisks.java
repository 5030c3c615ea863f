package dev.holdfast.harness;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A provisioner of disks that belong to one zone and take a while to make, as in a cloud. It makes
 * a disk in the zone of the node that kube-scheduler has selected for a claim, and deletes it with
 * the claim. It can also make disks that nodes of all zones attach.
 */
public final class ZonalDisks {
    /** The annotation of a claim by which kube-scheduler orders a disk. */
    public static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

    static final String PROVISIONER = "disks.harness.holdfast.dev";

    private static final Logger LOG = LoggerFactory.getLogger(ZonalDisks.class);

    /** A disk that is asked for. */
    public record Order(String namespace, String claim, String zone) {}

    /** What becomes of an order when its time is over. */
    public enum Outcome {
        /** The disk is there. */
        MADE,
        /** It takes as long again. */
        LATER,
        /** The claim loses its selected node, as when a CSI driver has no room in that zone. */
        GIVEN_UP
    }

    private final KubernetesClient client;
    private final String storageClass;
    private final Duration takes;
    private final boolean zonal;
    private final SharedIndexInformer<PersistentVolumeClaim> claims;
    private final List<Order> givenUp = new CopyOnWriteArrayList<>();
    private final ScheduledThreadPoolExecutor worker =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofVirtual().factory(), new ThreadPoolExecutor.DiscardPolicy());

    /** The uids of claims whose disk is made or in the making. Only the worker uses it. */
    private final Set<String> taken = new HashSet<>();

    private volatile Function<Order, Outcome> outcomes = _ -> Outcome.MADE;

    ZonalDisks(KubernetesClient client, String storageClass, Duration takes, boolean zonal) {
        this.zonal = zonal;
        this.client = client;
        this.storageClass = storageClass;
        this.takes = takes;
        this.claims = client.persistentVolumeClaims().inAnyNamespace().runnableInformer(0);
    }

    void start() {
        claims.exceptionHandler((_, _) -> true);
        claims.addEventHandler(
                new ResourceEventHandler<>() {
                    @Override
                    public void onAdd(PersistentVolumeClaim claim) {
                        worker.execute(() -> take(claim));
                    }

                    @Override
                    public void onUpdate(PersistentVolumeClaim before, PersistentVolumeClaim now) {
                        onAdd(now);
                    }

                    @Override
                    public void onDelete(PersistentVolumeClaim claim, boolean unknown) {
                        if (isOurs(claim)) {
                            later(() -> delete(claim));
                        }
                    }
                });
        claims.run();
    }

    /** Decides about all orders from now on, also about those in the making. */
    public void decide(Function<Order, Outcome> outcome) {
        outcomes = outcome;
    }

    /** The orders that it gave up so far. */
    public List<Order> givenUp() {
        return List.copyOf(givenUp);
    }

    private boolean isOurs(PersistentVolumeClaim claim) {
        return storageClass.equals(claim.getSpec().getStorageClassName());
    }

    private Optional<String> orderedFor(PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getMetadata().getAnnotations().get(SELECTED_NODE))
                .filter(_ -> isOurs(claim) && claim.getSpec().getVolumeName() == null);
    }

    private void take(PersistentVolumeClaim claim) {
        if (orderedFor(claim).isPresent() && taken.add(claim.getMetadata().getUid())) {
            later(() -> finish(claim));
        }
    }

    /** Tries until it succeeds: tests stop the API server. */
    private void later(Runnable step) {
        Runnable attempt =
                () -> {
                    try {
                        step.run();
                    } catch (RuntimeException e) {
                        LOG.warn("the provisioner will try again: {}", e.toString());
                        later(step);
                    }
                };
        var _ = worker.schedule(attempt, takes.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void finish(PersistentVolumeClaim seen) {
        String uid = seen.getMetadata().getUid();
        // The watch may show a choice that was given up already.
        @Nullable PersistentVolumeClaim claim = client.resource(seen).get();
        if (claim == null
                || !claim.getMetadata().getUid().equals(uid)
                || orderedFor(claim).isEmpty()) {
            taken.remove(uid);
            return;
        }
        var order =
                new Order(
                        claim.getMetadata().getNamespace(),
                        claim.getMetadata().getName(),
                        zoneOf(orderedFor(claim).orElseThrow()));
        switch (outcomes.apply(order)) {
            case MADE -> create(disk(claim, order.zone()));
            case LATER -> later(() -> finish(claim));
            case GIVEN_UP -> {
                client.resource(claim)
                        .patch(
                                PatchContext.of(PatchType.JSON_MERGE),
                                "{\"metadata\":{\"annotations\":{\"%s\":null}}}"
                                        .formatted(SELECTED_NODE));
                taken.remove(uid);
                givenUp.add(order);
            }
        }
    }

    private String zoneOf(String node) {
        return client.nodes()
                .withName(node)
                .require()
                .getMetadata()
                .getLabels()
                .getOrDefault(NodeSpec.ZONE, "");
    }

    private void create(PersistentVolume disk) {
        try {
            client.resource(disk).create();
        } catch (KubernetesClientException e) {
            // A conflict is an earlier attempt whose answer was lost.
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    private void delete(PersistentVolumeClaim claim) {
        client.persistentVolumes().withName(diskName(claim)).delete();
        taken.remove(claim.getMetadata().getUid());
    }

    private static String diskName(PersistentVolumeClaim claim) {
        return "pvc-" + claim.getMetadata().getUid();
    }

    private PersistentVolume disk(PersistentVolumeClaim claim, String zone) {
        PersistentVolume disk =
                new PersistentVolumeBuilder()
                        .withNewMetadata()
                        .withName(diskName(claim))
                        .addToAnnotations("pv.kubernetes.io/provisioned-by", PROVISIONER)
                        .endMetadata()
                        .withNewSpec()
                        .withCapacity(claim.getSpec().getResources().getRequests())
                        .withAccessModes(claim.getSpec().getAccessModes())
                        .withPersistentVolumeReclaimPolicy("Delete")
                        .withStorageClassName(storageClass)
                        .withNewCsi()
                        .withDriver(PROVISIONER)
                        .withVolumeHandle(diskName(claim))
                        .endCsi()
                        .withNewClaimRef()
                        .withApiVersion("v1")
                        .withKind("PersistentVolumeClaim")
                        .withNamespace(claim.getMetadata().getNamespace())
                        .withName(claim.getMetadata().getName())
                        .withUid(claim.getMetadata().getUid())
                        .endClaimRef()
                        .withNewNodeAffinity()
                        .withNewRequired()
                        .addNewNodeSelectorTerm()
                        .addNewMatchExpression()
                        .withKey(NodeSpec.ZONE)
                        .withOperator("In")
                        .withValues(zone)
                        .endMatchExpression()
                        .endNodeSelectorTerm()
                        .endRequired()
                        .endNodeAffinity()
                        .endSpec()
                        .build();
        if (!zonal) {
            disk.getSpec().setNodeAffinity(null);
        }
        return disk;
    }

    void close() {
        claims.stop();
        worker.shutdownNow();
    }
}
