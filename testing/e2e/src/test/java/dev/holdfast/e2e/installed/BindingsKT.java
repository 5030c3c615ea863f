package dev.holdfast.e2e.installed;

import static dev.holdfast.e2e.fixture.Holdfast.ONE_EACH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.e2e.fixture.Holdfast;
import dev.holdfast.e2e.fixture.Installed;
import dev.holdfast.e2e.fixture.SharedInstallation;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Component;
import dev.holdfast.harness.LocalPod;
import dev.holdfast.harness.SchedulerOptions;
import dev.holdfast.harness.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Members that all start at once, with two instances of Holdfast and as many kube-schedulers, each
 * of which schedules every pod: no database ever has two members in one zone, whoever dies
 * meanwhile. One more database has another kube-scheduler, which goes on without the guard while no
 * instance answers; that is counted. {@code -Dholdfast.rounds=134} binds 2,010 members.
 *
 * <p>The last lines of the output give the rate, the time that the webhook added, and how many
 * members the other kube-scheduler bound without the guard. {@code -Dholdfast.seed=2} kills other
 * processes.
 */
@SharedInstallation
class BindingsKT {
    private static final int ROUNDS = Integer.getInteger("holdfast.rounds", 3);
    private static final int VICTIMS = 5;
    private static final int DATABASES = 4;
    private static final int MEMBERS = 3 * (DATABASES + 1);

    private static final int ALONE = ROUNDS > 3 ? 100 : 5;
    private static final int WRITES = 20;

    /** The database that another kube-scheduler binds. */
    private static final String OTHER = "db-" + DATABASES;

    private static final String SPEC = "expose: true\nroles: [{" + ONE_EACH + "}]";

    private final Cluster cluster;
    private final Installed holdfast;
    private final String namespace;
    private final HookMetrics metrics;
    private final Random random = new Random(Integer.getInteger("holdfast.seed", 1));

    BindingsKT(Cluster cluster) {
        this.cluster = cluster;
        this.holdfast = Installed.shared(cluster, Installed.Variant.RACING_SCHEDULERS);
        this.namespace = cluster.namespace();
        this.metrics = new HookMetrics(cluster);
    }

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void noZoneEverHasTwoMembersWhoeverDiesMeanwhile() {
        cluster.addZones(2);
        holdfast.apply(
                namespace,
                IntStream.rangeClosed(0, DATABASES)
                        .mapToObj(number -> Holdfast.policy("db-" + number, SPEC))
                        .collect(Collectors.joining()));
        cluster.startScheduler(
                SchedulerOptions.standard()
                        .named("other")
                        .adding("profiles: [{schedulerName: other}]"));
        for (int number = 0; number <= DATABASES; number++) {
            StatefulSetSpec members = StatefulSetSpec.of(namespace, "db-" + number, 3).parallel();
            cluster.createStatefulSet(number == DATABASES ? members.scheduledBy("other") : members);
        }
        int misplaced = 0;
        double seconds = 0;
        for (int round = 0; round < ROUNDS; round++) {
            double unguarded = metrics.unguarded();
            long began = System.nanoTime();
            cluster.kubectl("delete", "pods", "--all", "-n", namespace, "--wait=false").orThrow();
            int bound = random.nextInt(MEMBERS);
            awaitBound(bound);
            // The first rounds kill a pod, the API server and nothing.
            String killed =
                    round == 2
                            ? "nothing"
                            : kill(round < 2 ? round * (VICTIMS - 1) : random.nextInt(VICTIMS));
            awaitBound(MEMBERS);
            double took = (System.nanoTime() - began) / 1e9;
            seconds += took;
            System.out.printf(
                    "round %d, killed %s: %d members, %.1f a second%n",
                    round, killed, MEMBERS, MEMBERS / took);
            assertThat(zones(pod -> !isOfOther(pod))).doesNotHaveDuplicates();
            List<String> others = zones(BindingsKT::isOfOther);
            misplaced += others.size() - new HashSet<>(others).size();
            if (metrics.unguarded() == unguarded) {
                assertThat(others).doesNotHaveDuplicates();
            }
            assertThat(pods())
                    .filteredOn(pod -> !isOfOther(pod))
                    .allSatisfy(pod ->
                            assertThat(pod.getMetadata().getAnnotations())
                                    .containsEntry(
                                            "topology.holdfast.dev/zone",
                                            pod.getSpec().getNodeName().substring(0, 1)));
        }
        HookMetrics.Waited atOnce = metrics.waited();
        // The others would run on other machines.
        holdfast.awaitReady();
        holdfast.pods().getLast().kill();
        double[] alone =
                IntStream.range(0, ALONE).mapToDouble(_ -> millisAlone()).sorted().toArray();
        System.out.printf(
                "%d members bound with two instances, %.1f a second, faults included%n"
                        + "no binding by Holdfast's kube-schedulers against a policy%n"
                        + "%.0f bindings by the other one without the guard, %d of them against a"
                        + " policy%n"
                        + "the webhook added %.0f ms on average to a binding of many at once%n"
                        + "with one instance it added %.0f ms (p50) to a binding alone, in which it"
                        + " writes once; a write took %.0f ms%n",
                ROUNDS * MEMBERS,
                ROUNDS * MEMBERS / seconds,
                metrics.unguarded(),
                misplaced,
                atOnce.millisSince(new HookMetrics.Waited(0, 0)),
                alone[ALONE / 2],
                millisOfAWrite());
    }

    private void awaitBound(int members) {
        holdfast.await(() -> bound(pods()) >= members, members + " members bound");
    }

    /** For how long the API server waits for the webhook when one member starts. */
    private double millisAlone() {
        HookMetrics.Waited before = metrics.waited();
        List<Pod> members = pods().stream().filter(pod -> !isOfOther(pod)).toList();
        cluster.client().pods().resource(members.get(random.nextInt(members.size()))).delete();
        cluster.await(
                () -> metrics.waited().bindings() > before.bindings() && bound(pods()) == MEMBERS,
                "the member is bound");
        return metrics.waited().millisSince(before);
    }

    /** The webhook writes once: a slow API server is not its fault. */
    private double millisOfAWrite() {
        Pod pod = pods().getFirst();
        long began = System.nanoTime();
        for (int number = 0; number < WRITES; number++) {
            cluster.client()
                    .pods()
                    .resource(pod)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"metadata\": {\"annotations\": {\"number\": \"%d\"}}}"
                                    .formatted(number));
        }
        return (System.nanoTime() - began) / 1e6 / WRITES;
    }

    private static boolean isOfOther(Pod pod) {
        return OTHER.equals(pod.getMetadata().getLabels().get("app"));
    }

    /** Of each member its database and its zone. */
    private List<String> zones(Predicate<Pod> which) {
        return pods().stream()
                .filter(which)
                .map(pod ->
                        pod.getMetadata().getLabels().get("app")
                                + " "
                                + pod.getSpec().getNodeName().charAt(0))
                .toList();
    }

    /** Pods that are to stay; none while the API server does not answer. */
    private List<Pod> pods() {
        try {
            return cluster.client().pods().inNamespace(namespace).list().getItems().stream()
                    .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                    .toList();
        } catch (KubernetesClientException _) {
            return List.of();
        }
    }

    private static long bound(List<Pod> pods) {
        return pods.stream().filter(pod -> pod.getSpec().getNodeName() != null).count();
    }

    /** Kills something; {@link Cluster#restartEnded} starts it again. */
    private String kill(int victim) {
        LocalPod pod = holdfast.pods().get(random.nextInt(2));
        return switch (victim) {
            case 0 -> {
                pod.kill();
                yield pod.name();
            }
            case 1 -> {
                pod.kill("holdfast");
                yield "instance of " + pod.name();
            }
            case 2 -> {
                pod.kill("kube-scheduler");
                yield "kube-scheduler of " + pod.name();
            }
            case 3 -> {
                holdfast.pods().forEach(each -> each.kill("holdfast"));
                yield "all instances";
            }
            default -> {
                metrics.keep();
                cluster.stop(Component.API_SERVER);
                cluster.start(Component.API_SERVER);
                yield "API server";
            }
        };
    }
}
