package dev.holdfast.reporters.databases.redis;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Members;
import dev.holdfast.reporters.real.PresetFacts;
import dev.holdfast.reporters.real.Processes;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.view.Durability;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Three servers with an append-only file, each with a Sentinel in its pod. As in the usual charts,
 * a server starts as a replica if there is a master, and a Sentinel keeps its id.
 */
final class SentinelMembers implements Members {
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");
    private static final Duration DOWN_AFTER = Duration.ofSeconds(3);

    private final SentinelServers servers;

    SentinelMembers(Path installed) {
        servers = new SentinelServers(installed, "m0@a1 r0@b1 r1@c1");
    }

    @Override
    public void start() throws IOException {
        servers.with("appendonly yes");
        servers.start();
        setDownAfter(DOWN_AFTER);
    }

    private void setDownAfter(Duration time) throws IOException {
        for (String pod : layout().pods()) {
            if (processes().isRunning(sentinel(pod))) {
                servers.send(
                        pod,
                        SentinelServers.PORT,
                        "SENTINEL SET shop down-after-milliseconds " + time.toMillis());
            }
        }
    }

    private static String sentinel(String pod) {
        return pod + "-sentinel";
    }

    @Override
    public Processes processes() {
        return servers.processes();
    }

    @Override
    public Layout layout() {
        return servers.layout();
    }

    @Override
    public PresetFacts preset() {
        return new PresetFacts(
                "{name: redis, replication: {factor: 3}, quorum: {read: 2, write: 2}}",
                Durability.Writes.ASYNCHRONOUS,
                PresetFacts.Leader.EXISTS);
    }

    @Override
    public boolean isAsynchronous() {
        return true;
    }

    @Override
    public Asked ask(Layout pods) {
        return Asked.by("redis-sentinel", pods);
    }

    /** Clients find the master through a Sentinel. */
    @Override
    public boolean leads(String pod) throws IOException {
        return servers.send(pod, "ROLE").startsWith("[master")
                && servers.send(pod, SentinelServers.PORT, "SENTINEL GET-MASTER-ADDR-BY-NAME shop")
                        .contains(layout().address(pod));
    }

    @Override
    public boolean passesProbe(String pod) throws IOException {
        return servers.send(pod, "PING").equals("PONG");
    }

    @Override
    public void write(String leader, List<Integer> keys) throws IOException {
        String words = keys.stream().map(String::valueOf).collect(joining(" "));
        String reply = servers.send(leader, "SADD ids " + words);
        if (!reply.equals(String.valueOf(keys.size()))) {
            throw new IOException(reply);
        }
    }

    @Override
    public Set<Integer> read(String leader) throws IOException {
        return NUMBER.matcher(servers.send(leader, "SMEMBERS ids"))
                .results()
                .map(it -> Integer.valueOf(it.group()))
                .collect(toSet());
    }

    /** A paused replica keeps its link, and applies nothing. */
    @Override
    public Fault lag(String pod, String leader) throws IOException {
        servers.send(pod, "CLIENT PAUSE 600000 WRITE");
        return () -> servers.send(pod, "CLIENT UNPAUSE");
    }

    @Override
    public Fault cutOff(String pod, String leader) throws IOException {
        servers.send(pod, "CONFIG SET masterauth wrong");
        servers.send(pod, "CLIENT KILL TYPE master");
        // The last word is empty.
        return () -> servers.send(pod, "CONFIG SET masterauth ");
    }

    @Override
    public Fault delayElection(String leader) throws IOException {
        setDownAfter(Duration.ofMinutes(1));
        return () -> setDownAfter(DOWN_AFTER);
    }

    @Override
    public void kill(String pod) {
        processes().kill(pod, sentinel(pod));
    }

    @Override
    public void stop(String pod) {
        processes().terminate(sentinel(pod));
        processes().terminate(pod);
    }

    @Override
    public void restart(String pod) throws IOException {
        Optional<String> master =
                layout().pods().stream()
                        .filter(other -> Wait.within(Duration.ZERO, () -> leads(other)))
                        .findFirst();
        servers.startServer(
                pod,
                master.stream()
                        .map(it ->
                                "replicaof %s %d".formatted(layout().address(it), RedisServer.PORT))
                        .toArray(String[]::new));
        processes().restart(sentinel(pod));
        Wait.until(
                "the Sentinel of " + pod + " answers",
                () -> servers.send(pod, SentinelServers.PORT, "PING").equals("PONG"));
    }

    /** The replica is Ready while its full sync is held up. */
    @Override
    public Fault startEmpty(String pod, String leader) throws IOException {
        servers.send(leader, "CONFIG SET rdb-key-save-delay 200000000");
        restart(pod);
        return () -> {
            if (processes().isRunning(leader)) {
                servers.send(leader, "CONFIG SET rdb-key-save-delay 0");
                // The child that sends the data has the old setting, and ends with its replica's
                // link.
                if (servers.send(leader, "INFO persistence").contains("rdb_bgsave_in_progress:1")) {
                    servers.send(leader, "CLIENT KILL TYPE replica");
                }
            }
        };
    }

    /** A failover needs Sentinels that agree on the master, and reach all servers. */
    @Override
    public void join(String pod) throws IOException {
        String master = servers.send(pod, SentinelServers.PORT, "SENTINEL MASTER shop");
        if (!master.contains("flags, master,")) {
            throw new IOException(master);
        }
    }

    @Override
    public void close() {
        servers.close();
    }
}
