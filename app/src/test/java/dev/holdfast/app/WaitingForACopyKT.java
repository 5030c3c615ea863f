package dev.holdfast.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.app.config.Configuration;
import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.Scheduler;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * A pod that waits for a copy is bound soon after the copy is current, though kube-scheduler does
 * not watch copies.
 */
@ControlPlane(scheduler = Scheduler.MANUAL)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WaitingForACopyKT {

    private final Cluster cluster;
    private final Installation installation;
    private final List<String> nodes;

    WaitingForACopyKT(Cluster cluster) throws IOException, CommandFailed {
        this.cluster = cluster;
        this.nodes = cluster.addNodes("a", 3);
        ReplicatedMember.define(cluster);
        this.installation = new Installation(cluster, Configuration.defaults().leader());
        installation.startScheduler();
        cluster.await(() -> metric("holdfast_leader") == 1, "the service leads");
    }

    @AfterAll
    void close() {
        installation.close();
    }

    private double metric(String name) {
        try {
            return installation.running().metric(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void replicaThatBecomesCurrentGetsItsWaitingPodScheduledThere() {
        String namespace =
                installation.namespaceWithPolicy(
                        "replication: {factor: 1}, dataLocality: {mode: Required}");
        installation.apply(ReplicatedMember.volume(namespace, "db-0", nodes.getFirst(), false));
        installation.awaitBound(namespace, "db-0");
        installation.apply(ReplicatedMember.pod(namespace, "db-0"));
        cluster.await(
                () -> messages(namespace).contains(" HF1005: "),
                "a refusal that says why; " + messages(namespace));
        assertThat(pod(cluster, namespace).getSpec().getNodeName()).isNull();

        installation.apply(ReplicatedMember.replica(namespace, "db-0", nodes.getFirst(), true));

        cluster.await(
                () -> nodes.getFirst().equals(pod(cluster, namespace).getSpec().getNodeName()),
                "the pod on the node of the copy; " + messages(namespace));
    }

    private static Pod pod(Cluster cluster, String namespace) {
        return cluster.client().pods().inNamespace(namespace).withName("db-0").get();
    }

    private String messages(String namespace) {
        return String.join(
                "\n", cluster.events(namespace, "db-0").stream().map(Event::getMessage).toList());
    }
}
