package dev.holdfast.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.kube.ListRequest;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

final class SilentListIT {
    @Test
    void aListOfWhichNothingComesDoesNotKeepOthersFromBeingBegun() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                KubernetesClient client = clientOf(silent)) {
            ResourceWatch source = watchOfPods(client);
            source.start();
            assertThat(source.isListing()).isTrue();

            long end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
            while (source.isListing()) {
                assertThat(System.nanoTime()).isLessThan(end);
                LockSupport.parkNanos(50_000_000);
            }
            assertThat(source.problem()).isNull();
            assertThat(source.isListed()).isFalse();
            source.stop();
        }
    }

    /** The view's thread starts watches, and an interrupt is what ends that thread. */
    @Test
    void theStartOfAWatchKeepsAnInterrupt() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                KubernetesClient client = clientOf(silent)) {
            ResourceWatch source = watchOfPods(client);

            Thread.currentThread().interrupt();
            source.start();

            assertThat(Thread.interrupted()).isTrue();
            source.stop();
        }
    }

    private static KubernetesClient clientOf(ServerSocket server) {
        return ClusterClient.of(
                new ConfigBuilder()
                        .withMasterUrl("http://127.0.0.1:" + server.getLocalPort())
                        .build());
    }

    private static ResourceWatch watchOfPods(KubernetesClient client) {
        ObjectReader reader = new ObjectReader(new StorageReader(List.of()));
        return new ResourceWatch(client, ListRequest.of(Kinds.POD, "team"), reader::read, _ -> {});
    }
}
