package dev.holdfast.e2e.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Writes numbered rows through the Service of the primary, and connects again after a failure. */
final class PostgresClient implements AutoCloseable {
    private static final int WRITE_LIMIT_SECONDS = 2;
    private static final int READ_LIMIT_SECONDS = 30;

    private final Database database;
    private final String url;
    private final String password;
    private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Connection writer;
    private int rows;

    PostgresClient(Database database) throws SQLException {
        this.database = database;
        KubernetesClient client = database.cluster().client();
        String address =
                client.services()
                        .inNamespace(database.namespace())
                        .withName("pay-rw")
                        .require()
                        .getSpec()
                        .getClusterIP();
        String secret =
                client.secrets()
                        .inNamespace(database.namespace())
                        .withName("pay-app")
                        .require()
                        .getData()
                        .get("password");
        this.url =
                "jdbc:postgresql://127.0.0.1:%d/app"
                        .formatted(database.cluster().forward(address, 5432));
        this.password = new String(Base64.getDecoder().decode(secret), StandardCharsets.UTF_8);
        try (Connection connection = connect(READ_LIMIT_SECONDS);
                Statement statement = connection.createStatement()) {
            statement.execute("create table writes (id integer primary key)");
        }
    }

    private Connection connect(int limitSeconds) throws SQLException {
        return DriverManager.getConnection(
                url + "?sslmode=disable&socketTimeout=" + limitSeconds, "app", password);
    }

    /** For one thread. */
    void write() throws IOException {
        int id = rows++;
        try {
            Connection connection = writer;
            if (connection == null) {
                connection = connect(WRITE_LIMIT_SECONDS);
                writer = connection;
            }
            try (Statement statement = connection.createStatement()) {
                statement.executeUpdate("insert into writes values (%d)".formatted(id));
            }
            acknowledged.add(id);
        } catch (SQLException e) {
            close();
            throw new IOException(e);
        }
    }

    /** The acknowledged rows that the primary lacks. */
    Set<Integer> lost() {
        Set<Integer> missing = new HashSet<>(acknowledged);
        database.cluster().await(() -> removeStored(missing), "the primary lists its rows");
        return missing;
    }

    /**
     * The writer keeps its connection, so steady writes do not show that the Service takes new
     * ones.
     */
    private boolean removeStored(Set<Integer> ids) {
        try (Connection connection = connect(READ_LIMIT_SECONDS);
                Statement statement = connection.createStatement();
                ResultSet stored = statement.executeQuery("select id from writes")) {
            Set<Integer> found = new HashSet<>();
            while (stored.next()) {
                found.add(stored.getInt(1));
            }
            ids.removeAll(found);
            return true;
        } catch (SQLException e) {
            String state =
                    database.cluster()
                            .in(database.namespace())
                            .kubectl(
                                    "get",
                                    "pods,endpointslices",
                                    "-o=wide",
                                    "-L=cnpg.io/instanceRole")
                            .output();
            System.out.printf("%s: no new connection: %s%n%s", database.namespace(), e, state);
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        try (Connection _ = writer) {
            writer = null;
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }
}
