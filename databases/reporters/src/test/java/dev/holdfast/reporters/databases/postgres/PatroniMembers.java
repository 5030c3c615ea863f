package dev.holdfast.reporters.databases.postgres;

import static java.util.stream.Collectors.toSet;

import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.JsonApi;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Members;
import dev.holdfast.reporters.real.PresetFacts;
import dev.holdfast.reporters.real.Processes;
import dev.holdfast.view.Durability;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Asynchronous PostgreSQL under Patroni, with Patroni's own readiness probe. */
class PatroniMembers implements Members {
    final PatroniCluster cluster;
    private final Layout layout;

    PatroniMembers(String network) {
        cluster = new PatroniCluster(network);
        layout = cluster.layout();
    }

    @Override
    public void start() throws IOException {
        cluster.start("postgresql: {remove_data_directory_on_diverged_timelines: true}", "");
    }

    @Override
    public Processes processes() {
        return cluster.processes();
    }

    @Override
    public Layout layout() {
        return layout;
    }

    @Override
    public PresetFacts preset() {
        return new PresetFacts(
                "{name: postgres, replication: {factor: 3}, quorum: {read: One, write: One}}",
                Durability.Writes.BY_QUORUM,
                PresetFacts.Leader.LABELLED);
    }

    @Override
    public boolean isAsynchronous() {
        return true;
    }

    @Override
    public Asked ask(Layout pods) {
        return Asked.by("patroni", pods);
    }

    @Override
    public boolean leads(String pod) throws IOException {
        return answers(pod, "/primary");
    }

    @Override
    public boolean passesProbe(String pod) throws IOException {
        return answers(pod, "/readiness");
    }

    private boolean answers(String pod, String path) throws IOException {
        new JsonApi("http://%s:8008".formatted(layout.address(pod)), Map.of()).get(path);
        return true;
    }

    @Override
    public void write(String leader, List<Integer> keys) throws IOException {
        cluster.sql(leader, "insert into keys select unnest(array%s)".formatted(keys));
    }

    @Override
    public Set<Integer> read(String leader) throws IOException {
        return cluster.sql(leader, "select id from keys")
                .lines()
                .map(Integer::valueOf)
                .collect(toSet());
    }

    /** Stops the primary's process that sends the WAL. The standby still counts as streaming. */
    @Override
    public Fault lag(String pod, String leader) throws IOException {
        return suspend(cluster.sql(leader, "select pid" + ofSender(pod)));
    }

    /** Ends the stream, so that no WAL waits in a socket for the standby. */
    @Override
    public Fault cutOff(String pod, String leader) throws IOException {
        Fault fault = suspend(cluster.sql(pod, "select pid from pg_stat_wal_receiver"));
        cluster.sql(leader, "select pg_terminate_backend(pid, 10000)" + ofSender(pod));
        return fault;
    }

    private static String ofSender(String pod) {
        return " from pg_stat_replication where application_name = '%s'".formatted(pod);
    }

    private Fault suspend(String pid) {
        Optional<ProcessHandle> process = ProcessHandle.of(Long.parseLong(pid));
        signal("STOP", process.orElseThrow());
        return () -> process.filter(ProcessHandle::isAlive).ifPresent(it -> signal("CONT", it));
    }

    private void signal(String name, ProcessHandle process) {
        processes()
                .run(
                        "signal",
                        List.of("sh", "-c", "kill -%s %d".formatted(name, process.pid())),
                        Map.of());
    }

    /** Patroni promotes no standby that is more than a megabyte behind. */
    @Override
    public Fault delayElection(String leader) throws IOException {
        cluster.advanceWal(leader, 6_000_000);
        return Fault.NONE;
    }

    @Override
    public void forceElection(String candidate) throws IOException {
        cluster.failOver(candidate);
    }

    @Override
    public void kill(String pod) throws IOException {
        cluster.kill(List.of(pod));
    }

    @Override
    public void stop(String pod) throws IOException {
        cluster.adopt(pod);
        processes().terminate(pod);
        cluster.kill(List.of(pod));
    }

    @Override
    public void join(String pod) {
        cluster.adopt(pod);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
