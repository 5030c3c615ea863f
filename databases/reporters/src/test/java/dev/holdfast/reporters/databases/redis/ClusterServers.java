package dev.holdfast.reporters.databases.redis;

import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A real cluster with the masters {@code m0} to {@code m2}, and the replicas {@code r0} to {@code
 * r2}.
 */
final class ClusterServers extends RedisServers {
    private static final List<String> SLOTS = List.of("0 5460", "5461 10922", "10923 16383");

    ClusterServers(Path installed, String pods) {
        super(installed, "127.12.", pods);
    }

    /** Each replica follows the master with its number. */
    void start() throws IOException {
        start("m0", "m1", "m2");
    }

    /** The replicas follow these masters. */
    void start(String... followed) throws IOException {
        for (String pod : layout.pods()) {
            startServer(
                    pod,
                    "cluster-enabled yes",
                    "cluster-node-timeout 2000",
                    "cluster-announce-ip " + layout.address(pod),
                    "cluster-allow-replica-migration no",
                    "cluster-replica-no-failover yes",
                    "tls-cluster " + (isSecured() ? "yes" : "no"));
            send(pod, "CLUSTER SET-CONFIG-EPOCH " + (layout.pods().indexOf(pod) + 1));
        }
        for (int i = 0; i < SLOTS.size(); i++) {
            send("m" + i, "CLUSTER ADDSLOTSRANGE " + SLOTS.get(i));
        }
        for (String pod : layout.pods().subList(1, layout.pods().size())) {
            send("m0", "CLUSTER MEET %s %d".formatted(layout.address(pod), RedisServer.PORT));
        }
        for (int i = 0; i < followed.length; i++) {
            String replica = "r" + i;
            String command = "CLUSTER REPLICATE " + send(followed[i], "CLUSTER MYID");
            Wait.until(replica + " follows", () -> send(replica, command).equals("OK"));
        }
        fill(List.of("r0", "r1", "r2"));
        // Until now, a busy machine could not cause a failover.
        for (String pod : layout.pods()) {
            send(pod, "CONFIG SET cluster-replica-no-failover no");
            send(pod, "CONFIG REWRITE");
        }
        settle();
    }

    /** Makes a replica the master of its shard, as the loss of the master would. */
    void promote(String replica, String master) {
        Wait.until(
                replica + " is a master",
                () -> {
                    if (send(replica, "ROLE").contains("master")) {
                        return true;
                    }
                    send(replica, "CLUSTER FAILOVER");
                    Wait.pause(Duration.ofSeconds(1));
                    return false;
                });
        await(master, "INFO replication", "master_link_status:up");
        settle();
    }

    private void settle() {
        for (String pod : layout.pods()) {
            await(pod, "CLUSTER INFO", "cluster_state:ok");
            Wait.until(
                    pod + " knows all replicas",
                    () ->
                            send(pod, "CLUSTER NODES")
                                            .lines()
                                            .filter(it -> it.contains("slave "))
                                            .count()
                                    == 3);
        }
    }

    @Override
    List<String> entrances() {
        return layout.pods().stream().filter(layout::isUp).toList();
    }

    @Override
    public Asked ask() {
        return Asked.by("redis-cluster", layout);
    }
}
