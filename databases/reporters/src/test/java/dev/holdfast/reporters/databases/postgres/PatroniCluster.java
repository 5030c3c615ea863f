package dev.holdfast.reporters.databases.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Processes;
import dev.holdfast.reporters.real.TlsFiles;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Three real members of Patroni and one etcd. {@code pay-0} starts as the primary. */
final class PatroniCluster implements AutoCloseable {
    private static final int ROWS = 100;
    private static final String SOURCE = "source";

    private final Path home = Installed.server("postgres");
    private final Processes processes = new Processes("patroni");
    private final TlsFiles tls = new TlsFiles(processes);
    private final String etcd;
    private final String source;
    private boolean standby;
    private Layout layout;
    private DatabaseAccess access = DatabaseAccess.PLAIN;

    PatroniCluster(String network) {
        layout = Layout.of(network, "pay-0@a1", "pay-1@b1", "pay-2@c1");
        etcd = network + ".9";
        source = network + ".8";
    }

    /** All members will follow the primary of another cluster. */
    PatroniCluster asStandby() {
        standby = true;
        return this;
    }

    /** The REST API will need TLS and a client certificate. */
    PatroniCluster withTls() {
        Optional<DatabaseAccess.Tls> client = Optional.of(tls.signedInAs("holdfast"));
        access =
                new DatabaseAccess(
                        Optional.empty(), client, Optional.empty(), Optional.empty(), Map.of());
        return this;
    }

    /**
     * @param config lines of the dynamic configuration, in YAML's flow style
     * @param tags of both standbys
     */
    void start(String config, String tags) throws IOException {
        String client = "http://%s:2379".formatted(etcd);
        processes.start(
                "etcd",
                List.of(
                        home + "/bin/etcd",
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=http://%s:2380".formatted(etcd)));
        if (standby) {
            start(SOURCE, "", "");
            Wait.until("the source runs", () -> sql(SOURCE, "select 1").equals("1"));
            adopt(SOURCE);
            config = "standby_cluster: {host: %s}, %s".formatted(source, config);
        }
        start("pay-0", config, "");
        Wait.until("pay-0 leads", () -> ask().member("pay-0").leader().orElse(false));
        sql(
                standby ? SOURCE : "pay-0",
                "set synchronous_commit = local;"
                        + "create table keys as select generate_series(1, %d) id".formatted(ROWS));
        start("pay-1", config, tags);
        start("pay-2", config, tags);
        Wait.until(
                "all are current",
                () -> ask().report().members().stream().allMatch(it -> it.current()));
        for (String pod : layout.pods()) {
            adopt(pod);
        }
    }

    /** Counts the postmaster, which leaves its parent, as a part of a member that runs. */
    void adopt(String pod) {
        try (Stream<String> lines = Files.lines(pidFile(pod))) {
            lines.findFirst().ifPresent(pid -> processes.adopt(pod, Long.parseLong(pid)));
        } catch (IOException _) {
            // PostgreSQL has not started yet.
        }
    }

    private Path pidFile(String pod) {
        return processes.directory().resolve(pod + "/postmaster.pid");
    }

    private String address(String pod) {
        return pod.equals(SOURCE) ? source : layout.address(pod);
    }

    private void start(String pod, String config, String tags) {
        String secure = "";
        if (access.tls().isPresent()) {
            secure =
                    ", verify_client: required, cafile: %s, certfile: %s"
                            .formatted(tls.authority(), tls.member(layout, pod).both());
        }
        String yaml =
                """
                scope: %9$s
                name: %1$s
                restapi: {listen: '%2$s:8008', connect_address: '%2$s:8008'%3$s}
                etcd3: {host: '%4$s:2379'}
                bootstrap:
                  initdb: [no-sync]
                  dcs: {ttl: 30, loop_wait: 1, retry_timeout: 10, %5$s}
                postgresql:
                  listen: '%2$s:5432'
                  connect_address: '%2$s:5432'
                  data_dir: %6$s/%1$s
                  bin_dir: %7$s/bin
                  pgpass: %6$s/%1$s.pgpass
                  basebackup: [no-sync, {checkpoint: fast}]
                  authentication: {superuser: {username: postgres}, replication: {username: postgres}}
                  parameters: {unix_socket_directories: '', fsync: 'off', shared_buffers: 16MB}
                  pg_hba: [host all all 127.0.0.0/8 trust, host replication all 127.0.0.0/8 trust]
                tags: {%8$s}
                """
                        .formatted(
                                pod,
                                address(pod),
                                secure,
                                etcd,
                                config,
                                processes.directory(),
                                home,
                                tags,
                                pod.equals(SOURCE) ? SOURCE : "pay");
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            // PostgreSQL does not run as root.
            command.addAll(List.of("unshare", "--map-user=65534", "--map-group=65534"));
        }
        command.add(home + "/venv/bin/patroni");
        command.add(processes.write(pod + ".yaml", yaml).toString());
        processes.start(pod, command);
    }

    Layout layout() {
        return layout;
    }

    Processes processes() {
        return processes;
    }

    void place(String... pods) {
        layout = layout.with(pods);
    }

    Asked ask() {
        return Asked.by("patroni", layout, access);
    }

    /** Kills members, and deletes their keys as etcd would when their leases end. */
    void kill(List<String> pods) throws IOException {
        pods.forEach(this::adopt);
        processes.kill(pods);
        layout = layout.down(pods);
        for (String pod : pods) {
            // Another process may get that id, and must not be adopted.
            Files.deleteIfExists(pidFile(pod));
            etcd("del", "/service/pay/members/" + pod);
            if (etcd("get", "/service/pay/leader").endsWith(pod)) {
                etcd("del", "/service/pay/leader");
            }
        }
    }

    void pause() throws IOException {
        run(
                home + "/venv/bin/patronictl",
                "-c",
                processes.directory() + "/pay-0.yaml",
                "pause",
                "--wait");
    }

    /** Promotes a standby, however far it is behind. */
    void failOver(String standby) throws IOException {
        run(
                home + "/venv/bin/patronictl",
                "-c",
                processes.directory() + "/pay-0.yaml",
                "failover",
                "--force",
                "--candidate",
                standby);
    }

    /** Writes so many bytes of WAL, and waits until Patroni has stored the primary's position. */
    void advanceWal(String primary, int bytes) throws IOException {
        sql(primary, "select pg_logical_emit_message(true, '', repeat('x', %d))".formatted(bytes));
        String moved = "select pg_current_wal_flush_lsn() - '0/0' - 1000000";
        long position = Long.parseLong(sql(primary, moved));
        Wait.until(
                "Patroni has stored the position",
                () ->
                        Long.parseLong(
                                        etcd("get", "/service/pay/status")
                                                .replaceFirst("(?s).*\"optime\":([0-9]+).*", "$1"))
                                > position);
    }

    /** Stops the process that receives the WAL. Its connection stays open. */
    void stall(String standby) throws IOException {
        String pid = sql(standby, "select pid from pg_stat_wal_receiver");
        run("sh", "-c", "kill -STOP " + Long.parseLong(pid));
    }

    /** Through Patroni, which undoes an ALTER SYSTEM of this setting. */
    void delayReplay(String standby) throws IOException {
        Path file = processes.directory().resolve(standby + ".yaml");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace(
                                "  pgpass:",
                                "  recovery_conf: {recovery_min_apply_delay: 1h}\n  pgpass:"));
        run(
                home + "/venv/bin/patronictl",
                "-c",
                file.toString(),
                "reload",
                "--force",
                "pay",
                standby);
        Wait.until(
                "the delay is set",
                () -> sql(standby, "show recovery_min_apply_delay").equals("1h"));
    }

    /** Changes a setting of one server. */
    private void set(String pod, String setting) throws IOException {
        sql(pod, "alter system set " + setting);
        sql(pod, "select pg_reload_conf()");
    }

    /**
     * Runs a long query on a standby that may hold up its replay, and changes that table on the
     * primary.
     */
    void holdUpReplay(String standby) throws IOException {
        set(standby, "max_standby_streaming_delay = -1");
        processes.start(
                "query",
                List.of(
                        home + "/bin/psql",
                        "-Xc",
                        "select pg_sleep(600) from keys",
                        "host=" + layout.address(standby) + " user=postgres"));
        Wait.until(
                "the query runs",
                () ->
                        sql(
                                        standby,
                                        "select count(*) from pg_stat_activity where wait_event = 'PgSleep'")
                                .equals("1"));
        sql("pay-0", "alter table keys add column late int; insert into keys values (0)");
    }

    /** Reads count on a primary only, as clients of the primary's Service see it. */
    Truth truth(Truth expected) {
        String all = "select count(distinct id) from keys where id > 0";
        return Truth.expecting(
                expected,
                Duration.ofSeconds(8),
                () -> onPrimary(all).equals(Integer.toString(ROWS)),
                () ->
                        standby
                                ? getsWriteOfSource()
                                : onPrimary("insert into keys values (0)").startsWith("INSERT"));
    }

    private boolean getsWriteOfSource() throws IOException {
        String count = "select count(*) from keys";
        String before = onPrimary(count);
        sql(SOURCE, "insert into keys values (0)");
        return !onPrimary(count).equals(before);
    }

    private String onPrimary(String statement) throws IOException {
        if (standby) {
            String leader =
                    etcd("get", "/service/pay/leader")
                            .lines()
                            .skip(1)
                            .findFirst()
                            .orElseThrow(() -> new IOException("nobody leads"));
            return psql("4", "host=" + address(leader), statement);
        }
        String hosts = String.join(",", layout.pods().stream().map(layout::address).toList());
        return psql("4", "host=" + hosts + " target_session_attrs=primary", statement);
    }

    String sql(String pod, String statement) throws IOException {
        return psql("120", "host=" + address(pod), statement);
    }

    private String psql(String seconds, String to, String statement) throws IOException {
        return run(
                "timeout", seconds, home + "/bin/psql", "-XAtc", statement, to + " user=postgres");
    }

    String etcd(String verb, String key) throws IOException {
        return run(home + "/bin/etcdctl", "--endpoints=" + etcd + ":2379", verb, key);
    }

    private static String run(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(Map.of("NO_PROXY", "*", "no_proxy", "*"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(command[0] + " failed: " + output);
        }
        return output;
    }

    @Override
    public void close() {
        layout.pods().forEach(this::adopt);
        processes.close();
    }
}
