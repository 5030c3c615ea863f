package dev.holdfast.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.object.ObjectId;
import dev.holdfast.cluster.object.ObjectReader;
import dev.holdfast.cluster.object.ObservedObject;
import dev.holdfast.cluster.storage.StorageReader;
import dev.holdfast.kube.ClusterClient;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.view.NodeState;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

final class ViewUpdaterIT {
    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("within 30 s").isLessThan(end);
            LockSupport.parkNanos(20_000_000);
        }
    }

    @Test
    void objectThatCannotBeTakenInIsSetAsideAndTheViewGoesOn() throws InterruptedException {
        try (KubernetesClient client =
                ClusterClient.of(new ConfigBuilder().withMasterUrl("http://127.0.0.1:1").build())) {
            ViewUpdater updater =
                    new ViewUpdater(
                            client,
                            LiveOptions.defaults(),
                            FactMaker.NONE,
                            () -> 0,
                            ViewListener.NONE);
            ResourceWatch source =
                    new ResourceWatch(
                            client,
                            ListRequest.of(Kinds.NODE, ""),
                            new ObjectReader(new StorageReader(List.of()))::read,
                            _ -> {});
            ObjectId broken = new ObjectId("", "Node", "", "broken");
            Thread thread = Thread.ofPlatform().start(updater);

            updater.tell(new ViewEvent.Put(source, broken, nothing()));
            updater.tell(
                    new ViewEvent.Put(
                            source,
                            new ObjectId("", "Node", "", "good"),
                            new ObservedObject.OfNode(NodeState.ready("good", Map.of()), 0)));
            await(() -> updater.view().nodeId("good") >= 0);
            assertThat(updater.refused()).containsOnlyKeys(broken);

            updater.tell(new ViewEvent.Gone(source, broken));
            await(() -> updater.refused().isEmpty());
            thread.interrupt();
            thread.join();
        }
    }

    /** What no reader makes, and so what nobody expects. */
    @SuppressWarnings("NullAway")
    private static ObservedObject nothing() {
        return new ObservedObject.OfNode(null, 0);
    }
}
