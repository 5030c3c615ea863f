package dev.holdfast.e2e.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ZonalDisks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Holdfast beside the default kube-scheduler, on three strict nodes in the zones a, b and c. */
record Twins(Cluster cluster, Installed holdfast, List<String> nodes, ZonalDisks disks) {
    static final String ZONAL = "zonal";
    static final int PRIORITIES = 9;

    static Twins on(Cluster cluster) {
        Installed holdfast = Installed.shared(cluster);
        cluster.apply(
                IntStream.rangeClosed(1, PRIORITIES)
                                .mapToObj(
                                        "---%n{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: p%1$d}, value: %1$d}%n"
                                                ::formatted)
                                .collect(Collectors.joining())
                        + "---\n{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: longhorn}, provisioner: driver.longhorn.io}");
        Twins twins =
                new Twins(
                        cluster,
                        holdfast,
                        cluster.addZones(1),
                        cluster.addZonalDisks(ZONAL, Duration.ofMillis(500)));
        // It returns once a leader has written the webhook configurations.
        holdfast.namespaceWithRole(Holdfast.ONE_EACH);
        return twins;
    }

    String node(String zone) {
        return nodes.get(Holdfast.ZONES.indexOf(zone));
    }

    Trial trial(Mode mode) {
        return new Trial(this, mode, Map.of());
    }

    /**
     * Runs the steps without Holdfast, and then in each mode. All that became Ready without it must
     * do so with it, with at most one more victim. No node may fail a pod, and no further pod
     * without a controller may be lost.
     */
    void compare(Scenario scenario) {
        Map<String, Long> ready;
        int victims;
        Set<String> lost;
        try (Trial without = trial(Mode.Off)) {
            scenario.steps().accept(without);
            assertThat(without.usedHoldfastsScheduler()).isFalse();
            ready = without.ready();
            victims = without.victims().size();
            lost = without.lostPods();
        }
        for (Mode mode : scenario.modes()) {
            try (Trial with =
                    new Trial(
                            this,
                            mode,
                            mode == Mode.Enforce || mode == Mode.Required
                                    ? scenario.promisedWaits()
                                    : Map.of())) {
                scenario.steps().accept(with);
                ready.forEach(with::awaitReady);
                assertThat(with.usedHoldfastsScheduler())
                        .as("Holdfast takes part under %s", mode)
                        .isTrue();
                assertThat(with.failedPods()).as("the failed pods under %s", mode).isEmpty();
                assertThat(with.lostPods()).as("the lost pods under %s", mode).isSubsetOf(lost);
                assertThat(with.victims())
                        .as("the victims under %s", mode)
                        .hasSizeLessThanOrEqualTo(victims + 1);
            }
        }
    }
}
