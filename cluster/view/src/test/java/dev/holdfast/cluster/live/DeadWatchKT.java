package dev.holdfast.cluster.live;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.CuttableProxy;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.kube.ClusterClient;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A connection may die without a word: a firewall forgot it, or its other end lost power. */
@ControlPlane(scheduler = Scheduler.MANUAL, shared = true)
@Timeout(300)
class DeadWatchKT {

    private final Cluster cluster;

    DeadWatchKT(Cluster cluster) throws IOException {
        this.cluster = cluster;
        cluster.applyCrd(Files.readString(LiveObjects.CRD));
    }

    @Test
    void watchThatSaysNothingForLongIsBegunAgainOnANewConnection() throws IOException {
        URI server = URI.create(cluster.client().getConfiguration().getMasterUrl());
        try (CuttableProxy proxy =
                        new CuttableProxy(
                                new InetSocketAddress(server.getHost(), server.getPort()));
                KubernetesClient client = through(proxy, Duration.ofSeconds(8));
                LiveView live = LiveView.start(client, LiveOptions.defaults(), ViewListener.NONE)) {
            cluster.await(() -> live.notReady().isEmpty(), "a complete view");
            proxy.freeze();

            String late = cluster.addNodes("late", 1).getFirst();

            cluster.await(() -> live.view().nodeId(late) >= 0, "a node that came later");
        }
    }

    private KubernetesClient through(CuttableProxy proxy, Duration quiet) {
        return ClusterClient.of(
                new ConfigBuilder(cluster.client().getConfiguration())
                        .withMasterUrl("https://127.0.0.1:" + proxy.port())
                        .build(),
                quiet);
    }

    @Test
    void aStorageSystemThatWasRemovedIsNoLongerASource() throws IOException {
        LiveObjects.applyLonghorn(cluster);
        try (LiveView live =
                LiveView.start(
                        cluster.client(),
                        LiveOptions.defaults()
                                .believedFor(Duration.ofSeconds(4), Duration.ofMinutes(1)),
                        ViewListener.NONE)) {
            BooleanSupplier watched =
                    () ->
                            live.sources().stream()
                                    .anyMatch(source ->
                                            source.resource().equals("replicas.longhorn.io"));
            cluster.await(
                    () -> live.notReady().isEmpty() && watched.getAsBoolean(),
                    "replicas are watched");
            cluster.kubectl("delete", "crd", "replicas.longhorn.io").orThrow();
            cluster.await(() -> !watched.getAsBoolean(), "their watch has ended");
            LiveObjects.applyLonghorn(cluster);
            cluster.await(watched, "they are watched again");
        }
    }
}
