package dev.holdfast.e2e.twin;

import static dev.holdfast.e2e.twin.Mode.Locality;
import static dev.holdfast.e2e.twin.Mode.Warn;
import static dev.holdfast.e2e.twin.Workload.database;
import static dev.holdfast.e2e.twin.Workload.deployment;
import static dev.holdfast.e2e.twin.Workload.job;

import dev.holdfast.e2e.fixture.Holdfast;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Random steps. All pods that request anything have one size, and each workload has a priority of
 * its own. So how many of each become Ready does not depend on where they land.
 */
final class Mix {
    private static final int CORES = 5;
    private static final int PODS_PER_NODE = 3;
    private static final int STEPS = 9;

    private final Trial trial;
    private final Random random;
    private final List<Integer> priorities =
            new ArrayList<>(IntStream.rangeClosed(1, Twins.PRIORITIES).boxed().toList());
    private final Map<Integer, Workload> byPriority = new TreeMap<>(Comparator.reverseOrder());

    private Mix(Trial trial, long seed) {
        this.trial = trial;
        this.random = new Random(seed);
        Collections.shuffle(priorities, random);
    }

    /** Without Enforce: which of its refusals of victims a mix meets cannot be named beforehand. */
    static Scenario of(long seed) {
        return Scenario.of(
                "seed " + seed,
                trial -> new Mix(trial, seed).run(),
                seed % 2 == 0 ? Locality : Warn);
    }

    private void run() {
        trial.start(deployment("shop", 1).mounting("data").near("shop"));
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(9)) {
                case 0 -> trial.update("shop");
                case 1 -> trial.start(job("backup" + step).mounting("data").near("shop"));
                case 2 -> drain(Holdfast.ZONES.get(random.nextInt(3)));
                case 3, 4, 5 -> add(deployment("web" + step, 1 + random.nextInt(5)));
                default -> add(database("db" + step, 1 + random.nextInt(3)));
            }
            awaitAllThatFit();
        }
    }

    private void add(Workload workload) {
        int priority = priorities.removeLast();
        byPriority.put(priority, workload);
        trial.create(workload.cores(CORES).priority(priority).stoppingIn(random.nextInt(3)));
    }

    /** In a fuller cluster, the number of victims would depend on who was on the node. */
    private void drain(String zone) {
        if (byPriority.values().stream().mapToInt(each -> each.replicas).sum()
                <= 2 * PODS_PER_NODE) {
            trial.removeJobs();
            trial.drain(zone);
            awaitAllThatFit();
            trial.uncordon(zone);
        }
    }

    private void awaitAllThatFit() {
        int room = 3 * PODS_PER_NODE;
        for (Workload workload : byPriority.values()) {
            int fit = Math.min(room, workload.replicas);
            trial.awaitReady(workload.name, fit);
            room -= fit;
        }
        trial.awaitReady("shop", 1);
    }
}
