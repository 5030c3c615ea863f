package dev.holdfast.harness;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Nodes that kwok keeps alive, and the pods of a Deployment as processes of this machine. */
final class SimulatedMachines implements Machines {
    /**
     * The label of a node without power: kwok neither renews its lease nor looks after its pods.
     */
    private static final String DEAD = "holdfast.dev/machine";

    private static final String KUBELETS = "127.0.0.1:";
    private static final int CREATORS = 16;

    private final Site site;
    private final ComponentProcess kwok;
    private final LocalPods pods;
    private final Optional<KubeletAdmission> admission;
    private final ServiceNetwork services;
    private final AtomicInteger nodesMade = new AtomicInteger();

    SimulatedMachines(Site site, boolean strict) {
        this.admission =
                strict ? Optional.of(new KubeletAdmission(site.client())) : Optional.empty();
        this.site = site;
        int port = Ports.free();
        this.kwok = site.process("kwok", kwok(site, port), "http://127.0.0.1:" + port + "/healthz");
        this.pods = new LocalPods(site);
        this.services =
                new ServiceNetwork(site.workspace().directory().resolve("services"), this::route);
    }

    /** The API server reaches kubelets on the same way as Services. A test may serve one. */
    private Optional<InetSocketAddress> route(String target) {
        return target.startsWith(KUBELETS)
                ? Optional.of(
                        new InetSocketAddress(
                                InetAddress.getLoopbackAddress(),
                                Integer.parseInt(target.substring(KUBELETS.length()))))
                : pods.route(target);
    }

    private static List<String> kwok(Site site, int port) {
        // A kubelet's user name and group, so that admission webhooks see who finishes pods.
        Path kubeconfig =
                site.workspace()
                        .kubeconfigFor(
                                "system:node:kwok", List.of("system:masters", "system:nodes"));
        // Longer leases would end after the node counts as unreachable.
        long leaseSeconds =
                Math.max(2, site.settings().nodeMonitorGracePeriod().toSeconds() * 3 / 4);
        return List.of(
                site.binaries().of("kwok"),
                "--kubeconfig=" + kubeconfig,
                "--server-address=127.0.0.1:" + port,
                "--config=" + site.workspace().file("stages.yaml"),
                "--manage-nodes-with-label-selector=!" + DEAD,
                "--node-lease-duration-seconds=" + leaseSeconds);
    }

    ServiceNetwork services() {
        return services;
    }

    LocalPods pods() {
        return pods;
    }

    @Override
    public void prepare() {
        site.workspace().write("egress-selector.yaml", services.egressSelector());
        site.workspace()
                .write(
                        "stages.yaml",
                        admission.isPresent() ? stages().replace("#strict ", "") : stages());
    }

    /** What the machines behind the nodes do. */
    private static String stages() {
        try (InputStream resource = SimulatedMachines.class.getResourceAsStream("stages.yaml")) {
            return new String(
                    Objects.requireNonNull(resource, "stages.yaml is not beside this class")
                            .readAllBytes(),
                    StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read stages.yaml", e);
        }
    }

    @Override
    public List<String> inNetwork(List<String> command, int port) {
        return command;
    }

    @Override
    public List<String> apiServerFlags() {
        return List.of(
                "--bind-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--egress-selector-config-file=" + site.workspace().file("egress-selector.yaml"));
    }

    @Override
    public void start() {
        kwok.start();
        kwok.awaitServing(site.probe());
    }

    @Override
    public List<String> provide(NodeSpec spec) {
        admission.ifPresent(KubeletAdmission::start);
        List<String> names =
                IntStream.range(0, spec.count())
                        .mapToObj(_ -> spec.name(nodesMade.getAndIncrement()))
                        .toList();
        // The calls wait for etcd rather than for a processor: more of them than processors.
        try (var workers = Executors.newFixedThreadPool(CREATORS, Thread.ofVirtual().factory())) {
            CompletableFuture.allOf(
                            names.stream()
                                    .map(name ->
                                            CompletableFuture.runAsync(
                                                    () -> create(spec.node(name)), workers))
                                    .toArray(CompletableFuture<?>[]::new))
                    .join();
        }
        return names;
    }

    private void create(Node node) {
        var _ = site.client().get().nodes().resource(node).create();
    }

    @Override
    public void format(LocalVolume volume) {
        // Nothing mounts it.
    }

    @Override
    public void fail(String node) {
        ClusterObjects.labelNode(site.client().get(), node, DEAD, "true");
    }

    @Override
    public void heal(String node) {
        ClusterObjects.labelNode(site.client().get(), node, DEAD, null);
    }

    /** kwok keeps the node meanwhile: when it lets many go, it may stop to renew any Lease. */
    void reboot(String node, Duration takes) {

        Instant since = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        patchStatus(node, "{" + notReady("Rebooting", since) + "}");
        Await.sleep(takes);
        patchStatus(
                node,
                "{%s,\"nodeInfo\":{\"bootID\":\"%s\"}}"
                        .formatted(notReady("KubeletNotReady", since), UUID.randomUUID()));
    }

    private static String notReady(String reason, Instant since) {
        return """
        "conditions":[{"type":"Ready","status":"False","reason":"%s","lastTransitionTime":"%s"}]
        """
                .formatted(reason, since);
    }

    private void patchStatus(String node, String status) {
        site.client()
                .get()
                .nodes()
                .withName(node)
                .subresource("status")
                .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), "{\"status\":" + status + "}");
    }

    @Override
    public String podImage() {
        return "simulated";
    }

    @Override
    public String tails() {
        return kwok.tailWithName() + pods.tails();
    }

    @Override
    public void close() {
        try (services) {
            admission.ifPresent(KubeletAdmission::close);
            pods.close();
            kwok.kill();
        }
    }
}
