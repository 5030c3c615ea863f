package dev.holdfast.app.stories;

import static dev.holdfast.app.stories.World.NAMESPACE;

import dev.holdfast.view.PodState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * A small model of the Deployment and ReplicaSet controllers, for pods without volumes. Chance
 * decides which old pod ends first.
 */
final class Deployment implements Runnable {
    /** The strategies. {@code Recreate} is no surge, with all pods unavailable. */
    enum Strategy {
        ONE_MORE(1, 0),
        DOUBLE(100, 0),
        ONE_LESS(0, 1),
        ONE_MORE_OR_LESS(1, 1),
        RECREATE(0, 100);

        final int maxSurge;
        final int maxUnavailable;

        Strategy(int maxSurge, int maxUnavailable) {
            this.maxSurge = maxSurge;
            this.maxUnavailable = maxUnavailable;
        }
    }

    private final World world;
    private final String name;
    private final int replicas;
    private final Strategy strategy;
    private final Random random;
    private int revision;
    private int made;

    Deployment(World world, String name, int replicas, Strategy strategy, Random random) {
        this.world = world;
        this.name = name;
        this.replicas = replicas;
        this.strategy = strategy;
        this.random = random;
    }

    /** Changes the template. */
    void restart() {
        revision++;
    }

    @Override
    public void run() {
        List<PodState> old = new ArrayList<>(pods());
        old.removeIf(this::isCurrent);
        Collections.shuffle(old, random);
        while (!old.isEmpty()
                && pods().stream().filter(PodState::ready).count()
                        > replicas - strategy.maxUnavailable) {
            world.delete(old.removeLast());
        }
        while (pods().size() - old.size() < replicas
                && pods().size() < replicas + strategy.maxSurge) {
            world.create(
                    PodState.pending(NAMESPACE, name + "-" + hash() + "-" + made++)
                            .with(pod -> {
                                pod.labels = Map.of("app", "db", "pod-template-hash", hash());
                                pod.owner =
                                        Optional.of(
                                                new PodState.Owner(
                                                        "ReplicaSet", name + "-" + hash()));
                            }));
        }
    }

    private String hash() {
        return name + revision;
    }

    private boolean isCurrent(PodState pod) {
        return hash().equals(pod.labels().get("pod-template-hash"));
    }

    private List<PodState> pods() {
        return world.pods().stream()
                .filter(pod -> pod.deployment().equals(Optional.of(name)))
                .toList();
    }
}
