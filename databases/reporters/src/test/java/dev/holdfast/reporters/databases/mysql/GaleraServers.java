package dev.holdfast.reporters.databases.mysql;

import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** A real Galera cluster of MariaDB. */
public final class GaleraServers extends MySqlServers {

    /** For state transfers. */
    private static final AtomicInteger PORTS = new AtomicInteger(24440);

    private final Path installed = Installed.server("galera");
    private final String base = "--basedir=" + installed + "/usr";
    private final Map<String, String> environment =
            Map.of(
                    "LD_LIBRARY_PATH",
                    "%s/usr/lib/x86_64-linux-gnu:%<s/usr/lib/aarch64-linux-gnu"
                            .formatted(installed),
                    "PATH",
                    installed + "/usr/bin:" + System.getenv("PATH"));

    /**
     * @param weight that of {@code db-0}
     */
    public void start(int weight) throws IOException {
        processes.run(
                "install",
                List.of(
                        installed + "/usr/bin/mariadb-install-db",
                        "--no-defaults",
                        base,
                        "--datadir=" + processes.directory().resolve("empty"),
                        "--skip-name-resolve",
                        "--skip-test-db",
                        "--tmpdir=" + processes.directory(),
                        "--innodb-log-file-size=8M",
                        "--innodb-use-native-aio=0"),
                environment);
        for (String pod : layout.pods()) {
            boolean first = pod.equals("db-0");
            initialize(pod);
            launch(pod, first ? "" : layout.address("db-0"), first ? weight : 1);
            Wait.until(
                    pod + " is synced",
                    () ->
                            sql(
                                            pod,
                                            "SELECT VARIABLE_VALUE FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = 'wsrep_local_state'")
                                    .equals(List.of("4")));
        }
        fill("USAGE ON *.*");
    }

    /** Gives a member the folder of a new server. */
    void initialize(String pod) {
        // Started by root, the rsync that receives the state runs as nobody.
        processes.run(
                "copy",
                List.of(
                        "sh",
                        "-c",
                        "cp -a empty $0 && if [ $(id -u) = 0 ]; then chown -R nobody: $0; fi",
                        pod),
                Map.of());
    }

    /** Starts a member that finds the cluster through any other, and does not wait for it. */
    void rejoin(String pod) {
        launch(
                pod,
                layout.pods().stream().map(layout::address).collect(Collectors.joining(",")),
                1);
    }

    private void launch(String pod, String peers, int weight) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                installed + "/usr/sbin/mariadbd",
                                "--no-defaults",
                                base,
                                "--innodb-log-file-size=8M",
                                "--binlog-format=ROW",
                                "--wsrep-on",
                                "--wsrep-sst-method=rsync",
                                "--wsrep-sst-receive-address=%s:%d"
                                        .formatted(layout.address(pod), PORTS.incrementAndGet()),
                                "--wsrep-provider="
                                        + installed
                                        + "/usr/lib/galera/libgalera_smm.so",
                                "--wsrep-node-address=" + layout.address(pod),
                                "--wsrep-cluster-address=gcomm://" + peers,
                                "--wsrep-provider-options=gmcast.listen_addr=tcp://%s:4567;gcache.size=8M;evs.suspect_timeout=PT3S;pc.weight=%d"
                                        .formatted(layout.address(pod), weight)));
        command.addAll(options(pod));
        processes.start(pod, command, environment);
    }

    @Override
    protected boolean reads() {
        return anyRuns("SET wsrep_sync_wait = 1; SELECT * FROM shop.items");
    }
}
