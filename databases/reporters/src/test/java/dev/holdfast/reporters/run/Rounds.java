package dev.holdfast.reporters.run;

import static dev.holdfast.reporters.run.Server.replies;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.harness.Certificates;
import dev.holdfast.report.ReportSpec;
import dev.holdfast.reporters.Recorded;
import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.DatabaseConnection.Request;
import dev.holdfast.reporters.ask.Reporter;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.link.RoundLimits;
import dev.holdfast.reporters.targets.DatabaseAccess;
import dev.holdfast.reporters.targets.Pod;
import dev.holdfast.reporters.targets.Target;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;

/** A round, and the servers that it asks. */
abstract class Rounds {
    static final String PASSWORD = "correct-horse";
    static final String NAME = "db-0.db.shop.svc.cluster.local";
    static final Duration LONG = Duration.ofSeconds(30);
    static final Server.Behaviour GOOD = replies("200 OK", "{\"name\": \"orders\"}");
    static final Server.Behaviour HANGS = client -> client.getInputStream().read();
    static final Certificates AUTHORITY = Certificates.create("ours");

    /** The two ways to a member. */
    enum Way {
        HTTP,
        SOCKET;

        String ask(DatabaseConnection database, Pod pod) throws IOException {
            if (this == HTTP) {
                return database.http(pod, 80, Request.get("/")).json().path("name").asString();
            }
            Socket socket = database.connect(pod, 80, Optional.empty());
            socket.getOutputStream().write("\r\n\r\n".getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }

        Reporter reporter() {
            return (database, seen) ->
                    database.each(pod -> ask(database, pod))
                            .forEach((pod, name) -> {
                                seen.member(pod).current();
                                seen.group(name).member(pod);
                            });
        }
    }

    final List<Server> servers = new ArrayList<>();
    final List<String> secretsRead = new CopyOnWriteArrayList<>();
    Optional<DatabaseAccess.Tls> tls = Optional.empty();
    Instant now = Recorded.NOW;
    Round round = round(LONG, LONG);

    Round round(Duration member, Duration all) {
        return new Round(
                (_, pod, _) -> servers.get(Integer.parseInt(pod.name().substring(3))).address(),
                (namespace, name) -> {
                    secretsRead.add(namespace + "/" + name);
                    return Map.of(
                            "file",
                            ("password=" + PASSWORD + "\n").getBytes(UTF_8),
                            "ca.crt",
                            AUTHORITY.authority().certificatePem().getBytes(UTF_8));
                },
                () -> now,
                new RoundLimits(LONG, member, all, 1 << 20));
    }

    Server serve(Server.Behaviour behaviour) throws IOException {
        servers.add(new Server(new ServerSocket(), behaviour));
        return servers.getLast();
    }

    @AfterEach
    void stop() throws IOException {
        for (Server server : servers) {
            server.close();
        }
    }

    Target target() {
        DatabaseAccess access =
                new DatabaseAccess(
                        Optional.empty(),
                        tls,
                        Optional.of(new DatabaseAccess.Literal("admin")),
                        Optional.of(
                                new DatabaseAccess.InSecret(
                                        "login", "file", Optional.of("password=(.*)"))),
                        Map.of());
        return new Target(
                "shop",
                "db",
                "Test",
                "none",
                Recorded.pods("db", Math.max(1, servers.size())),
                access,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    ReportSpec report(Reporter reporter) {
        return round.ask(target(), reporter, Optional.empty()).spec();
    }

    Optional<Kind> failure(Reporter reporter) {
        return round.run(target(), reporter, Optional.empty()).failure();
    }
}
