package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.World.NAMESPACE;

import dev.holdfast.view.ClaimState;
import dev.holdfast.view.PodState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A small model of CloudNativePG. It adds one instance at a time. A Job mounts the new claim first,
 * and so chooses the place of the disk.
 */
record JoiningInstances(World world, int instances) implements Runnable {
    /** Selects the instances, and none of the Jobs. */
    static final String SELECTOR = "{cnpg.io/cluster: db, cnpg.io/podRole: instance}";

    private static final String CLUSTER = "cnpg.io/cluster";

    @Override
    public void run() {
        for (int serial = 1; serial <= instances; serial++) {
            String name = "db-" + serial;
            PodState instance = world.view().pod(NAMESPACE, name);
            if (instance == null) {
                advance(name);
            }
            if (instance == null || !instance.ready()) {
                return;
            }
        }
    }

    private void advance(String name) {
        PodState job = world.view().pod(NAMESPACE, name + "-join");
        if (world.view().claim(NAMESPACE, name) == null) {
            world.createClaim(
                    new ClaimState(
                            NAMESPACE,
                            name,
                            Map.of(CLUSTER, "db"),
                            Optional.empty(),
                            Optional.of("disk"),
                            false));
            create(name + "-join", name, "Job", Map.of(CLUSTER, "db", "cnpg.io/jobRole", "join"));
        } else if (job == null) {
            create(name, name, "Cluster", Map.of(CLUSTER, "db", "cnpg.io/podRole", "instance"));
        } else if (job.ready()) {
            world.delete(job);
        }
    }

    private void create(String name, String claim, String ownerKind, Map<String, String> labels) {
        world.create(
                PodState.pending(NAMESPACE, name)
                        .with(pod -> {
                            pod.labels = labels;
                            pod.owner = Optional.of(new PodState.Owner(ownerKind, "db"));
                            pod.claims = List.of(new PodState.Mount("pgdata", claim));
                        }));
    }
}
