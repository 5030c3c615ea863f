package dev.holdfast.e2e.twin;

import static dev.holdfast.e2e.twin.Mode.Enforce;
import static dev.holdfast.e2e.twin.Mode.Locality;
import static dev.holdfast.e2e.twin.Mode.Warn;
import static dev.holdfast.e2e.twin.Workload.database;
import static dev.holdfast.e2e.twin.Workload.deployment;
import static dev.holdfast.e2e.twin.Workload.job;
import static dev.holdfast.e2e.twin.Workload.pod;

import java.util.List;
import java.util.stream.Stream;

/** The table of the twin test. */
final class Scenarios {
    private Scenarios() {}

    static Stream<Scenario> all() {
        return Stream.of(priorities(), volumesInUse(), fullNodes(), races()).flatMap(List::stream);
    }

    private static List<Scenario> priorities() {
        return List.of(
                Scenario.of(
                                "a new database preempts a Deployment",
                                trial -> {
                                    trial.start(
                                            deployment("web", 1).cores(10).in("a").stoppingIn(2));
                                    trial.start(
                                            database("db", 1)
                                                    .cores(10)
                                                    .in("a")
                                                    .priority(5)
                                                    .onZonalDisks());
                                },
                                Warn,
                                Enforce)
                        .onlyWithPolicies(),
                Scenario.of(
                        "a database preempts several pods that stop at once",
                        trial -> {
                            trial.start(deployment("web", 12).cores(4));
                            trial.start(database("db", 1).cores(12).priority(5));
                        },
                        Locality,
                        Mode.Required),
                Scenario.of(
                        "the first member takes the last room, and the second preempts",
                        trial -> {
                            trial.start(deployment("web", 8).cores(5));
                            trial.start(database("db", 2).cores(5).priority(5));
                        },
                        Warn),
                Scenario.of(
                        "a database preempts for its anti-affinity",
                        trial -> {
                            // kube-scheduler respects a nominated pod's anti-affinity only if a
                            // bound pod has one too (PreFilter of InterPodAffinity). Otherwise the
                            // victim's replacement takes the node back, and without Holdfast the
                            // database may preempt many times and then stay Pending.
                            trial.start(pod("other").in("b").apartFrom("web"));
                            trial.start(deployment("web", 1).in("a"));
                            trial.start(database("db", 1).in("a").apartFrom("web").priority(5));
                        },
                        Locality,
                        Enforce),
                Scenario.of(
                        "a database preempts for its host port",
                        trial -> {
                            trial.start(deployment("web", 1).in("a").hostPort(80));
                            trial.start(database("db", 1).in("a").hostPort(80).priority(5));
                        },
                        Locality),
                Scenario.of(
                        "a pod preempts a database",
                        trial -> {
                            trial.start(database("db", 1).cores(10).in("a").stoppingIn(2));
                            trial.start(pod("urgent").cores(10).in("a").priority(5));
                        },
                        Enforce),
                Scenario.of(
                        "a pod preempts applications that stop one after the other",
                        trial -> {
                            trial.start(deployment("quick", 1).mounting("one").cores(7).in("a"));
                            trial.start(
                                    deployment("slow", 1)
                                            .mounting("two")
                                            .cores(7)
                                            .in("a")
                                            .stoppingIn(4));
                            trial.start(pod("urgent").cores(14).in("a").priority(5));
                        },
                        Locality));
    }

    private static List<Scenario> volumesInUse() {
        return List.of(
                Scenario.of(
                        "rolling updates prefer the node of the old pod",
                        trial -> {
                            trial.start(
                                    deployment("shop", 1)
                                            .mounting("data")
                                            .near("shop")
                                            .requiringItsCopy());
                            trial.update("shop");
                            trial.update("shop");
                        },
                        Enforce),
                Scenario.of(
                        "a pod that is away from its copies is updated and saved",
                        trial -> {
                            trial.cordon("a", "b");
                            trial.start(deployment("shop", 1).mounting("data").near("shop"));
                            trial.uncordon("a", "b");
                            trial.update("shop");
                            trial.start(job("backup").mounting("data").near("shop"));
                        },
                        Warn),
                Scenario.of(
                        "a second pod shares a PVC",
                        trial -> {
                            trial.start(deployment("blog", 1).mounting("data").near("blog"));
                            trial.scale("blog", 2);
                        },
                        Locality),
                Scenario.of(
                        "pods that share a PVC start together, and their node is drained",
                        trial -> {
                            trial.cordon("b", "c");
                            trial.start(deployment("blog", 2).mounting("data").near("blog"));
                            trial.uncordon("b", "c");
                            trial.drain("a");
                            trial.awaitReady("blog", 2);
                        },
                        Warn),
                Scenario.of(
                        "pods that share a PVC must be on one node",
                        trial -> {
                            trial.start(deployment("blog", 2).mounting("data").beside("blog"));
                            trial.update("blog");
                        },
                        Enforce));
    }

    private static List<Scenario> fullNodes() {
        return List.of(
                Scenario.of(
                                "the nodes with the copies are full",
                                trial -> {
                                    trial.start(deployment("left", 1).cores(16).in("a"));
                                    trial.start(deployment("right", 1).cores(16).in("b"));
                                    trial.start(
                                            deployment("shop", 1)
                                                    .mounting("data")
                                                    .cores(1)
                                                    .requiringItsCopy());
                                },
                                Mode.Required,
                                Warn,
                                Enforce)
                        .waiting("shop", "HF1004"),
                Scenario.of(
                        "a pod must be beside another, far from its copies",
                        trial -> {
                            trial.start(deployment("cache", 1).in("c"));
                            trial.start(database("db", 1).beside("cache"));
                        },
                        Enforce),
                Scenario.of(
                                "pods of both schedulers wait for an uncordon",
                                trial -> {
                                    trial.cordon("a", "b", "c");
                                    trial.queue(deployment("web", 3).cores(8));
                                    trial.queue(database("db", 3).cores(8));
                                    trial.uncordon("a", "b", "c");
                                    trial.awaitReady("web", 3);
                                    trial.awaitReady("db", 3);
                                },
                                Locality)
                        .waiting("db", "HF1007"),
                Scenario.of(
                                "a node of a full cluster is drained and comes back",
                                trial -> {
                                    trial.start(
                                            database("db", 3)
                                                    .cores(8)
                                                    .apartFrom("db")
                                                    .onZonalDisks());
                                    trial.start(deployment("web", 3).cores(8));
                                    trial.drain("a");
                                    trial.uncordon("a");
                                    trial.awaitReady("web", 3);
                                    trial.awaitReady("db", 3);
                                },
                                Enforce)
                        .onlyWithPolicies());
    }

    private static List<Scenario> races() {
        return List.of(
                Scenario.of(
                        "a drain leaves five replacements room for four",
                        trial -> {
                            trial.start(deployment("left", 1).cores(10).in("a"));
                            trial.start(deployment("right", 1).cores(10).in("b"));
                            trial.cordon("a", "b");
                            trial.create(deployment("web", 2).cores(3));
                            for (String name : List.of("shop", "blog", "wiki")) {
                                trial.create(deployment(name, 1).mounting(name).cores(3));
                            }
                            trial.awaitReadyInTotal(7);
                            trial.uncordon("a", "b");

                            // Two schedulers find room for all five.
                            trial.bindTogether(trial.hasHoldfast() ? 5 : 4, () -> trial.drain("c"));

                            trial.awaitReadyInTotal(6);
                            trial.uncordon("c");
                            trial.awaitReadyInTotal(7);
                        },
                        Locality,
                        Warn,
                        Enforce),
                Scenario.of(
                        "new pods arrive during an uncordon",
                        trial -> {
                            trial.cordon("a", "b", "c");
                            trial.queue(deployment("web", 2).cores(8));
                            // A claim can take 15 s to be bound, and the barrier lasts 30 s.
                            trial.addVolumes(List.of("shop", "blog"));

                            trial.bindTogether(
                                    trial.hasHoldfast() ? 4 : 2,
                                    () -> {
                                        trial.uncordon("a");
                                        trial.create(
                                                deployment("shop", 1).mounting("shop").cores(8));
                                        trial.create(
                                                deployment("blog", 1).mounting("blog").cores(8));
                                    });

                            trial.awaitReadyInTotal(2);
                            trial.uncordon("b", "c");
                            trial.awaitReadyInTotal(4);
                        },
                        Locality));
    }
}
