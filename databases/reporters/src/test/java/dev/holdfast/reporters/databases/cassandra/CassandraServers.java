package dev.holdfast.reporters.databases.cassandra;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.datastax.oss.protocol.internal.Message;
import com.datastax.oss.protocol.internal.ProtocolConstants.ConsistencyLevel;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.request.query.QueryOptions;
import com.datastax.oss.protocol.internal.response.Result;
import com.datastax.oss.protocol.internal.response.result.Rows;
import dev.holdfast.reporters.ask.DatabaseConnection.Login;
import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Processes;
import dev.holdfast.reporters.real.Wait;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Real Cassandra nodes for the pods of a layout. Their racks are the zones. */
final class CassandraServers implements AutoCloseable {
    static final String VERSION = "5.0.9";

    private static final String SETTINGS =
            """
            cluster_name: test
            partitioner: org.apache.cassandra.dht.Murmur3Partitioner
            endpoint_snitch: GossipingPropertyFileSnitch
            commitlog_sync: periodic
            commitlog_sync_period: 1000ms
            commitlog_segment_size: 4MiB
            num_tokens: 4
            auto_snapshot: false
            hinted_handoff_enabled: false
            phi_convict_threshold: 16
            concurrent_reads: 4
            concurrent_writes: 4
            file_cache_size: 16MiB
            networking_cache_size: 16MiB
            key_cache_size: 1MiB
            counter_cache_size: 0MiB
            """;

    private static final String OPENS =
            "java.base/java.io java.base/java.nio java.base/java.lang java.base/java.lang.reflect java.base/java.util java.base/java.util.concurrent java.base/java.util.concurrent.atomic java.base/java.net java.base/java.math java.base/sun.nio.ch java.base/jdk.internal.misc java.base/jdk.internal.ref java.base/jdk.internal.reflect java.base/jdk.internal.loader java.base/jdk.internal.math java.base/jdk.internal.module java.base/jdk.internal.util.jar jdk.management/com.sun.management.internal";

    final Processes processes;
    private final Path installed = Installed.server("cassandra");
    private final Layout layout;

    CassandraServers(String name, Layout layout) {
        this.layout = layout;
        this.processes = new Processes(name);
    }

    /**
     * Starts a node, and does not wait for it. The first pod is the seed.
     *
     * @param more lines of cassandra.yaml
     */
    void start(String pod, String more, String... properties) {
        int index = layout.pods().indexOf(pod);
        // In each quarter of the ring the nodes follow in another order.
        String tokens =
                IntStream.range(0, 4)
                        .mapToObj(part -> "" + (((part - 2L) * 4 + (index ^ part)) << 60 | 1))
                        .collect(Collectors.joining(","));
        String own =
                """
                initial_token: %s
                listen_address: %2$s
                rpc_address: %2$s
                seed_provider:
                - class_name: org.apache.cassandra.locator.SimpleSeedProvider
                  parameters: [{seeds: "%3$s"}]
                """
                        .formatted(
                                tokens,
                                layout.address(pod),
                                layout.address(layout.pods().getFirst()));
        Path folder = processes.write(pod + "/cassandra.yaml", SETTINGS + own + more).getParent();
        processes.write(pod + "/cassandra-rackdc.properties", "dc=dc1\nrack=" + layout.zone(pod));
        processes.write(
                pod + "/logback.xml",
                """
                <configuration>
                  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
                    <encoder><pattern>%d %level %msg%n</pattern></encoder>
                  </appender>
                  <root level="WARN"><appender-ref ref="out"/></root>
                </configuration>
                """);
        List<String> command =
                new ArrayList<>(
                        List.of(
                                installed + "/bin/java",
                                "-Xmx400m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:-UsePerfData",
                                "-javaagent:" + installed + "/lib/jamm-0.4.0.jar",
                                "-Dcassandra-foreground=yes",
                                "-Dcassandra.storagedir=" + folder,
                                "-Dcassandra.ring_delay_ms=2000",
                                "-Dcassandra.skip_wait_for_gossip_to_settle=0",
                                "-Dcassandra.superuser_setup_delay_ms=0",
                                "-Dcassandra.test.flush_local_schema_changes=false",
                                "-cp",
                                folder + ":" + installed + "/lib/*"));
        Stream.of(OPENS.split(" "))
                .forEach(it -> command.add("--add-opens=" + it + "=ALL-UNNAMED"));
        command.addAll(List.of(properties));
        command.add("org.apache.cassandra.service.CassandraDaemon");
        processes.start(pod, command);
    }

    /** A client of one node, without TLS. */
    Client client(String pod, Optional<Login> login) throws IOException {
        Socket socket = new Socket(layout.address(pod), 9042);
        try {
            socket.setSoTimeout(30_000);
            socket.setTcpNoDelay(true);
            var _ = new Cql(socket, () -> login);
            return new Client(socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Repeats a statement on a node until it works. */
    void execute(String pod, Optional<Login> login, String statement) {
        Wait.until(
                statement,
                () -> {
                    try (Client client = client(pod, login)) {
                        return client.run(statement) != null;
                    }
                });
    }

    record Client(Socket socket) implements AutoCloseable {
        /** The first column of each row, at QUORUM. */
        List<String> run(String statement) throws IOException {
            var options =
                    new QueryOptions(
                            ConsistencyLevel.QUORUM,
                            List.of(),
                            Map.of(),
                            false,
                            -1,
                            null,
                            ConsistencyLevel.SERIAL,
                            QueryOptions.NO_DEFAULT_TIMESTAMP,
                            null,
                            QueryOptions.NO_NOW_IN_SECONDS);
            Message reply = Cql.send(socket, new Query(statement, options));
            if (!(reply instanceof Result)) {
                throw new IOException(reply.toString());
            }
            return reply instanceof Rows rows
                    ? rows.getData().stream()
                            .map(row -> UTF_8.decode(row.getFirst()).toString())
                            .toList()
                    : List.of();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    @Override
    public void close() {
        processes.close();
    }
}
