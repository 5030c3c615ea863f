package dev.holdfast.cluster.live;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Has a control plane of its own, because others that watched the API server do not recover.
 *
 * <p>The view must follow a cluster whose etcd was restored.
 */
@Tag("full")
@ControlPlane(scheduler = Scheduler.MANUAL)
class RestoredEtcdKT {

    private final Cluster cluster;
    @TempDir private Path folder;

    RestoredEtcdKT(Cluster cluster) throws IOException {
        this.cluster = cluster;
        cluster.applyCrd(Files.readString(LiveObjects.CRD));
    }

    private void apply(String... documents) {
        try {
            Path file = folder.resolve("objects.yaml");
            Files.writeString(file, String.join("---\n", documents));
            cluster.kubectl("apply", "-f", file.toString()).orThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void viewFollowsAnEtcdThatIsRestoredFromABackup() {
        String namespace = cluster.namespace();
        String node = cluster.addNodes("r", 1).getFirst();
        apply(LiveObjects.policy(namespace), LiveObjects.pod(namespace, "db-0", node));
        try (LiveView live =
                LiveView.start(cluster.client(), LiveOptions.defaults(), ViewListener.NONE)) {
            cluster.await(() -> live.notReady().isEmpty(), "a complete view");
            cluster.undo(() -> {
                // Many revisions, so that what comes after the restore seems old.
                IntStream.range(0, 500)
                        .forEach(change ->
                                cluster.labelNode(node, "change", Integer.toString(change)));
                apply(LiveObjects.pod(namespace, "db-1", node));
                cluster.await(() -> live.view().pod(namespace, "db-1") != null, "db-1 in the view");
            });
            apply(LiveObjects.pod(namespace, "db-2", node));

            cluster.await(
                    () ->
                            live.view().pod(namespace, "db-1") == null
                                    && live.view().pod(namespace, "db-2") != null
                                    && !requireNonNull(live.view().node(live.view().nodeId(node)))
                                            .labels()
                                            .containsKey("change"),
                    "the view as the cluster is");
            assertThat(live.view().pod(namespace, "db-0")).isNotNull();
            assertThat(live.refused()).isEmpty();
        }
    }
}
