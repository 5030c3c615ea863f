package dev.holdfast.reporters.databases.elasticsearch;

import static dev.holdfast.reporters.real.Truth.READS_ONLY;
import static dev.holdfast.reporters.real.Truth.STOPS;
import static dev.holdfast.reporters.real.Truth.WORKS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.reporters.Tape;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.JsonApi;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Processes;
import dev.holdfast.reporters.real.Score;
import dev.holdfast.reporters.real.SharedLoss;
import dev.holdfast.reporters.real.SharedLoss.Data;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.targets.DatabaseAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import tools.jackson.databind.JsonNode;

/** The reporter and the engine against a real cluster of OpenSearch. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
final class ElasticsearchServersIT {
    static final Layout LAYOUT = Layout.of("127.46.0", "es-0@a1", "es-1@b1", "es-2@c1");

    /** Enough for every shard to get some. */
    private static final int KEYS = 30;

    private final JsonApi api =
            new JsonApi("http://" + LAYOUT.address("es-0") + ":9200/", Map.of());

    @Test
    void openSearch() throws Exception {
        Path installed = Installed.server("opensearch").resolve("libexec/opensearch");
        try (Processes processes = new Processes("opensearch")) {
            // OpenSearch refuses to run as root, and another user cannot read root's cache.
            Path home = processes.directory().resolve("home");
            processes.run("copy", List.of("cp", "-rL", "" + installed, "" + home), Map.of());
            LAYOUT.pods().forEach(pod -> start(processes, home, pod));
            Wait.until("all have joined", () -> api.get("_cat/nodes?format=json").size() == 3);
            SharedLoss loss =
                    new SharedLoss(
                            new Score("OpenSearch 3.5"),
                            () -> Asked.by("elasticsearch", LAYOUT),
                            "c");
            Data healthy = index("orders", 3, 1, "es-*", "");
            Data pair = index("pair", 1, 1, "es-1,es-2", "");
            healthy.make().run();
            pair.make().run();
            Asked spread = loss.settled(WORKS, "");
            Tape.record("elasticsearch", "spread", LAYOUT, DatabaseAccess.PLAIN);

            loss.add("no replica", index("one", 1, 0, "es-2", ""), STOPS, "index one");
            loss.add("no replica, elsewhere", index("far", 1, 0, "es-0", ""), WORKS, "index far");
            loss.add(
                    "a hidden index without a replica",
                    index("hid", 1, 0, "es-2", ",'hidden':true"),
                    STOPS,
                    "index hid");
            loss.add("a closed index without a replica", closed("shut"), STOPS, "index shut");
            loss.add(
                    "a replica is unassigned",
                    index("yellow", 1, 1, "es-2", ""),
                    STOPS,
                    "index yellow",
                    () -> Tape.record("elasticsearch", "unassigned", LAYOUT, DatabaseAccess.PLAIN));
            loss.add(
                    "writes wait for all copies",
                    index("strict", 1, 2, "es-*", ",'write.wait_for_active_shards':'all'"),
                    READS_ONLY,
                    "index strict");
            loss.lose(both(healthy, pair), () -> processes.kill("es-2"));

            api.send("DELETE", "one,far,hid,shut,yellow,strict", "");
            Asked oneDown = Asked.by("elasticsearch", LAYOUT.down("es-2"));
            Tape.record("elasticsearch", "one down", LAYOUT.down("es-2"), DatabaseAccess.PLAIN);
            loss.record("one down", oneDown, "c", both(healthy, pair).truth(WORKS));
            processes.kill("es-1");
            Truth truth = both(healthy, pair).truth(STOPS);
            loss.record("one down", oneDown, "b", truth);
            loss.record("two in a zone", spread.placed("es-2@b2"), "b", truth);
            assertThat(Asked.by("elasticsearch", LAYOUT.down("es-1", "es-2")).report().failure())
                    .contains("the cluster has no elected master");
        }
    }

    private static void start(Processes processes, Path home, String pod) {
        Path own = processes.directory().resolve(pod);
        processes.write(
                pod + "/opensearch.yml",
                """
                node.name: %s
                network.host: %s
                path: {data: %3$s/data, logs: %3$s/logs}
                discovery.seed_hosts: %4$s
                cluster.initial_cluster_manager_nodes: %5$s
                cluster.routing.allocation.disk.threshold_enabled: false
                """
                        .formatted(
                                pod,
                                LAYOUT.address(pod),
                                own,
                                LAYOUT.pods().stream().map(LAYOUT::address).toList(),
                                LAYOUT.pods()));
        processes.write(
                pod + "/jvm.options",
                "-Xms256m\n-Xmx256m\n-XX:+UseSerialGC\n-XX:TieredStopAtLevel=1\n"
                        + "-javaagent:agent/opensearch-agent.jar\n-Djava.io.tmpdir=${OPENSEARCH_TMPDIR}\n");
        processes.write(
                pod + "/log4j2.properties",
                """
                appender.out.type = Console
                appender.out.name = out
                rootLogger.level = info
                rootLogger.appenderRef.out.ref = out
                """);
        processes.write(pod + "/tmp/.keep", "");
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            processes.run("chown", List.of("chown", "-R", "65534", "" + own, "" + home), Map.of());
            command.addAll(List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        }
        command.addAll(List.of("bash", home + "/bin/opensearch"));
        processes.start(
                pod,
                command,
                Map.of(
                        "OPENSEARCH_JAVA_HOME", System.getProperty("java.home"),
                        "OPENSEARCH_PATH_CONF", own.toString(),
                        "OPENSEARCH_TMPDIR", own + "/tmp"));
    }

    /** An index with all keys, whose copies are on nodes with these names. */
    private Data index(String name, int shards, int replicas, String nodes, String more) {
        String settings =
                "{'settings':{'index':{'number_of_shards':%d,'number_of_replicas':%d,'routing.allocation.include._name':'%s'%s}}}";
        return new Data(
                () -> {
                    api.send("PUT", name, settings.formatted(shards, replicas, nodes, more));
                    Wait.until(name + " takes all keys", () -> write(name, "kept"));
                    api.send("POST", name + "/_refresh", "");
                    Wait.until(
                            "no shard moves",
                            () -> {
                                api.get(
                                        "_cluster/health?wait_for_events=languid&wait_for_no_initializing_shards=true&wait_for_no_relocating_shards=true&timeout=5s");
                                return true;
                            });
                },
                () -> api.send("DELETE", name, ""),
                () -> api.get(name + "/_count?q=kept").path("count").asInt() == KEYS,
                () -> write(name, "more"));
    }

    /** It counts as there if it can be opened again. */
    private Data closed(String name) {
        Data index = index(name, 1, 0, "es-2", "");
        return new Data(
                        index.make(),
                        index.remove(),
                        index.reads(),
                        () -> {
                            api.send("POST", name + "/_open?timeout=2s", "");
                            return index.writes().call();
                        })
                .then(() -> api.send("POST", name + "/_close?wait_for_active_shards=1", ""));
    }

    private boolean write(String index, String text) throws IOException {
        StringBuilder bulk = new StringBuilder();
        for (int key = 0; key < KEYS; key++) {
            bulk.append("{'index':{'_id':'%s%d'}}\n{'text':'%1$s'}\n".formatted(text, key));
        }
        JsonNode reply = api.send("POST", index + "/_bulk?timeout=2s", bulk.toString());
        return !reply.path("errors").asBoolean(true);
    }

    private static Data both(Data one, Data other) {
        return new Data(
                () -> {},
                () -> {},
                () -> one.reads().call() && other.reads().call(),
                () -> one.writes().call() && other.writes().call());
    }
}
