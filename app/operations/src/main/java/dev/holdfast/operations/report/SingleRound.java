package dev.holdfast.operations.report;

import dev.holdfast.cluster.live.Kinds;
import dev.holdfast.kube.ListRequest;
import dev.holdfast.report.DataReport;
import dev.holdfast.reporters.targets.Target;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * Finds the databases of a namespace with plain lists, and asks each once, for {@code report
 * --once} and {@code --ask}.
 */
final class SingleRound {
    private static final int AT_ONCE = 16;

    private SingleRound() {}

    /**
     * The databases of a namespace, sorted by namespace and name.
     *
     * @param namespace empty: all
     * @param inventory a new one
     * @throws KubernetesClientException when pods or StatefulSets cannot be listed
     */
    static List<Target> targets(
            KubernetesClient client, String namespace, DatabaseInventory inventory) {
        ListRequest.of(Kinds.POD, namespace).all(client, inventory::put);
        ListRequest.of(Kinds.STATEFUL_SET, namespace).all(client, inventory::put);
        return inventory.changed().stream()
                .flatMap(it -> inventory.targets(it, new ListedResources(client)).stream())
                .toList();
    }

    /** Asks the databases, 16 at a time, and returns their reports in the same order. */
    static List<DataReport> ask(List<Target> targets, Function<Target, DataReport> round) {
        try (ExecutorService askers =
                Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().factory())) {
            List<CompletableFuture<DataReport>> asked =
                    targets.stream()
                            .map(it -> CompletableFuture.supplyAsync(() -> round.apply(it), askers))
                            .toList();
            return asked.stream().map(CompletableFuture::join).toList();
        }
    }
}
