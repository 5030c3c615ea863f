package dev.holdfast.reporters.databases.mysql;

import dev.holdfast.policy.WellKnown;
import dev.holdfast.reporters.ask.DatabaseConnection;
import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.ask.Unanswered.Kind;
import dev.holdfast.reporters.targets.Pod;
import io.vertx.core.Future;
import io.vertx.core.net.SocketAddress;
import io.vertx.mysqlclient.MySQLConnectOptions;
import io.vertx.mysqlclient.MySQLConnection;
import io.vertx.mysqlclient.MySQLException;
import io.vertx.mysqlclient.SslMode;
import io.vertx.sqlclient.ClosedConnectionException;
import io.vertx.sqlclient.Row;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;

/** The MySQL client of Vert.x, through a tunnel of a {@link DatabaseConnection}. */
final class MySqlClient implements MySqlSession {

    private static final int PORT = 3306;

    /**
     * The codes of errors: the login, its host or a permission is refused, or the password has
     * expired.
     */
    private static final Set<Integer> OF_LOGIN =
            Set.of(1044, 1129, 1130, 1142, 1143, 1227, 1698, 1820, 1862, 3118, 4151);

    private static final int ACCESS_DENIED = 1045;
    private static final int NEEDS_TLS = 3159;

    private final Pod pod;
    private final MySQLConnection connection;

    MySqlClient(DatabaseConnection database, Pod pod) throws IOException {
        this.pod = pod;
        DatabaseConnection.Login login =
                database.login()
                        .orElseThrow(() ->
                                new Unanswered(
                                        Kind.LOGIN,
                                        "MySQL needs a login; name a user and a password"));
        DatabaseConnection.Tunnel tunnel = database.tunnel(pod, database.port(pod, PORT));
        MySQLConnectOptions options =
                new MySQLConnectOptions() {
                    // The usual address has either the name for TLS or the tunnel's IP address.
                    @Override
                    public SocketAddress getSocketAddress() {
                        return SocketAddress.inetSocketAddress(tunnel.address());
                    }
                };
        options.setUser(login.user()).setPassword(login.password()).setDatabase("");
        // By default the client tries TLS unverified, and connects a second time.
        options.setSslMode(SslMode.DISABLED);
        tunnel.tls()
                .ifPresent(tls -> options.setSslMode(SslMode.VERIFY_IDENTITY).setSslOptions(tls));
        this.connection = await(pod, MySQLConnection.connect(tunnel.vertx(), options));
        // Without a handler Vert.x logs an exception, which may quote the reply.
        connection.exceptionHandler(_ -> {});
    }

    /**
     * Always a prepared statement. In reply to any other, a server may ask for a file of the
     * client, and Vert.x would send it.
     */
    @Override
    public List<List<String>> rows(String statement) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        for (Row row : await(pod, connection.preparedQuery(statement).execute())) {
            rows.add(
                    IntStream.range(0, row.size())
                            .mapToObj(i -> Objects.toString(row.getValue(i), ""))
                            .toList());
        }
        return rows;
    }

    @Override
    public void quit() throws IOException {
        await(pod, connection.close());
    }

    private static <T> T await(Pod pod, Future<T> result) throws IOException {
        try {
            return result.toCompletionStage().toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw failure(pod, Objects.requireNonNullElse(e.getCause(), e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** The server's own messages quote the user's name. */
    private static IOException failure(Pod pod, Throwable thrown) {
        if (thrown instanceof MySQLException error) {
            int code = error.getErrorCode();
            if (code == NEEDS_TLS) {
                return new Unanswered(
                        Kind.TLS,
                        "%s expects TLS; name its authority with the annotation %s"
                                .formatted(pod.name(), WellKnown.REPORT_AUTHORITY));
            }
            // MariaDB gives the same error for a missing TLS as for a wrong password.
            if (code == ACCESS_DENIED) {
                return new Unanswered(
                        Kind.LOGIN,
                        "%s refuses the login, or expects TLS (error %d); check the password, or name its authority with the annotation %s"
                                .formatted(pod.name(), code, WellKnown.REPORT_AUTHORITY));
            }
            return OF_LOGIN.contains(code)
                    ? new Unanswered(
                            Kind.LOGIN,
                            "%s refuses the login, or it lacks SELECT on performance_schema (error %d)"
                                    .formatted(pod.name(), code))
                    : Unanswered.ownError("%s answers with error %d".formatted(pod.name(), code));
        }
        return thrown instanceof ClosedConnectionException
                ? new EOFException()
                : new IOException(thrown);
    }
}
