package dev.holdfast.harness;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The control plane as processes of this machine, on loopback ports. */
final class LocalRunner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalRunner.class);

    // kube-apiserver waits for its watchers on SIGTERM, so it is always killed in the end; nothing
    // is lost by that.
    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final Duration LAST_GRACE = Duration.ofMillis(500);

    private final Site site;
    private final Workspace workspace;
    private final Path kubeconfig;
    private final int apiServerPort = Ports.free();
    private final Map<Component, ComponentProcess> components = new EnumMap<>(Component.class);
    private final Schedulers schedulers;
    private final Machines machines;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Thread hook = new Thread(this::close, "holdfast-control-plane-end");
    private @Nullable KubernetesClient client;

    /**
     * @param kit null for simulated nodes
     */
    private LocalRunner(
            Binaries binaries, @Nullable NodeKit kit, boolean strict, Settings settings) {
        Path logs = Workspace.emptyLogs(settings.logs());
        Path directory = Workspace.newDirectory();
        Watchdog watchdog =
                Watchdog.over(directory, kit == null ? List.of() : Box.stopAll(kit, directory));
        this.workspace =
                new Workspace(
                        directory,
                        "https://127.0.0.1:" + apiServerPort,
                        Certificates.create("holdfast-test-authority"));
        Credential admin =
                workspace.certificates().client("holdfast-admin", List.of("system:masters"));
        this.kubeconfig = workspace.kubeconfigOf("admin", admin);
        var probe = new Probe(workspace.certificates().authority().certificate(), admin);
        this.site = new Site(binaries, workspace, settings, logs, watchdog, probe, this::client);
        this.machines =
                kit == null
                        ? new SimulatedMachines(site, strict)
                        : new RealMachines(kit, site, apiServerPort);
        this.schedulers =
                new Schedulers(
                        binaries,
                        workspace,
                        logs,
                        watchdog,
                        probe,
                        machines instanceof SimulatedMachines simulated
                                ? simulated.services().proxyVariables()
                                : Map.of());
        define(new LocalCommandLines(binaries, workspace, settings));
    }

    private void define(LocalCommandLines lines) {
        int etcdPort = Ports.free();
        int controllersPort = Ports.free();
        define(
                Component.ETCD,
                machines.inNetwork(lines.etcd(etcdPort, Ports.free()), etcdPort),
                "http://127.0.0.1:" + etcdPort + "/health");
        define(
                Component.API_SERVER,
                machines.inNetwork(
                        lines.apiServer(apiServerPort, etcdPort, machines.apiServerFlags()),
                        apiServerPort),
                "https://127.0.0.1:" + apiServerPort + "/readyz");
        define(
                Component.CONTROLLER_MANAGER,
                lines.controllerManager(controllersPort),
                "https://127.0.0.1:" + controllersPort + "/healthz");
    }

    private void define(Component component, List<String> command, String health) {
        components.put(component, site.process(component.program(), command, health));
    }

    /** Starts all of it for simulated nodes; on failure nothing is left running. */
    static LocalRunner start(Binaries binaries, Settings settings) {
        return new LocalRunner(binaries, null, false, settings).started();
    }

    /** The same for {@link Nodes#STRICT}. */
    static LocalRunner startStrict(Binaries binaries, Settings settings) {
        return new LocalRunner(binaries, null, true, settings).started();
    }

    /** The same for real nodes. */
    static LocalRunner start(NodeKit kit, Settings settings) {
        return new LocalRunner(kit.binaries(), kit, false, settings).started();
    }

    private LocalRunner started() {
        long began = System.nanoTime();
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            bringUp();
            LOG.info("control plane up after {} ms, logs in {}", millisSince(began), site.logs());
            return this;
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private void bringUp() {
        machines.prepare();
        component(Component.ETCD).start();
        workspace
                .certificates()
                .serving("holdfast-test-server")
                .write(workspace.directory(), "serving");
        Certificates.create("holdfast-test-front-proxy")
                .authority()
                .write(workspace.directory(), "front-proxy");
        workspace.write(
                "authority.crt",
                Credential.pem(workspace.certificates().authority().certificate()));
        KeyPair tokens = Certificates.keys();
        workspace.write("service-account.key", Credential.pem(tokens.getPrivate()));
        workspace.write("service-account.pub", Credential.pem(tokens.getPublic()));

        component(Component.ETCD).awaitServing(site.probe());
        start(Component.API_SERVER);
        component(Component.CONTROLLER_MANAGER).start();
        machines.start();
        if (site.settings().scheduler() == Scheduler.DEFAULT) {
            schedulers.start(SchedulerOptions.standard());
        }
        component(Component.CONTROLLER_MANAGER).awaitServing(site.probe());
        Config config = Config.fromKubeconfig(kubeconfig.toFile());
        config.setRequestTimeout(Math.toIntExact(Await.PATIENCE.toMillis()));
        client = new KubernetesClientBuilder().withConfig(config).build();
    }

    private ComponentProcess component(Component component) {
        return Objects.requireNonNull(components.get(component));
    }

    KubernetesClient client() {
        if (client == null) {
            throw new ControlPlaneException("the control plane is not up");
        }
        return client;
    }

    Site site() {
        return site;
    }

    Path kubeconfig() {
        return kubeconfig;
    }

    Path kubeconfigFor(String user, List<String> groups) {
        return workspace.kubeconfigFor(user, groups);
    }

    /** A new file that goes with the control plane. */
    Path write(String documents) {
        return workspace.write("documents-" + UUID.randomUUID() + ".yaml", documents);
    }

    void stopSchedulersOfTests() {
        boolean hasDefault = site.settings().scheduler() == Scheduler.DEFAULT;
        schedulers.all().stream()
                .map(ComponentProcess::name)
                .filter(name -> !(hasDefault && name.equals(SchedulerOptions.DEFAULT_NAME)))
                .forEach(schedulers::stop);
    }

    String kubectl() {
        return site.binaries().of("kubectl");
    }

    Schedulers schedulers() {
        return schedulers;
    }

    Machines machines() {
        return machines;
    }

    SimulatedMachines simulated() {
        if (machines instanceof SimulatedMachines simulated) {
            return simulated;
        }
        throw new ControlPlaneException("this is only for simulated nodes");
    }

    List<String> takeCrashes() {
        return machines instanceof SimulatedMachines simulated
                ? simulated.pods().takeCrashes()
                : List.of();
    }

    RealMachines real() {
        if (machines instanceof RealMachines real) {
            return real;
        }
        throw new ControlPlaneException("this needs @ControlPlane(nodes = Nodes.REAL)");
    }

    void stop(Component component) {
        component(component).stop(GRACE);
    }

    void start(Component component) {
        ComponentProcess process = component(component);
        process.start();
        try {
            process.awaitServing(site.probe());
        } catch (ControlPlaneException e) {
            if (component != Component.API_SERVER || process.isRunning()) {
                throw e;
            }
            // On a busy machine it gives up after a minute. A kubelet would start it again, too.
            process.start();
            process.awaitServing(site.probe());
        }
    }

    void undo(Runnable changes) {
        stop(Component.ETCD);
        workspace.copy("etcd", "etcd-backup");
        start(Component.ETCD);
        changes.run();
        stop(Component.API_SERVER);
        stop(Component.ETCD);
        workspace.copy("etcd-backup", "etcd");
        start(Component.ETCD);
        start(Component.API_SERVER);
    }

    String logs(String component) {
        return site.process(component, List.of(), "").logText();
    }

    /** The end of every component's log. */
    String tails() {
        var text = new StringBuilder("logs in ").append(site.logs()).append('\n');
        var all = new ArrayList<>(components.values());
        all.addAll(schedulers.all());
        all.forEach(each -> text.append(each.tailWithName()));
        return text.append(machines.tails()).toString();
    }

    /** In the order that lets each go quickly: clients of the API server, the API server, etcd. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        long began = System.nanoTime();
        forgetHook();
        // Closing the watchdog kills whatever the orderly way left.
        try (var _ = site.watchdog();
                var _ = site.probe()) {
            machines.close();
            if (client != null) {
                client.close();
            }
            var first = new ArrayList<>(schedulers.all());
            first.add(component(Component.CONTROLLER_MANAGER));
            first.forEach(ComponentProcess::terminate);
            first.forEach(each -> each.stop(LAST_GRACE));
            component(Component.API_SERVER).stop(LAST_GRACE);
            component(Component.ETCD).stop(LAST_GRACE);
        }
        LOG.info("control plane gone after {} ms", millisSince(began));
    }

    private static long millisSince(long nanoTime) {
        return Duration.ofNanos(System.nanoTime() - nanoTime).toMillis();
    }

    private void forgetHook() {
        if (Thread.currentThread() != hook) {
            try {
                var _ = Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException jvmIsEnding) {
                return;
            }
        }
    }
}
