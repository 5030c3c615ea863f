package dev.holdfast.reporters.databases.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Servers;
import dev.holdfast.reporters.real.TlsFiles;
import dev.holdfast.reporters.real.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A real etcd, with the pods {@code etcd-0} and so on. */
final class EtcdServers extends Servers {
    private static final AtomicInteger CLUSTERS = new AtomicInteger();
    private static final JsonMapper JSON = new JsonMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String KEY = Base64.getEncoder().encodeToString("key".getBytes(UTF_8));

    private final Path program;
    private boolean wired;
    private boolean preVote;

    /**
     * @param nodes of the pods, such as {@code a1 b1 c1}
     */
    EtcdServers(Path installed, String nodes) {
        this(installed, nodes.split(" ", -1), CLUSTERS.incrementAndGet());
    }

    private EtcdServers(Path installed, String[] nodes, int number) {
        super(
                "etcd-" + number,
                Layout.of(
                        "127.11." + number,
                        IntStream.range(0, nodes.length)
                                .mapToObj(i -> "etcd-" + i + "@" + nodes[i])
                                .toArray(String[]::new)));
        this.program = installed.resolve("bin/etcd");
    }

    /** A member that does not reach the leader will not depose it, as by default since 3.5. */
    EtcdServers withPreVote() {
        preVote = true;
        return this;
    }

    /** Starts all pods as one cluster, and writes a key. */
    void start() {
        start(layout.pods());
    }

    /** The same with links that can be cut. */
    void startWired() {
        wired = true;
        layout.pods().forEach(pod -> wires.forward(pod, layout.address(pod), 2380, 2390));
        start();
    }

    /** The same with some of them. */
    void start(List<String> pods) {
        pods.forEach(pod -> launch(pod, pods, "new", "http", List.of()));
        for (String pod : pods) {
            Wait.until(pod + " takes a write", () -> put(pod));
        }
    }

    /** Starts all pods with TLS for clients, which must have a certificate. */
    TlsFiles startWithTls() {
        TlsFiles tls = new TlsFiles(processes);
        for (String pod : layout.pods()) {
            TlsFiles.Issued own = tls.member(layout, pod);
            List<String> flags =
                    List.of(
                            "--client-cert-auth",
                            "--trusted-ca-file=" + tls.authority(),
                            "--cert-file=" + own.certificate(),
                            "--key-file=" + own.key());
            launch(pod, layout.pods(), "new", "https", flags);
        }
        return tls;
    }

    /** Registers a member. etcd refuses that for the first seconds of a cluster. */
    void register(String address, boolean learner) {
        String body =
                "{\"peerURLs\": [\"http://%s:2380\"], \"isLearner\": %s}"
                        .formatted(address, learner);
        Wait.until(
                "etcd takes a member",
                () -> {
                    if (!post("etcd-0", "/v3/cluster/member/list", "{}")
                            .toString()
                            .contains(address)) {
                        post("etcd-0", "/v3/cluster/member/add", body);
                    }
                    return true;
                });
    }

    /** Starts a pod that was registered. */
    void join(String pod) {
        Wait.until(
                pod + " has joined",
                () -> {
                    // It gives up if another member has not heard of it yet.
                    if (!processes.isRunning(pod)) {
                        launchAsNew(pod);
                    }
                    return post(pod, "/v3/maintenance/status", "{}").has("leader");
                });
    }

    /** Starts a pod that was registered, and does not wait for it. */
    void launchAsNew(String pod) {
        launch(pod, layout.pods(), "existing", "http", List.of());
    }

    private void launch(
            String pod, List<String> cluster, String state, String scheme, List<String> more) {
        String client = "%s://%s:2379".formatted(scheme, layout.address(pod));
        List<String> command =
                new ArrayList<>(
                        List.of(
                                program.toString(),
                                "--name=" + pod,
                                "--listen-client-urls=" + client,
                                "--advertise-client-urls=" + client,
                                "--listen-peer-urls="
                                        + (wired ? peer(pod).replace(":2380", ":2390") : peer(pod)),
                                "--initial-advertise-peer-urls=" + peer(pod),
                                "--initial-cluster-state=" + state,
                                "--initial-cluster="
                                        + cluster.stream()
                                                .map(it -> it + "=" + peer(it))
                                                .collect(Collectors.joining(",")),

                                // On a busy machine, a new leader would make another link the cut
                                // one.
                                "--election-timeout=" + (wired ? 3000 : 1000),
                                "--strict-reconfig-check=false",
                                "--bcrypt-cost=4"));
        if (preVote) {
            command.add("--pre-vote");
        }
        command.addAll(more);
        processes.start(pod, command);
    }

    private String peer(String pod) {
        return "http://%s:2380".formatted(layout.address(pod));
    }

    /** Raises an alarm about a member. */
    void alarm(String pod, String alarm) throws IOException {
        String id = post(pod, "/v3/maintenance/status", "{}").at("/header/member_id").asString();
        String body = "{\"action\": \"ACTIVATE\", \"memberID\": \"%s\", \"alarm\": \"%s\"}";
        Wait.until(
                "the alarm is on",
                () -> post(pod, "/v3/maintenance/alarm", body.formatted(id, alarm)).has("alarms"));
    }

    JsonNode post(String pod, String path, String body) throws IOException {
        HttpRequest request =
                HttpRequest.newBuilder(
                                URI.create("http://%s:2379%s".formatted(layout.address(pod), path)))
                        .timeout(Duration.ofSeconds(path.startsWith("/v3/kv") ? 2 : 30))
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build();
        try {
            HttpResponse<String> reply = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
            if (reply.statusCode() != 200) {
                throw new IOException(reply.body());
            }
            return JSON.readTree(reply.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    private boolean put(String pod) throws IOException {
        return post(pod, "/v3/kv/put", "{\"key\": \"%s\", \"value\": \"%<s\"}".formatted(KEY))
                .has("header");
    }

    /** The first member that is up. The odd one of a state is the last. */
    private String entrance() {
        return layout.pods().stream().filter(layout::isUp).findFirst().orElseThrow();
    }

    @Override
    public Asked ask() {
        return Asked.by("etcd", layout);
    }

    @Override
    protected boolean reads() throws IOException {
        return post(entrance(), "/v3/kv/range", "{\"key\": \"%s\"}".formatted(KEY)).has("kvs");
    }

    @Override
    protected boolean writes() throws IOException {
        return put(entrance());
    }
}
