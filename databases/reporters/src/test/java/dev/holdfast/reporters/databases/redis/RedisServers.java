package dev.holdfast.reporters.databases.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Servers;
import dev.holdfast.reporters.real.TlsFiles;
import dev.holdfast.reporters.real.Wait;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/** Real servers of Redis or Valkey, and a client that tries each server for each key. */
abstract class RedisServers extends Servers {
    /** Of the default user, if the servers are {@link #secured}. */
    static final String PASSWORD = "sesame-1";

    private static final AtomicInteger CLUSTERS = new AtomicInteger();

    /** Enough to have some in each of three shards. */
    private static final List<String> KEYS =
            IntStream.range(0, 12).mapToObj(i -> "key" + i).toList();

    private final Path program;
    private boolean hasLateKeys;
    private List<String> further = List.of();

    /** Of the servers' default user, without TLS. */
    Optional<String> password = Optional.empty();

    private Optional<TlsFiles> tls = Optional.empty();
    private SocketFactory sockets = SocketFactory.getDefault();

    /**
     * @param network the start of the addresses. Test classes may run side by side, so each has its
     *     own
     * @param pods such as {@code m0@a1 r0@b1}
     */
    RedisServers(Path installed, String network, String pods) {
        this(installed, network, pods, CLUSTERS.incrementAndGet());
    }

    private RedisServers(Path installed, String network, String pods, int number) {
        super("redis-" + network + number, Layout.of(network + number, pods.split(" ", -1)));
        this.program = installed.resolve("bin/redis-server");
    }

    /** Makes the servers that start from now on ask for TLS, a client certificate and a login. */
    TlsFiles secured() {
        tls = Optional.of(new TlsFiles(processes));
        sockets = tls.get().context("test").getSocketFactory();
        return tls.get();
    }

    /** Settings of the servers that start from now on. */
    void with(String... settings) {
        further = List.of(settings);
    }

    /** Kills a server, and starts it again at once. */
    void restart(String pod) {
        processes.kill(pod);
        processes.restart(pod);
        await(pod, "PING", "PONG");
    }

    boolean isSecured() {
        return tls.isPresent();
    }

    /** Starts a server, and waits until it answers. */
    void startServer(String pod, String... settings) {
        List<String> all = new ArrayList<>(List.of(settings));
        all.addAll(
                List.of("save 3600 1", "repl-diskless-sync-delay 0", "repl-ping-replica-period 1"));
        all.addAll(further);
        if (isSecured()) {
            all.add("requirepass " + PASSWORD);
            all.add("masterauth " + PASSWORD);
            all.add("user holdfast on >sesame-2 +info +config|get +cluster|info +cluster|nodes");
        }
        launch(pod, pod, RedisServer.PORT, all, List.of());
    }

    void launch(String name, String pod, int port, List<String> settings, List<String> flags) {
        List<String> all = new ArrayList<>(settings);
        all.add("bind " + layout.address(pod));
        all.add("bind-source-addr " + layout.address(pod));
        all.add("protected-mode no");
        all.add("dir " + processes.directory().resolve(name));
        all.add("port " + (isSecured() ? 0 : port));
        tls.ifPresent(files -> {
            TlsFiles.Issued own = files.member(layout, pod, name);
            all.add("tls-port " + port);
            all.add("tls-cert-file " + own.certificate());
            all.add("tls-key-file " + own.key());
            all.add("tls-ca-cert-file " + files.authority());
            all.add("tls-replication yes");
        });
        Path file = processes.write(name + "/server.conf", String.join("\n", all) + "\n");
        List<String> command = new ArrayList<>(List.of(program.toString(), file.toString()));
        command.addAll(flags);
        processes.start(name, command);
        Wait.until(
                name + " answers",
                () -> {
                    if (!processes.isRunning(name)) {
                        throw new AssertionError(processes.log(name));
                    }
                    return send(pod, port, "PING").equals("PONG");
                });
    }

    /** The password of the test's client on a port. */
    String password(int port) {
        return PASSWORD;
    }

    String send(String pod, String command) throws IOException {
        return send(pod, RedisServer.PORT, command);
    }

    String send(String pod, int port, String command) throws IOException {
        Socket socket = sockets.createSocket(layout.address(pod), port);
        socket.setSoTimeout(10_000);
        try (RedisConnection connection = new RedisConnection(socket)) {
            connection.signIn(
                    tls.map(_ -> password(port))
                            .or(() -> password)
                            .map(it -> new DatabaseConnection.Login("", it)));
            return text(connection.send(List.of(command.split(" ", -1))));
        }
    }

    private static String text(@Nullable Object reply) {
        return switch (reply) {
            case null -> "";
            case byte[] bytes -> new String(bytes, UTF_8);
            case List<?> list -> list.stream().map(RedisServers::text).toList().toString();
            default -> reply.toString();
        };
    }

    /** Waits until the reply to a command has a text. */
    void await(String pod, String command, String text) {
        Wait.until("%s says %s".formatted(pod, text), () -> send(pod, command).contains(text));
    }

    /** Writes the keys, and waits until these replicas have what their masters have. */
    void fill(List<String> replicas) {
        replicas.forEach(pod -> await(pod, "INFO replication", "master_link_status:up"));
        Wait.until("all keys are written", () -> tryAll("SET %s value", "OK"));
        replicas.forEach(pod -> await(pod, "INFO keyspace", "keys="));
    }

    /** Makes a replica begin a full sync that takes very long. */
    void holdInFullSync(String replica, String master) throws IOException {
        send(master, "CONFIG SET rdb-key-save-delay 200000000");
        processes.kill(replica);
        processes.directory().resolve(replica + "/dump.rdb").toFile().delete();
        processes.restart(replica);
        await(replica, "INFO replication", "master_sync_in_progress:1");
    }

    /** Keeps a replica from its master, and then writes further keys that reads must find. */
    void cutOff(String replica) throws IOException {
        send(replica, "CONFIG SET cluster-replica-validity-factor 0");
        send(replica, "CONFIG SET masterauth wrong");
        send(replica, "CLIENT KILL TYPE master");
        Wait.until("all keys are written", () -> tryAll("SET {%s}late value", "OK"));
        hasLateKeys = true;
    }

    /** The servers that a client would try. */
    abstract List<String> entrances() throws IOException;

    private boolean tryAll(String command, String expected) throws IOException {
        List<String> pods = entrances();
        return KEYS.stream()
                .allMatch(key ->
                        pods.stream().anyMatch(pod -> says(pod, command.formatted(key), expected)));
    }

    private boolean says(String pod, String command, String expected) {
        try {
            return send(pod, command).equals(expected);
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    protected boolean reads() throws IOException {
        return tryAll("GET %s", "value") && (!hasLateKeys || tryAll("GET {%s}late", "value"));
    }

    @Override
    protected boolean writes() throws IOException {
        return tryAll("SET %s value XX", "OK");
    }
}
