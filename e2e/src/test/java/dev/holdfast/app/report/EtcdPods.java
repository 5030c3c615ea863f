package dev.holdfast.app.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Watchdog;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * A real etcd with a password, whose three members are the pods {@code store-N} on the nodes {@code
 * NAMESPACE-N}, each in a zone of its own. The pods stay Ready whatever their processes do.
 */
final class EtcdPods implements AutoCloseable {
    static final String PASSWORD = "hunter2";

    private static final String NODE =
            """
            apiVersion: v1
            kind: Node
            metadata:
              name: %1$s
              # kwok leaves such a node and its pods alone.
              labels: {holdfast.dev/machine: 'true', kubernetes.io/hostname: %1$s, topology.kubernetes.io/zone: %1$s}
            status:
              addresses: [{type: InternalIP, address: 127.0.0.1}]
              daemonEndpoints: {kubeletEndpoint: {Port: %2$d}}
              conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '%3$s', lastTransitionTime: '%3$s'}]
            """;
    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata:
              name: store-%1$d
              namespace: %2$s
              labels: {app.kubernetes.io/name: etcd, app.kubernetes.io/instance: store}
            spec:
              nodeName: %2$s-%1$d
              containers:
              - name: etcd
                image: etcd
                env:
                - {name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:%3$d'}
                - {name: ETCD_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: store, key: root}}}
            """;
    private static final String STATUS =
            """
            {"status": {"phase": "Running", "podIP": "%1$s", "podIPs": [{"ip": "%1$s"}],
             "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": "%2$s"}]}}
            """;
    private static final int PORT = 2479;

    private final String network = "127.50." + ThreadLocalRandom.current().nextInt(256) + ".";
    private final List<Process> members = new ArrayList<>();
    private final Cluster cluster;
    private final Path folder;
    private final Watchdog watchdog;
    private final ForwardingKubelet kubelet;

    EtcdPods(Cluster cluster, Path folder) throws IOException {
        this.cluster = cluster;
        this.folder = Files.createDirectory(folder.resolve("etcd"));
        this.watchdog = Watchdog.over(this.folder, List.of());
        this.kubelet =
                new ForwardingKubelet(
                        folder, pod -> address(Integer.parseInt(pod.replace("store-", ""))));
    }

    private String address(int member) {
        return network + (member + 1);
    }

    /** Starts the members, and makes their pods, nodes and Secret. */
    void start(String namespace) throws IOException {
        Instant since = Instant.now().minusSeconds(60).truncatedTo(ChronoUnit.SECONDS);
        for (int i = 0; i < 3; i++) {
            members.add(run(i));
            create(NODE.formatted(namespace + "-" + i, kubelet.port(), since));
            create(POD.formatted(i, namespace, PORT));
            cluster.client()
                    .pods()
                    .inNamespace(namespace)
                    .withName("store-" + i)
                    .subresource("status")
                    .patch(STATUS.formatted(address(i), since));
        }
        create(
                "{apiVersion: v1, kind: Secret, metadata: {name: store, namespace: %s}, stringData: {root: %s}}"
                        .formatted(namespace, PASSWORD));
        cluster.await(() -> post("auth/role/add", "{\"name\": \"root\"}"), "etcd has a leader");
        assertThat(
                        post(
                                "auth/user/add",
                                "{\"name\": \"root\", \"password\": \"" + PASSWORD + "\"}"))
                .isTrue();
        assertThat(post("auth/user/grant", "{\"user\": \"root\", \"role\": \"root\"}")).isTrue();
        assertThat(post("auth/enable", "{}")).isTrue();
    }

    private void create(String yaml) {
        HasMetadata object =
                cluster.client().getKubernetesSerialization().unmarshal("---\n" + yaml);
        cluster.client().resource(object).create();
    }

    private Process run(int member) throws IOException {
        String client = "http://" + address(member) + ":" + PORT;
        List<String> peers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            peers.add("store-" + i + "=" + peer(i));
        }
        Process process =
                new ProcessBuilder(
                                Path.of(cluster.kubectlProgram()).resolveSibling("etcd").toString(),
                                "--name=store-" + member,
                                "--data-dir=" + folder.resolve("data-" + member),
                                "--listen-client-urls=" + client,
                                "--advertise-client-urls=" + client,
                                "--listen-peer-urls=" + peer(member),
                                "--initial-advertise-peer-urls=" + peer(member),
                                "--initial-cluster=" + String.join(",", peers),
                                "--bcrypt-cost=4",
                                "--unsafe-no-fsync")
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve(member + ".log").toFile())
                        .start();
        watchdog.add(process.pid());
        return process;
    }

    private String peer(int member) {
        return "http://" + address(member) + ":" + (PORT + 1);
    }

    private boolean post(String path, String body) {
        HttpRequest request =
                HttpRequest.newBuilder(
                                URI.create("http://%s:%d/v3/%s".formatted(address(0), PORT, path)))
                        .timeout(Duration.ofSeconds(20))
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build();
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException _) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** The etcd that comes with the oldest Kubernetes tells its status to anybody. */
    boolean needsPassword() {
        return !post("maintenance/status", "{}");
    }

    /** Ends the process of a member. */
    void kill(int member) {
        watchdog.drop(members.get(member).pid());
        members.get(member).destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        IntStream.range(0, members.size())
                .filter(i -> members.get(i).isAlive())
                .forEach(this::kill);
        kubelet.close();
        watchdog.close();
    }
}
