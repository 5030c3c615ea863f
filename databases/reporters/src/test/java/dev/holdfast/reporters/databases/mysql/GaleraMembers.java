package dev.holdfast.reporters.databases.mysql;

import java.io.IOException;

/**
 * A Galera cluster. It has no leader, so the member that gets the test's writes stands for one. The
 * election is the new view without that member.
 */
final class GaleraMembers extends MySqlMembers<GaleraServers> {
    GaleraMembers() {
        super(new GaleraServers(), "SET wsrep_sync_wait = 1");
    }

    @Override
    public void start() throws IOException {
        servers.start(1);
    }

    private String status(String pod, String name) throws IOException {
        return sql(
                        pod,
                        "SELECT VARIABLE_VALUE FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = '%s'"
                                .formatted(name))
                .getFirst();
    }

    @Override
    public boolean leads(String pod) throws IOException {
        long running = layout().pods().stream().filter(processes()::isRunning).count();
        return status(pod, "wsrep_local_state_comment").equals("Synced")
                && Integer.parseInt(status(pod, "wsrep_cluster_size")) <= running;
    }

    /** The chart only asks whether the server answers. */
    @Override
    public boolean passesProbe(String pod) throws IOException {
        return !status(pod, "uptime").isEmpty();
    }

    /** The lock of a backup desyncs the node, so that flow control does not stop the others. */
    @Override
    public Fault lag(String pod, String leader) throws IOException {
        return servers.hold(pod, "FLUSH TABLES WITH READ LOCK")::close;
    }

    @Override
    public void restart(String pod) {
        servers.rejoin(pod);
    }

    @Override
    public Fault startEmpty(String pod, String leader) {
        servers.initialize(pod);
        restart(pod);
        return Fault.NONE;
    }
}
