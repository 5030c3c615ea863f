package dev.holdfast.reporters.databases.mysql;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Members;
import dev.holdfast.reporters.real.PresetFacts;
import dev.holdfast.reporters.real.Processes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** What group replication and Galera have in common as {@link Members}. */
abstract class MySqlMembers<S extends MySqlServers> implements Members {
    private static final Duration LIMIT = Duration.ofSeconds(15);

    final S servers;

    /** The statement after which a read sees all acknowledged writes. */
    private final String consistentReads;

    MySqlMembers(S servers, String consistentReads) {
        this.servers = servers;
        this.consistentReads = consistentReads;
        servers.keepCommitsOfKilledServers();
    }

    final List<String> sql(String pod, String statements) throws IOException {
        return servers.sql(pod, statements, LIMIT);
    }

    @Override
    public final Processes processes() {
        return servers.processes();
    }

    @Override
    public final Layout layout() {
        return servers.layout();
    }

    @Override
    public final PresetFacts preset() {
        return PresetFacts.majority(PresetFacts.Leader.NOTHING);
    }

    @Override
    public final Asked ask(Layout pods) {
        return MySqlServers.ask(pods);
    }

    @Override
    public final void write(String leader, List<Integer> keys) throws IOException {
        String rows = keys.stream().map(key -> "(" + key + ")").collect(joining(","));
        sql(leader, "INSERT INTO shop.items VALUES " + rows);
    }

    /** The client returns the first result, so the rows are read by a second call. */
    @Override
    public final Set<Integer> read(String leader) throws IOException {
        sql(leader, consistentReads + "; SELECT COUNT(*) FROM shop.items");
        return sql(leader, "SELECT id FROM shop.items").stream()
                .map(Integer::valueOf)
                .collect(toSet());
    }

    @Override
    public final void close() {
        servers.close();
    }
}
