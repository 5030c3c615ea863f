package dev.holdfast.app;

import static dev.holdfast.app.Installation.SCHEDULER;

import dev.holdfast.app.config.Configuration;
import dev.holdfast.app.exit.CommandFailed;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.ControlPlane;
import dev.holdfast.harness.NodeSpec;
import dev.holdfast.harness.Scheduler;
import dev.holdfast.harness.StallingProxy;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * kube-scheduler's watch is ahead of ours: it asks at a change that the service has not seen, gets
 * the refusal that it had, and has no reason to ask again.
 */
@ControlPlane(scheduler = Scheduler.MANUAL)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LateViewKT {

    private static final String POLICY =
            "replication: {factor: 2}, quorum: {read: One, write: One}, survive: [{lose: {zone: 1}}]";

    private final Cluster cluster;
    private final StallingProxy proxy;
    private final Installation installation;

    LateViewKT(Cluster cluster, @TempDir Path folder) throws IOException, CommandFailed {
        this.cluster = cluster;
        this.proxy = new StallingProxy(cluster.kubeconfig());
        this.installation =
                new Installation(
                        cluster, Configuration.defaults().leader(), proxy.kubeconfig(folder));
        installation.startScheduler();
        cluster.await(() -> metric("holdfast_leader") == 1, "the service leads");
    }

    @AfterAll
    void close() throws IOException {
        installation.close();
        proxy.close();
    }

    private double metric(String name) {
        try {
            return installation.running().metric(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private double refusals() {
        return metric("holdfast_extender_nodes_refused_total");
    }

    private static String member(String namespace, String name, String pool) {
        return """
        apiVersion: v1
        kind: Pod
        metadata: {name: %s, namespace: %s, labels: {app: db}}
        spec:
          schedulerName: %s
          nodeSelector: {example.org/pool: %s}
          containers:
          - name: db
            image: registry.example/db
            resources: {requests: {holdfast.dev/member: "0"}, limits: {holdfast.dev/member: "0"}}
        """
                .formatted(name, namespace, SCHEDULER, pool);
    }

    /**
     * A namespace whose member db-0 runs in one zone of a pool, and whose db-1 waits for the other
     * zone, which is cordoned.
     */
    private String refusedBesideAnother(String pool) {
        cluster.addNodes(NodeSpec.of(1).inZone("a").labelled("example.org/pool", pool));
        String cordoned =
                cluster.addNodes(NodeSpec.of(1).inZone("b").labelled("example.org/pool", pool))
                        .getFirst();
        cluster.kubectl("cordon", cordoned).orThrow();
        String namespace = installation.namespaceWithPolicy(POLICY);
        installation.apply(member(namespace, "db-0", pool));
        installation.awaitSeen(
                view -> {
                    var pod = view.pod(namespace, "db-0");
                    return pod != null && pod.node().isPresent();
                },
                "db-0 bound");
        installation.apply(member(namespace, "db-1", pool));
        cluster.await(
                () -> messages(namespace).contains(" HF1007: "),
                "a refusal; " + messages(namespace));
        installation.awaitSeen(
                view -> {
                    var pod = view.pod(namespace, "db-1");
                    return pod != null && pod.refused();
                },
                "the refusal seen");
        return namespace;
    }

    private String messages(String namespace) {
        return cluster.events(namespace, "db-1").stream()
                .map(Event::getMessage)
                .collect(Collectors.joining("\n"));
    }

    private void awaitBound(String namespace) {
        cluster.await(
                () -> pod(namespace).getSpec().getNodeName() != null,
                "bound; " + messages(namespace));
    }

    private Pod pod(String namespace) {
        return cluster.client().pods().inNamespace(namespace).withName("db-1").get();
    }

    @Test
    void memberThatWasAskedAboutBeforeWeSawTheOtherGoIsBoundSoonAfterWeDo() {
        String namespace = refusedBesideAnother("one");
        double before = refusals();
        proxy.stall(line -> line.contains("/namespaces/" + namespace + "/pods"));

        cluster.kubectl("delete", "pod", "db-0", "-n", namespace, "--grace-period=0", "--force")
                .orThrow();
        cluster.await(() -> refusals() > before, "asked again before we know");
        proxy.letGo();

        awaitBound(namespace);
    }

    @Test
    void memberThatWasAskedAboutBeforeWeSawTheNewNodeIsBoundSoonAfterWeDo() {
        String namespace = refusedBesideAnother("two");
        proxy.stall(line -> line.contains("/api/v1/nodes"));

        cluster.addNodes(NodeSpec.of(1).inZone("b").labelled("example.org/pool", "two"));
        cluster.await(() -> messages(namespace).contains(" HF1012: "), "asked before we know");
        proxy.letGo();

        awaitBound(namespace);
    }
}
