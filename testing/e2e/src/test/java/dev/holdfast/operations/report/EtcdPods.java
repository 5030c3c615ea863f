package dev.holdfast.operations.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.harness.Cluster;
import dev.holdfast.harness.Watchdog;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** A real etcd with a password, whose three members are {@link ReadyPods}. */
final class EtcdPods implements AutoCloseable {
    static final String PASSWORD = "hunter2";

    private static final String CONTAINER =
            "env: [{name: ETCD_LISTEN_CLIENT_URLS, value: 'http://0.0.0.0:%d'}, {name: ETCD_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: store, key: root}}}]";
    private static final int PORT = 2479;

    private final String network = "127.50." + ThreadLocalRandom.current().nextInt(256) + ".";
    private final List<Process> members = new ArrayList<>();
    private final Cluster cluster;
    private final Path folder;
    private final Watchdog watchdog;
    private final ReadyPods pods;

    EtcdPods(Cluster cluster, Path folder) throws IOException {
        this.cluster = cluster;
        this.folder = Files.createDirectory(folder.resolve("etcd"));
        this.watchdog = Watchdog.over(this.folder, List.of());
        this.pods = new ReadyPods(cluster, folder, this::address);
    }

    private String address(int member) {
        return network + (member + 1);
    }

    /** Starts the members, and makes their pods, nodes and Secret. */
    void start(String namespace) throws IOException {
        for (int i = 0; i < 3; i++) {
            members.add(run(i));
        }
        pods.create(namespace, "etcd", CONTAINER.formatted(PORT));
        pods.create(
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
        pods.close();
        watchdog.close();
    }
}
