package dev.holdfast.reporters.databases.mongodb;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import dev.holdfast.reporters.real.Asked;
import dev.holdfast.reporters.real.Installed;
import dev.holdfast.reporters.real.Layout;
import dev.holdfast.reporters.real.Processes;
import dev.holdfast.reporters.real.Truth;
import dev.holdfast.reporters.real.Wait;
import dev.holdfast.reporters.real.Wires;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bson.Document;

/** Real servers of MongoDB. */
final class MongoCluster implements AutoCloseable {
    private static final int KEYS = 100;

    final Processes processes = new Processes("mongodb");
    final Wires wires = new Wires(processes);
    private final Path home = Installed.server("mongodb");
    Layout layout;
    private int port = 27017;

    /** Further settings of a replica set. */
    String settings = "";

    MongoCluster(Layout layout) {
        this.layout = layout;
    }

    /** The links of the servers that start from now on can be cut. */
    void wire() {
        port = 27018;
        layout.pods().forEach(pod -> wires.forward(pod, layout.address(pod), 27017, port));
    }

    void start(String pod, String set, String... more) {
        Path data = processes.write(pod + "/.keep", "").getParent();
        List<String> flags = new ArrayList<>(List.of(more));
        flags.addAll(List.of("--replSet=" + set, "--dbpath=" + data, "--oplogSize=50"));
        flags.add("--wiredTigerCacheSizeGB=0.25");
        flags.add("--setParameter=enableTestCommands=1");
        start(pod, "mongod", flags);
    }

    void start(String pod, String program, List<String> flags) {
        List<String> command = new ArrayList<>(List.of(home + "/bin/" + program));
        command.addAll(
                List.of("--bind_ip=" + layout.address(pod), "--port=" + port, "--nounixsocket"));
        command.addAll(flags);
        processes.start(pod, command);
    }

    /** The entry of a pod in the configuration, with further fields. */
    String seat(String pod, String more) {
        return "{_id: %d, host: '%s:27017', %s}"
                .formatted(layout.pods().indexOf(pod), layout.address(pod), more);
    }

    void initiate(String pod, String set, String... seats) {
        String config =
                """
                {replSetInitiate: {_id: '%s', members: [%s],
                  settings: {electionTimeoutMillis: 3000, heartbeatIntervalMillis: 500, %s}}}
                """
                        .formatted(set, String.join(",", seats), settings);
        Wait.until(set + " is initiated", () -> admin(pod, config).containsKey("ok"));
    }

    /** Starts the first three pods as one replica set, and writes the keys. */
    void replicaSet(String second, String third) {
        replicaSet("", second, third);
    }

    void replicaSet(String first, String second, String third) {
        List<String> pods = layout.pods();
        pods.subList(0, 3).forEach(pod -> start(pod, "rs0"));
        initiate(
                pods.get(0),
                "rs0",
                seat(pods.get(0), "priority: 2, " + first),
                seat(pods.get(1), second),
                seat(pods.get(2), third));
        fill(pods.get(0));
        awaitCurrent();
    }

    void fill(String pod) {
        Wait.until(
                "the keys are written",
                () -> {
                    try (MongoClient client = client(List.of(pod), "w=majority&timeoutMS=30000")) {
                        keys(client).deleteMany(new Document());
                        return keys(client)
                                .insertMany(
                                        IntStream.range(0, KEYS)
                                                .mapToObj(id -> new Document("key", id))
                                                .toList())
                                .wasAcknowledged();
                    }
                });
    }

    void awaitCurrent() {
        Wait.until(
                "all that are up are current",
                () -> {
                    Asked asked = ask();
                    return asked.report().failure().isEmpty()
                            && asked.report().groups().stream()
                                    .allMatch(it -> it.because().isEmpty())
                            && layout.pods().stream()
                                    .allMatch(it -> !layout.isUp(it) || asked.member(it).current());
                });
    }

    Asked ask() {
        return Asked.by("mongodb", layout);
    }

    Document admin(String pod, String command) {
        try (MongoClient client = client(List.of(pod), "directConnection=true&timeoutMS=60000")) {
            return client.getDatabase("admin").runCommand(Document.parse(command));
        }
    }

    /** Writes have the default write concern, and reads go to the primary. */
    Truth truth(List<String> seeds, Truth expected) {
        if (expected.equals(Truth.STOPS)) {
            // A primary without a majority serves until its election timeout.
            Wait.pause(Duration.ofSeconds(5));
        }
        try (MongoClient client = client(seeds, "timeoutMS=2500&heartbeatFrequencyMS=500")) {
            Document all = Document.parse("{key: {$exists: true}}");
            return Truth.expecting(
                    expected,
                    Duration.ofSeconds(6),
                    () -> keys(client).countDocuments(all) == KEYS,
                    () -> keys(client).insertOne(new Document()).wasAcknowledged());
        }
    }

    static MongoCollection<Document> keys(MongoClient client) {
        return client.getDatabase("shop").getCollection("keys");
    }

    MongoClient client(List<String> pods, String options) {
        String hosts = pods.stream().map(layout::address).collect(Collectors.joining(","));
        return MongoClients.create("mongodb://%s/?%s".formatted(hosts, options));
    }

    @Override
    public void close() {
        try (wires) {
            processes.close();
        }
    }
}
