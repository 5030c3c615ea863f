package dev.holdfast.e2e.installed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.Longhorn;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Namespaced;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.harness.Thorough;
import dev.holdfast.policy.WellKnown;
import dev.holdfast.view.Schedulers;
import dev.holdfast.view.StorkKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pods without a policy that wait for their copies, or are brought to them. */
@SharedInstallation
final class WaysHomeKT {
    private final Cluster cluster;

    WaysHomeKT(Cluster cluster) {
        this.cluster = cluster;
    }

    /** A Deployment with one pod, whose volume has its only copy on a node. */
    private void deploy(
            String namespace, String name, String copy, String metadata, String scheduler) {
        putCopy(namespace, name, copy);
        cluster.in(namespace)
                .kubectl("wait", "pvc", name, "--for=jsonpath={.status.phase}=Bound")
                .orThrow();
        cluster.in(namespace)
                .apply(
                        """
                        apiVersion: apps/v1
                        kind: Deployment
                        metadata: {name: %1$s}
                        spec:
                          selector: {matchLabels: {app: %1$s}}
                          template:
                            metadata: {%2$s}
                            spec: {schedulerName: %3$s, containers: [{name: c, image: c}], volumes: [{name: data, persistentVolumeClaim: {claimName: %1$s}}]}
                        """
                                .formatted(name, metadata, scheduler));
    }

    private void putCopy(String namespace, String claim, String node) {
        cluster.apply(
                Longhorn.volume(
                        namespace + claim,
                        namespace,
                        claim,
                        Map.of(node, Longhorn.Replica.CURRENT)));
    }

    private String awaitEvent(String namespace, String reason) {
        Supplier<Optional<String>> note =
                () ->
                        cluster
                                .client()
                                .v1()
                                .events()
                                .inNamespace(namespace)
                                .withField("reason", reason)
                                .list()
                                .getItems()
                                .stream()
                                .map(event -> event.getMessage())
                                .findFirst();
        cluster.await(() -> note.get().isPresent(), "the event " + reason);
        return note.get().orElseThrow();
    }

    private List<String> nodes(String namespace, int pods) {
        cluster.in(namespace).awaitServing(pods);
        return cluster.in(namespace).pods().stream()
                .filter(Namespaced::serves)
                .map(pod -> pod.getSpec().getNodeName())
                .toList();
    }

    private String namespace(Installed holdfast, String locality) {
        // It returns once a leader has written the webhook configurations.
        holdfast.namespaceWithRole(Holdfast.ONE_EACH);
        String namespace = cluster.namespace();
        label(namespace, locality);
        return namespace;
    }

    private void label(String namespace, String locality) {
        cluster.kubectl(
                        "label",
                        "--overwrite",
                        "namespace",
                        namespace,
                        WellKnown.LOCALITY + locality)
                .orThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a new copy", "the printed command", "the namespace's label"})
    @Thorough
    void aRequiredPodWaitsWithAnEventAndStartsAfter(String way) {
        Installed holdfast = Installed.shared(cluster);
        List<String> nodes = cluster.addZones(1);
        boolean own = way.equals("a new copy");
        String namespace = namespace(holdfast, own ? "-" : "=Required");
        cluster.kubectl("cordon", nodes.getFirst()).orThrow();

        deploy(
                namespace,
                "wiki",
                nodes.getFirst(),
                "labels: {app: wiki" + (own ? ", holdfast.dev/locality: Required}" : "}"),
                Schedulers.DEFAULT);

        String event = awaitEvent(namespace, "WaitsForVolume");
        assertThat(event).contains("A copy is on " + nodes.getFirst());
        switch (way) {
            case "a new copy" -> putCopy(namespace, "wiki", nodes.getLast());
            case "the printed command" ->
                    cluster.kubectl(event.split("kubectl ", 2)[1].split(" ", -1)).orThrow();
            default -> label(namespace, "-");
        }
        assertThat(nodes(namespace, 1)).isSubsetOf(nodes.subList(own ? 2 : 1, 3));
    }

    @Test
    void moveBringsAllPossiblePodsHome() {
        Installed holdfast = Installed.shared(cluster);
        List<String> nodes = cluster.addZones(2);
        List<String> homes = List.of(nodes.get(0), nodes.get(2), nodes.get(4));
        String namespace = namespace(holdfast, "=Preferred");
        homes.forEach(node -> cluster.kubectl("cordon", node).orThrow());
        IntStream.range(0, 3).forEach(i -> putCopy(namespace, "data-db-" + i, homes.get(i)));
        deploy(namespace, "wiki", homes.getFirst(), "labels: {app: wiki}", Schedulers.DEFAULT);
        cluster.createStatefulSet(
                StatefulSetSpec.of(namespace, "db", 3)
                        .claiming("data", "longhorn", "1Gi")
                        .parallel());
        cluster.in(namespace)
                .kubectl("annotate", "statefulset/db", "holdfast.dev/data=majority")
                .orThrow();
        assertThat(nodes(namespace, 4)).doesNotContainAnyElementsOf(homes);
        assertThat(awaitEvent(namespace, "StartedRemote")).contains("the node is cordoned");
        homes.forEach(node -> cluster.kubectl("uncordon", node).orThrow());
        cluster.await(
                () ->
                        holdfast.run("locality", "-n", namespace)
                                        .out()
                                        .split("a restart, to", -1)
                                        .length
                                == 5,
                "a restart helps all four");
        assertThat(holdfast.run("move", "--to-copies", "-n", namespace).err())
                .contains("add --yes");

        var moving =
                CompletableFuture.supplyAsync(
                        () ->
                                holdfast.run(
                                        "move",
                                        "--to-copies",
                                        "-n",
                                        namespace,
                                        "--yes",
                                        "--timeout=90s"),
                        Thread::startVirtualThread);
        var lease = cluster.client().leases().inNamespace("kube-system").withName("holdfast-drain");
        cluster.await(() -> lease.get() != null, "the move holds the drain's Lease");
        var moved = moving.join();
        assertThat(lease.get()).isNull();

        assertThat(moved.out())
                .as(moved.err())
                .contains("What the restarts interrupt", "Done: 4 of 4 pods");
        assertThat(moved.exitCode()).isZero();
        assertThat(nodes(namespace, 4))
                .containsExactly(homes.get(0), homes.get(1), homes.get(2), homes.get(0));
    }

    @Test
    void aWorkloadOfStorkRunsUnchangedAndWaitsForItsRestore() {
        Installed holdfast = Installed.shared(cluster, Installed.Variant.AS_STORK);
        List<String> nodes = cluster.addZones(2);
        String namespace = namespace(holdfast, "-");
        Namespaced in = cluster.in(namespace);
        deploy(
                namespace,
                "wiki",
                nodes.getFirst(),
                "labels: {app: wiki}, annotations: {stork.libopenstorage.org/preferLocalNodeOnly: 'true'}",
                "stork");
        assertThat(nodes(namespace, 1)).containsExactly(nodes.getFirst());

        in.kubectl("annotate", "pvc/wiki", StorkKey.RESTORING + "=true").orThrow();
        cluster.kubectl("cordon", nodes.getFirst()).orThrow();
        in.deletePod(in.pods().getFirst().getMetadata().getName());
        assertThat(awaitEvent(namespace, "WaitsForVolume"))
                .contains("until Stork has restored the PVC wiki");

        putCopy(namespace, "wiki", nodes.getLast());
        in.kubectl("annotate", "pvc/wiki", StorkKey.RESTORING + "-").orThrow();
        assertThat(nodes(namespace, 1)).containsExactly(nodes.getLast());
    }
}
