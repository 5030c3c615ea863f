package dev.holdfast.e2e.installed;

import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.NodePool;
import dev.holdfast.e2e.fixture.WatchedMembers;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Component;
import dev.holdfast.harness.LocalPod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Databases start while zone c takes no member, and processes are killed at random. For half of
 * them the zone is cordoned, for the others it is full. {@code -Dholdfast.seed=2} kills others.
 */
final class ClosedZone {
    /** The StorageClass of zonal disks; the test adds it. */
    static final String DISK = "disk";

    /** What may be killed. */
    enum Victim {
        POD,
        INSTANCE,
        SCHEDULER,
        ALL_INSTANCES,
        API_SERVER
    }

    private final Installed holdfast;
    private final Cluster cluster;
    private final List<Victim> victims;
    private final Random random = new Random(Integer.getInteger("holdfast.seed", 1));

    ClosedZone(Cluster cluster, Installed holdfast, List<Victim> victims) {
        this.holdfast = holdfast;
        this.cluster = cluster;
        this.victims = victims;
    }

    /**
     * Fails unless all members run in the end, and no two of a database ever had one zone.
     *
     * @param each how many databases are on zonal disks, and how many on local volumes
     * @param killsWhileClosed before the zone opens
     * @param killsWhileOpen after that
     */
    void start(int each, int killsWhileClosed, int killsWhileOpen) {
        String namespace = cluster.namespace();
        NodePool cordoned = new NodePool(cluster, "cordoned");
        NodePool full = new NodePool(cluster, "full");
        List<NodePool> pools = List.of(cordoned, full);
        // Twice as many as needed: a member always finds one in a wrong zone.
        pools.forEach(pool -> pool.addLocalVolumes(Math.ceilDiv(each, 2)));
        cordoned.cordon("c");
        StatefulSet filler = full.fill("c");
        List<String> classes = List.of(DISK, NodePool.LOCAL);
        holdfast.enforce(
                namespace,
                classes.stream()
                        .flatMap(storage ->
                                IntStream.range(0, each).mapToObj(number -> storage + number))
                        .toList());
        int databases = 2 * each;
        try (var members = new WatchedMembers(cluster, holdfast, namespace, "app")) {
            for (int number = 0; number < each; number++) {
                for (String storage : classes) {
                    cluster.createStatefulSet(
                            pools.get(number % 2)
                                    .database(namespace, storage + number)
                                    .claiming("data", storage, "1Gi"));
                }
            }
            killWhilePlaced(members, killsWhileClosed, 1, 2 * databases);
            members.await(
                    () -> members.bound() == 2L * databases && members.decided() == 3L * databases,
                    "two members of each database are bound, and the third waits");

            cordoned.uncordon("c");
            cluster.client().resource(filler).delete();
            killWhilePlaced(members, killsWhileOpen, 2 * databases + 1, 3 * databases);
            members.awaitRunning(3 * databases);
        }
        System.out.printf(
                "Kubernetes %s: 0 of %d databases on zonal disks and 0 of %d on local volumes stand against their policy%n",
                cluster.client().getKubernetesVersion().getGitVersion(), each, each);
    }

    /** Kills at random moments, while between so and so many members have a place. */
    private void killWhilePlaced(WatchedMembers members, int kills, int from, int until) {
        for (int placed : random.ints(kills, from, until).sorted().toArray()) {
            // Otherwise the next kill would hit a process that still starts.
            holdfast.awaitReady();
            members.await(() -> members.placed() >= placed, placed + " members have a place");
            members.waitingForDisks().stream()
                    .findAny()
                    .ifPresent(pod -> cluster.client().resource(pod).delete());
            Victim victim = victims.get(random.nextInt(victims.size()));
            System.out.printf("%d members have a place; killing %s%n", members.placed(), victim);
            kill(victim);
        }
    }

    private void kill(Victim victim) {
        LocalPod pod = holdfast.pods().get(random.nextInt(holdfast.pods().size()));
        switch (victim) {
            case POD -> pod.kill();
            case INSTANCE -> pod.kill("holdfast");
            case SCHEDULER -> pod.kill("kube-scheduler");
            case ALL_INSTANCES -> holdfast.pods().forEach(each -> each.kill("holdfast"));
            case API_SERVER -> {
                cluster.stop(Component.API_SERVER);
                cluster.start(Component.API_SERVER);
            }
        }
    }
}
