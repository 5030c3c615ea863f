package dev.holdfast.reporters.databases.mysql;

import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.TlsFiles;
import dev.holdfast.reporters.real.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** A real group of MySQL with one primary. The members are elected in the order of their names. */
final class GroupServers extends MySqlServers {

    /** The group's protocol listens on all addresses, so each member needs a port of its own. */
    private static final AtomicInteger PORTS = new AtomicInteger(23060);

    private final Path installed = Installed.server("mysql");

    final TlsFiles tls = new TlsFiles(processes);

    private boolean standby;

    void start() throws IOException {
        String mysqld = installed + "/bin/mysqld";
        processes.run(
                "initialize",
                List.of(
                        mysqld,
                        "--no-defaults",
                        "--initialize-insecure",
                        "--user=" + System.getProperty("user.name"),
                        "--datadir=" + processes.directory().resolve("empty"),
                        "--innodb-redo-log-capacity=8M",
                        "--innodb-use-native-aio=0"),
                Map.of());
        List<String> addresses =
                layout.pods().stream().map(_ -> "127.0.0.1:" + PORTS.incrementAndGet()).toList();
        for (String pod : layout.pods()) {
            int index = layout.pods().indexOf(pod);
            initialize(pod);
            TlsFiles.Issued own = tls.member(layout, pod);
            List<String> command =
                    new ArrayList<>(
                            List.of(
                                    mysqld,
                                    "--no-defaults",
                                    "--mysqlx=0",
                                    "--server-id=" + (index + 1),
                                    "--gtid-mode=ON",
                                    "--enforce-gtid-consistency=ON",
                                    "--sync-binlog=0",
                                    "--innodb-redo-log-capacity=8M",
                                    "--report-host=" + layout.address(pod),
                                    "--ssl-cert=" + own.certificate(),
                                    "--ssl-key=" + own.key(),
                                    "--plugin-load-add=group_replication.so",
                                    "--group-replication-group-name=aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa",
                                    "--group-replication-start-on-boot=0",
                                    "--group-replication-ssl-mode=DISABLED",
                                    "--group-replication-recovery-use-ssl=0",
                                    "--group-replication-local-address=" + addresses.get(index),
                                    "--group-replication-group-seeds="
                                            + String.join(",", addresses),
                                    "--group-replication-member-weight=" + (90 - index),
                                    "--group-replication-member-expel-timeout=0",
                                    "--group-replication-recovery-get-public-key=1"));
            command.addAll(options(pod));
            processes.start(pod, command);
        }
        for (String pod : layout.pods()) {
            Wait.until(pod + " answers", () -> !sql(pod, "SELECT 1").isEmpty());
            sql(
                    pod,
                    "SET GLOBAL group_replication_bootstrap_group = %s; START GROUP_REPLICATION USER = 'test', PASSWORD = 'test'; SET GLOBAL group_replication_bootstrap_group = 0"
                            .formatted(pod.equals("db-0")));
        }
        fill("SELECT ON performance_schema.*");
    }

    /** Gives a member the folder of a new server. */
    void initialize(String pod) {
        processes.run(
                "copy", List.of("sh", "-c", "cp -a empty $0 && rm $0/auto.cnf", pod), Map.of());
    }

    /**
     * Routers send no reads to a member without a majority, and a new primary holds them up until
     * it has applied all.
     */
    @Override
    protected boolean reads() {
        return anyRuns("SET group_replication_consistency = 'BEFORE'; SELECT * FROM shop.items");
    }

    /**
     * As a replica cluster of a ClusterSet: each member has a channel to a source, and no primary
     * takes clients' writes.
     */
    void becomeStandby() throws IOException {
        sql(
                "db-0",
                "SELECT group_replication_disable_member_action('mysql_disable_super_read_only_if_primary', 'AFTER_PRIMARY_ELECTION')");
        for (String pod : layout.pods()) {
            sql(
                    pod,
                    "CHANGE REPLICATION SOURCE TO SOURCE_HOST = 'source.invalid' FOR CHANNEL 'clusterset_replication'; SET GLOBAL super_read_only = 1");
        }
        standby = true;
    }

    /** In a standby the test writes on the primary, in place of that channel. */
    @Override
    protected boolean writes() {
        if (standby) {
            for (String pod : layout.pods().stream().filter(layout::isUp).toList()) {
                Wait.within(
                        Duration.ZERO,
                        () ->
                                sql(
                                                        pod,
                                                        "SELECT MEMBER_ROLE FROM performance_schema.replication_group_members WHERE MEMBER_ID = @@server_uuid")
                                                .contains("PRIMARY")
                                        && sql(pod, "SET GLOBAL super_read_only = 0").isEmpty());
            }
        }
        return super.writes();
    }
}
