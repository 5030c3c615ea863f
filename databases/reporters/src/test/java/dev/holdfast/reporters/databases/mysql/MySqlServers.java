package dev.holdfast.reporters.databases.mysql;

import dev.holdfast.report.Member;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Servers;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.targets.DatabaseAccess;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.mysqlclient.MySQLConnectOptions;
import io.vertx.mysqlclient.MySQLConnection;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Three real servers that speak the protocol of MySQL, {@code db-0} to {@code db-2}, and a client
 * for one table.
 */
public abstract class MySqlServers extends Servers {

    public static final String PASSWORD = "sesame-1";

    private static final AtomicInteger CLUSTERS = new AtomicInteger();
    private static final Vertx VERTX = Vertx.vertx(new VertxOptions().setUseDaemonThread(true));

    private final List<MySQLConnection> open = new CopyOnWriteArrayList<>();
    private int flushAtCommit = 0;

    MySqlServers() {
        this(CLUSTERS.incrementAndGet());
    }

    private MySqlServers(int number) {
        super("mysql-" + number, Layout.of("127.41." + number, "db-0@a1", "db-1@b1", "db-2@c1"));
    }

    /** The servers that start from now on hand each commit to the operating system. */
    void keepCommitsOfKilledServers() {
        flushAtCommit = 2;
    }

    /** The options that both kinds of servers need. The user {@code test} may do everything. */
    List<String> options(String pod) {
        Path users =
                processes.write(
                        "users.sql",
                        "SET sql_log_bin = 0;\nCREATE USER IF NOT EXISTS test IDENTIFIED BY 'test';\nGRANT ALL ON *.* TO test WITH GRANT OPTION;\n");
        Path data = processes.directory().resolve(pod);
        return List.of(
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + data,
                "--socket=" + data + ".sock",
                "--pid-file=" + data + ".pid",
                "--bind-address=" + layout.address(pod),
                "--tmpdir=" + processes.directory(),
                "--skip-name-resolve",
                "--init-file=" + users,
                "--innodb-buffer-pool-size=16M",
                "--innodb-flush-log-at-trx-commit=" + flushAtCommit,
                "--innodb-use-native-aio=0");
    }

    /** Makes the table, and the reporter's user with these permissions. */
    void fill(String permissions) throws IOException {
        sql(
                "db-0",
                "CREATE DATABASE shop; CREATE TABLE shop.items (id INT AUTO_INCREMENT PRIMARY KEY); INSERT INTO shop.items VALUES (); CREATE USER holdfast IDENTIFIED BY '%s'; GRANT %s TO holdfast"
                        .formatted(PASSWORD, permissions));
        Wait.until(
                "all are current",
                () -> ask().report().members().stream().allMatch(Member::current));
    }

    /** The first column of the first result. */
    List<String> sql(String pod, String statements) throws IOException {
        return sql(pod, statements, Wait.PATIENCE);
    }

    List<String> sql(String pod, String statements, Duration limit) throws IOException {
        MySQLConnection connection = await(connect(pod), limit);
        try {
            return await(connection.query(statements).execute(), limit).stream()
                    .map(row -> String.valueOf(row.getValue(0)))
                    .toList();
        } finally {
            var _ = connection.close();
        }
    }

    /** Runs a statement in a session that stays, with its locks, until it is closed. */
    Closeable hold(String pod, String statement) throws IOException {
        MySQLConnection connection = await(connect(pod), Wait.PATIENCE);
        open.add(connection);
        await(connection.query(statement).execute(), Wait.PATIENCE);
        return () -> await(connection.close(), Wait.PATIENCE);
    }

    private Future<MySQLConnection> connect(String pod) {
        return MySQLConnection.connect(
                VERTX,
                new MySQLConnectOptions()
                        .setHost(layout.address(pod))
                        .setUser("test")
                        .setPassword("test")
                        .setDatabase(""));
    }

    private static <T> T await(Future<T> result, Duration limit) throws IOException {
        try {
            return result.toCompletionStage()
                    .toCompletableFuture()
                    .get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    Asked ask(Optional<DatabaseAccess.Tls> tls, String password) {
        return Asked.by("mysql", layout, access(tls, password));
    }

    static Asked ask(Layout pods) {
        return Asked.by("mysql", pods, access(Optional.empty(), PASSWORD));
    }

    Asked askAfter(Asked earlier) {
        return earlier.again("mysql", access(Optional.empty(), PASSWORD));
    }

    private static DatabaseAccess access(Optional<DatabaseAccess.Tls> tls, String password) {
        return new DatabaseAccess(
                Optional.empty(),
                tls,
                Optional.of(new DatabaseAccess.Literal("holdfast")),
                Optional.of(new DatabaseAccess.Literal(password)),
                Map.of());
    }

    @Override
    public Asked ask() {
        return ask(Optional.empty(), PASSWORD);
    }

    /** Whether some member that is up runs statements. */
    boolean anyRuns(String statements) {
        return layout.pods().stream()
                .filter(layout::isUp)
                .anyMatch(pod ->
                        Wait.within(
                                Duration.ZERO,
                                () -> {
                                    sql(pod, statements, Duration.ofSeconds(2));
                                    return true;
                                }));
    }

    @Override
    protected boolean writes() {
        return anyRuns("INSERT INTO shop.items VALUES ()");
    }

    @Override
    public void close() {
        super.close();
        open.forEach(connection -> {
            var _ = connection.close();
        });
    }
}
