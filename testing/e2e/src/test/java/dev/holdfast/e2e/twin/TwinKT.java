package dev.holdfast.e2e.twin;

import static dev.holdfast.e2e.twin.Mode.Enforce;
import static dev.holdfast.e2e.twin.Mode.Locality;
import static dev.holdfast.e2e.twin.Workload.database;
import static dev.holdfast.e2e.twin.Workload.deployment;
import static dev.holdfast.e2e.twin.Workload.job;
import static dev.holdfast.e2e.twin.Workload.pod;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Namespaced;
import dev.holdfast.harness.Nodes;
import dev.holdfast.harness.Thorough;
import dev.holdfast.harness.ZonalDisks;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A pod that would start without Holdfast starts with it.
 *
 * <p>No node fails a pod, no further pod without a controller is lost, and at most one more pod is
 * preempted on a node. {@code -Dholdfast.drains=N} and {@code -Dholdfast.mixes=N} set the numbers
 * of drains and of random mixes, and {@code -Dholdfast.seed=N} chooses others.
 */
@ControlPlane(nodes = Nodes.STRICT, nodeMonitorGracePeriodSeconds = 50)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class TwinKT {
    private final Cluster cluster;
    private final Twins twins;

    TwinKT(Cluster cluster) {
        this.cluster = cluster;
        this.twins = Twins.on(cluster);
    }

    static Stream<Scenario> table() {
        return Scenarios.all()
                .filter(each -> each.name().contains(System.getProperty("holdfast.scenario", "")));
    }

    static Stream<Scenario> mixes() {
        long first = Long.getLong("holdfast.seed", 1);
        return LongStream.range(first, first + Long.getLong("holdfast.mixes", 12))
                .mapToObj(Mix::of);
    }

    @ParameterizedTest
    @MethodSource("table")
    void whatStartsWithoutHoldfastStartsWithIt(Scenario scenario) {
        twins.compare(scenario);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("table")
    void soItDoesInEveryMode(Scenario scenario) {
        twins.compare(scenario.inAllModes());
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("mixes")
    void soItDoesInRandomMixes(Scenario scenario) {
        twins.compare(scenario);
    }

    /** Only some rounds meet the race. The table forces its worst order. */
    @Tag("full")
    @RepeatedTest(20)
    void newPodsGiveWayToThoseThatWaitedForAnUncordon() {
        try (Trial trial = twins.trial(Locality)) {
            trial.cordon("a", "b", "c");
            trial.queue(deployment("web", 3).cores(8));

            trial.create(database("db", 3).cores(8));
            trial.uncordon("a", "b", "c");

            trial.awaitReady("web", 3);
            trial.awaitReady("db", 3);
            assertThat(trial.failedPods()).isEmpty();
            assertThat(trial.victims()).hasSizeLessThanOrEqualTo(1);
        }
    }

    /** Holdfast remembers each node as nearly empty when the pods of both schedulers come. */
    @Tag("full")
    @RepeatedTest(5)
    void bothSchedulersFillEmptyNodesWithinSeconds() {
        try (Trial trial = twins.trial(Locality)) {
            trial.addVolumes(database("db", 15).claims());
            trial.start(database("first", 3).cores(1));

            trial.create(database("db", 15).cores(2));
            trial.create(deployment("web", 15).cores(2));

            trial.awaitReadyInTotal(3 + 3 * 7);
            assertThat(trial.failedPods()).isEmpty();
        }
    }

    /** Nothing forces an order here, so this measures how often users meet the race. */
    @Tag("full")
    @ParameterizedTest
    @EnumSource(names = {"Locality", "Warn", "Enforce"})
    void repeatedDrainsOfNearlyFullNodesFailNoPod(Mode mode) {
        int drains = Integer.getInteger("holdfast.drains", 30);
        try (Trial trial = twins.trial(mode)) {
            for (int i = 0; i < 6; i++) {
                trial.create(deployment("app" + i + "-plain", 1).cores(3));
                trial.create(deployment("app" + i, 1).mounting("data" + i).cores(3));
            }
            trial.awaitReadyInTotal(12);

            int harmful = 0;
            for (int drain = 0; drain < drains; drain++) {
                int failedBefore = trial.failedPods().size();
                String zone = Holdfast.ZONES.get(drain % 3);
                trial.drain(zone);
                trial.awaitReadyInTotal(10);
                trial.uncordon(zone);
                trial.awaitReadyInTotal(12);
                harmful += trial.failedPods().size() > failedBefore ? 1 : 0;
            }

            System.out.printf("%s: pods failed in %d of %d drains%n", mode, harmful, drains);
            assertThat(trial.failedPods()).isEmpty();
        }
    }

    /** The default scheduler takes the first pod for a running one while its binding is delayed. */
    @Test
    void aPendingPodWithoutAControllerIsNotPreemptedOnAReservedNode() {
        try (Trial trial = twins.trial(Locality)) {
            trial.start(pod("victim").cores(8).in("a").priority(4).stoppingIn(600));
            trial.queue(database("db", 1).cores(12).in("a").priority(5));
            cluster.await(
                    () -> clearedRoomEntry().contains(twins.node("a")), "the node is reserved");
            trial.create(pod("low").cores(6).in("a"));
            trial.awaitEvent("low", "HF3003");

            try (BindingBarrier barrier = new BindingBarrier(cluster, trial.namespace)) {
                cluster.await(() -> barrier.delayedPods() == 1, "the scheduler tries again");
                trial.create(pod("middle").cores(6).in("a").priority(2));
                trial.awaitEvent("middle", "Insufficient cpu");
            }

            trial.awaitEvent("middle", "HF3003");
            assertThat(trial.lostPods()).containsExactly("victim");
        }
    }

    @Test
    @Thorough
    void theNodesFailAPodThatDoesNotFitAndLetOneWaitForItsVolume() {
        try (Trial trial = twins.trial(Mode.Off)) {
            Namespaced pods = cluster.in(trial.namespace);
            trial.start(pod("first").cores(10).mounting("data").in("a"));

            trial.create(pod("large").cores(10).with("nodeName: " + twins.node("a")));
            trial.create(pod("second").mounting("data").in("b"));

            pods.awaitPod("large", pod -> "OutOfcpu".equals(pod.getStatus().getReason()), "fails");
            pods.awaitPod(
                    "second",
                    pod -> pod.getStatus().toString().contains("in use on another node"),
                    "waits");
            trial.start(pod("third").in("b"));
            assertThat(trial.ready()).containsOnlyKeys("first", "third");
            pods.deletePod("first");
            trial.awaitReady("second", 1);
        }
    }

    /** kube-scheduler alone prefers the emptier nodes, where these pods would never start. */
    @Test
    void aRollingUpdateAndABackupJobNeedNoAffinity() {
        try (Trial trial = twins.trial(Locality)) {
            trial.start(deployment("shop", 1).mounting("data").cores(7));
            String node = trial.podsOf("shop").toList().getFirst().getSpec().getNodeName();

            trial.update("shop");
            trial.start(job("backup").mounting("data").cores(7));

            assertThat(Stream.concat(trial.podsOf("shop"), trial.podsOf("backup")))
                    .extracting(pod -> pod.getSpec().getNodeName())
                    .containsExactly(node, node);
        }
    }

    @Test
    @Thorough
    void anEventNamesTheWayOutWhereRequiredRefusesTheNodeOfTheVolume() {
        try (Trial trial = twins.trial(Enforce)) {
            trial.start(pod("old").mounting("data").in("c"));

            trial.create(deployment("shop", 1).mounting("data").requiringItsCopy());

            trial.awaitEvent("shop", "strategy: Recreate");
        }
    }

    /** A disk in the making forces the order: our scheduler chooses first, and binds last. */
    @ParameterizedTest
    @EnumSource(names = {"Warn", "Enforce"})
    void aPodIsNotBoundToRoomThatTheOtherSchedulerHasJustGivenAway(Mode mode) {
        try (Trial trial = twins.trial(mode)) {
            AtomicBoolean chosen = new AtomicBoolean();
            twins.disks()
                    .decide(_ -> {
                        chosen.set(true);
                        return ZonalDisks.Outcome.LATER;
                    });
            trial.cordon("a");
            trial.queue(database("db", 1).cores(10).in("a").onZonalDisks());
            trial.uncordon("a");
            cluster.await(chosen::get, "the node is chosen");

            // The database has preempted no pod, so the node is not reserved for it.
            trial.start(pod("web").cores(10).in("a"));
            twins.disks().decide(_ -> ZonalDisks.Outcome.MADE);

            trial.awaitEvent("db", "HF3004");
            cluster.in(trial.namespace).deletePod("web");
            trial.awaitReady("db", 1);
            assertThat(trial.victims()).isEmpty();
            assertThat(trial.failedPods()).isEmpty();
        } finally {
            twins.disks().decide(_ -> ZonalDisks.Outcome.MADE);
        }
    }

    @Test
    @Thorough
    void aNodeIsReservedWhileAPodOfTheOtherSchedulerWaitsForItsVolume() {
        try (Trial trial = twins.trial(Locality)) {
            AtomicBoolean chosen = new AtomicBoolean();
            twins.disks()
                    .decide(_ -> {
                        chosen.set(true);
                        return ZonalDisks.Outcome.LATER;
                    });
            trial.start(pod("filler").cores(10).in("b"));
            trial.create(database("db", 1).cores(10).in("a").onZonalDisks());
            cluster.await(chosen::get, "the node is chosen");
            if (Integer.parseInt(cluster.client().getKubernetesVersion().getMinor()) < 35) {
                // Only newer kube-schedulers nominate such a pod.
                cluster.in(trial.namespace)
                        .kubectl(
                                "patch",
                                "pod",
                                "db-0",
                                "--subresource=status",
                                "--patch=status: {nominatedNodeName: %s}"
                                        .formatted(twins.node("a")))
                        .orThrow();
            }

            // Its copies are in the zones a and b.
            trial.start(pod("shop").mounting("data").cores(10));
            twins.disks().decide(_ -> ZonalDisks.Outcome.MADE);

            assertThat(trial.podsOf("shop"))
                    .extracting(pod -> pod.getSpec().getNodeName())
                    .containsExactly(twins.node("c"));
            trial.awaitReady("db", 1);
            assertThat(trial.failedPods()).isEmpty();
        } finally {
            twins.disks().decide(_ -> ZonalDisks.Outcome.MADE);
        }
    }

    @Test
    @Thorough
    void onlyTheClearedNodeIsAskedAboutAndPodsThatFitBesideStillGetIt() {
        try (Trial trial = twins.trial(Locality)) {
            trial.start(pod("victim").cores(8).in("a").stoppingIn(600));
            trial.queue(database("db", 1).cores(12).in("a").priority(5));
            cluster.await(
                    () -> clearedRoomEntry().contains("['" + twins.node("a") + "']"),
                    "the entry names the node");

            trial.start(pod("small").cores(2).in("a"));
            trial.create(pod("large").cores(4).in("a"));
            trial.awaitEvent("large", "HF3003");

            cluster.in(trial.namespace).kubectl("delete", "statefulset", "db").orThrow();
            trial.awaitReady("large", 1);
            cluster.await(() -> clearedRoomEntry().isEmpty(), "the entry is gone");
        }
    }

    private String clearedRoomEntry() {
        return cluster
                .client()
                .admissionRegistration()
                .v1()
                .validatingWebhookConfigurations()
                .withName("zz-holdfast-policies")
                .require()
                .getWebhooks()
                .stream()
                .filter(entry -> entry.getName().equals("room-cleared.holdfast.dev"))
                .map(entry -> entry.getMatchConditions().toString())
                .collect(Collectors.joining());
    }
}
