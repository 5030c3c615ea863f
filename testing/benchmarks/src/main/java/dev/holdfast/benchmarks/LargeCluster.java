package dev.holdfast.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import javax.net.SocketFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The service, {@code drain-check} and {@code drain} at a real API server with a {@link MixedDump}.
 */
final class LargeCluster {
    private static final int DATABASES_OF_TEAM = 4;
    private static final Duration LONGEST = Duration.ofMinutes(30);
    private static final int STEADY_SECONDS = 60;

    private final FilledApiServer api;
    private final Path work;
    private final String launcher;
    private final int teams;
    private final Nodes nodes;
    private final Path certificate;
    private final int port;

    private LargeCluster(FilledApiServer api, Path work, String launcher, int pods)
            throws IOException {
        this.api = api;
        this.work = work;
        this.launcher = launcher;
        this.teams = pods / MixedDump.PODS_OF_TEAM;
        this.nodes = MixedDump.nodes(pods);
        this.certificate = work.resolve("tls.crt");
        this.port = ServiceProcess.freePort();
    }

    /** {@code PODS WORK BINARIES LAUNCHER} */
    public static void main(String[] arguments) throws Exception {
        Path work = Path.of(arguments[1]).toAbsolutePath();
        Path dump = work.resolve("dump.json");
        MixedDump.main(new String[] {arguments[0], "many", dump.toString()});
        try (FilledApiServer api = new FilledApiServer(work, Path.of(arguments[2]))) {
            Runtime.getRuntime().addShutdownHook(new Thread(api::close));
            api.start(dump);
            Files.delete(dump);
            LargeCluster cluster =
                    new LargeCluster(api, work, arguments[3], Integer.parseInt(arguments[0]));
            System.out.printf(Locale.ROOT, "pods\t%s%n", arguments[0]);
            cluster.ask();
            SteadyLoad.prepare(api, cluster.nodes);
            cluster.install();
            cluster.restart();
        }
    }

    private void ask() throws IOException, InterruptedException {
        long begun = System.nanoTime();
        for (String list :
                List.of(
                        "/api/v1/nodes",
                        "/api/v1/pods",
                        "/api/v1/persistentvolumes",
                        "/api/v1/persistentvolumeclaims",
                        "/apis/apps/v1/statefulsets")) {
            api.kubectl("get", "--raw=" + list);
        }
        System.out.printf(Locale.ROOT, "kubectl fetches all\t%.1f s%n", since(begun));
        begun = System.nanoTime();
        int code =
                new ProcessBuilder(
                                launcher,
                                "drain-check",
                                nodes.name(0),
                                "--kubeconfig=" + api.kubeconfig())
                        .redirectErrorStream(true)
                        .redirectOutput(work.resolve("drain-check.log").toFile())
                        .start()
                        .waitFor();
        // 0, 1 and 2 are answers.
        if (code > 2) {
            throw new IOException(Files.readString(work.resolve("drain-check.log")));
        }
        System.out.printf(Locale.ROOT, "drain-check\t%.1f s%n", since(begun));
    }

    /** The first start, with the chart's memory: no database has a policy yet. */
    private void install()
            throws IOException, InterruptedException, GeneralSecurityException, ExecutionException {
        Duration ofApi = api.cpu();
        try (ServiceProcess service = serve("512m", Map.of())) {
            service.ready();
            print("ready", service, ofApi);
            awaitJudged(service, teams);
            System.out.printf(
                    Locale.ROOT,
                    "a new database has a policy and a status\t%.1f s%n",
                    newDatabase());
            awaitJudged(service, allDatabases());
            print("all judged", service, ofApi);
            awaitRest(service);
            print("at rest", service, ofApi);
            steady(service);
        }
    }

    /** A later start, with the collector that the chart chooses for 1 GiB. */
    private void restart()
            throws IOException, InterruptedException, GeneralSecurityException, ExecutionException {
        System.out.println("restarted with\t1 GiB");
        Duration ofApi = api.cpu();
        String collector = Files.readString(Path.of("manifests/chart/files/g1.jvm"));
        try (ServiceProcess service = serve("1g", Map.of("_JAVA_OPTIONS", collector))) {
            service.ready();
            print("ready", service, ofApi);
            awaitJudged(service, allDatabases());
            print("all judged", service, ofApi);
            steady(service);
            drain();
        }
    }

    /** Only up to the first evictions: without kubelets, no pod ends. */
    private void drain() throws IOException, InterruptedException {
        try (ServiceProcess drain =
                ServiceProcess.drain(launcher, work.resolve("drain.log"), api.kubeconfig())) {
            drain.awaitOutput("these pods are terminating");
            System.out.printf(
                    Locale.ROOT,
                    "drain\t%.0f s\tpeak memory %d MiB%n",
                    seconds(drain.age()),
                    drain.kibibytes("VmHWM") >> 10);
        }
    }

    /** With the new one, and the one of {@link SteadyLoad}. */
    private int allDatabases() {
        return teams * DATABASES_OF_TEAM + 2;
    }

    private ServiceProcess serve(String memory, Map<String, String> options) throws IOException {
        Path config =
                Files.writeString(
                        work.resolve("holdfast.yaml"),
                        """
                        protect: Enforce
                        admission:
                          listen: {host: 127.0.0.1, port: %1$d, tls: {certificate: "%2$s", key: "%3$s"}}
                          url: https://127.0.0.1:%1$d
                          caBundle: "%2$s"
                        """
                                .formatted(port, certificate, work.resolve("tls.key")));
        Map<String, String> environment = new HashMap<>(options);
        environment.put("JDK_JAVA_OPTIONS", "-XX:MaxRAM=" + memory + " -XX:MaxRAMPercentage=60");
        return ServiceProcess.serve(
                launcher,
                work.resolve("service-" + memory + ".log"),
                List.of("--config=" + config, "--kubeconfig=" + api.kubeconfig()),
                environment);
    }

    private static void awaitJudged(ServiceProcess service, int databases)
            throws IOException, InterruptedException {
        while (service.metrics()
                        .lines()
                        .filter(line -> line.startsWith("holdfast_databases{"))
                        .mapToDouble(
                                line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                        .sum()
                < databases) {
            if (service.age().compareTo(LONGEST) > 0) {
                throw new IOException("fewer than " + databases + " databases are judged");
            }
            Thread.sleep(Duration.ofSeconds(5));
        }
    }

    /** The labels of the members may come after their statuses. */
    private void awaitRest(ServiceProcess service) throws IOException, InterruptedException {
        String unlabelled =
                "/api/v1/pods?limit=1&labelSelector=app.kubernetes.io/name%3Detcd,!holdfast.dev/policy&fieldSelector=metadata.namespace!%3Dnew";
        while (!api.send("GET", unlabelled, "").path("items").isEmpty()
                && service.age().compareTo(LONGEST) < 0) {
            Thread.sleep(Duration.ofSeconds(10));
        }
    }

    /** While most of the others still wait for theirs. */
    private double newDatabase() throws IOException, InterruptedException {
        ObjectNode set =
                SteadyLoad.unborn(
                        api.send(
                                "GET", "/apis/apps/v1/namespaces/team-0/statefulsets/t0-etcd", ""));
        set.withObjectProperty("metadata").put("namespace", "new");
        api.send("POST", "/api/v1/namespaces", "{\"metadata\": {\"name\": \"new\"}}");
        long begun = System.nanoTime();
        api.send("POST", "/apis/apps/v1/namespaces/new/statefulsets", set);
        while (!api.send(
                        "GET",
                        "/apis/holdfast.dev/v1alpha1/namespaces/new/dataplacementpolicies",
                        "")
                .at("/items/0")
                .has("status")) {
            if (since(begun) > LONGEST.toSeconds()) {
                throw new IOException("the new database gets no policy");
            }
            Thread.sleep(200);
        }
        return since(begun);
    }

    private void steady(ServiceProcess service)
            throws IOException, InterruptedException, GeneralSecurityException, ExecutionException {
        SteadyLoad load = new SteadyLoad(api, nodes, teams);
        Duration ofService = service.cpu();
        Duration ofApi = api.cpu();
        long begun = System.nanoTime();
        SocketFactory tls = Caller.trusting(certificate).getSocketFactory();
        int refused;
        try (var admission =
                        new RetryingCaller(
                                () -> new Caller.Plain(tls.createSocket("127.0.0.1", port)));
                var extender = new RetryingCaller(() -> Caller.plain(service.port()));
                var forLag = new RetryingCaller(() -> Caller.plain(service.port()))) {
            load.run(STEADY_SECONDS, admission, extender, forLag);
            refused = admission.refused() + extender.refused() + forLag.refused();
        }
        double seconds = since(begun);
        System.out.printf(
                Locale.ROOT,
                "steady\t%.0f events a second\tservice %.2f cores\tAPI server and etcd %.2f cores%n",
                load.events.get() / seconds,
                seconds(service.cpu().minus(ofService)) / seconds,
                seconds(api.cpu().minus(ofApi)) / seconds);
        print("lag of the view", load.lag);
        print("lag of a bare watch", load.watchLag);
        print("webhook for pods", load.podHook);
        print("filter", load.filter);
        System.out.printf(Locale.ROOT, "calls refused\t%d%n", refused);
        System.out.printf(Locale.ROOT, "peak memory\t%d MiB%n", service.kibibytes("VmHWM") >> 10);
        System.out.printf(Locale.ROOT, "live heap\t%d MiB%n", service.liveBytes() >> 20);
    }

    private void print(String step, ServiceProcess service, Duration ofApi) {
        System.out.printf(
                Locale.ROOT,
                "%s\t%.0f s\tservice %.0f s of processor time\tAPI server and etcd %.0f s%n",
                step,
                seconds(service.age()),
                seconds(service.cpu()),
                seconds(api.cpu().minus(ofApi)));
    }

    private static void print(String what, Samples times) {
        System.out.printf(
                Locale.ROOT,
                "%s\tmedian %.1f ms\tp99 %.1f ms\tslowest %.1f ms%n",
                what,
                times.micros(0.5) / 1e3,
                times.micros(0.99) / 1e3,
                times.micros(1) / 1e3);
    }

    private static double since(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    private static double seconds(Duration time) {
        return time.toMillis() / 1e3;
    }
}
