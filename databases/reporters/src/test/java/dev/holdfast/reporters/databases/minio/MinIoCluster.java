package dev.holdfast.reporters.databases.minio;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.holdfast.reporters.ask.DatabaseConnection.Login;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Processes;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.run.Round;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Distributed MinIO, which refuses loopback addresses. Each server has a network namespace, on a
 * bridge in a further one, so the machine's own network is not touched. The test reaches a server
 * through a pipe, as port-forwarding does.
 */
final class MinIoCluster implements AutoCloseable {
    static final Login KEYS = new Login("holdfast", "secret-key-1");

    /** Reserved for documentation. */
    private static final String NETWORK = "192.0.2";

    private static final int OBJECTS = 8;
    private static final String BRIDGE =
            "ip link add name br0 type bridge && ip addr add %s.1/24 dev br0 && ip link set br0 up && echo $$ >bridge && exec sleep infinity";
    private static final String SERVER =
            """
            set -e
            ip link add name eth0 type veth peer name "v$$" netns "$BRIDGE"
            nsenter -n -t "$BRIDGE" ip link set "v$$" master br0 up
            ip addr add "$ADDRESS/24" dev eth0; ip link set eth0 up; ip link set lo up
            exec "$@"
            """;

    private final Path home = Installed.server("minio");
    private final Processes processes = new Processes("minio");
    private final Map<String, ServerSocket> forwards = new HashMap<>();
    private String bridge = "";
    Layout layout;

    MinIoCluster(String... pods) {
        layout = Layout.of(NETWORK, pods);
    }

    /** Starts the servers with so many drives each, and stores objects with these headers. */
    void start(int drives, Map<String, String> environment, Map<String, String> headers)
            throws IOException {
        processes.start("bridge", List.of("unshare", "-rn", "sh", "-c", BRIDGE.formatted(NETWORK)));
        Path file = processes.directory().resolve("bridge");
        Wait.until("the bridge is up", () -> Files.size(file) > 0);
        bridge = Files.readString(file).strip();
        // Each server sees its own folder at the path that all of them share.
        Path shared = Files.createDirectories(processes.directory().resolve("data"));
        String pool =
                "http://%s.{10...%d}:9000%s/%s"
                        .formatted(
                                NETWORK,
                                9 + layout.pods().size(),
                                shared,
                                drives == 1 ? "1" : "{1..." + drives + "}");
        for (String pod : layout.pods()) {
            Path own = Files.createDirectories(processes.directory().resolve(pod));
            Map<String, String> all = new HashMap<>(environment);
            all.putAll(
                    Map.of(
                            "BRIDGE",
                            bridge,
                            "ADDRESS",
                            layout.address(pod),
                            "HOME",
                            own.toString()));
            all.putAll(
                    Map.of("MINIO_ROOT_USER", KEYS.user(), "MINIO_ROOT_PASSWORD", KEYS.password()));
            all.putAll(Map.of("MINIO_CI_CD", "1", "MINIO_UPDATE", "off", "MINIO_BROWSER", "off"));
            String script = "mount --bind %s %s\n%s".formatted(own, shared, SERVER);
            processes.start(
                    pod,
                    inside(
                            "unshare",
                            "-nm",
                            "sh",
                            "-c",
                            script,
                            "sh",
                            home + "/bin/minio",
                            "server",
                            pool),
                    all);
            forward(pod);
        }
        Wait.until(
                "all drives are online",
                () -> {
                    Asked asked = ask(KEYS, Map.of());
                    return asked.report().failure().isEmpty()
                            && asked.report().groups().stream()
                                    .allMatch(it -> it.because().isEmpty());
                });
        Wait.until("there is a bucket", () -> works("PUT", "/shop", Map.of()));
        for (int i = 0; i < OBJECTS; i++) {
            String path = "/shop/" + i;
            Wait.until(path + " is stored", () -> works("PUT", path, headers));
        }
    }

    private List<String> inside(String... command) {
        List<String> all =
                new ArrayList<>(
                        List.of("nsenter", "--preserve-credentials", "-U", "-n", "-t", bridge));
        all.addAll(List.of(command));
        return all;
    }

    private void forward(String pod) throws IOException {
        ServerSocket listener = new ServerSocket(0, 10, InetAddress.ofLiteral("127.23.0.1"));
        forwards.put(pod, listener);
        String pipe =
                "exec 3<>/dev/tcp/%s/9000 4<&0; cat <&4 >&3 & cat <&3; kill $!"
                        .formatted(layout.address(pod));
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    Process relay = new ProcessBuilder(inside("bash", "-c", pipe)).start();
                    copy(client.getInputStream(), relay.getOutputStream());
                    copy(relay.getInputStream(), client.getOutputStream());
                }
            } catch (IOException _) {
                // The cluster is closed.
            }
        });
    }

    private static void copy(InputStream from, OutputStream to) {
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    try (to) {
                        byte[] buffer = new byte[8192];
                        for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                            to.write(buffer, 0, count);
                            to.flush();
                        }
                    } catch (IOException _) {
                        // One side has hung up.
                    }
                });
    }

    private InetSocketAddress route(String pod) {
        return (InetSocketAddress) requireNonNull(forwards.get(pod)).getLocalSocketAddress();
    }

    Asked ask(Login keys, Map<String, String> options) {
        return ask(
                new DatabaseAccess(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(new DatabaseAccess.Literal(keys.user())),
                        Optional.of(new DatabaseAccess.Literal(keys.password())),
                        options));
    }

    Asked ask(DatabaseAccess access) {
        Round round =
                new Round(
                        (_, pod, _) -> route(pod.name()),
                        (_, _) -> Map.of(),
                        InstantSource.system());
        return new Asked(
                layout,
                round.ask(layout.target("MinIO", "minio", access), Optional.empty()).spec());
    }

    void kill(String place) {
        processes.kill(layout.in(place));
        layout = layout.down(layout.in(place));
    }

    /** Puts a file in the place of a server's first drive. */
    void breakDrive(String pod) throws IOException {
        Path drive = processes.directory().resolve(pod + "/1");
        Files.move(drive, drive.resolveSibling("broken"));
        Files.createFile(drive);
    }

    Truth truth(Truth expected) {
        return Truth.expecting(
                expected,
                Duration.ofSeconds(6),
                this::readsAll,
                () -> works("PUT", "/shop/new", Map.of()));
    }

    private boolean readsAll() throws IOException {
        for (int i = 0; i < OBJECTS; i++) {
            if (!works("GET", "/shop/" + i, Map.of())) {
                return false;
            }
        }
        return true;
    }

    private boolean works(String method, String path, Map<String, String> more) throws IOException {
        String body = method.equals("PUT") && !path.equals("/shop") ? "value of " + path : "";
        Map<String, String> headers = new HashMap<>(more);
        headers.putAll(Signature.headers(method, "minio", path, body, KEYS, Instant.now()));
        StringBuilder request = new StringBuilder(method + " " + path + " HTTP/1.0\r\n");
        headers.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
        request.append("Content-Length: " + body.length() + "\r\n\r\n" + body);
        try (Socket socket = new Socket()) {
            socket.connect(
                    route(layout.pods().stream().filter(layout::isUp).findFirst().orElseThrow()));
            socket.setSoTimeout(5000);
            socket.getOutputStream().write(request.toString().getBytes(UTF_8));
            String reply = new String(socket.getInputStream().readAllBytes(), UTF_8);
            return reply.contains("BucketAlreadyOwnedByYou")
                    || (reply.startsWith("HTTP/1.0 200")
                            && (method.equals("PUT") || reply.endsWith("value of " + path)));
        }
    }

    @Override
    public void close() throws IOException {
        try (processes) {
            for (ServerSocket listener : forwards.values()) {
                listener.close();
            }
        }
    }
}
