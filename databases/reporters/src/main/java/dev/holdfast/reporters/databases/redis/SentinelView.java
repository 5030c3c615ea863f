package dev.holdfast.reporters.databases.redis;

import dev.holdfast.reporters.ask.Unanswered;
import dev.holdfast.reporters.targets.Pod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What one Sentinel knows about one master.
 *
 * @param id of the Sentinel; one before Redis 6.2 does not tell it
 * @param tilted whether it distrusts its clock, and so does nothing
 * @param peers the other Sentinels that it counts, among them those that were replaced
 */
record SentinelView(
        Pod pod,
        Optional<String> id,
        boolean tilted,
        RedisFields master,
        List<RedisFields> replicas,
        List<RedisFields> peers) {

    /** One for each master that the Sentinel monitors. */
    static List<SentinelView> ask(Pod pod, RedisConnection sentinel) throws IOException {
        boolean tilted = !sentinel.lines("INFO").text("sentinel_tilt").equals("0");
        Optional<String> id = sentinel.textIfAny("SENTINEL", "MYID");
        List<SentinelView> watches = new ArrayList<>();
        for (RedisFields master : sentinel.things("SENTINEL", "MASTERS")) {
            String name = master.text("name");
            watches.add(
                    new SentinelView(
                            pod,
                            id,
                            tilted,
                            master,
                            sentinel.things("SENTINEL", "REPLICAS", name),
                            sentinel.things("SENTINEL", "SENTINELS", name)));
        }
        return watches;
    }

    /** The Sentinels that it counts, with itself. */
    int known() throws Unanswered {
        return Math.max(peers.size(), master.count("num-other-sentinels")) + 1;
    }

    /** The Sentinels that it needs for a failover. */
    int needed() throws Unanswered {
        return Math.max(master.count("quorum"), known() / 2 + 1);
    }
}
