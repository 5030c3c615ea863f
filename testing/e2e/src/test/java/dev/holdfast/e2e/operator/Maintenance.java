package dev.holdfast.e2e.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.Run;
import dev.holdfast.harness.CloudNativePg;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Namespaced;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** What happens to the nodes of a database, as an administrator or a failure does it. */
final class Maintenance {
    /** How long a drained node stays empty. */
    private static final Duration WORK = Duration.ofSeconds(10);

    /** Longer than two rounds of the reporter. */
    private static final Duration BEHIND_BEFORE_THE_DRAIN = Duration.ofSeconds(15);

    private static final Duration BEHIND_DURING_THE_DRAIN = Duration.ofSeconds(45);

    private final Cluster cluster;
    private final Database database;

    Maintenance(Database database) {
        this.cluster = database.cluster();
        this.database = database;
    }

    /** As {@code kubectl cnpg promote} does it. */
    void switchOver() {
        String target = database.standbys().getFirst().getMetadata().getName();
        database.patch(
                "{'status': {'targetPrimary': '%s', 'targetPrimaryTimestamp': '%s', 'phase': 'Switchover in progress'}}"
                        .formatted(target, Instant.now()),
                "--subresource=status");
        database.awaitStatus(
                status -> status.path("currentPrimary").asString("").equals(target),
                target + " is the primary");
    }

    /** One node after the other; only the operator's budgets make it wait. */
    void drainAllByKubectl() {
        cluster.client()
                .nodes()
                .list()
                .getItems()
                .forEach(node -> drain(node.getMetadata().getName()));
    }

    void drainAllByHoldfast() {
        Run run =
                Run.of(
                        "drain",
                        "--all",
                        "--kubeconfig=" + cluster.kubeconfig(),
                        "--timeout=4m",
                        "--delete-emptydir-data",
                        "--restart-wait=0s",
                        "--",
                        "sleep",
                        Long.toString(WORK.toSeconds()));
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    }

    void drainTwoAtOnce(Random random) {
        List<Pod> instances = new ArrayList<>(database.standbys());
        instances.add(database.primary());
        instances.remove(random.nextInt(instances.size()));
        instances.stream().map(this::startDrain).toList().forEach(CompletableFuture::join);
    }

    /**
     * One standby stays Ready, but receives nothing. Meanwhile the other one's node is drained.
     *
     * @return whether the other one stayed until the first went on
     */
    boolean drainWhileAStandbyIsBehind() {
        Pod behind = database.standbys().getFirst();
        Pod other = database.standbys().getLast();
        cluster.await(() -> !receiver(behind).isEmpty(), "the standby streams");
        String receiver = receiver(behind);
        execute(behind, "kill -STOP " + receiver);
        pause(BEHIND_BEFORE_THE_DRAIN);
        CompletableFuture<Void> drain = startDrain(other);
        pause(BEHIND_DURING_THE_DRAIN);
        List<String> serving =
                database.instances().stream()
                        .filter(Namespaced::serves)
                        .map(pod -> pod.getMetadata().getUid())
                        .toList();
        execute(behind, "kill -CONT " + receiver);
        drain.join();
        assertThat(serving)
                .as("the standby that is behind is Ready")
                .contains(behind.getMetadata().getUid());
        return serving.contains(other.getMetadata().getUid());
    }

    /** The process id of a standby's WAL receiver; empty if it has none. */
    private String receiver(Pod standby) {
        return execute(standby, "psql -At -U postgres -c 'select pid from pg_stat_wal_receiver'")
                .strip();
    }

    /** The operator is on another node. The power is back after the failover. */
    void cutThePrimarysPower(CloudNativePg operator) {
        Pod primary = database.primary();
        String node = primary.getSpec().getNodeName();
        operator.avoid(node);
        cluster.failNode(node);
        database.awaitStatus(
                status ->
                        !status.path("currentPrimary")
                                .asString("")
                                .equals(primary.getMetadata().getName()),
                "another primary");
        cluster.healNode(node);
    }

    private CompletableFuture<Void> startDrain(Pod pod) {
        return CompletableFuture.runAsync(
                () -> drain(pod.getSpec().getNodeName()), Thread::startVirtualThread);
    }

    private void drain(String node) {
        cluster.kubectl("drain", node, "--delete-emptydir-data").orThrow();
        pause(WORK);
        cluster.kubectl("uncordon", node).orThrow();
    }

    private String execute(Pod pod, String command) {
        return cluster.in(database.namespace())
                .kubectl(
                        "exec",
                        pod.getMetadata().getName(),
                        "-c=postgres",
                        "--",
                        "sh",
                        "-c",
                        command)
                .orThrow()
                .output();
    }

    private void pause(Duration time) {
        cluster.staysSo(() -> true, time, "time passes");
    }
}
