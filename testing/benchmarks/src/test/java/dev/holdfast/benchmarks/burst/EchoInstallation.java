package dev.holdfast.benchmarks.burst;

import dev.holdfast.benchmarks.Echo;
import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.PemFiles;
import dev.holdfast.harness.SchedulerOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A kube-scheduler and webhooks that make the calls of an installation, to servers that decide
 * nothing.
 */
final class EchoInstallation implements AutoCloseable {
    /** The name of its scheduler, and the label of the namespaces that its webhooks are for. */
    static final String NAME = "echo";

    private static final String SCHEDULER =
            """
            profiles: [{schedulerName: echo, percentageOfNodesToScore: 100}]
            extenders:
            - urlPrefix: http://127.0.0.1:%d/extender
              filterVerb: filter
              prioritizeVerb: prioritize
              weight: 5
              nodeCacheCapable: true
            """;

    /** Calls to a Service pass the harness's proxy in this JVM, as those to Holdfast do. */
    private static final String SERVICE =
            """
            apiVersion: v1
            kind: Service
            metadata: {name: echo, namespace: default}
            spec: {type: ExternalName, externalName: 127.0.0.1}
            """;

    private static final String WEBHOOKS =
            """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingWebhookConfiguration
            metadata: {name: echo}
            webhooks:
            - name: echo.holdfast.dev
              admissionReviewVersions: [v1]
              sideEffects: None
              failurePolicy: Fail
              clientConfig: {service: {namespace: default, name: echo, port: %d, path: /admission}, caBundle: "%s"}
              namespaceSelector: {matchLabels: {echo: "true"}}
              rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods, pods/binding]}]
            """;

    private final Cluster cluster;
    private final List<Process> servers = new ArrayList<>();

    EchoInstallation(Cluster cluster) {
        this.cluster = cluster;
    }

    void start(Path folder) throws IOException {
        PemFiles tls = PemFiles.forHost(folder, "echo.default.svc");
        int webhooks = serve(folder, tls.certificate().toString(), tls.key().toString());
        String authority =
                Base64.getEncoder().encodeToString(Files.readAllBytes(tls.certificate()));
        cluster.client().resource(SERVICE).create();
        cluster.client().resource(WEBHOOKS.formatted(webhooks, authority)).create();
        cluster.startScheduler(
                SchedulerOptions.standard().named(NAME).adding(SCHEDULER.formatted(serve(folder))));
    }

    /** Returns the port once it listens. */
    private int serve(Path folder, String... tls) throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        List<String> command =
                new ArrayList<>(
                        List.of(
                                ProcessHandle.current().info().command().orElseThrow(),
                                "@../../scripts/serve.jvm",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Echo.class.getName(),
                                Integer.toString(port)));
        command.addAll(List.of(tls));
        servers.add(
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve(port + ".log").toFile())
                        .start());
        cluster.await(() -> listens(port), "the echo listens");
        return port;
    }

    private static boolean listens(int port) {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() {
        servers.forEach(Process::destroy);
    }
}
