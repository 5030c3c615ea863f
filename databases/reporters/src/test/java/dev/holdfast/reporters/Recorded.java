package dev.holdfast.reporters;

import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Observation;
import dev.holdfast.reporters.ask.ReportBuilder;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.link.FailureText;
import dev.holdfast.reporters.link.HttpReply;
import dev.holdfast.reporters.link.NetworkConnection;
import dev.holdfast.reporters.link.RoundLimits;
import dev.holdfast.reporters.link.SecretCache;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.Target;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A database that answers with recorded replies. Names, ports, {@link #each} and {@link #any} are
 * those of the real link. A member without a reply refuses the connection.
 */
public final class Recorded implements DatabaseConnection {
    /** Stands for every member. */
    public static final String ALL = "*";

    /** The time of its reports. */
    public static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final String namespace;
    private final List<Pod> pods;
    private final Map<List<String>, HttpReply> replies = new HashMap<>();
    private final Map<String, byte[]> streams = new HashMap<>();
    private final Map<String, Function<ByteBuffer, byte[]>> servers = new HashMap<>();
    private final Map<String, String> options = new HashMap<>();
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private Optional<Login> login = Optional.empty();

    public Recorded(String namespace, List<Pod> pods) {
        this.namespace = namespace;
        this.pods = pods;
    }

    /** The Ready pods of a StatefulSet in the namespace {@code db}, from 127.0.0.10 up. */
    public static Recorded of(String statefulSet, int replicas) {
        return new Recorded("db", pods(statefulSet, replicas));
    }

    /** The pods of {@link #of}. */
    public static List<Pod> pods(String statefulSet, int replicas) {
        return IntStream.range(0, replicas)
                .mapToObj(i -> pod(statefulSet + "-" + i, statefulSet, "127.0.0." + (10 + i)))
                .toList();
    }

    /** A Ready pod whose uid is {@code uid-NAME}. */
    public static Pod pod(String name, String subdomain, String address) {
        return new Pod(
                name,
                "uid-" + name,
                true,
                0,
                List.of(address),
                false,
                name,
                subdomain,
                Map.of(),
                Map.of());
    }

    /** A reply with the status 200, for a path with or without its query. */
    public Recorded reply(String pod, String path, String body) {
        return reply(pod, path, 200, Map.of(), body);
    }

    public Recorded reply(
            String pod, String path, int status, Map<String, String> headers, String body) {
        replies.put(List.of(pod, path), HttpReply.of(pod, status, headers, body));
        return this;
    }

    /**
     * What a member sends on each connection, whatever it is sent. {@code POD:PORT} is one port.
     */
    public Recorded stream(String pod, byte[] bytes) {
        streams.put(pod, bytes);
        return this;
    }

    /** A member that gives a reply to each request on a socket. {@code POD:PORT} is one port. */
    public Recorded server(String pod, Function<ByteBuffer, byte[]> server) {
        servers.put(pod, server);
        return this;
    }

    public Recorded option(String name, String value) {
        options.put(name, value);
        return this;
    }

    public Recorded login(String user, String password) {
        login = Optional.of(new Login(user, password));
        return this;
    }

    /** The requests of HTTP so far. */
    public List<Request> requests() {
        return requests;
    }

    public Target target() {
        DatabaseAccess access =
                new DatabaseAccess(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        options);
        return new Target(
                namespace,
                "recorded",
                "Recorded",
                "recorded",
                pods,
                access,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The report of one round; a failure is in it. */
    public ReportSpec report(Reporter reporter) {
        ReportBuilder reporting =
                new ReportBuilder(target(), login.map(Login::password).stream().toList());
        Observation seen = new Observation();
        try {
            reporter.ask(this, seen);
            return reporting.of(seen, NOW);
        } catch (IOException | RuntimeException e) {
            return reporting.failed(FailureText.of(e, "the database"), Optional.empty(), NOW);
        }
    }

    private NetworkConnection link() {
        return new NetworkConnection(
                target(),
                (_, pod, _) -> {
                    throw refused(pod);
                },
                new SecretCache((_, _) -> Map.of(), InstantSource.fixed(NOW)),
                RoundLimits.DEFAULT);
    }

    private static Unanswered refused(Pod pod) {
        return new Unanswered(Unanswered.Kind.UNREACHABLE, pod.name() + " refuses the connection");
    }

    @Override
    public List<Pod> pods() {
        return pods;
    }

    @Override
    public Optional<Pod> podAt(String address) {
        return link().podAt(address);
    }

    @Override
    public int port(Pod pod, int usual) {
        return usual;
    }

    @Override
    public Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name));
    }

    @Override
    public Optional<String> secret(String option) {
        return option(option);
    }

    @Override
    public Optional<Login> login() {
        return login;
    }

    @Override
    public boolean usesTls() {
        return false;
    }

    @Override
    public Socket connect(Pod pod, int port, Optional<String> name) throws IOException {
        Function<ByteBuffer, byte[]> server = servers.get(pod.name() + ":" + port);
        if (server != null) {
            return Conversation.answering(server);
        }
        byte[] anyPort = streams.getOrDefault(pod.name(), streams.get(ALL));
        byte[] bytes = streams.getOrDefault(pod.name() + ":" + port, anyPort);
        if (bytes == null) {
            throw refused(pod);
        }
        InputStream in = new ByteArrayInputStream(bytes);
        return new Socket() {
            @Override
            public InputStream getInputStream() {
                return in;
            }

            @Override
            public OutputStream getOutputStream() {
                return OutputStream.nullOutputStream();
            }

            @Override
            public boolean isConnected() {
                return true;
            }
        };
    }

    @Override
    public Tunnel tunnel(Pod pod, int port) throws IOException {
        throw refused(pod);
    }

    @Override
    public Reply http(Pod pod, int port, Request request) throws IOException {
        requests.add(request);
        for (String who : List.of(pod.name(), ALL)) {
            for (String path : List.of(request.path(), request.path().replaceFirst("\\?.*", ""))) {
                HttpReply reply = replies.get(List.of(who, path));
                if (reply != null) {
                    return reply.ifAccepted();
                }
            }
        }
        throw refused(pod);
    }

    @Override
    public <T> Map<Pod, T> each(Question<T> question) throws IOException {
        return link().each(question);
    }

    @Override
    public <T> T any(Question<T> question) throws IOException {
        return link().any(question);
    }
}
