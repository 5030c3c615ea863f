package dev.holdfast.e2e.installed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.Longhorn;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.StatefulSetSpec;
import dev.holdfast.policy.WellKnown;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Pods without a policy in a namespace with the label for locality. */
@SharedInstallation
final class LocalityKT {

    private final Cluster cluster;
    private final Installed holdfast;
    private final List<String> nodes;
    private final String namespace;

    LocalityKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster);
        this.nodes = cluster.addZones(2);
        this.namespace = cluster.namespace();
        label("=Preferred");
    }

    private void label(String value) {
        cluster.kubectl("label", "--overwrite", "namespace", namespace, WellKnown.LOCALITY + value)
                .orThrow();
    }

    /** A StatefulSet whose volumes all have their only copy on the first node. */
    private StatefulSetSpec withVolumes(String name, int replicas) {
        cluster.apply(
                IntStream.range(0, replicas)
                        .mapToObj(i ->
                                Longhorn.volume(
                                        namespace + name + i,
                                        namespace,
                                        "data-" + name + "-" + i,
                                        Map.of(nodes.getFirst(), Longhorn.Replica.CURRENT)))
                        .collect(Collectors.joining()));
        cluster.in(namespace)
                .kubectl("wait", "pvc", "--all", "--for=jsonpath={.status.phase}=Bound")
                .orThrow();
        return StatefulSetSpec.of(namespace, name, replicas).claiming("data", "longhorn", "1Gi");
    }

    private Pod start(StatefulSetSpec set) {
        return cluster.in(namespace)
                .pod(cluster.awaitPlacement(cluster.createStatefulSet(set)).firstKey());
    }

    private void awaitGauge(String locality, int pods) {
        cluster.await(
                () ->
                        holdfast.metric(
                                        "holdfast_locality_pods{",
                                        "database_namespace=\"%s\",locality=\"%s\""
                                                .formatted(namespace, locality))
                                == pods,
                pods + " pods count as " + locality);
    }

    @Test
    void aPodGoesToItsCopyOnAFullNodeAndElseToItsZone() {
        var room =
                cluster.client()
                        .nodes()
                        .withName(nodes.getFirst())
                        .require()
                        .getStatus()
                        .getAllocatable();
        StatefulSetSpec ballast =
                StatefulSetSpec.of(namespace, "ballast", 1)
                        .selectingNodes("kubernetes.io/hostname", nodes.getFirst());
        for (String resource : List.of("cpu", "memory")) {
            ballast =
                    ballast.requesting(
                            resource,
                            String.valueOf(
                                    room.get(resource).getNumericalAmount().longValue() * 9 / 10));
        }
        double calls = holdfast.calls("locality");
        start(ballast);
        assertThat(holdfast.calls("locality")).as("calls for a pod without PVCs").isEqualTo(calls);

        assertThat(start(withVolumes("wiki", 1)).getSpec().getNodeName())
                .isEqualTo(nodes.getFirst());
        awaitGauge("beside", 1);

        cluster.kubectl("cordon", nodes.getFirst()).orThrow();
        cluster.in(namespace).deletePod("wiki-0");
        awaitGauge("zone", 1);
        cluster.kubectl("uncordon", nodes.getFirst()).orThrow();
        assertThat(holdfast.run("advise", "-n", namespace).out())
                .containsPattern("/wiki-0 +\\S+ +" + nodes.getFirst());
        assertThat(
                        cluster.in(namespace)
                                .kubectl("get", "dpp,placementledgers", "-o=name")
                                .orThrow()
                                .output())
                .isEmpty();

        label("-");
        awaitGauge("zone", 0);
        assertThat(start(withVolumes("later", 1)).getSpec().getSchedulerName())
                .isEqualTo("default-scheduler");
    }

    @Test
    void siblingsThatStartTogetherShareNoMoreNodesOrZonesThanWithoutHoldfast() {
        var alone =
                cluster.awaitPlacement(
                                cluster.createStatefulSet(
                                        withVolumes("alone", 3)
                                                .labelled(WellKnown.LOCALITY, "Off")
                                                .parallel()))
                        .values();
        assertThat(cluster.in(namespace).pod("alone-0").getSpec().getSchedulerName())
                .isEqualTo("default-scheduler");

        for (String name : List.of("one", "two", "three")) {
            var scored =
                    cluster.awaitPlacement(
                                    cluster.createStatefulSet(withVolumes(name, 3).parallel()))
                            .values();

            assertThat(cluster.in(namespace).pod(name + "-0").getSpec().getSchedulerName())
                    .isEqualTo(WellKnown.SCHEDULER);
            assertThat(scored).contains(nodes.getFirst());
            assertThat(Set.copyOf(scored)).hasSizeGreaterThanOrEqualTo(Set.copyOf(alone).size());
            assertThat(zones(scored)).isGreaterThanOrEqualTo(zones(alone));
        }

        // Without scores, kube-scheduler would avoid the node with the copies, which is the
        // fullest.
        start(
                StatefulSetSpec.of(namespace, "ballast", 1)
                        .selectingNodes("kubernetes.io/hostname", nodes.getFirst())
                        .requesting("cpu", "8"));
        var inOrder = cluster.awaitPlacement(cluster.createStatefulSet(withVolumes("ordered", 3)));
        assertThat(inOrder).containsEntry("ordered-0", nodes.getFirst());
        assertThat(zones(inOrder.values())).isEqualTo(3);
    }

    private static long zones(Collection<String> nodes) {
        return nodes.stream().map(Holdfast::zone).distinct().count();
    }
}
